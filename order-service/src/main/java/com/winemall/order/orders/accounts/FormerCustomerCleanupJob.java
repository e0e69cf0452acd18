package com.winemall.order.orders.accounts;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.user.Contact;
import com.winemall.contracts.user.UserEvent.CustomerDeleted;
import com.winemall.firstcome.admission.AccountDeletionJob;
import com.winemall.order.orders.BuyerRepository;
import com.winemall.order.orders.FormerCustomerListener;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.RaisedLimitRepository;
import com.winemall.order.orders.changes.OrderNoteRepository;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.settings.RetentionPeriods;
import com.winemall.starter.database.PersonalDataEraser;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/// Cancels the orders of former customers that are unpaid or cannot be sent, and removes these
/// customers from the waitlists of releases. Paid orders with an address are still sent.
///
/// It also deletes the addresses, gift messages and notes in their orders, adjustments and refunds.
/// For paid orders, this happens when the retention period for contracts is over, and for other
/// orders at once.
@Component
class FormerCustomerCleanupJob {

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
    private final AccountDeletionJob deletions;
    private final FormerContactRepository contacts;
    private final RaisedLimitRepository limits;
    private final BuyerRepository buyers;
    private final PersonalDataEraser eraser;
    private final List<FormerCustomerListener> listeners;
    private final RetentionPeriods retention;
    private final Clock clock;
    private final OrderNoteRepository notes;

    FormerCustomerCleanupJob(
            JdbcClient jdbc,
            OrderChangeService orderChanges,
            AccountDeletionJob deletions,
            FormerContactRepository contacts,
            RaisedLimitRepository limits,
            BuyerRepository buyers,
            PersonalDataEraser eraser,
            List<FormerCustomerListener> listeners,
            RetentionPeriods retention,
            Clock clock,
            OrderNoteRepository notes) {
        this.jdbc = jdbc;
        this.orderChanges = orderChanges;
        this.deletions = deletions;
        this.contacts = contacts;
        this.limits = limits;
        this.buyers = buyers;
        this.eraser = eraser;
        this.listeners = listeners;
        this.retention = retention;
        this.clock = clock;
        this.notes = notes;
    }

    void handle(List<CustomerDeleted> deletedAccounts) {
        add(deletedAccounts);
        var customers =
                deletedAccounts.stream().map(customer -> customer.customerId().value()).toList();
        cancel(
                jdbc.sql(OPEN_ORDERS + "and customer_id = any(:customers::uuid[])")
                        .param("customers", texts(customers, id -> id)));
        deletions.add(customers);
        contacts.deleteSettled();
        var ids = deletedAccounts.stream().map(CustomerDeleted::customerId).toList();
        limits.remove(ids);
        eraser.erase(ids);
        listeners.forEach(it -> it.customersDeleted(ids));
    }

    private void add(List<CustomerDeleted> deletedAccounts) {
        jdbc.sql(
                        """
                        insert into former_customer (customer_id, deleted_at, email, name, locale)
                        select id, at, email, name, locale
                        from unnest(:ids::uuid[], :ats::timestamptz[], :emails::text[], :names::text[], :locales::text[])
                             as former (id, at, email, name, locale)
                        order by id
                        on conflict (customer_id) do nothing
                        """)
                .param("ids", texts(deletedAccounts, CustomerDeleted::customerId))
                .param("ats", texts(deletedAccounts, CustomerDeleted::at))
                .param("emails", ofContacts(deletedAccounts, Contact::email))
                .param("names", ofContacts(deletedAccounts, Contact::name))
                .param("locales", ofContacts(deletedAccounts, Contact::locale))
                .update();
    }

    private static @Nullable String[] ofContacts(
            List<CustomerDeleted> deletedAccounts, Function<Contact, String> field) {
        return texts(
                deletedAccounts, it -> it.contact() == null ? null : field.apply(it.contact()));
    }

    /// Cancels the orders that could not be cancelled when their accounts were deleted, because a
    /// payment was in progress.
    @Scheduled(fixedDelay = 10, initialDelay = 1, timeUnit = TimeUnit.MINUTES)
    void cancelOrders() {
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

    @Scheduled(fixedDelay = 10, initialDelay = 1, timeUnit = TimeUnit.MINUTES)
    void deletePersonalData() {
        contacts.deleteSettled();
        buyers.deleteSpendingOfFormerCustomers();
        // A request that was in progress during the deletion has stored its response after it.
        eraser.erase(
                jdbc.sql(
                                """
                                select customer_id from former_customer
                                where deleted_at > :now - interval '30 minutes'
                                """)
                        .param("now", utc(clock.instant()))
                        .query((row, _) -> new CustomerId(row.getObject(1, UUID.class)))
                        .list());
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
