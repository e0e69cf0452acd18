package com.winemall.order.orders.queries;

import static com.winemall.order.orders.storage.OrderRowMapper.SELECT;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.storage.OrderRowMapper;
import com.winemall.spreadsheets.export.DateRange;
import java.text.Normalizer;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// The orders of all customers, in the order in which they were stored. A client that continues
/// after the last order it received sees each order exactly once, even while new orders are placed.
@Repository
public class OrderListRepository {

    /// A text with this many matches is first searched for in the next [#WINDOW] orders of the
    /// list.
    private static final int FREQUENT = 200;

    private static final int WINDOW = 2_000;

    /// The window grows by this many orders for each match on earlier pages.
    private static final int WINDOW_PER_SKIPPED = 10;

    /// Fewer orders than this are read for a frequent text, instead of all its matches.
    private static final int SCANNED_MAX = 10_000;

    /// The most orders after its period that a list may have to skip.
    private static final int SKIPPED_MAX = 5_000;

    private static final String AFTER =
            "((select number from customer_order where id = :after), :after)";

    private final JdbcClient jdbc;

    OrderListRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// @param after the list starts behind this order; null for its start
    public List<Order> page(Search search, @Nullable OrderId after, long offset, int size) {

        var range = "number <= :settled" + (after == null ? "" : " and (number, id) > " + AFTER);
        var values = parameters(search, after, offset, size);
        values.put("settled", settled());
        return read(search, range, "order by number, id", values, size);
    }

    /// Returns a page of the list in reverse. A client that reads it this way misses the orders
    /// that are placed while it reads.
    ///
    /// @param after the page starts with the order that was stored before this one; null to start
    ///   with the newest
    public List<Order> newestFirst(Search search, @Nullable OrderId after, long offset, int size) {
        var range = after == null ? "true" : "(number, id) < " + AFTER;
        return read(
                search,
                range,
                "order by number desc, id desc",
                parameters(search, after, offset, size),
                size);
    }

    private static Map<String, @Nullable Object> parameters(
            Search search, @Nullable OrderId after, long offset, int size) {
        var values = OrderSearchSql.parameters(search);
        values.put("after", after == null ? null : after.value());
        values.put("offset", offset);
        values.put("size", size);
        return values;
    }

    /// The planner cannot estimate how frequent a text is, so this method chooses the plan. The
    /// index returns all matches unsorted, which is wasteful if the next orders of the list already
    /// fill the page.
    private List<Order> read(
            Search search,
            String range,
            String order,
            Map<String, @Nullable Object> values,
            int size) {
        // Earlier pages are skipped among the IDs, mostly in an index, and only this one is read.
        Function<String, List<Order>> pageOf =
                rows ->
                        jdbc.sql(
                                        SELECT
                                                + "where id = any(array(select id from %1$s %2$s offset :offset limit :size)) %2$s"
                                                        .formatted(rows, order))
                                .params(values)
                                .query(OrderRowMapper::order)
                                .list();
        var filter = filter(search) + " and " + range;
        var text = search.text();
        if (text == null) {
            return pageOf.apply("customer_order where " + filter);
        }
        if (isFrequent(search, text)) {
            if (hasFewOrders(search)) {
                return pageOf.apply(amongOrders(text, filter));
            }
            var page = pageOf.apply(inWindow(text, filter, order));
            if (page.size() == size) {
                return page;
            }
        }
        return pageOf.apply(amongMatches(text, filter));
    }

    private boolean isFrequent(Search search, String text) {
        return count(search, amongMatches(text, "true"), FREQUENT) == FREQUENT;
    }

    /// Whether few orders pass the filters besides the text.
    private boolean hasFewOrders(Search search) {
        return count(search, inListOrder(search), SCANNED_MAX) < SCANNED_MAX;
    }

    /// The order makes PostgreSQL count along the list's index.
    private String inListOrder(Search search) {
        return "customer_order where " + filter(search) + " order by number desc, id desc";
    }

