package com.winemall.orchestrator.repair;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.audit.AuditRule;
import com.winemall.audit.Check;
import com.winemall.audit.Comparison;
import com.winemall.audit.Violation;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.starter.database.dataloss.DataLossService;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/// Finds the orders whose sagas this database has lost. If one server had all databases, Kafka is
/// the only place that still knows such an order and its customer.
///
/// Kafka is read only while a data loss is open, and only for the time of the loss.
@Component
class LostSagaDetector implements Comparison {

    private static final AuditRule RULE = AuditRule.PLACED_ORDER_HAS_SAGA;

    /// An event is handled some time after it was sent, and the clocks may differ.
    private static final Duration MARGIN = Duration.ofMinutes(5);

    private static final Logger log = LoggerFactory.getLogger(LostSagaDetector.class);

    private final DataLossService dataLosses;
    private final PlacementReplayReader placements;
    private final JdbcClient jdbc;
    private final JsonMapper json;

    LostSagaDetector(
            DataLossService dataLosses,
            PlacementReplayReader placements,
            JdbcClient jdbc,
            JsonMapper json) {
        this.dataLosses = dataLosses;
        this.placements = placements;
        this.jdbc = jdbc;
        this.json = json;
    }

    @Override
    public Check compare() {
        try {
            dataLosses
                    .open()
                    .ifPresent(it ->
                            placements.read(
                                    it.lostAfter().minus(MARGIN),
                                    it.noticedAt().plus(MARGIN),
                                    this::storeOrdersWithoutSaga));
        } catch (KafkaException e) {
            log.atWarn().setCause(e).log("failed to read order events from Kafka");
            return Check.notRun(RULE, "no response: " + e.getClass().getSimpleName());
        }
        jdbc.sql(
                        "delete from lost_saga where exists (select from saga where saga.order_id = lost_saga.order_id)")
                .update();
        var lost =
                jdbc.sql("select order_id from lost_saga order by order_id")
                        .query(RecordMapper.column(UUID.class))
                        .list();
        return Check.of(
                RULE,
                lost.stream()
                        .map(id -> new Violation(id, id + " was placed, and has no saga"))
                        .toList());
    }

    private void storeOrdersWithoutSaga(List<OrderPlaced> orders) {
        jdbc.sql(
                        """
                        insert into lost_saga (order_id, order_placed)
                        select order_id, order_placed
                        from unnest(:orders::uuid[], :events::jsonb[]) as placed (order_id, order_placed)
                        where not exists (select from saga where saga.order_id = placed.order_id)
                        on conflict do nothing
                        """)
                .param("orders", texts(orders, OrderPlaced::orderId))
                .param("events", texts(orders, json::writeValueAsString))
                .update();
    }

    Optional<OrderPlaced> placementOf(OrderId id) {
        return jdbc.sql("select order_placed from lost_saga where order_id = :id")
                .param("id", id.value())
                .query(RecordMapper.column(OrderPlaced.class))
                .optional();
    }
}
