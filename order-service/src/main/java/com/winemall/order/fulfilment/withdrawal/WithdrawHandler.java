package com.winemall.order.fulfilment.withdrawal;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.order.fulfilment.withdrawal.Withdrawal.Status;
import com.winemall.order.orders.OrderBatches;
import com.winemall.order.orders.core.LockedOrder;
import com.winemall.order.orders.core.Order;
import com.winemall.order.orders.core.OrderStatus;
import com.winemall.order.orders.core.ReduceOrder;
import com.winemall.order.orders.core.WithdrawalPeriod;
import com.winemall.settings.ConsumerLaw;
import com.winemall.starter.FreshIds;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Handles withdrawals. The customer first announces the return, and is refunded when staff have
/// received the bottles.
@Component
@Transactional
class WithdrawHandler {

    private static final Logger log = LoggerFactory.getLogger(WithdrawHandler.class);

    private final Withdrawals withdrawals;
    private final OrderBatches batches;
    private final ConsumerLaw law;
    private final FreshIds ids;
    private final Clock clock;

    WithdrawHandler(
            Withdrawals withdrawals,
            OrderBatches batches,
            ConsumerLaw law,
            FreshIds ids,
            Clock clock) {
        this.withdrawals = withdrawals;
        this.batches = batches;
        this.law = law;
        this.ids = ids;
        this.clock = clock;
    }

    WithdrawalPeriod periodOf(Order order) {
        return WithdrawalPeriod.of(order, law);
    }

    Outcome request(OrderId id, CustomerId customer, ProductId product, int quantity) {
        return batches.change(
                        id,
                        order -> order.customerId().equals(customer),
                        it -> request(it.order(), product, quantity))
                .orElseGet(Outcome.NotFound::new);
    }

    private Outcome request(Order order, ProductId product, int quantity) {
        var id = order.id();
        var now = clock.instant();
        var period = periodOf(order);
        if (!period.includes(now)) {
            return new Outcome.NotPossible(
                    period.end() == null
                            ? "The order is " + order.status()
                            : "Wine of this order could be given back until " + period.end());
        }
        int underWay =
                withdrawals.of(id).stream()
                        .filter(it -> it.status() == Status.REQUESTED)
                        .filter(it -> it.productId().equals(product))
                        .mapToInt(Withdrawal::quantity)
                        .sum();
        var line =
                order.lines().stream()
                        .filter(it -> it.productId().equals(product))
                        .filter(it -> it.quantity() >= underWay + quantity)
                        .findFirst();
        if (line.isEmpty()) {
            return new Outcome.NotPossible("The order does not have that many bottles");
        }
        var withdrawal =
                new Withdrawal(
                        ids.next(),
                        id,
                        product,
                        line.get().priced().name(),
                        quantity,
                        Status.REQUESTED,
                        now,
                        null);
        withdrawals.insert(withdrawal);
        return new Outcome.Done(withdrawal);
    }

    /// Refunds the bottles that staff have received. A repeated call has no effect.
    ///
    /// @param restock whether they are sold again
    Outcome takeBack(UUID id, boolean restock) {
        return settle(
                id,
                Status.REFUNDED,
                _ -> true,
                (order, withdrawal) -> refund(order, withdrawal, restock));
    }

    /// @return the reason why the refund is not possible; empty if it was requested
    private static Optional<String> refund(
            LockedOrder order, Withdrawal withdrawal, boolean restock) {
        // Staff have withdrawn the order's shipment since the customer announced the return.
        if (order.order().status() == OrderStatus.PREPARING) {
            return Optional.of("The order has not left the shop");
        }
        var line = new OrderLine(withdrawal.productId(), withdrawal.quantity());
        var refund = new ReduceOrder(List.of(line), null, "withdrawal", null, restock);
        return switch (order.reductions().refund(refund)) {
            case ReduceOrder.Outcome.Reduced _, ReduceOrder.Outcome.Settled _ -> Optional.empty();
            case ReduceOrder.Outcome.NotPossible(_, var detail) -> Optional.of(detail);
            case ReduceOrder.Outcome.TooMuch(var detail) -> Optional.of(detail);
        };
    }

    /// Ends a request without a refund.
    ///
    /// @param isAllowed whether the caller may do this for the order
    Outcome end(UUID id, Predicate<Order> isAllowed) {
        return settle(id, Status.ENDED, isAllowed, (_, _) -> Optional.empty());
    }

    /// @param settlement settles the withdrawal and returns empty, or returns the reason why it
    ///   cannot
    private Outcome settle(
            UUID id,
            Status status,
            Predicate<Order> isAllowed,
            BiFunction<LockedOrder, Withdrawal, Optional<String>> settlement) {
        return withdrawals
                .find(id)
                .flatMap(found ->
                        batches.change(
                                found.orderId(),
                                isAllowed,
                                order ->
                                        settleLocked(
                                                id, status, it -> settlement.apply(order, it))))
                .orElseGet(Outcome.NotFound::new);
    }

    private Outcome settleLocked(
            UUID id, Status status, Function<Withdrawal, Optional<String>> settlement) {
        var withdrawal = withdrawals.find(id).orElseThrow();
        if (withdrawal.status() != Status.REQUESTED) {
            return withdrawal.status() == status
                    ? new Outcome.Done(withdrawal)
                    : new Outcome.NotPossible("The request is " + withdrawal.status());
        }
        var obstacle = settlement.apply(withdrawal);
        if (obstacle.isPresent()) {
            return new Outcome.NotPossible(obstacle.get());
        }
        withdrawals.settle(id, status, clock.instant());
        log.atInfo()
                .addKeyValue("orderId", withdrawal.orderId())
                .addKeyValue("withdrawalId", id)
                .addKeyValue("status", status)
                .log("withdrawal settled");
        return new Outcome.Done(withdrawals.find(id).orElseThrow());
    }

    sealed interface Outcome {

        record Done(Withdrawal withdrawal) implements Outcome {}

        /// There is no such order or request, or it belongs to another customer.
        record NotFound() implements Outcome {}

        record NotPossible(String detail) implements Outcome {}
    }
}
