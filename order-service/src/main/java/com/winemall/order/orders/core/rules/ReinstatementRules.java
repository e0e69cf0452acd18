package com.winemall.order.orders.core.rules;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.order.OrderEvent.OfflinePaymentRecorded;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.order.orders.core.actions.OrderAction;
import com.winemall.order.orders.core.order.Checkout;
import com.winemall.order.orders.core.order.OfflinePayment;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderOrigin;
import com.winemall.order.orders.core.order.Placement;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.orders.core.rules.OfflinePaymentRules.NewEntry;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Reinstates an order whose payment arrived after the deadline (ADR 87). Ended states are
/// terminal, so the payment moves to a new order with the same wines and prices. Its saga reserves
/// only generally available stock, and redeems the coupon again.
///
/// Not thread-safe. Use it only in the transaction that holds the order lock.
public record ReinstatementRules(Order order, OrderBatch batch) {

    /// Places the new order. Idempotent: a retry finds the same order, and a rejection changes
    /// nothing.
    ///
    /// @param latePayment money to record first; null if all of it is recorded
    /// @param within the time in which the customer has to pay any rest
    /// @param available the units of each wine that a customer could order now, as far as they are
    ///   known. The saga would also take a wine that is off sale, because its price is agreed.
    public Outcome place(
            @Nullable NewEntry latePayment,
            Order.Staff by,
            Duration within,
            Map<ProductId, Integer> available) {
        var successorId = order.corrections().reinstatedAs();
        if (successorId != null) {
            return handleRetry(successorId, latePayment);
        }
        var refusal = batch.staffActions(order).refusalOf(OrderAction.REINSTATE);
        if (refusal.isPresent()) {
            return new Outcome.NotPossible(order, refusal.get().detail());
        }
        var ledger = Objects.requireNonNull(order.offlinePayment());
        if (latePayment != null && ledger.entry(latePayment.id()).isEmpty()) {
            if (!OfflinePaymentRules.hasRoomFor(
                    ledger, latePayment.amount(), order.total() - ledger.received())) {
                return new Outcome.NotPossible(order, "No further money can be recorded for it");
            }
            ledger = ledger.with(latePayment.at(batch.now));
        }
        if (ledger.received() <= 0 || ledger.received() < order.total()) {
            return new Outcome.NotPossible(order, "The money does not cover the order");
        }
        for (var line : order.bill().remainingLines()) {
            var units = available.get(line.productId());
            if (units == null) {
                return new Outcome.NotPossible(
                        order, "The stock cannot be looked up. Try again in a moment");
            }
            if (units < line.quantity()) {
                return new Outcome.OutOfStock(line.productId(), units);
            }
        }

        var successor = successor(ledger, by, within);
        order.offline().setOfflinePayment(ledger.withoutEntries());
        order.offline().reinstateAs(successor.id());
        batch.publish(
                new OfflinePaymentRecorded(
                        order.id(),
                        order.version(),
                        order.customerId(),
                        OfflinePaymentRecorded.Kind.RECEIVED,
                        ledger.received(),
                        0,
                        0,
                        by.name(),
                        batch.now,
                        successor.id(),
                        null,
                        null));
        batch.place(successor);
        return new Outcome.Placed(successor);
    }

    /// Creates an order that has the wines, the prices, the terms and the money of this one.
    private Order successor(OfflinePayment ledger, Order.Staff by, Duration within) {

        var agreed = order.checkout();
        var checkout =
                new Checkout(
                        coupon(),
                        agreed.mailboxHash(),
                        agreed.termsVersion(),
                        agreed.confirmedAge(),
                        null,
                        by,
                        agreed.giftMessage(),
                        null);
        var times = batch.settings.times();

        var terms =
                new Placement.Terms(
                        OrderOrigin.STAFF,
                        WhenOutOfStock.CANCEL,
                        null,
                        new DeadlineRules(order, batch).windowFor(ledger.method(), within),
                        order.billing().minimumBottlesRemaining(order.terms()));
        var id = new OrderId(batch.ids.get());
        var placement = Placement.of(id, order.customerId(), terms, times, batch.now);
        return order.successor(placement, checkout, ledger, times);
    }

    private Outcome handleRetry(OrderId successorId, @Nullable NewEntry latePayment) {
        var successor = batch.otherOrders.of(Set.of(successorId)).iterator().next();
        return latePayment == null
                        || Objects.requireNonNull(successor.offlinePayment())
                                .entry(latePayment.id())
                                .isPresent()
                ? new Outcome.Placed(successor)
                : new Outcome.NotPossible(order, "The order was reinstated before");
    }

    /// Returns null if the coupon gave no discount, or has just been rejected.
    private @Nullable PromoCode coupon() {
        boolean counts =
                order.wasRejected()
                        ? order.progress().reason() != CancelReason.PROMO_CODE_REJECTED
                        : order.bill().discount()
                                > order.bill().lines().stream().mapToLong(LineItem::saving).sum();
        return counts ? order.checkout().promoCode() : null;
    }

    public sealed interface Outcome {

        record Placed(Order successor) implements Outcome {}

        record OutOfStock(ProductId wine, int available) implements Outcome {}

        record NotPossible(Order order, String detail) implements Outcome {}
    }
}
