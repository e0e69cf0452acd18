package com.winemall.order.orders.persistence;

import static com.winemall.order.orders.persistence.OrderRowMapper.SELECT;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.Alphanumerics;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.PaymentMethod;
import com.winemall.order.orders.OrderListRepository;
import com.winemall.order.orders.OrderListRepository.Search;
import com.winemall.order.orders.core.order.Order;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

@Repository
class JdbcOrderListRepository implements OrderListRepository {

    private static final String HAS_ID =
            """
            (id = :text::uuid
             or customer_id = :text::uuid
             or sale_id = :text::uuid
             or lines @> ('[{"productId":"' || :text::text || '"}]')::jsonb)
            """;

    /// A tracking number is found inside a longer text, such as the carrier's link, unless it is so
    /// short that it could stand there by chance.
    private static final String HAS_NUMBER =
            """
            (right(id::text, 8) = any(:numbers::text[])
             or lower(coupon_code) = :text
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
            (%s or strpos(lower(jsonb_path_query_array(lines, '$[*].title.*')::text), :text) > 0)
            """
                    .formatted(HAS_NUMBER);

    private static final Pattern ID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    /// The end of an order's id, as customers see it.
    private static final Pattern NUMBER = Pattern.compile("[0-9a-f]{4}[ -]?[0-9a-f]{4}");

    private final JdbcClient jdbc;

    JdbcOrderListRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public List<Order> page(Search search, @Nullable OrderId after, long offset, int size) {
        var where = where(search) + " and number <= :settled";
        if (after != null) {
            where +=
                    " and (number, id) >"
                            + " ((select number from customer_order where id = :after), :after)";
        }
        return jdbc.sql(
                        SELECT
                                + "where "
                                + where
                                + " order by number, id offset :offset limit :size")
                .params(parameters(search))
                .param("settled", settled())
                .param("after", after == null ? null : after.value())
                .param("offset", offset)
                .param("size", size)
                .query(OrderRowMapper::order)
                .list();
    }

    @Override
    public List<Order> newestFirst(Search search, @Nullable OrderId after, long offset, int size) {
        var where = where(search);
        if (after != null) {
            where +=
                    " and (number, id) <"
                            + " ((select number from customer_order where id = :after), :after)";
        }
        return jdbc.sql(
                        SELECT
                                + "where "
                                + where
                                + " order by number desc, id desc offset :offset limit :size")
                .params(parameters(search))
                .param("after", after == null ? null : after.value())
                .param("offset", offset)
                .param("size", size)
                .query(OrderRowMapper::order)
                .list();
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

    @Override
    public long count(Search search) {
        return jdbc.sql("select count(*) from customer_order where " + where(search))
                .params(parameters(search))
                .query(Long.class)
                .single();
    }

    @Override
    public List<Order> readyUnder(String pickupCode) {
        return jdbc.sql(
                        SELECT
                                + """
                                where status = 'READY' and pickup ->> 'code' = :code
                                   or status in ('NOTPAYED', 'PAYING', 'PREPARING')
                                      and direct_payment is not null
                                      and direct_payment -> 'counter' ->> 'code' = :code
                                order by number, id
                                """)
                .param("code", pickupCode)
                .query(OrderRowMapper::order)
                .list();
    }

    @Override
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

    @Override
    public long countWithOfflinePayment(OpenMoney state, @Nullable PaymentMethod method) {
        return jdbc.sql("select count(*) from customer_order where " + hasOpenMoney(state, method))
                .query(Long.class)
                .single();
    }

    private static String hasOpenMoney(OpenMoney state, @Nullable PaymentMethod method) {
        var isOpen =
                switch (state) {
                    case AWAITED -> "status = 'NOTPAYED' and direct_payment is not null";
                    case MISSING -> "money_balance < 0";
                    case SURPLUS -> "money_balance > 0";
                };
        return method == null
                ? isOpen
                : isOpen + " and direct_payment ->> 'way' = '" + method + "'";
    }

    @Override
    public List<Order> sentUnder(Set<String> numbers, Instant since) {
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

    @Override
    public Map<String, List<OrderId>> named(Set<String> names) {
        return jdbc
                .sql(
                        """
                        select name, id
                        from unnest(:names::text[]) as name
                        join customer_order on right(id::text, 8) = right(name, 8)
                        where length(name) = 8 or id::text = name
                        """)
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

    /// Builds the condition of a search. The status is a literal, so that PostgreSQL can use the
    /// partial index. A subquery finds the orders that match a text first; otherwise PostgreSQL
    /// would scan all orders for them, oldest first.
    private static String where(Search search) {
        var filter =
                (search.status() == null ? "true" : "status = '" + search.status() + "'")
                        + (search.placed().start() == null
                                ? ""
                                : " and placed_at >= :start::timestamptz")
                        + (search.placed().end() == null
                                ? ""
                                : " and placed_at < :end::timestamptz");
        if (search.refunded() != null) {
            filter += search.refunded() ? " and refunded" : " and not refunded";
        }
        return search.text() == null
                ? filter
                : "id = any(array(select id from customer_order where %s and %s))"
                        .formatted(filter, matches(search.text()));
    }

    private static Map<String, @Nullable Object> parameters(Search search) {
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

    private static String matches(String text) {
        if (ID.matcher(text).matches()) {
            return HAS_ID;
        }
        return NUMBER.matcher(text).matches() ? HAS_NUMBER : HAS_TEXT;
    }
}
