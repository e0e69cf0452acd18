package com.winemall.order.backoffice.statement;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;
import static com.winemall.starter.database.jdbc.SqlTimes.instantOrNull;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.order.orders.core.pricing.Bill;
import com.winemall.spreadsheets.export.DateRange;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;
import tools.jackson.databind.json.JsonMapper;

/// Reads payments, refunds and chargebacks.
@Repository
public class MoneyMovementRepository {

    private static final JsonMapper JSON = JsonMapper.shared();

    /// A late charge may have another amount than its payment; its refund has that amount.
    private static final String PAID =
            """
            case when refund.id is null then payment.amount
                 else refund.amount + payment.refunded
                      + (select kept_for_box from customer_order ended where ended.id = refund.id)
            end
            """;

    /// A live shop sees only its real payments, and a shop in trial mode only its test payments.
    private static final String MOVEMENTS =
            """
            from (
                select captured_at as at, 'PAYMENT' as kind, payment.order_id, %s as amount
                from payment left join refund on refund.id = payment.order_id
                union all
                select at, kind, order_id, -amount from returned_money
                union all
                select paid_at, 'PAYMENT', order_id, amount from withdrawn_payment
                union all
                select withdrawn_at, 'CORRECTION', order_id, -amount from withdrawn_payment) as movement
            join payment on payment.order_id = movement.order_id and test = :test
            """
                    .formatted(PAID);

    private static final String IN_DAYS = "at >= :start and at < :end";

    /// A rebooking moves no money, so it is only in the ledger, and in no sum.
    private static final String REBOOKINGS =
            """
            select at, order_id, kind
            from destination_change
            join payment using (order_id)
            cross join unnest(array['REVERSAL', 'REBOOKING']) as kind
            where is_rebooked and test = :test
            """;

    /// The rows of an [EntryRow] about the payment that was made at a given time.
    private static final String DESTINATION_CHANGES =
            """
            select number, at, null::text as kind, 0::bigint as amount, is_rebooked as rebooked,
                   jsonb_build_object('country', country, 'vatPercent', vat_percent,
                                      'hasZoneVat', vat_zone is not null,
                                      'isExport', is_export) as former
            from destination_change
            where order_id = customer_order.id and paid_at = %s
            """;

    /// One statement reads an order with its adjustments, so that they fit together. Each payment
    /// that was withdrawn is a further row, and comes first. An offline payment has no reference,
    /// even if the provider has one for another attempt.
    private static final String PAID_ORDERS =
            """
            select customer_order.id, customer_id, sale_id, customer_order.status, lines,
                   subtotal, discount, delivery_cost, kept_for_box, vat_percent, vat_zone is not null as has_zone_vat,
                   is_export, captured_at, %s as paid,
                   case when method = 'PROVIDER' then reference end as reference, method,
                   coalesce(fulfilment -> 'address' ->> 'country', erased_country) as country,
                   (select jsonb_agg(jsonb_build_object('before', bill_before, 'after', bill_after,
                                                        'amount', amount)
                                     order by order_version, id)
                    from order_adjustment
                    where order_id = customer_order.id
                      and (amount > 0 or retained > 0 or requested_at > captured_at)) as adjustments,
                   (select jsonb_agg(to_jsonb(entry) - 'number' order by number)
                    from (%s
                          union all
                          select number, at, kind, amount, false, null
                          from returned_money
                          where order_id = customer_order.id and amount <> 0) as entry) as entries,
                   null::timestamptz as withdrawn_at
            from customer_order
            join payment on payment.order_id = customer_order.id
            left join refund on refund.id = customer_order.id
            where customer_order.id = any(:ids::uuid[])
            union all
            select id, customer_id, sale_id, 'NOTPAYED', bill -> 'lines',
                   (bill ->> 'subtotal')::bigint, (bill ->> 'discount')::bigint,
                   (bill ->> 'deliveryCost')::bigint, 0,
                   withdrawn.vat_percent, withdrawn.vat_zone is not null, withdrawn.is_export,
                   paid_at, amount, null, method, country, null,
                   (select jsonb_agg(to_jsonb(entry) - 'number' order by number nulls last)
                    from (%s
                          union all
                          select null, withdrawn_at, 'CORRECTION', amount, false, null) as entry),
                   withdrawn_at
            from withdrawn_payment as withdrawn join customer_order on id = order_id
            where order_id = any(:ids::uuid[])
            order by withdrawn_at nulls last
            """
                    .formatted(
                            PAID,
                            DESTINATION_CHANGES.formatted("payment.captured_at"),
                            DESTINATION_CHANGES.formatted("withdrawn.paid_at"));

