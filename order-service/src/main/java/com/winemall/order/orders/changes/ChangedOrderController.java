package com.winemall.order.orders.changes;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.OrderChildRepository;
import com.winemall.order.orders.core.billing.Adjustment;
import com.winemall.order.orders.core.payments.Payment;
import com.winemall.order.orders.core.payments.PaymentStatus;
import com.winemall.order.orders.core.refunds.Refund;
import com.winemall.order.orders.payments.PaymentRepository;
import com.winemall.order.orders.refunds.RefundRepository;
import com.winemall.order.orders.refunds.RefundView;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.orders.web.OrderView;
import com.winemall.order.orders.web.OrderViewAssembler;
import com.winemall.starter.database.dataloss.DataLossService;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
class ChangedOrderController {

    private static final Problem CURSOR_INVALIDATED =
            new Problem("CURSOR_INVALIDATED", 410, "The cursor is no longer valid");

    private final ChangeNumberRepository numbers;
    private final OrderRepository orders;
    private final PaymentRepository payments;
    private final RefundRepository refunds;
    private final OrderChildRepository<Adjustment> adjustments;
    private final DataLossService dataLosses;
    private final OrderViewAssembler views;

    ChangedOrderController(
            ChangeNumberRepository numbers,
            OrderRepository orders,
            PaymentRepository payments,
            RefundRepository refunds,
            OrderChildRepository<Adjustment> adjustments,
            DataLossService dataLosses,
            OrderViewAssembler views) {
        this.numbers = numbers;
        this.orders = orders;
        this.payments = payments;
        this.refunds = refunds;
        this.adjustments = adjustments;
        this.dataLosses = dataLosses;
        this.views = views;
    }

    /// @param cursor the cursor from the previous response; omit or leave empty to start with all
    ///   orders
    /// @param size the maximum number of orders to return
    @Operation(
            summary = "List order changes",
            description =
                    """
                    Returns the orders that changed since a cursor. Fails with `CURSOR_INVALIDATED`
                    after a database restore. See `docs/how-to/integrations.md` for how to consume the
                    feed.
                    """)
    @RolesAllowed({"CELLAR", "SUPPORT", "ACCOUNTING"})
    @ProblemCodes("410 CURSOR_INVALIDATED")
    @GetMapping("/api/orders/changes")
    ChangedOrders changes(
            Caller caller,
            @RequestParam(required = false) @Nullable String cursor,
            @RequestParam(defaultValue = "100") @Min(1) @Max(100) int size) {
        var from =
                cursor == null || cursor.isEmpty()
                        ? new ChangeCursor(dataLosses.readEpoch(), 0)
                        : ChangeCursor.parse(cursor)
                                .orElseThrow(() ->
                                        ProblemException.invalid(
                                                "cursor", "must come from an earlier response"));
        var changes = numbers.after(from.number(), size);
        var changed =
                load(
                        changes.stream()
                                .map(ChangeNumberRepository.Change::orderId)
                                .distinct()
                                .toList(),
                        caller);
        // The check comes last, so that it also covers a failover during the reading.
        requireValid(from);
        var next =
                changes.isEmpty()
                        ? from
                        : new ChangeCursor(from.epoch(), changes.getLast().number());
        return new ChangedOrders(changed, next.text(), changes.size() == size);
    }

    private void requireValid(ChangeCursor cursor) {
        if (dataLosses.mayHaveUnnoticedLoss()) {
            throw new ProblemException(
                    CommonProblem.SERVICE_UNAVAILABLE, "The database is being checked; try again");
        }
        if (!cursor.epoch().equals(dataLosses.readEpoch()) || cursor.number() > numbers.last()) {
            throw new ProblemException(
                    CURSOR_INVALIDATED,
                    "The database was restored or replaced; read all orders again, without a cursor");
        }
    }

    private List<ChangedOrder> load(List<OrderId> changed, Caller reader) {
        if (changed.isEmpty()) {
            return List.of();
        }
        var ids = Set.copyOf(changed);
        Map<OrderId, Payment> paid = reader.maySeeBuyersAndPayments() ? payments.of(ids) : Map.of();
        var refunded = refunds.of(ids).stream().collect(Collectors.groupingBy(Refund::orderId));
        var adjusted =
                adjustments.of(ids).stream()
                        .collect(Collectors.toMap(it -> it.id().value(), it -> it));
        Function<Refund, RefundView> view = it -> RefundView.of(it, adjusted.get(it.id()), reader);
        return views.listForStaffWithSkus(reader, orders.findAll(ids)).stream()
                .sorted(Comparator.comparingInt(order -> changed.indexOf(order.id())))
                .map(order ->
                        new ChangedOrder(
                                order,
                                ChangedPayment.of(paid.get(order.id())),
                                refunded.getOrDefault(order.id(), List.of()).stream()
                                        .map(view)
                                        .toList()))
                .toList();
    }

    /// A page of the order change feed.
    ///
    /// @param changes the changed orders
    /// @param cursor the cursor to send in the next request
    /// @param hasMore whether more changes can be fetched immediately
    record ChangedOrders(List<ChangedOrder> changes, String cursor, boolean hasMore) {}

    /// The current state of a changed order.
    ///
    /// @param order the order details
    /// @param payment the order's payment, for the `SUPPORT` and `ACCOUNTING` roles only; absent
    ///   before the first payment attempt
    /// @param refunds the order's refunds
    record ChangedOrder(
            OrderView order, @Nullable ChangedPayment payment, List<RefundView> refunds) {}

    /// A payment in the order change feed.
    ///
    /// @param status the payment status
    /// @param amount the payment amount, in minor units of the shop's currency
    /// @param capturedAt when the payment was captured
    /// @param reference the provider's payment ID
    /// @param test whether this is a test payment
    record ChangedPayment(
            PaymentStatus status,
            long amount,
            @Nullable Instant capturedAt,
            @Nullable String reference,
            boolean test) {

        static @Nullable ChangedPayment of(@Nullable Payment payment) {
            return payment == null
                    ? null
                    : new ChangedPayment(
                            payment.status(),
                            payment.amount(),
                            payment.capturedAt(),
                            payment.reference(),
                            payment.test());
        }
    }
}
