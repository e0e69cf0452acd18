package com.winemall.shop.growth;

import static java.util.stream.Collectors.joining;

import com.winemall.shop.Order;
import com.winemall.shop.Shop;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.util.function.ThrowingConsumer;

/// Extends the shop's history into the past with copies of the [Originals]. The order rate is
/// constant, so a day, a customer, a release and the open work keep their size. Each order is
/// copied with its rows in all services, so that the audit finds them consistent.
///
/// In the SQL here, `n` numbers the copies from the newest to the oldest.
final class OrderHistory {

    private static final int ORDERS_PER_CUSTOMER = 2;
    private static final int ORDERS_PER_WINE = 20;

    private static final String EACH_CUSTOMER = "n % " + ORDERS_PER_CUSTOMER + " = 1";
    private static final String EACH_WINE = "n % " + ORDERS_PER_WINE + " = 1";
    private static final String EACH_SALE = "n % 1000 = 1";
    private static final String IN_SALE = "n % 10 = 1";
    private static final String WITH_COUPON = "n % 10 = 4";
    private static final String WITH_DISCOUNT_CODE = "n % 10 = 3";
    private static final String REFUNDED = "n % 20 = 4";
    private static final String TIMED_OUT = "n % 20 = 5";
    private static final String PLAIN = "n % 20 not in (4, 5)";
    private static final String TO_PACK = "n <= 300";
    private static final String ARCHIVED = "age > interval '90 days'";

    /// The audit expects no emails about what is this old.
    private static final String NOT_EMAILED = "age > interval '31 days'";

    private static final String COPY_ID = "copy_order::uuid";
    private static final String ROW_ID = "(left(copy_order, 24) || right(id::text, 12))::uuid";
    private static final String EMAIL = "'customer' || n || '@example.com'";
    private static final String NAME = "'Kim ' || n";

    private final Shop shop;
    private final Originals originals;
    private final Duration interval;
    private final Instant end;
    private final String customer;
    private final String ofOrder;
    private final Catalogue catalogue;
    private final Map<String, String> ids = new HashMap<>();

    /// Each original order, with the condition for its copies.
    private final Map<Order, String> orders;

    private int stored;
    private int target;

    /// @param interval the time between two orders
    OrderHistory(Shop shop, Duration interval, Catalogue catalogue) {
        this.shop = shop;
        this.interval = interval;
        this.catalogue = catalogue;
        this.end = shop.now();
        execute("order-service", "alter sequence customer_order_number restart 100000000");
        this.originals = Originals.create(shop);
        this.customer = originals.order().customer().id();
        this.ofOrder = of(originals.order());
        this.orders =
                Map.of(
                        originals.order(), REFUNDED,
                        originals.plainOrder(), PLAIN,
                        originals.endedOrder(), TIMED_OUT);
        orders.keySet().forEach(it -> ids.put(it.id(), "copy_order"));
        ids.put(originals.saleOrder().id(), "copy_order");
        ids.put(customer, "copy_customer");
        ids.put(originals.release().id(), "copy_sale");
        ids.put(originals.campaign(), "copy_sale");
        if (catalogue == Catalogue.GROWING) {
            ids.put(originals.wine().id(), "copy_wine");
            ids.put(Originals.WINE_NAME, "'Clos ' || (n - 1) / " + ORDERS_PER_WINE);
        }
    }

    Originals originals() {
        return originals;
    }

    /// Adds orders, and lets the jobs catch up with them.
    void growTo(int size, Jobs jobs) {
        long start = System.nanoTime();
        target = size;
        List<Runnable> parts =
                List.of(
                        () -> withoutGinIndexes("order-service", this::addOrders),
                        () -> withoutGinIndexes("user-service", this::addUsers),
                        this::addEmails,
                        this::addStock,
                        this::addSagas,
                        this::addCoupons);
        parts.stream()
                .map(it -> CompletableFuture.runAsync(it, Thread::startVirtualThread))
                .toList()
                .forEach(CompletableFuture::join);
        stored = size;
        vacuum();
        long copied = System.nanoTime();
        jobs.catchUp();
        vacuum();
        resetAuditCheckpoint();
        System.out.printf(
                "%d orders: copied in %d s, and caught up in %d s%n",
                size,
                Duration.ofNanos(copied - start).toSeconds(),
                Duration.ofNanos(System.nanoTime() - copied).toSeconds());
    }

