package com.winemall.order.orders.core.rules;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.OrderCollected;
import com.winemall.contracts.order.OrderEvent.PickupStoreRelocated;
import com.winemall.contracts.order.OrderEvent.ReadinessUndone;
import com.winemall.order.orders.core.actions.Obstacle;
import com.winemall.order.orders.core.actions.OrderAction;
import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.fulfilment.Pickup;
import com.winemall.order.orders.core.fulfilment.StoreId;
import com.winemall.order.orders.core.order.FulfilmentSettings;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.rules.FulfilmentRules.Outcome;
import com.winemall.settings.sections.PickupOffer.PickupStore;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Marks an order as ready for pick-up, and hands it over against its pick-up code.
///
/// Not thread-safe. Use it only in the transaction that holds the order lock.
public record PickupRules(Order order, OrderBatch batch) {

    /// @param at the store; if null, the store that the customer chose, or else the first store
    /// @param code the pick-up code, used unless the customer already has one
    public Outcome ready(@Nullable StoreId at, String code) {
        var refusal = batch.staffActions(order).refusalOf(OrderAction.MAKE_READY);
        if (refusal.isPresent()) {
            return new Outcome.Refused(refusal.get());
        }
        var fulfilment = order.fulfilment();
        var store =
                settings()
                        .store(at == null && fulfilment != null ? fulfilment.storeId() : at)
                        .orElse(null);
        if (store == null) {
            return new Outcome.UnknownStore();
        }
        order.dispatch()
                .makeReady(
                        new Pickup(
                                store.id(),
                                Objects.requireNonNullElse(order.dispatch().code(), code),
                                new DeadlineRules(order, batch).startTimeToCollect()));
        return done(OrderEvents.ready(order, store, false));
    }

    /// Notifies the customer of the new address, if the order is still to be collected in this
    /// store. A PENDING order may have no saga yet, and its contract will name the new address.
    public void storeRelocated(PickupStore store) {
        var status = order.status();
        boolean isWaiting =
                status != OrderStatus.PENDING && !status.isEnded() && !status.isDispatched();
        if (isWaiting && new StoreId(store.id()).equals(order.handover().storeId())) {
            order.revision().touch();
            batch.publish(
                    new PickupStoreRelocated(
                            order.id(),
                            order.version(),
                            order.customerId(),
                            store.name(),
                            store.address(),
                            store.hours(),
                            batch.now));
        }
    }

    /// Replaces the code of an order that is ready, because it went to a wrong email address.
    void replaceCode(String code) {
        var pickup = order.handover().pickup();
        if (order.status() == OrderStatus.READY && pickup != null) {
            order.dispatch().setPickup(new Pickup(pickup.storeId(), code, pickup.collectBy()));
            order.revision().touch();
            settings()
                    .storeEvenIfRemoved(pickup.storeId())
                    .ifPresent(store -> batch.publish(OrderEvents.ready(order, store, false)));
        }
    }

    /// Undoes [#ready]. The order gets a new code and a new deadline when it is really ready.
    public Outcome undoReadiness() {
        var refusal = batch.staffActions(order).refusalOf(OrderAction.UNDO_READINESS);
        if (refusal.isPresent()) {
            return new Outcome.Refused(refusal.get());
        }
        order.dispatch().undoReadiness();
        return done(
                new ReadinessUndone(order.id(), order.version(), order.customerId(), batch.now));
    }

    /// @param code null if the customer has only an identity document, which the order records
    /// @param staffId the ID of the staff member who checked the customer's identity document
    public Outcome collect(@Nullable String code, CustomerId staffId, String staffName) {
        // A request that brings no money cannot collect an order that lacks some.
        var actions = batch.staffActions(order);
        if (!order.status().isPaid()) {
            return new Outcome.Refused(
                    actions.refusal(OrderAction.HAND_OVER, Obstacle.WRONG_STATUS));
        }
        if (order.hold() == FulfilmentHold.UNPAID && order.dispatch().openPickup() != null) {
            return new Outcome.Refused(
                    actions.refusal(OrderAction.HAND_OVER, FulfilmentHold.UNPAID));
        }
        var rejection = checkAtPickup(code);
        if (rejection != null) {
            return rejection;
        }
        var pickup = Objects.requireNonNull(order.dispatch().openPickup());
        order.dispatch()
                .collect(
                        pickup.collected(
                                new Pickup.Collection(
                                        staffId, staffName, batch.now, code == null)));
        return done(new OrderCollected(order.id(), order.version(), order.customerId(), batch.now));
    }

    /// Returns what prevents the hand-over apart from missing money, or null if nothing does. A
    /// wrong code is counted.
    @Nullable Outcome checkAtPickup(@Nullable String code) {
        var refusal = batch.staffActions(order).refusalOf(OrderAction.HAND_OVER);
        if (refusal.isPresent()) {
            return new Outcome.Refused(refusal.get());
        }
        if (code == null) {
            return null;
        }
        var pickup = Objects.requireNonNull(order.dispatch().openPickup());
        var pause = pickup.remainingLockout(batch.now);
        if (pause.isPositive()) {
            return new Outcome.TooManyWrongCodes(pause);
        }
        if (!pickup.code().equals(code)) {
            order.dispatch().setPickup(pickup.afterWrongCode(batch.now));
            return new Outcome.WrongCode();
        }
        return null;
    }

    private FulfilmentSettings settings() {
        return batch.settings.fulfilment();
    }

    private Outcome done(OrderEvent event) {
        batch.publish(event);
        return new Outcome.Done(order);
    }
}