    /// The entries of an order that has no payment are listed in a trial and in a live shop.
    private static final String RECORDED =
            """
            with entry as (
                select order_id, kind, means, recorded_by, recorded_at, withdrawn_by, withdrawn_at,
                       case kind when 'RECEIVED' then amount else -amount end as signed
                from money_entry)
            select at, kind, recorded.order_id, means, recorded.amount, recorded_by, note
            from (
                select recorded_at as at, kind, order_id, means, signed as amount, recorded_by,
                       null::text as note
                from entry
                union all
                select withdrawn_at, 'CORRECTION', order_id, means, -signed, withdrawn_by, null
                from entry
                union all
                select refund.since, 'REFUND', order_id, null, -refund.amount, settled_by, settlement
                from refund join payment using (order_id)
                where state = 'SETTLED' and method <> 'PROVIDER') as recorded
            left join payment on payment.order_id = recorded.order_id
            where %s and coalesce(test = :test, true)
            order by at, recorded.order_id
            """
                    .formatted(IN_DAYS);

    private static final Instant FAR_FUTURE = Instant.parse("9999-01-01T00:00:00Z");

    private final JdbcClient jdbc;
    private final Supplier<PaymentMode> mode;

    MoneyMovementRepository(JdbcClient jdbc, Supplier<PaymentMode> mode) {
        this.jdbc = jdbc;
        this.mode = mode;
    }

    Ledger ledger(DateRange days) {
        return ledger(select(keys(IN_DAYS), days).query(RecordMapper.of(Ledger.Key.class)).list());
    }

    public Ledger ledger(List<Ledger.Key> keys) {
        return new Ledger(keys, this::paidOrders);
    }

    /// Returns the bookings of these orders that a [Ledger] has in trial mode, or in a live shop.
    public List<Booking> ledgerOf(Set<OrderId> ids, boolean test) {
        var keys =
                jdbc.sql(
                                keys(
                                        "at is not null and order_id = any(array(select unnest(:ids::uuid[])))"))
                        .param("ids", texts(ids, OrderId::value))
                        .param("test", test)
                        .query(RecordMapper.of(Ledger.Key.class))
                        .list();
        List<Booking> bookings = new ArrayList<>();
        ledger(keys).batches().forEach(bookings::addAll);
        return bookings;
    }

    /// An order that a coupon has made free moves no money, but its bottles are sold.
    private static String keys(String condition) {
        return """
        select at, order_id, kind
        from (select at, order_id, kind
              from (select at, movement.order_id, kind, movement.amount %1$s) as movement
              where %2$s and (amount <> 0
                              or kind = 'PAYMENT'
                                 and exists (select from customer_order
                                             where id = order_id and replaces is null and status <> 'CANCELLED'
                                             offset 0))
              union
              %3$s and %2$s) as booking
        order by at, order_id, kind <> 'REVERSAL', kind
        """
                .formatted(MOVEMENTS, condition, REBOOKINGS);
    }

    /// Returns the sum of each order's bookings, without its chargebacks.
    ///
    /// @param stored the sums that were replayed earlier. They count if they still match the money
    ///   that has moved, which is much cheaper to add up
    public Map<OrderId, Long> sumsWithoutChargebacks(Set<OrderId> ids, Map<OrderId, Long> stored) {
        var sums =
                sums(
                        "kind <> 'CHARGEBACK' and movement.order_id = any(array(select unnest(:ids::uuid[])))",
                        "true",
                        DateRange.UNBOUNDED,
                        ids);
        sums.entrySet().retainAll(stored.entrySet());
        var others = ids.stream().filter(it -> !sums.containsKey(it)).collect(Collectors.toSet());
        bookingsOf(others).stream()
                .filter(it -> it.kind() != Booking.Kind.CHARGEBACK)
                .forEach(it -> sums.merge(it.orderId(), it.amount(), Long::sum));
        return sums;
    }

    /// Returns the sum of all bookings for each order that has a payment at this time or later.
    ///
    /// @param among the order IDs to include, or null for all orders
    public Map<OrderId, Long> sumsOfOrdersPaidSince(Instant time, @Nullable Set<OrderId> among) {
        return sums(
                among == null ? "true" : "movement.order_id = any(:ids::uuid[])",
                "bool_or(kind = 'PAYMENT' and at >= :start)",
                new DateRange(time, null),
                among);
    }

