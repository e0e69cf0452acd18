package com.winemall.orchestrator.audit.rules;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.audit.AuditQueryRunner;
import com.winemall.orchestrator.audit.rules.Fact.SagaFact;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

@Component
public class SagaFactReader {

    private final AuditQueryRunner queries;

    SagaFactReader(AuditQueryRunner queries) {
        this.queries = queries;
    }

    public long count() {
        return queries.run(jdbc ->
                jdbc.sql(
                                "select (select count(*) from saga) + (select count(*) from archived_saga)")
                        .query(Long.class)
                        .single());
    }

    /// The orders whose sagas have changed.
    public Set<UUID> changedSince(Instant since) {
        return queries.run(jdbc ->
                jdbc.sql("select order_id from saga where updated_at >= :since")
                        .param("since", since.atOffset(ZoneOffset.UTC))
                        .query(RecordMapper.column(UUID.class))
                        .set());
    }

    /// The subquery hides the number of IDs, for which PostgreSQL would scan the whole table.
    public Map<UUID, SagaFact> of(Collection<UUID> orders) {
        var sagas =
                queries.run(jdbc ->
                        jdbc.sql(
                                        """
                                        select order_id, state, updated_at as since
                                        from saga
                                        where order_id = any(array(select unnest(:ids::uuid[])))
                                        union all
                                        select order_id, state, updated_at
                                        from archived_saga
                                        where order_id = any(array(select unnest(:ids::uuid[])))
                                        """)
                                .param("ids", texts(orders, id -> id))
                                .query(RecordMapper.of(SagaFact.class))
                                .list());
        return sagas.stream().collect(Collectors.toMap(SagaFact::orderId, saga -> saga));
    }
}