    /// Makes the next incremental audit check the originals, however long the test has run. It
    /// deletes the findings about the copies, which it would recheck in full.
    private void resetAuditCheckpoint() {
        execute("order-orchestrator", "delete from audit_finding");
        execute("order-orchestrator", "update shop_audit set checked_until = '%s'".formatted(end));
    }

    private void vacuum() {
        shop.services().keySet().parallelStream().forEach(it -> execute(it, "vacuum analyze"));
    }

    /// Building a search index again is faster than adding to it row by row.
    private void withoutGinIndexes(String service, Runnable inserts) {
        var indexes =
                JdbcClient.create(database(service))
                        .sql(
                                "select indexname::text, indexdef from pg_indexes where indexdef like '% USING gin %'")
                        .query(RecordMapper.toMap(String.class, String.class));
        indexes.keySet().forEach(it -> execute(service, "drop index " + it));
        inserts.run();
        // Otherwise PostgreSQL 18 plans the body of an indexed SQL function for each row.
        indexes.values()
                .forEach(it -> execute(service, "set plan_cache_mode = force_generic_plan; " + it));
    }

    private void addOrders() {
        var service = "order-service";
        var status =
                "case when %s then 'TIMEOUT' when %s then 'PREPARING' else status end"
                        .formatted(TIMED_OUT, TO_PACK);
        var shipped = "not (%s or %s)".formatted(TIMED_OUT, TO_PACK);
        addReleases();
        copyOrders(
                service,
                "customer_order",
                "id",
                Map.of(
                        "number",
                        "99999999 - n",
                        "status",
                        status,
                        "reason",
                        onlyIf(TIMED_OUT, "'PAYMENT_TIMEOUT'"),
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
        copyOrders(service, "payment", "order_id", Map.of());
        copy(service, "staff_action", ofOrder + " limit 1", "true", Map.of());
        addRefunds();
        addInvoices();
    }

    private void addRefunds() {
        var service = "order-service";
        var id = Map.of("id", ROW_ID, "due_at", "null");
        copy(service, "refund", ofOrder, REFUNDED, id);
        copy(service, "order_adjustment", ofOrder, REFUNDED, id);
        copy(service, "returned_money", ofOrder, REFUNDED, Map.of());
        execute(
                service,
                """
                insert into withdrawal (id, return_id, order_id, product_id, name, quantity, status, requested_at, settled_at)
                select copy_order::uuid, copy_order::uuid, copy_order::uuid, '%s', 'A wine', 1, 'REFUNDED', now() - age, now() - age
                from %s
                """
                        .formatted(
                                originals.wine().id(), copies(REFUNDED + " and " + NOT_EMAILED)));
    }

    /// The PDFs are left out. They are stored outside the table's pages, and would take gigabytes.
    private void addInvoices() {
        // These count the paid and the refunded orders up to n, so that a series has no gaps.
        var number = "case kind when 'INVOICE' then n - (n + 15) / 20 else (n + 16) / 20 end";
        execute(
                "order-service",
                """
                insert into invoice_series (name, last_number)
                select 'OLD-' || kind, %s
                from unnest(array['INVOICE', 'CREDIT_NOTE']) as kind, (values (%d)) as last (n)
                on conflict (name) do update set last_number = excluded.last_number;
                update shop_settings
                set document = jsonb_set(document::jsonb, '{invoices,periods,0,from}', '"2000-01-01T00:00:00Z"')
                """
                        .formatted(number, target));
        copyOrders(
                "order-service",
                "invoice",
                "order_id",
                Map.of(
                        "id",
                        ROW_ID,
                        "position",
                        "-2 * n - (kind = 'INVOICE')::integer",
                        "series",
                        "'OLD-' || kind",
                        "number_in_series",
                        number,
                        "number",
                        "'OLD-' || kind || n",
                        "issued_on",
                        "(issued_on - age)::date",
                        "pdf",
                        "''",
                        "content",
                        "content || jsonb_build_object('number', 'OLD-' || kind || n)"));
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
        copy(
                service,
                "pool_item",
                ofPool,
                EACH_SALE,
                Map.of("state", "'SETTLED'", "taken", "quantity"));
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
        copy(
                service,
                "customer",
                hasId(customer),
                EACH_CUSTOMER,
                Map.of("email", EMAIL, "name", NAME));
        copyOrders(
                service,
                "email",
                "case status when 'SENT' then left(cause, 36) end",
                Map.of("id", ROW_ID, "sent_text", "null"));
    }

    private void addUsers() {
        copy(
                "user-service",
                "user_account",
                hasId(customer),
                EACH_CUSTOMER,
                Map.of("email", EMAIL, "name", NAME, "confirmed_mailbox", EMAIL));
    }

    private void addStock() {
        var service = "product-service";
        if (catalogue == Catalogue.GROWING) {
            var wine = originals.wine().id();
            copy(service, "product", hasId(wine), EACH_WINE, Map.of("searchable_at", "null"));
            copy(
                    service,
                    "stock",
                    "product_id = '%s'".formatted(wine),
                    EACH_WINE,
                    Map.of("held", "0"));
        }
        copyOrders(service, "stock_hold", "order_id", Map.of("sent", "sent and not " + TO_PACK));
        copyOrders(service, "stock_movement", "left(reference, 36)", Map.of());
        // The copied sales need a receipt. The audit reads all of a ledger that does not add up.
        execute(
                service,
                """
                insert into stock_movement (product_id, kind, quantity, reference, at)
                select product_id, 'RECEIVED', on_hand - units, gen_random_uuid(), now()
                from stock join stock_ledger_total using (product_id)
                where on_hand > units
                """);
    }

    private void addSagas() {
        var service = "order-orchestrator";
        orders.forEach((order, copies) -> {
            copy(service, "saga_order", of(order), copies + " and not " + ARCHIVED, Map.of());
            copy(service, "saga", of(order), copies + " and not " + ARCHIVED, Map.of());
            copyFrom(
                    service,
                    "archived_saga",
                    "select * from saga join saga_order using (order_id) where " + of(order),
                    copies + " and " + ARCHIVED,
                    Map.of("timeline", "'[]'"));
        });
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

    /// Copies the rows of all original orders in one statement, so that the table stays in the
    /// order of time.
    ///
    /// @param order SQL for the order ID of a row
    private void copyOrders(
            String service, String table, String order, Map<String, String> changed) {
        var originalOfCopy =
                orders.entrySet().stream()
                        .map(it -> "when %s then '%s'".formatted(it.getValue(), it.getKey().id()))
                        .collect(joining(" ", "case ", " end"));
        var query =
                "select *, (%1$s)::text as original_order from %2$s where %1$s in (%3$s)"
                        .formatted(
                                order,
                                table,
                                orders.keySet().stream()
                                        .map(it -> "'" + it.id() + "'")
                                        .collect(joining(", ")));
        fill(
                service,
                "true",
                copier -> copier.copy(table, query, "original_order = " + originalOfCopy, changed));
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
        fill(service, orders, copier -> copier.copy(table, query, "true", changed));
    }

    private void fill(String service, String orders, ThrowingConsumer<RowCopier> work) {
        try (var connection = database(service).getConnection()) {
            work.accept(new RowCopier(connection, copies(orders), ids));
        } catch (SQLException e) {
            throw new IllegalStateException("failed to connect to " + service, e);
        }
    }

    /// The newest copy is two hours old, so incremental audits do not look for it at the provider.
    private String copies(String condition) {
        return """
        (select n, age, %s as copy_order, %s as copy_customer, %s as copy_sale, %s as copy_wine
         from generate_series(%d, %d) as n,
              lateral (select interval '2 hours' + n * interval '%s' as age) as ages
         where %s
         offset 0) as copies
        """
                .formatted(
                        idPer(1),
                        idPer(ORDERS_PER_CUSTOMER),
                        idPer(1000),
                        idPer(ORDERS_PER_WINE),
                        stored + 1,
                        target,
                        interval,
                        condition);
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

    private static String of(Order order) {
        return "order_id = '%s'".formatted(order.id());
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

    enum Catalogue {
        /// All orders are for the original wine.
        FIXED,
        /// There is another wine for every 20 orders.
        GROWING
    }
}
