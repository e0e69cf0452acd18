package com.winemall.orchestrator.audit;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.instant;
import static com.winemall.starter.database.jdbc.SqlTimes.instantOrNull;

import com.winemall.audit.AuditQueryRunner;
import com.winemall.orchestrator.audit.Fact.SagaFact;
import com.winemall.orchestrator.saga.SagaState;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

@Component
class SagaFactReader {

    private final AuditQueryRunner queries;

    SagaFactReader(AuditQueryRunner queries) {
        this.queries = queries;
    }

    long count() {
        return queries.run(jdbc ->
                jdbc.sql(
                                "select (select count(*) from saga) + (select count(*) from archived_saga)")
                        .query(Long.class)
                        .single());
    }

    /// The orders whose sagas have changed.
    Set<UUID> changedSince(Instant since) {
        return queries.run(jdbc ->
                jdbc.sql("select order_id from saga where updated_at >= :since")
                        .param("since", since.atOffset(ZoneOffset.UTC))
                        .query((row, _) -> row.getObject("order_id", UUID.class))
                        .set());
    }

    Map<UUID, SagaFact> of(Collection<UUID> orders) {
        var sagas =
                queries.run(jdbc ->
                        jdbc.sql(
                                        """
                                        select order_id, state, updated_at,
                                               (reservation ->> 'heldUntil')::timestamptz as held_until
                                        from saga
                                        where order_id = any(:ids::uuid[])
                                        union all
                                        select order_id, state, updated_at, null
                                        from archived_saga
                                        where order_id = any(:ids::uuid[])
                                        """)
                                .param("ids", texts(orders, id -> id))
                                .query((row, _) ->
                                        new SagaFact(
                                                row.getObject("order_id", UUID.class),
                                                SagaState.valueOf(row.getString("state")),
                                                instant(row, "updated_at"),
                                                instantOrNull(row, "held_until")))
                                .list());
        return sagas.stream().collect(Collectors.toMap(SagaFact::orderId, saga -> saga));
    }
}
