package com.winemall.order.orders.queries;

import com.winemall.contracts.Alphanumerics;
import com.winemall.contracts.OrderId;
import com.winemall.order.orders.queries.OrderListRepository.Search;
import com.winemall.spreadsheets.export.DateRange;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The SQL conditions of the order search. Indexes only supply candidates, which [#matches]
/// rechecks (ADR 36).
final class OrderSearchSql {

    /// The search indexes leave these orders out, so that a checkout does not write to them.
    static final String IS_UNPAID = "status in ('PENDING', 'BACKORDERED', 'NOTPAYED', 'PAYING')";

    /// The predicate of the search indexes.
    static final String IS_INDEXED =
            "status not in ('PENDING', 'BACKORDERED', 'NOTPAYED', 'PAYING')";

    /// All keys that `order_search_keys` may have for an order that matches [#HAS_NUMBER].
    private static final String NUMBER_KEYS =
            """
            select unnest(:numbers::text[] || array[:text::text, right(translate(:text, ' -./', ''), 9)])
            union
            select substr(:plain, start, 9) from generate_series(1, greatest(1, length(:plain) - 8)) as start
            """;

    /// The wines with the text in a title, and those whose titles [OrderProjectionJob] has yet to
    /// read. The upper bound tells the planner that few orders have changed.
    private static final String WINE_KEYS =
            """
            select product_id::text from ordered_title where strpos(title, :text) > 0
            union
            select line ->> 'productId' from customer_order, jsonb_array_elements(lines) as line
            where change_number > (select change_number from projection_cursor)
              and change_number <= (select max(change_number) from customer_order)
              and strpos(lower(line ->> 'title'), :text) > 0
            """;

    private static final String FOUND =
            "select id, number, status, placed_at, refunded from customer_order";
    private static final String KEYS = "order_search_keys(id, promo_code, lines, parcels)";

    private static final String HAS_OWN_ID =
            "id = :text::uuid or customer_id = :text::uuid or sale_id = :text::uuid";
    private static final String HAS_WINE =
            "lines @> ('[{\"productId\":\"' || :text::text || '\"}]')::jsonb";
    private static final String HAS_ID = "(" + HAS_OWN_ID + " or " + HAS_WINE + ")";

    /// A tracking number is found inside a longer text, such as the carrier's link, unless it is so
    /// short that it could stand there by chance.
    private static final String HAS_NUMBER =
            """
            (right(id::text, 8) = any(:numbers::text[])
             or lower(promo_code) = :text
             or parcels is not null
                and exists (select
                            from (select lower(parcel ->> 'trackingNumber') as printed
                                  from jsonb_array_elements(parcels) as parcel) as sent,
                                 translate(printed, ' -./', '') as plain
                            where printed = :text or plain = :plain
                               or length(plain) >= 9 and strpos(:plain, plain) > 0))
            """;

    private static final String HAS_TEXT =
            """
            (strpos(lower(jsonb_path_query_array(lines, '$[*].title.*')::text), :text) > 0 or %s)
            """
                    .formatted(HAS_NUMBER);

    private static final Pattern ID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    /// The end of an order's id, as customers see it.
    private static final Pattern NUMBER = Pattern.compile("[0-9a-f]{4}[ -]?[0-9a-f]{4}");

    private OrderSearchSql() {}

    /// Returns the condition for everything but the text. The status is a literal, so that the plan
    /// depends on how frequent it is.
    static String filter(Search search) {
        var filter = isPlacedIn(search.placed());
        if (search.status() != null) {
            filter += " and status = '" + search.status() + "'";
        }
        if (search.refunded() != null) {
            filter += search.refunded() ? " and refunded" : " and not refunded";
        }
        if (search.postponed() != null) {
            filter +=
                    (search.postponed() ? " and id in" : " and id not in")
                            + " (select id from customer_order where postponed_until is not null"
                            + " and status not in ('STOCK_OUT', 'TIMEOUT', 'CANCELLED'))";
        }
        return filter;
    }

    static String isPlacedIn(DateRange days) {
        return (days.start() == null ? "true" : "placed_at >= :start::timestamptz")
                + (days.end() == null ? "" : " and placed_at < :end::timestamptz");
    }

    /// Returns the condition for a text, which no index supports.
    static String matches(String text) {
        if (ID.matcher(text).matches()) {
            return HAS_ID;
        }
        return NUMBER.matcher(text).matches() ? HAS_NUMBER : HAS_TEXT;
    }

    /// Returns a query that finds the orders for which [#matches] holds through the indexes.
    static String matchesByIndex(String text) {
        var matches = matches(text);
        if (ID.matcher(text).matches()) {
            return byKeys("select :text::text", HAS_WINE)
                    + "union all "
                    + FOUND
                    + " where "
                    + HAS_OWN_ID;
        }
        return byKeys(
                NUMBER.matcher(text).matches() ? NUMBER_KEYS : NUMBER_KEYS + "union " + WINE_KEYS,
                matches);
    }

    /// Looks up one key at a time, because a GIN scan for many keys compares each with every match,
    /// and cannot stop at a limit. An order with several of the keys is returned only for the
    /// lowest.
    ///
    /// @param keys a query for search keys, of which each order that meets the condition has one
    static String byKeys(String keys, String condition) {
        return """
        with wanted as materialized (select distinct unnest(array(%1$s)) as key)
        select id, number, status, placed_at, refunded from wanted, lateral (
            %2$s where %3$s and %5$s and %6$s @> array[key]
              and key = (select min(own) filter (where own in (select key from wanted))
                         from unnest(%6$s) as own)
            offset 0) as indexed
        union all
        %2$s where %4$s and %5$s
        """
                .formatted(keys, FOUND, IS_INDEXED, IS_UNPAID, condition, KEYS);
    }

    static Map<String, @Nullable Object> parameters(Search search) {
        Map<String, @Nullable Object> values = new HashMap<>();
        var text = search.text();
        if (text != null) {
            values.put("text", text);
            values.put("numbers", OrderId.numbersIn(text).toArray(String[]::new));
            values.put("plain", Alphanumerics.of(text));
        }
        values.put("start", Objects.toString(search.placed().start(), null));
        values.put("end", Objects.toString(search.placed().end(), null));
        return values;
    }
}
