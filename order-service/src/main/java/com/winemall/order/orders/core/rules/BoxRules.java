package com.winemall.order.orders.core.rules;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent.OrderAddedToBox;
import com.winemall.order.orders.core.actions.Obstacle;
import com.winemall.order.orders.core.actions.OrderAction;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.Shipment;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.rules.FulfilmentRules.Outcome;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Combined shipping: sends several of a customer's orders in one box, with one delivery charge and
/// one packing slip (ADR 82). Each order keeps its own payment, refunds and saga. Shipping steps
/// apply atomically to the whole box, and a lone order is a box of one.
///
/// Not thread-safe. Use it only in the transaction that holds the order lock.
public record BoxRules(Order order, OrderBatch batch) {

    /// Adds this unpaid order to a paid one that has not gone to the cellar. It gets that order's
    /// address and postponement, and pays only what it adds to the cost of the delivery.
    ///
    /// @param first another order of the same batch
    public Outcome addTo(Order first) {
        if (order.dispatch().isAddedToBox() && first.id().equals(order.handover().boxId())) {
            return new Outcome.Done(order);
        }
        var refusal = batch.customerActions(order).refusalOf(OrderAction.JOIN_BOX);
        if (refusal.isPresent()) {
            return new Outcome.Refused(refusal.get());
        }
        if (!first.customerId().equals(order.customerId())) {
            return new Outcome.UnknownBox();
        }
        var ofBox = batch.customerActions(first).refusalOf(OrderAction.ADD_WINES);
        if (ofBox.isPresent()) {
            return new Outcome.Refused(ofBox.get());
        }
        var destination = Objects.requireNonNull(first.fulfilment());
        order.setDeliveryRate(batch.settings.fulfilment().rateFor(order, destination));
        var vat = new VatRules(order, batch).rebookTo(destination);
        order.dispatch().choose(destination, vat, 0);

        order.dispatch().setBox(first.id());
        order.dispatch().postponeUntil(first.holds().postponedUntil());
        first.dispatch().setBox(first.id());
        new BillingRules(order, batch).repriceBox();
        batch.publish(
                new OrderAddedToBox(
                        order.id(), order.version(), order.customerId(), first.id(), batch.now));
        return new Outcome.Done(order);
    }

    /// Starts a box with this paid order, for an order that staff are about to place. The box then
    /// ships only once it is marked as packed, and the new order can lock it.
    public Outcome expectAddition() {
        var refusal = batch.staffActions(order).refusalOf(OrderAction.ADD_WINES);
        if (refusal.isPresent()) {
            return new Outcome.Refused(refusal.get());
        }
        if (order.handover().boxId() == null) {
            order.dispatch().setBox(order.id());
        }
        return new Outcome.Done(order);
    }

    /// Adds this order, which has just been priced without delivery, to the box that it was placed
    /// for. If that box has closed meanwhile, the order pays for a delivery of its own.
    void joinRequestedBox(OrderId box) {
        long requested = order.total();
        boolean isAdded =
                batch.firstInBox(box).map(this::addTo).orElse(null) instanceof Outcome.Done;
        if (!isAdded && order.fulfilment() != null) {
            removeFromBox(order);
        }
        if (order.total() != requested) {
            new PaymentRequestRules(order, batch).revise();
        }
    }

    /// Returns whether another order of the box is being paid. The contents of the box and the
    /// price of its delivery depend on the result.
    boolean awaitsOtherPayment() {
        return batch.othersInBoxOf(order).stream()
                .anyMatch(it -> it.status() == OrderStatus.PAYING);
    }

    /// Changes the address of all orders in the box that have not left the shop.
    public Outcome changeAddress(Fulfilment requested, boolean byStaff) {
        if (batch.actions(order, byStaff).refusalOf(OrderAction.CHANGE_ADDRESS).isPresent()) {
            // This can only reject the request, or recognise it as a retry.
            return rulesOf(order).changeAddress(requested, byStaff);
        }
        var others =
                batch.othersInBoxOf(order).stream()
                        .filter(it ->
                                it.status() == OrderStatus.PREPARING || it.status().awaitsPayment())
                        .filter(it -> !requested.equals(it.fulfilment()))
                        .toList();

        if (!byStaff
                && others.stream().anyMatch(it -> rulesOf(it).changesTaxOfPaidOrder(requested))) {
            return new Outcome.CountryIsFixed();
        }
        var former = order.fulfilment();
        var outcome = rulesOf(order).changeAddress(requested, byStaff);
        if (outcome instanceof Outcome.Done) {
            for (var other : others) {
                var vat = new VatRules(other, batch).rebookTo(requested);
                other.dispatch().changeAddress(requested, vat);
                if (other.status() == OrderStatus.PREPARING) {
                    batch.publish(OrderEvents.addressChanged(other, byStaff, batch.settings));
                }
            }
            refundIfCheaper(former, requested);
        }
        return outcome;
    }