    private static String amongOrders(String text, String filter) {
        return "customer_order where " + filter + " and " + OrderSearchSql.matches(text);
    }

    private static String inWindow(String text, String filter, String order) {
        return """
        (select id, number, customer_id, sale_id, lines, promo_code, parcels
         from customer_order where %s %s limit %s + %s * :offset) as next
        where %s
        """
                .formatted(filter, order, WINDOW, WINDOW_PER_SKIPPED, OrderSearchSql.matches(text));
    }

    /// `offset 0` keeps PostgreSQL from scanning the whole list in its order for a rare text.
    private static String amongMatches(String text, String filter) {
        return "(%s offset 0) as found where %s"
                .formatted(OrderSearchSql.matchesByIndex(text), filter);
    }

    /// Adds the range of numbers that the days cover, so that a scan in the list's order starts and
    /// ends there.
    private String filter(Search search) {
        var filter = OrderSearchSql.filter(search);
        if (coversNearlyAllOrders(search)) {
            return filter;
        }
        return jdbc.sql(
                        """
                        with placed as materialized (
                            select number from customer_order where %1$s and %2$s
                            union all
                            select number from customer_order where %1$s and %3$s)
                        select coalesce(min(number), 0), coalesce(max(number), 0) from placed
                        """
                                .formatted(
                                        OrderSearchSql.isPlacedIn(search.placed()),
                                        OrderSearchSql.IS_INDEXED,
                                        OrderSearchSql.IS_UNPAID))
                .params(OrderSearchSql.parameters(search))
                .query((row, _) ->
                        filter + " and number between " + row.getInt(1) + " and " + row.getInt(2))
                .single();
    }

    /// Skipping a few later orders is cheaper than finding the range of all earlier ones.
    private boolean coversNearlyAllOrders(Search search) {
        var end = search.placed().end();
        return search.placed().start() == null && (end == null || fewArePlacedSince(end));
    }

    private boolean fewArePlacedSince(Instant time) {
        return jdbc.sql(
                        """
                        select not exists (select from customer_order where placed_at >= :time and %s
                                           order by placed_at offset %s)
                        """
                                .formatted(OrderSearchSql.IS_INDEXED, SKIPPED_MAX))
                .param("time", utc(time))
                .query(Boolean.class)
                .single();
    }

    /// Returns the highest order number up to which no new order can appear, because no open
    /// transaction can still commit one (see ADR 36). The sequence must be read before the locks.
    private int settled() {
        int last =
                jdbc.sql("select last_value from customer_order_number")
                        .query(Integer.class)
                        .single();
        return jdbc.sql(
                        """
                        select least(:last, min(objid::bigint))
                        from pg_locks
                        where locktype = 'advisory' and classid = 60 and objsubid = 2
                          and database = (select oid
                                          from pg_database
                                          where datname = current_database())
                        """)
                .param("last", last)
                .query(Integer.class)
                .single();
    }

    /// @param max the number of orders at which counting stops
    public long count(Search search, long max) {
        var text = search.text();
        if (text == null) {
            return count(search, inListOrder(search), max);
        }
        var rows =
                isFrequent(search, text) && hasFewOrders(search)
                        ? amongOrders(text, filter(search))
                        : amongMatches(text, OrderSearchSql.filter(search));
        return count(search, rows, max);
    }

    private long count(Search search, String rows, long max) {
        return jdbc.sql(
                        "select count(*) from (select from %s limit %s) as counted"
                                .formatted(rows, max))
                .params(OrderSearchSql.parameters(search))
                .query(Long.class)
                .single();
    }

    /// Returns the orders that wait in a store under this code. That is usually one order, but
    /// codes are not unique.
    public List<Order> findByPickupCode(String pickupCode) {
        return jdbc.sql(
                        SELECT
                                + """
                                where status = 'READY' and pickup ->> 'code' = :code
                                   or status in ('NOTPAYED', 'PAYING', 'PREPARING')
                                      and offline_payment is not null
                                      and offline_payment -> 'pendingPickup' ->> 'code' = :code
                                order by number, id
                                """)
                .param("code", pickupCode)
                .query(OrderRowMapper::order)
                .list();
    }

