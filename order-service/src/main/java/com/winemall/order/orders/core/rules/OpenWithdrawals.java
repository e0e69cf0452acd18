package com.winemall.order.orders.core.rules;

import com.winemall.contracts.OrderLine;
import com.winemall.contracts.order.WithdrawalReason;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.order.orders.core.billing.BillChange;
import com.winemall.order.orders.core.billing.Removal;
import com.winemall.order.orders.core.billing.ReturnPricing;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.refunds.Withdrawal;
import com.winemall.order.orders.core.refunds.Withdrawal.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// An order's open return requests, and the hold that they cause. Refunds, shipping and the end of
/// the order settle them here. [WithdrawalRules] has what customers and staff request.
record OpenWithdrawals(Order order, OrderBatch batch) {

    List<Withdrawal> requested() {
        return all().stream().filter(it -> it.status() == Status.REQUESTED).toList();
    }

    /// Returns the lines of the order's open return, of which it has at most one.
    List<Withdrawal> awaited() {
        return all().stream().filter(Withdrawal::awaitsBottles).toList();
    }

    /// Returns the open requests without these parts of them.
    List<Withdrawal> requestedBesides(List<Withdrawal> parts) {
        var units = parts.stream().collect(Collectors.toMap(Withdrawal::id, Withdrawal::quantity));
        return requested().stream()
                .map(it -> it.withQuantity(it.quantity() - units.getOrDefault(it.id(), 0)))
                .filter(it -> it.quantity() > 0)
                .toList();
    }

    static Removal removalOf(List<Withdrawal> lines) {
        return new Removal(
                Withdrawal.unitsOf(lines),
                Withdrawal.unitsOf(
                        lines.stream().filter(it -> !it.reason().isMerchantFault()).toList()));
    }

    /// Prices a removal. Bottles that are still in the shop are not awaited, and so count as kept.
    ///
    /// @param settled the parts of the open requests that are among the removed units
    /// @param isLast whether the other requested units are no longer awaited
    BillChange billChange(Removal removed, List<Withdrawal> settled, boolean isLast) {
        var box = new BillingRules(order, batch).box();
        if (settled.isEmpty()) {
            return BillChange.without(box, order.id(), removed.units(), removed.byCustomer());
        }
        var pricing = new ReturnPricing(box, order.id());
        var missing = removalOf(requestedBesides(settled));
        return isLast || !order.status().isDispatched()
                ? pricing.lastPart(removed, requestedUnits(), missing)
                : pricing.part(removed, requestedUnits(), missing);
    }

    /// Gives up what was deferred for requested lines that will not come back, because the shop
    /// requests no second payment.
    ///
    /// @return the amount, in minor units
    long waiveDeferralOf(List<Withdrawal> lines) {
        var deferral = order.billing().basis().deferred();
        var rest = deferral.reduced(requestedUnits(), Withdrawal.unitsOf(requestedBesides(lines)));
        if (!rest.equals(deferral)) {
            order.changeBilling(it -> it.withBasis(it.basis().waivingAllBut(rest)));
        }
        return deferral.total() - rest.total();
    }

    /// Returns units of the order as its items, with a mixed case under its name.
    ///
    /// @param earlier the units that leave the order before them
    List<PricedLine> itemsOf(List<OrderLine> units, List<OrderLine> earlier) {
        return order.billing().items().without(earlier).linesAmongKept(units);
    }

    /// Returns the unrefunded units in open return requests.
    List<OrderLine> requestedUnits() {
        return Withdrawal.unitsOf(requested());
    }

    /// Returns the parts of the open requests that a refund of these units settles. The oldest
    /// requests are settled first.
    ///
    /// @param units one line for each wine
    List<Withdrawal> requestedAmong(List<OrderLine> units) {
        List<Withdrawal> parts = new ArrayList<>();
        for (var line : units) {
            int remaining = line.quantity();
            for (var withdrawal : requested()) {
                if (remaining > 0 && withdrawal.productId().equals(line.productId())) {
                    parts.add(
                            withdrawal.part(
                                    withdrawal.id(), Math.min(remaining, withdrawal.quantity())));
                    remaining -= parts.getLast().quantity();
                }
            }
        }
        return parts;
    }

    /// Records that requested units were refunded in another way than by their receipt.
    ///
    /// @param parts the result of [#requestedAmong]
    /// @param found the reason that staff have found; null keeps the customer's
    /// @param inAdvance whether staff still expect the bottles
    void refunded(List<Withdrawal> parts, @Nullable WithdrawalReason found, boolean inAdvance) {
        for (var part : parts) {
            batch.withdrawals.put(
                    splitOff(get(part.id()), part.quantity())
                            .corrected(found)
                            .refunded(inAdvance, 0, batch.now));
        }
        releaseHoldIfSettled();
    }

    /// Stores the count with the order, so that lists show its state without reading returns.
    void countUnits() {
        order.countUnitsWithdrawn(requestedUnits().stream().mapToInt(OrderLine::quantity).sum());
    }

    /// Holds an order that is back in the shop, if a request is open.
    void shipmentUndone() {
        new HoldRules(order, batch).setHeldForWithdrawal(!requested().isEmpty());
    }

    /// Settles the withdrawals of an order that has ended. Its bottles never left, so none can come
    /// back.
    void orderEnded() {
        awaited().forEach(it -> batch.withdrawals.put(it.refunded(false, 0, batch.now)));
        releaseHoldIfSettled();
    }

    /// An order without any return is held for a withdrawal statement, which only staff settle.
    void releaseHoldIfSettled() {
        if (order.holds().heldForWithdrawal() && requested().isEmpty() && !all().isEmpty()) {
            new HoldRules(order, batch).setHeldForWithdrawal(false);
        }
    }

    /// Returns a part of a withdrawal under its id, and stores the other units under a new one.
    Withdrawal splitOff(Withdrawal withdrawal, int units) {
        if (units < withdrawal.quantity()) {
            batch.withdrawals.put(withdrawal.part(batch.ids.get(), withdrawal.quantity() - units));
        }
        return withdrawal.part(withdrawal.id(), units);
    }

    Withdrawal get(UUID id) {
        return batch.withdrawals.of(order).stream()
                .filter(it -> it.id().equals(id))
                .findAny()
                .orElseThrow(
                        () -> new IllegalStateException(order.id() + " has no withdrawal " + id));
    }

    /// An order without a payment has no withdrawals, so the query is skipped.
    private List<Withdrawal> all() {
        return order.status().isPaid() || batch.payments.find(order) != null
                ? batch.withdrawals.of(order)
                : List.of();
    }
}
