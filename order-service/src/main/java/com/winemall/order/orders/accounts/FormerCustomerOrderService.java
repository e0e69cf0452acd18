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
                   or cancel_note is not null or cancel_message is not null
                   or exists (select from order_note where order_id = customer_order.id)
                   or exists (select from order_adjustment
                              where order_id = customer_order.id
                                and (order_adjustment.reason is not null or message is not null))
                   or exists (select from refund
                              where order_id = customer_order.id and settlement <> ''))
              and (customer_order.updated_at < :before
                   or customer_order.status in ('STOCK_OUT', 'TIMEOUT', 'CANCELLED')
                      and payment.captured_at is null)
            limit :max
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

    void erasePersonalDataIfDue() {
        var before = utc(clock.instant().minus(retention.contracts()));
        Set<OrderId> due;
        do {
            due =
                    ids(
                            jdbc.sql(WITH_PERSONAL_DATA)
                                    .param("before", before)
                                    .param("max", ERASE_BATCH_SIZE));
            changeIfStillFormer(due, this::erasePersonalData);
        } while (due.size() == ERASE_BATCH_SIZE);
    }

    private void erasePersonalData(List<LockedOrder> orders) {
        if (!orders.isEmpty()) {
            orders.forEach(LockedOrder::erasePersonalData);
            notes.deleteOf(orders.stream().map(it -> it.order().id()).collect(Collectors.toSet()));
            log.atInfo()
                    .addKeyValue("orders", orders.size())
                    .log("personal data of former customers deleted");
        }
    }
}