    /// Returns the orders in the order in which they were stored.
    ///
    /// @param method the payment method, or null for both offline methods
    public List<Order> withOfflinePayment(
            OpenMoney state, @Nullable PaymentMethod method, long offset, int size) {
        return jdbc.sql(
                        SELECT
                                + "where "
                                + hasOpenMoney(state, method)
                                + " order by number, id offset :offset limit :size")
                .param("offset", offset)
                .param("size", size)
                .query(OrderRowMapper::order)
                .list();
    }

    public long countWithOfflinePayment(OpenMoney state, @Nullable PaymentMethod method) {
        return jdbc.sql("select count(*) from customer_order where " + hasOpenMoney(state, method))
                .query(Long.class)
                .single();
    }

    private static String hasOpenMoney(OpenMoney state, @Nullable PaymentMethod method) {
        var isOpen =
                switch (state) {
                    case AWAITED -> "status = 'NOTPAYED' and offline_payment is not null";
                    case MISSING -> "money_balance < 0";
                    case SURPLUS -> "money_balance > 0";
                };
        return method == null
                ? isOpen
                : isOpen + " and offline_payment ->> 'method' = '" + method + "'";
    }

    /// Returns the orders that were sent under any of these tracking numbers, and have changed
    /// since a time.
    ///
    /// @param numbers the tracking numbers, in upper case without spaces or hyphens
    public List<Order> findByTrackingNumbers(Set<String> numbers, Instant since) {
        return jdbc.sql(
                        SELECT
                                + """
                                where parcels is not null and updated_at > :since
                                  and plain_tracking_numbers(parcels)
                                      @> any(array(select to_jsonb(unnest(:numbers::text[]))))
                                """)
                .param("numbers", numbers.toArray(String[]::new))
                .param("since", utc(since))
                .query(OrderRowMapper::order)
                .list();
    }

    /// Returns the orders that match each name. Names that match no order are left out.
    ///
    /// @param names the order IDs or their last eight characters, in lower case
    public Map<String, List<OrderId>> findIdsByIdOrNumber(Set<String> names) {
        return jdbc
                .sql(
                        """
                        select name, id
                        from unnest(:names::text[]) as name
                        join (%s) as found on right(id::text, 8) = right(name, 8)
                        where length(name) = 8 or id::text = name
                        """
                                .formatted(
                                        OrderSearchSql.byKeys(
                                                "select right(unnest(:names::text[]), 8)", "true")))
                .param("names", names.toArray(String[]::new))
                .query((row, _) ->
                        Map.entry(
                                row.getString("name"),
                                new OrderId(row.getObject("id", UUID.class))))
                .list()
                .stream()
                .collect(
                        Collectors.groupingBy(
                                Map.Entry::getKey,
                                Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    /// @param status the status filter, or null for all statuses
    /// @param text the id of an order or its last eight characters, the id of a customer, a product
    ///   or a sale, a promo code, a tracking number, or a part of a wine's name; null for all. The
    ///   numbers of orders and parcels may have any separators, and may stand inside a longer text.
    /// @param placed the days on which the orders were placed
    /// @param refunded the filter on [Order#isRefunded], or null for all orders
    /// @param postponed the filter on whether an order must not ship yet, or null for all orders
    public record Search(
            @Nullable OrderStatus status,
            @Nullable String text,
            DateRange placed,
            @Nullable Boolean refunded,
            @Nullable Boolean postponed) {

        public Search {
            text =
                    text == null || text.isBlank()
                            ? null
                            : Normalizer.normalize(text.strip(), Normalizer.Form.NFC)
                                    .toLowerCase(Locale.ROOT);
        }
    }

    /// What is still open about an offline payment.
    public enum OpenMoney {
        /// The order is NOTPAYED.
        AWAITED,
        /// An entry that had paid the order was withdrawn.
        MISSING,
        /// Staff have to repay an overpayment.
        SURPLUS
    }
}
