package com.winemall.shop.growth;

import com.winemall.shop.Shop;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/// Extends the shop's history into the past with copies of the [Originals]. The order rate is
/// constant, so a day, a customer, a release and the open work keep their size.
///
/// In the SQL here, `n` numbers the copies from the newest to the oldest.
final class OrderHistory {

    private static final String ALL = "true";
    private static final String EACH_CUSTOMER = "n % 3 = 1";
    private static final String EACH_SALE = "n % 1000 = 1";
    private static final String IN_SALE = "n % 10 = 1";
    private static final String WITH_COUPON = "n % 10 = 2";
    private static final String WITH_DISCOUNT_CODE = "n % 10 = 3";
    private static final String REFUNDED = "n % 20 = 4";
    private static final String TIMED_OUT = "n % 20 = 5";
    private static final String TO_PACK = "n <= 300";
    private static final String ARCHIVED = "age > interval '90 days'";

    private static final String COPY_ID = "copy_order::uuid";
    private static final String EMAIL = "'customer' || n || '@example.com'";
    private static final String NAME = "'Kim ' || n";

    private final Shop shop;
    private final Originals originals;
    private final Duration interval;
    private final Instant end;
    private final String customer;
    private final String ofOrder;
    private final Map<String, String> ids;
    private int stored;
    private int target;

    /// @param interval the time between two orders
    OrderHistory(Shop shop, Duration interval) {
        this.shop = shop;
        this.interval = interval;
        this.end = shop.now();
        execute("order-service", "alter sequence customer_order_number restart 100000000");
        this.originals = Originals.create(shop);
        this.customer = originals.order().customer().id();
        this.ofOrder = "order_id = '%s'".formatted(originals.order().id());
        this.ids =
                Map.of(
                        originals.order().id(),
                        "copy_order",
                        originals.saleOrder().id(),
                        "copy_order",
                        customer,
                        "copy_customer",
                        originals.release().id(),
                        "copy_sale",
                        originals.campaign(),
                        "copy_sale");
    }

    Originals originals() {
        return originals;
    }

    void growTo(int orders) {
        target = orders;
        List<Runnable> parts = List.of(this::addOrders, this::addEmails, this::addOthers);
        parts.parallelStream().forEach(Runnable::run);
        stored = orders;
    }

    /// Makes the next incremental audit check the originals, however long the test has run. It
    /// deletes the findings about the copies, which it would recheck in full.
    void resetAuditCheckpoint() {
        execute("order-orchestrator", "delete from audit_finding");
        execute("order-orchestrator", "update shop_audit set checked_until = '%s'".formatted(end));
    }

    void vacuum() {
        shop.services().keySet().parallelStream().forEach(it -> execute(it, "vacuum analyze"));
    }

    private void addOrders() {
        var service = "order-service";
        var status =
                "case when %s then 'TIMEOUT' when %s then 'PREPARING' else status end"
                        .formatted(TIMED_OUT, TO_PACK);
        var shipped = "not (%s or %s)".formatted(TIMED_OUT, TO_PACK);
        addReleases();
        copy(
                service,
                "customer_order",
                hasId(originals.order().id()),
                ALL,
                Map.of(
                        "number",
                        "number - n",
                        "status",
                        status,
                        "reason",
                        onlyIf(TIMED_OUT, "'PAYMENT_TIMEOUT'"),
                        "refunded",
                        "refunded and " + REFUNDED,
                        "sale_id",
                        onlyIf(IN_SALE, "copy_sale::uuid"),
                        "due_at",
                        "null",
                        "carrier",
                        onlyIf(shipped, "carrier"),
                        "parcels",
                        onlyIf(
                                shipped,
                                "jsonb_set(parcels, '{0,trackingNumber}', to_jsonb('T' || n))"),
                        "fulfilment",
                        """
                        jsonb_set(fulfilment, '{address}', fulfilment -> 'address' || jsonb_build_object(
                            'recipient', 'Kim ' || n, 'phone', to_char(n, 'FM"010"-0000-0000')))
                        """));
        copy(service, "payment", ofOrder, "not " + TIMED_OUT, Map.of());
        copy(service, "staff_action", ofOrder + " limit 1", ALL, Map.of());
        addRefunds();
        addInvoices();
    }