    /// Lets staff switch a paid order to pick-up, to another store or to delivery. A delivery that
    /// is no longer needed is refunded. A new one is free, because an order has only one payment.
    public Outcome switchTo(Fulfilment requested) {
        if (order.status().isInShop() && requested.equals(order.fulfilment())) {
            return new Outcome.Done(order);
        }
        var action =
                switch (requested.type()) {
                    case PICKUP -> OrderAction.SWITCH_TO_PICKUP;
                    case DELIVERY -> OrderAction.SWITCH_TO_DELIVERY;
                };
        var refusal = batch.staffActions(order).refusalOf(action);
        if (refusal.isPresent()) {
            return new Outcome.Refused(refusal.get());
        }
        if (order.status() == OrderStatus.READY) {
            order.dispatch().undoReadiness();
        }
        var former = order.fulfilment();
        order.dispatch().changeAddress(requested, new VatRules(order, batch).rebookTo(requested));
        batch.publish(OrderEvents.addressChanged(order, true, batch.settings));
        if (requested.type() == Fulfilment.Type.PICKUP) {
            order.dispatch().setSentToCellar(false);
            new BillingRules(order, batch).refundDelivery();
        } else {
            refundIfCheaper(former, requested);
        }
        return new Outcome.Done(order);
    }

    /// Gives a paid box the rate of its new zone if that is lower, and refunds the difference. Call
    /// it when all orders of the box have the new address and its VAT.
    private void refundIfCheaper(@Nullable Fulfilment former, Fulfilment requested) {
        rulesOf(order)
                .lowerRateAfterMove(former, requested)
                .ifPresent(new BillingRules(order, batch)::lowerDeliveryRate);
    }

    /// Keeps all orders of the box that have not left the shop from being packed and shipped, and
    /// takes those that are not packed back from the cellar.
    ///
    /// @param until the start of the first day on which they may ship; null to lift the restriction
    public Outcome postpone(@Nullable Instant until) {
        var refusal = batch.staffActions(order).refusalOf(OrderAction.POSTPONE);
        if (refusal.isPresent()) {
            return new Outcome.Refused(refusal.get());
        }
        Stream.concat(Stream.of(order), batch.othersInBoxOf(order).stream())
                .filter(it -> batch.staffActions(it).refusalOf(OrderAction.POSTPONE).isEmpty())
                .forEach(it -> new ShippingRules(it, batch).postponeUntil(until));
        return new Outcome.Done(order);
    }

    /// Records that the cellar gets the paid orders of the box to pack. Idempotent.
    public Outcome sendToCellar() {
        return forAll(ShippingRules::sendToCellar);
    }

    /// Packs the paid orders of the box. One that is on hold stays out, and is sent later.
    public Outcome pack() {
        return forAll(ShippingRules::pack);
    }

    public Outcome unpack() {
        return forAll(ShippingRules::takeBackFromCellar);
    }

    /// Ships the paid orders of the box. Unpaid ones have missed the parcel, and get their own
    /// delivery costs again.
    public Outcome ship(Shipment shipment) {
        var outcome = forAll(it -> it.ship(shipment));
        if (outcome instanceof Outcome.Done) {
            batch.othersInBoxOf(order).stream()
                    .filter(it -> it.status() == OrderStatus.NOTPAYED)
                    .forEach(this::removeFromBox);
        }
        return outcome;
    }

    public Outcome undoShipment() {
        return forAll(ShippingRules::undoShipment);
    }

    public Outcome deliver() {
        return forAll(ShippingRules::deliver);
    }

    /// Records the real day of delivery, from which the withdrawal period counts. It may precede
    /// the recorded shipment, because staff can record that late, too.
    public Outcome deliverOn(LocalDate day) {
        var zone = batch.settings.law().zone();
        var today = LocalDate.ofInstant(batch.now, zone);
        if (day.isAfter(today) || day.isBefore(LocalDate.ofInstant(order.placement().at(), zone))) {
            return new Outcome.ImpossibleDay();
        }
        var receivedAt = day.equals(today) ? batch.now : day.atStartOfDay(zone).toInstant();
        return forAll(it -> it.deliverAt(receivedAt));
    }

    public Outcome undoDelivery() {
        return forAll(ShippingRules::undoDelivery);
    }

    /// Called when the order ends. If it was packed, the box must be repacked without it. If the
    /// customer cancelled the box's first order, the unpaid ones are charged their own delivery
    /// again.
    void orderEnded() {
        boolean isFirstOrderCancelled =
                !order.dispatch().isAddedToBox()
                        && order.progress().reason() == CancelReason.CUSTOMER_REQUEST;
        if (order.handover().packedAt() == null && !isFirstOrderCancelled) {
            return;
        }
        for (var other : batch.othersInBoxOf(order)) {
            if (other.status() == OrderStatus.PREPARING) {
                new ShippingRules(other, batch).unpack();
            } else if (isFirstOrderCancelled && other.status() == OrderStatus.NOTPAYED) {
                removeFromBox(other);
            }
        }
    }

    private void removeFromBox(Order unpaid) {
        rulesOf(unpaid).choose(Objects.requireNonNull(unpaid.fulfilment()));
    }

    /// The others have this order's status, address and shipment, so a step that this order can
    /// take is possible for them, too. The exception is one that was refunded in transit, and keeps
    /// its old numbers.
    private Outcome forAll(Function<ShippingRules, Outcome> step) {
        var others = batch.staffActions(order).companions();
        var outcome = step.apply(new ShippingRules(order, batch));
        if (outcome instanceof Outcome.Done) {
            for (var other : others) {
                if (step.apply(new ShippingRules(other, batch))
                                instanceof Outcome.Refused(var refusal)
                        && refusal.obstacle() != Obstacle.REFUNDED) {
                    throw new IllegalStateException(
                            other.id()
                                    + " cannot follow "
                                    + order.id()
                                    + " in their box: "
                                    + refusal.obstacle());
                }
            }
        }
        return outcome;
    }

    private FulfilmentRules rulesOf(Order member) {
        return new FulfilmentRules(member, batch);
    }
}