    private Map<OrderId, Long> sums(
            String movements, String orders, DateRange days, @Nullable Set<OrderId> ids) {
        record Row(OrderId orderId, long booked) {}
        Map<OrderId, Long> sums = new HashMap<>();
        select(
                        """
                        select movement.order_id, sum(movement.amount)::bigint as booked
                        %s where at is not null and %s
                        group by movement.order_id
                        having %s
                        """
                                .formatted(MOVEMENTS, movements, orders),
                        days)
                .param("ids", ids == null ? null : texts(ids, OrderId::value))
                .query(RecordMapper.of(Row.class))
                .list()
                .forEach(it -> sums.put(it.orderId(), it.booked()));
        return sums;
    }

    /// Returns all bookings of these orders. Those of one order have the oldest first, and a later
    /// call only adds to them.
    public List<Booking> bookingsOf(Set<OrderId> ids) {
        return paidOrders(ids).stream().flatMap(it -> it.bookings().stream()).toList();
    }

    private List<PaidOrder> paidOrders(Set<OrderId> ids) {
        return jdbc.sql(PAID_ORDERS)
                .param("ids", texts(ids, OrderId::value))
                .query((row, _) -> paidOrder(row))
                .list();
    }

    private static PaidOrder paidOrder(ResultSet row) throws SQLException {
        var sale = row.getObject("sale_id", UUID.class);
        return new PaidOrder(
                new OrderId(row.getObject("id", UUID.class)),
                new CustomerId(row.getObject("customer_id", UUID.class)),
                sale == null ? null : new SaleId(sale),
                OrderStatus.valueOf(row.getString("status")).isEnded(),
                RecordMapper.read(row, Bill.class),
                row.getLong("kept_for_box"),
                RecordMapper.read(row, PaidOrder.Destination.class),
                instantOrNull(row, "captured_at"),
                row.getLong("paid"),
                row.getString("reference"),
                PaymentMethod.valueOf(row.getString("method")),
                listOf(row.getString("adjustments"), PaidOrder.Adjusted[].class),
                listOf(row.getString("entries"), EntryRow[].class).stream()
                        .map(EntryRow::entry)
                        .toList());
    }

    private static <T> List<T> listOf(@Nullable String json, Class<T[]> type) {
        return json == null ? List.of() : List.of(JSON.readValue(json, type));
    }

    /// Returns what staff have recorded for offline payments on these days, the oldest first.
    List<RecordedMoney> recordedByStaff(DateRange days) {
        return select(RECORDED, days).query(RecordMapper.of(RecordedMoney.class)).list();
    }

    public Sales sales(DateRange days) {
        return select(
                        """
                        select count(*) filter (where kind = 'PAYMENT')
                               - count(*) filter (where kind = 'CORRECTION') as orders,
                        coalesce(sum(movement.amount) filter (where kind in ('PAYMENT', 'CORRECTION')), 0) as paid,
                        coalesce(-sum(movement.amount) filter (where kind not in ('PAYMENT', 'CORRECTION')), 0) as returned
                        %s where %s and movement.amount <> 0
                        """
                                .formatted(MOVEMENTS, IN_DAYS),
                        days)
                .query(RecordMapper.of(Sales.class))
                .single();
    }

    private JdbcClient.StatementSpec select(String sql, DateRange days) {
        return jdbc.sql(sql)
                .param("start", utc(Objects.requireNonNullElse(days.start(), Instant.EPOCH)))
                .param("end", utc(Objects.requireNonNullElse(days.end(), FAR_FUTURE)))
                .param("test", mode.get().test());
    }

    /// A row of `returned_money`, which has a kind, or else one of `destination_change`.
    record EntryRow(
            Instant at,
            Booking.@Nullable Kind kind,
            long amount,
            PaidOrder.@Nullable Destination former,
            boolean rebooked) {

        PaidOrder.Entry entry() {
            return kind == null
                    ? new PaidOrder.Moved(at, Objects.requireNonNull(former), rebooked)
                    : new PaidOrder.Returned(at, kind, amount);
        }
    }

    /// The payment statement totals.
    ///
    /// @param orders the number of paid orders, less those whose payment was corrected
    /// @param paid the payments received, in minor units of the shop's currency
    /// @param returned the refunds and chargebacks, including those of earlier payments, in minor
    ///   units of the shop's currency
    public record Sales(long orders, long paid, long returned) {}
}
