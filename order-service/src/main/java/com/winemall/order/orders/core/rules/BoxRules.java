package com.winemall.order.orders.core.rules;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent.OrderAddedToBox;
import com.winemall.order.orders.core.billing.BoxMember;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.fulfilment.Shipment;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.rules.FulfilmentRules.Outcome;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Combined shipping: sends several of a customer's orders in one box, with one delivery charge and
/// one packing slip (ADR 82). Each order keeps its own payment, refunds and saga. Shipping steps
/// apply atomically to the whole box, and a lone order is a box of one.
///
/// Not thread-safe. Use it only in the transaction that holds the order lock.
public record BoxRules(Order order, OrderBatch batch) {

    /// Orders that have ended count too, because each change locks and prices all of them.
    public static final int ORDERS_MAX = 10;

    static final String HAS_ADDED_ORDERS =
            "Other orders travel with this one. Cancel those first, or ask the shop";

    /// Adds this unpaid order to a paid one that has not gone to the cellar. It gets that order's
    /// address and postponement, and pays only what it adds to the cost of the delivery.
    ///
    /// @param first another order of the same batch
    public Outcome addTo(Order first) {
        if (order.dispatch().isAddedToBox() && first.id().equals(order.handover().boxId())) {
            return new Outcome.Done(order);
        }
        if (order.status() != OrderStatus.NOTPAYED) {
            return new Outcome.WrongStatus(order);
        }
        if (order.offline().paysAtPickup()) {
            return new Outcome.NotForDelivery(order);
        }
        var rejection = additionRejection(first);
        if (rejection != null) {
            return rejection;
        }
        if (order.bill().wines() < batch.settings.payments().chargeMin()) {
            return new Outcome.BelowMinimumCharge();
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
        var rejection = additionRejection(order);
        if (rejection != null) {
            return rejection;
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

    private @Nullable Outcome additionRejection(Order first) {
        var destination = first.fulfilment();
        if (destination == null
                || destination.type() != Fulfilment.Type.DELIVERY
                || !isOpen(first)) {
            return new Outcome.BoxClosed();
        }
        var offer = batch.settings.fulfilment();
        if (!offer.delivery()) {
            return new Outcome.DeliveryNotOffered();
        }
        if (!offer.reaches(destination)) {
            return new Outcome.CountryNotServed();
        }
        return isPricedFor(first, destination) ? null : new Outcome.BoxClosed();
    }

    /// An added order cannot take further ones. Otherwise one delivery cost could pay for parcel
    /// after parcel. Nor can a replacement, because its customer pays no delivery cost. The hold
    /// for a blocked mailbox does not count, or a guest would learn whose address is blocked.
    private boolean isOpen(Order first) {
        return first.customerId().equals(order.customerId())
                && first.status() == OrderStatus.PREPARING
                && first.handover().inCellarSince() == null
                && (first.hold() == null
                        || first.hold() == FulfilmentHold.BLOCKED_MAILBOX
                        || first.hold() == FulfilmentHold.POSTPONED)
                && first.placement().replaces() == null
                && !first.dispatch().isAddedToBox()
                && batch.othersInBoxOf(first).size() + 1 < ORDERS_MAX;
    }

    /// The first order's rate prices the whole box, so it has to be the rate of the box's address.
    private boolean isPricedFor(Order first, Fulfilment destination) {
        return BoxMember.of(first).basis().sent()
                && batch.settings
                        .fulfilment()
                        .rateFor(first, destination)
                        .equals(first.conditions().delivery());
    }

    /// Returns whether another order of the box is being paid. The contents of the box and the
    /// price of its delivery depend on the result.
    boolean awaitsOtherPayment() {
        return batch.othersInBoxOf(order).stream()
                .anyMatch(it -> it.status() == OrderStatus.PAYING);
    }

    /// Changes the address of all orders in the box that have not left the shop.
    public Outcome changeAddress(Fulfilment requested, boolean byStaff) {
        var others =
                batch.othersInBoxOf(order).stream()
                        .filter(it ->
                                it.status() == OrderStatus.PREPARING || it.status().awaitsPayment())
                        .filter(it -> !requested.equals(it.fulfilment()))
                        .toList();
        if (others.stream().anyMatch(it -> rulesOf(it).isAddressFinal(byStaff))) {
            return new Outcome.Packed();
        }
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
        if (!order.status().isInShop()) {
            return new Outcome.WrongStatus(order);
        }
        if (requested.equals(order.fulfilment())) {
            return new Outcome.Done(order);
        }
        var rejection = switchRejection(requested);
        if (rejection != null) {
            return rejection;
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

    private @Nullable Outcome switchRejection(Fulfilment requested) {
        if (order.hold() != null && order.hold() != FulfilmentHold.POSTPONED) {
            return new Outcome.OnHold(order.hold());
        }
        if (order.handover().packedAt() != null) {
            return new Outcome.Packed();
        }
        // If its payment were corrected, the order would again await payment at pick-up.
        if (order.offline().paysAtPickup() && requested.type() == Fulfilment.Type.DELIVERY) {
            return new Outcome.NotForDelivery(order);
        }
        boolean isAlone = batch.othersInBoxOf(order).stream().allMatch(it -> it.status().isEnded());
        return isAlone ? null : new Outcome.BoxIsShared();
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
        if (!canStillShip(order)) {
            return new Outcome.WrongStatus(order);
        }
        if (!batch.settings.fulfilment().canReachCustomerBy(order, Fulfilment.Type.DELIVERY)) {
            return new Outcome.NotForDelivery(order);
        }
        Stream.concat(Stream.of(order), batch.othersInBoxOf(order).stream())
                .filter(BoxRules::canStillShip)
                .forEach(it -> new ShippingRules(it, batch).postponeUntil(until));
        return new Outcome.Done(order);
    }

    private static boolean canStillShip(Order member) {
        return member.status() == OrderStatus.PREPARING
                || member.status().awaitsPayment()
                || member.status().awaitsSagaOutcome();
    }

    /// Records that the cellar gets the paid orders of the box to pack. Idempotent.
    public Outcome sendToCellar() {
        var others = companions();
        return onHold(others).orElseGet(() -> forAll(others, ShippingRules::sendToCellar));
    }

    /// Packs the paid orders of the box. One that is on hold stays out, and is sent later.
    public Outcome pack() {
        var others = companions();
        return onHold(others).orElseGet(() -> forAll(others, ShippingRules::pack));
    }

    public Outcome unpack() {
        return forAll(companions(), ShippingRules::takeBackFromCellar);
    }

    /// An order that shares its box is shipped only when all of the box is marked as packed,
    /// because a slip may have been printed before an order was added, cancelled or put on hold.
    /// Unpaid orders have missed the parcel, and get their own delivery costs again.
    public Outcome ship(Shipment shipment) {
        var others = companions();
        if (order.handover().boxId() != null
                && order.status() == OrderStatus.PREPARING
                && order.hold() == null
                && (awaitsOtherPayment()
                        || Stream.concat(Stream.of(order), others.stream())
                                .anyMatch(it -> it.handover().packedAt() == null))) {
            return new Outcome.BoxNotPacked();
        }
        var outcome = onHold(others).orElseGet(() -> forAll(others, it -> it.ship(shipment)));
        if (outcome instanceof Outcome.Done) {
            batch.othersInBoxOf(order).stream()
                    .filter(it -> it.status() == OrderStatus.NOTPAYED)
                    .forEach(this::removeFromBox);
        }
        return outcome;
    }

    public Outcome undoShipment() {
        var others = companions();
        if (order.status() == OrderStatus.SHIPPING && others.stream().anyMatch(Order::isRefunded)) {
            return new Outcome.Refunded();
        }
        return forAll(others, ShippingRules::undoShipment);
    }

    public Outcome deliver() {
        return forAll(companions(), ShippingRules::deliver);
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
        return forAll(companions(), it -> it.deliverAt(receivedAt));
    }

    public Outcome undoDelivery() {
        return forAll(companions(), ShippingRules::undoDelivery);
    }

    /// Returns whether this cancellation would refund the delivery cost of a box that still has
    /// other paid orders. Staff can cancel nevertheless, and the shop then bears the cost.
    boolean prevents(Order.Cancellation cancellation) {
        return cancellation.reason() == CancelReason.CUSTOMER_REQUEST
                && order.status() == OrderStatus.PREPARING
                && !order.dispatch().isAddedToBox()
                && batch.othersInBoxOf(order).stream()
                        .anyMatch(it -> it.status().isPaid() || it.status() == OrderStatus.PAYING);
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

    /// Returns the other orders that are in the same parcel as this one, or are to go into it.
    private List<Order> companions() {
        return batch.othersInBoxOf(order).stream().filter(order.dispatch()::travelsWith).toList();
    }

    private static Optional<Outcome> onHold(List<Order> others) {
        return others.stream()
                .filter(it -> it.status() == OrderStatus.PREPARING)
                .flatMap(it -> Stream.ofNullable(it.hold()))
                .findFirst()
                .map(Outcome.OnHold::new);
    }

    /// The others have this order's status, address and shipment, so a step that this order can
    /// take is possible for them, too. The exception is one that was refunded in transit, and keeps
    /// its old numbers.
    private Outcome forAll(List<Order> others, Function<ShippingRules, Outcome> step) {
        var outcome = step.apply(new ShippingRules(order, batch));
        if (outcome instanceof Outcome.Done) {
            for (var other : others) {
                var otherOutcome = step.apply(new ShippingRules(other, batch));
                if (!(otherOutcome instanceof Outcome.Done
                        || otherOutcome instanceof Outcome.Refunded)) {
                    throw new IllegalStateException(
                            other.id()
                                    + " cannot follow "
                                    + order.id()
                                    + " in their box: "
                                    + otherOutcome.getClass().getSimpleName());
                }
            }
        }
        return outcome;
    }

    private FulfilmentRules rulesOf(Order member) {
        return new FulfilmentRules(member, batch);
    }
}
