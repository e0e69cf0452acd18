package com.winemall.order.backoffice.audit;

import static com.winemall.starter.database.jdbc.SqlArrays.texts;

import com.winemall.audit.AuditQueryRunner;
import com.winemall.audit.ComputedFacts;
import com.winemall.contracts.OrderId;
import com.winemall.order.backoffice.statement.MoneyMovementRepository;
import com.winemall.order.orders.core.billing.AmountOwed;
import com.winemall.order.orders.core.billing.BilledOrder;
import com.winemall.order.orders.core.payments.PaymentMode;
import com.winemall.order.orders.storage.OrderRowMapper;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/// Provides the sum of each paid order's bookings, as the statement has them, and what is
/// [AmountOwed]. The audit of the whole shop compares the two.
@Component
class BalanceFactProvider implements ComputedFacts {

    /// A payment that is still being captured or returned is checked when that has ended. A live
    /// shop has no bookings for its test payments, and does not refund them.
    private static final String PAGE =
            """
            select order_id,
                   (select coalesce(sum(refund.amount), 0)::bigint from refund
                    where refund.order_id = payment.order_id
                      and state not in ('REFUNDED', 'SETTLED', 'SET_OFF')) as unbooked,
                   (select coalesce(sum(gross), 0)::bigint from booking_figures
                    where order_id = payment.order_id and test = :test and kind <> 'CHARGEBACK') as projected
            from payment
            where order_id > :after and (:all or order_id = any(:ids::uuid[]))
              and status in ('CAPTURED', 'RETURNED') and captured_at is not null and test = :test
            order by order_id
            limit :limit
            """;

    /// The orders, and the others of their boxes.
    private static final String WITH_THEIR_BOXES =
            """
            with chosen as (select %1$s from customer_order where id = any(array(select unnest(:ids::uuid[]))))
            select %1$s from chosen where box_id is null
            union all
            select %1$s from customer_order
            where box_id = any(array(select distinct box_id from chosen where box_id is not null))
            """
                    .formatted(OrderRowMapper.BILLED.names() + ", is_corrected, updated_at");

    private final AuditQueryRunner queries;
    private final MoneyMovementRepository movements;
    private final Supplier<PaymentMode> mode;

    /// All statements of a page see the same moment, so a refund counts exactly once.
    private final TransactionTemplate snapshot;

    BalanceFactProvider(
            AuditQueryRunner queries,
            MoneyMovementRepository movements,
            Supplier<PaymentMode> mode,
            PlatformTransactionManager transactions) {
        this.queries = queries;
        this.movements = movements;
        this.mode = mode;
        this.snapshot = new TransactionTemplate(transactions);
        snapshot.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
    }

    @Override
    public String name() {
        return "balances";
    }

    @Override
    public List<Map<String, @Nullable Object>> page(Map<String, Object> parameters) {
        return snapshot.execute(_ -> queries.run(jdbc -> read(jdbc, parameters)));
    }

    private List<Map<String, @Nullable Object>> read(
            JdbcClient jdbc, Map<String, Object> parameters) {
        var page =
                jdbc.sql(PAGE)
                        .params(parameters)
                        .param("test", mode.get().test())
                        .query(RecordMapper.of(Paid.class))
                        .list();
        var ids = page.stream().map(Paid::orderId).collect(Collectors.toSet());
        // Chargebacks do not count, because a bank's decision does not follow from the order's
        // terms.
        var booked =
                movements.sumsWithoutChargebacks(
                        ids,
                        page.stream().collect(Collectors.toMap(Paid::orderId, Paid::projected)));
        var stored = new StoredOrders();
        jdbc.sql(WITH_THEIR_BOXES).param("ids", texts(ids, OrderId::value)).query(stored::add);
        var owed = stored.amountsOwed();
        List<Map<String, @Nullable Object>> facts = new ArrayList<>();
        for (var paid : page) {
            Map<String, @Nullable Object> fact = new LinkedHashMap<>();
            fact.put("orderId", paid.orderId().value());
            fact.put("booked", booked.get(paid.orderId()));
            fact.put("unbooked", paid.unbooked());
            var order = Objects.requireNonNull(stored.states.get(paid.orderId()));
            // The books have nothing for a corrected order until its money arrives.
            fact.put(
                    "owed",
                    order.isCorrected() ? 0 : Objects.requireNonNull(owed.get(paid.orderId())));
            fact.put("since", order.updatedAt());
            facts.add(fact);
        }
        return facts;
    }

    /// Collects the rows of [#WITH_THEIR_BOXES]. Most orders of a release have the same bill, so
    /// the amount of an order that travels alone is computed once for each set of column values.
    private static final class StoredOrders {

        private static final List<String> INPUTS =
                Stream.of(OrderRowMapper.BILLED.names().split(", ", -1))
                        .filter(it -> !it.equals("id"))
                        .toList();

        private final Map<OrderId, State> states = new HashMap<>();
        private final Map<List<@Nullable String>, Long> owedByInputs = new HashMap<>();
        private final Map<OrderId, Long> owedAlone = new HashMap<>();
        private final Map<OrderId, List<BilledOrder>> boxes = new HashMap<>();

        void add(ResultSet row) throws SQLException {
            var state = RecordMapper.read(row, State.class);
            states.put(state.id(), state);
            if (row.getObject("box_id") == null) {
                owedAlone.put(state.id(), owedAlone(row));
            } else {
                var order = OrderRowMapper.BILLED.mapRow(row, 0);
                boxes.computeIfAbsent(order.box(), _ -> new ArrayList<>()).add(order);
            }
        }

        private long owedAlone(ResultSet row) throws SQLException {
            List<@Nullable String> inputs = new ArrayList<>();
            for (var column : INPUTS) {
                inputs.add(row.getString(column));
            }
            var amount = owedByInputs.get(inputs);
            if (amount == null) {
                var order = OrderRowMapper.BILLED.mapRow(row, 0);
                amount =
                        Objects.requireNonNull(AmountOwed.ofBilled(List.of(order)).get(order.id()))
                                .amount();
                owedByInputs.put(inputs, amount);
            }
            return amount;
        }

        Map<OrderId, Long> amountsOwed() {
            Map<OrderId, Long> amounts = new HashMap<>(owedAlone);
            for (var box : boxes.values()) {
                AmountOwed.ofBilled(box).forEach((id, owed) -> amounts.put(id, owed.amount()));
            }
            return amounts;
        }
    }

    private record State(OrderId id, boolean isCorrected, Instant updatedAt) {}

    /// @param unbooked the sum of the refunds that were granted and have no booking
    /// @param projected the sum of its bookings in the reports' read model, which may lag
    private record Paid(OrderId orderId, long unbooked, long projected) {}
}
