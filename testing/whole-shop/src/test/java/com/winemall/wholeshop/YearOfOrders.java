package com.winemall.wholeshop;

import com.winemall.shop.growth.RowCopier;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;

/// Fills the mall's databases with copies of one delivered order and its customer: one order each
/// five minutes, until now. Copies have all columns that the services write today.
///
/// In the SQL here `n` is the number of a copy, `copy_order` and `copy_customer` are its ids.
///
/// @param release a closed one without entries; the oldest 20,000 orders become its orders
record YearOfOrders(String order, String customer, String release) {

    static final int ORDERS = 100_000;
    static final int CUSTOMERS = 30_000;

    /// Has orders, emails and entries.
    static final String CALLER = "01800000-0000-7000-8000-000000012345";

    static final String PHONE = "010-0001-2345";

    private static final String IS_TO_PACK = "n > " + (ORDERS - 300);

    void fill() throws SQLException {
        // The copies are not in the stock's and the provider's books.
        execute("orchestrator", "update shop_audit set due_at = now() + interval '1 day'");
        fillCustomers();
        fillOrders();
        fillRelease();
        var ofOrder = "order_id = '%s'".formatted(order);
        copy("orchestrator", "saga_order", ofOrder, ORDERS, Map.of());
        copy("orchestrator", "saga", ofOrder, ORDERS, Map.of());
        // It is only read by order.
        copy("orchestrator", "saga_log", ofOrder, ORDERS / 20, Map.of());
        copy("products", "stock_hold", ofOrder, ORDERS, Map.of());
        copy(
                "products",
                "stock_movement",
                "reference like '%s%%'".formatted(order),
                ORDERS,
                Map.of());
        copy(
                "notifications",
                "email",
                "cause = '%s' and status = 'SENT'".formatted(order),
                ORDERS,
                Map.of("id", "md5(id::text || n)::uuid"));
    }

    private void fillCustomers() throws SQLException {
        var original = "id = '%s'".formatted(customer);
        var email = "'customer' || n || '@example.com'";
        var name = "(array['Kim', 'Lee', 'Park'])[n % 3 + 1] || ' ' || n";
        copy(
                "users",
                "user_account",
                original,
                CUSTOMERS,
                Map.of("email", email, "name", name, "confirmed_mailbox", email));
        copy(
                "notifications",
                "customer",
                original,
                CUSTOMERS,
                Map.of("email", email, "name", name));
    }

    private void fillOrders() throws SQLException {
        var phone = "'010-' || regexp_replace(right(copy_customer, 8), '(....)', '\\1-')";
        copy(
                "orders",
                "customer_order",
                "id = '%s'".formatted(order),
                ORDERS,
                Map.of(
                        "status",
                                "case when %s then 'PREPARING' else status end"
                                        .formatted(IS_TO_PACK),
                        "carrier", "case when not %s then carrier end".formatted(IS_TO_PACK),
                        "parcels",
                                "case when not %s then jsonb_set(parcels, '{0,trackingNumber}', to_jsonb('T' || n)) end"
                                        .formatted(IS_TO_PACK),
                        "packed_at", "null",
                        "sale_id", "case when n <= 20000 then '%s'::uuid end".formatted(release),
                        "fulfilment",
                                "jsonb_set(fulfilment, '{address,phone}', to_jsonb(%s))"
                                        .formatted(phone)));
        copy("orders", "payment", "order_id = '%s'".formatted(order), ORDERS, Map.of());
        execute(
                "orders",
                """
                insert into withdrawal (id, return_id, order_id, product_id, name, quantity, status,
                    requested_at)
                select id, id, id, (lines -> 0 ->> 'productId')::uuid, 'A wine', 1, 'REQUESTED',
                    placed_at
                from customer_order
                where number % 500 = 0 and lines <> '[]';
                insert into returned_money (at, order_id, kind, amount)
                select placed_at, id, 'REFUND', 1000 from customer_order where number % 20 = 0
                """);
    }

    /// 20,000 bottles sold, 10,000 customers waitlisted in vain, and 90,000 rejections.
    private void fillRelease() throws SQLException {
        execute(
                "orders",
                """
                insert into admission (pool_id, ticket, person, reference, quantity, state, number,
                    from_waitlist, arrived_at, admitted_at, ended_at, code)
                select '%1$s', n, copy_customer::uuid, copy_order::uuid, 1,
                       case when n <= 20000 then 'SOLD' else 'LEFT' end,
                       case when n <= 20000 then n end, false, now(),
                       case when n <= 20000 then now() end, now(),
                       case when n > 20000 then 'unserved' end
                from %2$s;
                insert into sale_entry (id, sale_id, customer_id, outcome, decided_at)
                select gen_random_uuid(), '%1$s', copy_customer::uuid, outcome, now()
                from %2$s, unnest(array['SALE_NOT_OPEN', 'SOLD_OUT', 'SALE_CLOSED']) as outcome;
                analyze admission, sale_entry, withdrawal, returned_money
                """
                        .formatted(release, copies(CUSTOMERS)));
    }

    private static String copies(int count) {
        return """
        (select n, '01900000-0000-7000-8000-' || lpad(n::text, 12, '0') as copy_order,
                '01800000-0000-7000-8000-' || lpad((n %% %d)::text, 12, '0') as copy_customer,
                (%d - n) * interval '5 minutes' as age
         from generate_series(1, %d) as n
         offset 0) as copies
        """
                .formatted(CUSTOMERS, ORDERS, count);
    }

    /// @param changed SQL for the values of some columns
    private void copy(
            String database, String table, String original, int count, Map<String, String> changed)
            throws SQLException {
        var ids = Map.of(order, "copy_order", customer, "copy_customer");
        try (var connection = connect(database)) {
            new RowCopier(connection, copies(count), ids)
                    .copy(table, "select * from %s where %s".formatted(table, original), changed);
        }
        execute(database, "vacuum analyze " + table);
    }

    static boolean exists(String database, String rows) throws SQLException {
        try (var connection = connect(database);
                var statement = connection.createStatement()) {
            return statement.executeQuery("select from " + rows).next();
        }
    }

    private static void execute(String database, String sql) throws SQLException {
        try (var connection = connect(database);
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static Connection connect(String database) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:15432/" + database, database, database);
    }
}