    private void addRefunds() {
        var service = "order-service";
        var id = Map.of("id", COPY_ID, "due_at", "null");
        copy(service, "refund", ofOrder, REFUNDED, id);
        copy(service, "order_adjustment", ofOrder, REFUNDED, id);
        copy(service, "returned_money", ofOrder, REFUNDED, Map.of());
        execute(
                service,
                """
                insert into withdrawal (id, order_id, product_id, name, quantity, status, requested_at, settled_at)
                select copy_order::uuid, copy_order::uuid, '%s', 'A wine', 1, 'REFUNDED', now() - age, now() - age
                from %s
                """
                        .formatted(originals.wine().id(), copies(REFUNDED)));
    }

    /// The PDFs are left out. They are stored outside the table's pages, and would take gigabytes.
    private void addInvoices() {
        copy(
                "order-service",
                "invoice",
                ofOrder + " and kind = 'INVOICE'",
                "not " + TIMED_OUT,
                Map.of(
                        "id",
                        COPY_ID,
                        "position",
                        "-n",
                        "number_in_series",
                        "-n",
                        "number",
                        "'OLD-' || n",
                        "issued_on",
                        "(issued_on - age)::date",
                        "pdf",
                        "''",
                        "content",
                        "content || jsonb_build_object('number', 'OLD-' || n)"));
        execute(
                "order-service",
                "update invoice_cursor set change_number = (select last_value from change_number)");
    }

    private void addReleases() {
        var release = originals.release().id();
        copy("order-service", "sale", hasId(release), EACH_SALE, Map.of());
        copy(
                "order-service",
                "sale_entry",
                "sale_id = '%s'".formatted(release),
                IN_SALE,
                Map.of("id", COPY_ID));
        addPools("order-service", release, IN_SALE);
    }

    private void addPools(String service, String pool, String admissions) {
        var ofPool = "pool_id = '%s'".formatted(pool);
        copy(service, "pool", ofPool, EACH_SALE, Map.of("state", "'SETTLED'"));
        copy(service, "pool_item", ofPool, EACH_SALE, Map.of("state", "'SETTLED'"));
        copy(
                service,
                "admission",
                ofPool,
                admissions,
                Map.of(
                        "ticket",
                        "n",
                        "number",
                        "n",
                        "reference",
                        COPY_ID,
                        "unsynced_epoch",
                        "null"));
    }

    private void addEmails() {
        var service = "notification-service";
        var sent = "cause like '%s%%' and status = 'SENT'".formatted(originals.order().id());
        copy(
                service,
                "customer",
                hasId(customer),
                EACH_CUSTOMER,
                Map.of("email", EMAIL, "name", NAME));
        copy(
                service,
                "email",
                sent,
                ALL,
                Map.of(
                        "id",
                        "(left(copy_order, 24) || right(id::text, 12))::uuid",
                        "sent_text",
                        "null"));
    }

    private void addOthers() {
        copy(
                "user-service",
                "user_account",
                hasId(customer),
                EACH_CUSTOMER,
                Map.of("email", EMAIL, "name", NAME, "confirmed_mailbox", EMAIL));
        copy("product-service", "stock_hold", ofOrder, ALL, Map.of());
        copy(
                "product-service",
                "stock_movement",
                "kind = 'SOLD' and reference like '%s%%'".formatted(originals.order().id()),
                ALL,
                Map.of());
        // The copied sales need a receipt. The audit reads all of a ledger that does not add up.
        execute(
                "product-service",
                """
                insert into stock_movement (product_id, kind, quantity, reference, at)
                select product_id, 'RECEIVED', on_hand - units, gen_random_uuid(), now()
                from stock join stock_ledger_total using (product_id)
                where on_hand > units
                """);
        copy("order-orchestrator", "saga_order", ofOrder, "not " + ARCHIVED, Map.of());
        copy("order-orchestrator", "saga", ofOrder, "not " + ARCHIVED, Map.of());
        copyFrom(
                "order-orchestrator",
                "archived_saga",
                "select * from saga join saga_order using (order_id) where " + ofOrder,
                ARCHIVED,
                Map.of("timeline", "'[]'"));
        addCoupons();
    }

