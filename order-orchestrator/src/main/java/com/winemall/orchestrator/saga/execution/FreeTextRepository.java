package com.winemall.orchestrator.saga.execution;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The notes, reasons and messages that people have typed about an order. Few sagas have any, so
/// partial indexes find them, and placing an order maintains no index by customer.
@Repository
class FreeTextRepository {

    /// An operator's entry has the note `ACTION: reason`.
    private static final String IN_LOG = "(note like '%: %' or has_free_text(message))";

    private static final String IN_ARCHIVE =
            "(has_free_text(data -> 'cancellation') or timeline_has_free_text(timeline))";

    private final JdbcClient jdbc;
    private final Clock clock;

    FreeTextRepository(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /// Returns the orders with free text, by customer. A cancellation's text is also in the log,
    /// unless its saga has come back from the archive.
    Map<CustomerId, List<OrderId>> ordersByCustomer() {
        return jdbc
                .sql(
                        """
                        select order_id, (order_placed ->> 'customerId')::uuid as customer_id
                        from saga_order
                        where order_id = any(array(
                            select order_id from saga_log where %s
                            union
                            select order_id from saga
                            where ended_at < :archivedBefore and has_free_text(data -> 'cancellation')))
                        union all
                        select order_id, (order_placed ->> 'customerId')::uuid from archived_saga where %s
                        """
                                .formatted(IN_LOG, IN_ARCHIVE))
                .param(
                        "archivedBefore",
                        utc(clock.instant().minus(SagaArchiveRepository.RETENTION)))
                .query(RecordMapper.of(Owner.class))
                .list()
                .stream()
                .collect(groupingBy(Owner::customerId, mapping(Owner::orderId, toList())));
    }

    /// Call it in a transaction. Sagas are locked first and in ID order, as their handlers do.
    void erase(List<OrderId> orders) {
        jdbc.sql(
                        "select order_id from saga where order_id = any(:orders::uuid[]) order by order_id for update")
                .param("orders", texts(orders, OrderId::value))
                .query(_ -> {});
        jdbc.sql(
                        """
                        update saga
                        set data = jsonb_set(data, '{cancellation}', without_free_text(data -> 'cancellation'))
                        where order_id = any(:orders::uuid[]) and has_free_text(data -> 'cancellation');

                        update saga_log set note = split_part(note, ': ', 1), message = without_free_text(message)
                        where order_id = any(:orders::uuid[]) and %s;

                        update archived_saga
                        set data = case when has_free_text(data -> 'cancellation')
                                        then jsonb_set(data, '{cancellation}', without_free_text(data -> 'cancellation'))
                                        else data end,
                            timeline = (
                                select coalesce(jsonb_agg(
                                           case when has_free_text(entry -> 'message')
                                                then jsonb_set(entry, '{message}', without_free_text(entry -> 'message'))
                                                else entry end
                                           order by place), '[]')
                                from jsonb_array_elements(timeline) with ordinality as entries (entry, place))
                        where order_id = any(:orders::uuid[]) and %s
                        """
                                .formatted(IN_LOG, IN_ARCHIVE))
                .param("orders", texts(orders, OrderId::value))
                .update();
    }

    private record Owner(OrderId orderId, CustomerId customerId) {}
}
