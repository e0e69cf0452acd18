package com.winemall.order.orders.accounts;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.changes.OrderNoteRepository;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.order.orders.queries.BuyerRepository;
import com.winemall.settings.installation.RetentionPeriods;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Cancels the orders of deleted accounts, and erases their personal data.
@Component
class FormerCustomerOrderService {

    private static final Logger log = LoggerFactory.getLogger(FormerCustomerCleanupJob.class);

    private static final String OPEN_ORDERS =
            """
            select id
            from former_customer
            join customer_order using (customer_id)
            where status in ('PENDING', 'BACKORDERED', 'NOTPAYED', 'PREPARING', 'READY')
            """;

    private static final String WITH_PERSONAL_DATA =
            """
            select customer_order.id
            from former_customer
            join customer_order using (customer_id)
            left join payment on payment.order_id = customer_order.id
            where (fulfilment ->> 'type' = 'DELIVERY'
                   or gift_message is not null
                   or claimed_fulfilment is not null
                   or exists (select from order_note where order_id = customer_order.id))
              and (customer_order.updated_at < :before
                   or customer_order.status in ('STOCK_OUT', 'TIMEOUT', 'CANCELLED')
                      and payment.captured_at is null)
            """;
    private static final String WITH_REASONS =
            """
            select id
            from former_customer
            join customer_order using (customer_id)
            where (cancel_note is not null or cancel_message is not null
                   or exists (select from order_adjustment
                              where order_id = customer_order.id
                                and (order_adjustment.reason is not null or message is not null))
                   or exists (select from refund where order_id = customer_order.id and settlement <> ''))
            """;

    /// Staff may need their notes for as long as they need the contact.
    private static final String WITH_NEEDLESS_NOTES =
            """
            select id
            from former_customer
            join customer_order using (customer_id)
            where former_customer.email is null
              and status not in ('PREPARING', 'READY')
              and exists (select from order_note where order_id = customer_order.id)
            """;

    private static final int ERASE_BATCH_SIZE = 500;

    private final JdbcClient jdbc;
    private final OrderChangeService orderChanges;
    private final BuyerRepository buyers;
    private final OrderNoteRepository notes;
    private final RetentionPeriods retention;
    private final Clock clock;

    FormerCustomerOrderService(
            JdbcClient jdbc,
            OrderChangeService orderChanges,
            BuyerRepository buyers,
            OrderNoteRepository notes,
            RetentionPeriods retention,
            Clock clock) {
        this.jdbc = jdbc;
        this.orderChanges = orderChanges;
        this.buyers = buyers;
        this.notes = notes;
        this.retention = retention;
        this.clock = clock;
    }

    void cancelOf(List<UUID> customers) {
        cancel(
                jdbc.sql(OPEN_ORDERS + "and customer_id = any(:customers::uuid[])")
                        .param("customers", texts(customers, id -> id)));
    }

    void cancelAll() {
        cancel(jdbc.sql(OPEN_ORDERS));
    }

    private void cancel(JdbcClient.StatementSpec orders) {
        changeIfStillFormer(ids(orders), locked -> locked.forEach(LockedOrder::customerDeleted));
    }

    /// An account may have claimed a deleted guest's order before this transaction got its lock.
    private void changeIfStillFormer(Set<OrderId> ids, Consumer<List<LockedOrder>> rule) {
        orderChanges.changeAll(
                ids,
                batch -> {
                    var former =
                            buyers.findDeleted(
                                    batch.all().stream()
                                            .map(it -> it.order().customerId())
                                            .toList());
                    rule.accept(
                            batch.all().stream()
                                    .filter(it -> former.contains(it.order().customerId()))
                                    .toList());
                });
    }

    private static Set<OrderId> ids(JdbcClient.StatementSpec orders) {
        return orders.query((row, _) -> new OrderId(row.getObject("id", UUID.class))).set();
    }

    void eraseFreeTextOf(List<UUID> customers) {
        eraseFreeText(
                "and customer_id = any(:customers::uuid[])",
                Map.of("customers", texts(customers, id -> id)));
    }

    /// Includes the text that staff have entered since a deletion.
    void erasePersonalDataIfDue() {
        eraseFreeText("", Map.of());
        var before = utc(clock.instant().minus(retention.contracts()));
        erase(
                WITH_PERSONAL_DATA,
                Map.of("before", before),
                orders -> {
                    orders.forEach(LockedOrder::erasePersonalData);
                    deleteNotesOf(orders);
                });
    }

    private void eraseFreeText(String condition, Map<String, ?> parameters) {
        erase(
                WITH_REASONS + condition,
                parameters,
                orders -> orders.forEach(LockedOrder::eraseReasons));
        erase(WITH_NEEDLESS_NOTES + condition, parameters, this::deleteNotesOf);
    }

    private void deleteNotesOf(List<LockedOrder> orders) {
        notes.deleteOf(orders.stream().map(it -> it.order().id()).collect(Collectors.toSet()));
    }

    /// @param query selects the orders from which `eraser` has yet to erase something
    private void erase(
            String query, Map<String, ?> parameters, Consumer<List<LockedOrder>> eraser) {
        Set<OrderId> due;
        do {
            due = ids(jdbc.sql(query + " limit " + ERASE_BATCH_SIZE).params(parameters));
            if (!due.isEmpty()) {
                changeIfStillFormer(due, eraser);
                log.atInfo()
                        .addKeyValue("orders", due.size())
                        .log("personal data of former customers deleted");
            }
        } while (due.size() == ERASE_BATCH_SIZE);
    }
}