    private void addCoupons() {
        var service = "coupon-service";
        var campaign = originals.campaign();
        var code = "lpad(n::text, 16, '0')";
        copy(service, "campaign", hasId(campaign), EACH_SALE, Map.of());
        addPools(service, campaign, WITH_COUPON);
        copy(
                service,
                "coupon",
                "campaign_id = '%s'".formatted(campaign),
                WITH_COUPON,
                Map.of("code", code, "claim_id", COPY_ID));
        copy(
                service,
                "redemption",
                ofOrder,
                WITH_COUPON + " or " + WITH_DISCOUNT_CODE,
                Map.of(
                        "coupon_code", onlyIf(WITH_COUPON, code),
                        "discount_code_id",
                                onlyIf(
                                        WITH_DISCOUNT_CODE,
                                        "(select id from discount_code order by id limit 1)"),
                        "redeemed_by", onlyIf(WITH_DISCOUNT_CODE, "copy_customer::uuid")));
    }

    /// @param rows the condition for the original rows
    /// @param orders the condition for the orders that get a copy of these rows
    private void copy(
            String service, String table, String rows, String orders, Map<String, String> changed) {
        copyFrom(
                service,
                table,
                "select * from %s where %s".formatted(table, rows),
                orders,
                changed);
    }

    private void copyFrom(
            String service,
            String table,
            String query,
            String orders,
            Map<String, String> changed) {
        try (var connection = database(service).getConnection()) {
            new RowCopier(connection, copies(orders), ids).copy(table, query, changed);
        } catch (SQLException e) {
            throw new IllegalStateException("failed to fill " + table, e);
        }
    }

    /// The newest copy is two hours old, so incremental audits do not look for it at the provider.
    private String copies(String condition) {
        return """
        (select n, age, %s as copy_order, %s as copy_customer, %s as copy_sale
         from generate_series(%d, %d) as n,
              lateral (select interval '2 hours' + n * interval '%s' as age) as ages
         where %s
         offset 0) as copies
        """
                .formatted(
                        idPer(1), idPer(3), idPer(1000), stored + 1, target, interval, condition);
    }

    /// Returns SQL for a UUIDv7 that this many consecutive orders share.
    private String idPer(int orders) {
        var group = "((n - 1) / %1$d * %1$d + 1)::bigint".formatted(orders);
        return "(lpad(to_hex(%d - %s * %d), 12, '0') || '70008000%04d' || lpad(to_hex(hashint8(%2$s)), 8, '0'))::uuid::text"
                .formatted(
                        end.minus(Duration.ofHours(2)).toEpochMilli(),
                        group,
                        interval.toMillis(),
                        orders);
    }

    private static String hasId(String id) {
        return "id = '%s'".formatted(id);
    }

    private static String onlyIf(String condition, String value) {
        return "case when %s then %s end".formatted(condition, value);
    }

    private void execute(String service, String sql) {
        JdbcClient.create(database(service)).sql(sql).update();
    }

    /// Bypasses the service's pool, whose statements time out.
    private DataSource database(String service) {
        var url =
                shop.services()
                        .get(service)
                        .getEnvironment()
                        .getRequiredProperty("spring.datasource.url");
        return new DriverManagerDataSource(url, "postgres", "postgres");
    }
}
