package com.winemall.order.orders.core.rules;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.order.Placement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Changes who receives a guest's order and its emails (ADR 113). The guest may have mistyped the
/// address, so a claim is final only once the account has shown that it is the buyer.
///
/// Not thread-safe. Use it only in the transaction that holds the order lock.
public record GuestRules(Order order, OrderBatch batch) {

    /// Transfers this order to an account, together with the orders that [belong with it][#group].
    /// Invoices, returns and refunds belong to the order, and so follow it. The batch must hold all
    /// orders of the guest.
    public void claimFor(CustomerId account) {
        var guest = order.customerId();
        for (var member : group()) {
            if (member.customerId().equals(guest)) {
                member.transferTo(account);
                rulesOf(member).publishOwner();
            }
        }
    }

    /// Makes the claim final if the account uses the browser that placed the order.
    ///
    /// @param formerGuest the guest that the account's browser was before its login
    public void recogniseBrowser(@Nullable CustomerId formerGuest) {
        if (formerGuest != null && formerGuest.equals(order.placement().claimedFrom())) {
            finaliseClaim();
        }
    }

    /// A payment by the account makes its claim final.
    void ownerPays() {
        if (order.placement().claimedFrom() != null) {
            finaliseClaim();
        }
    }

    private void finaliseClaim() {
        order.finaliseClaim();
        holds().setHeldForRedirection(false);
    }

    /// Holds each claimed order that its owner has just sent elsewhere from another browser than
    /// the guest's. Call it after the change, which may have moved a whole box.
    ///
    /// @param formerGuest the guest that the owner's browser was before its login
    public void reviewRedirection(@Nullable CustomerId formerGuest) {
        for (var member : batch.lockedOrders()) {
            if (member.customerId().equals(order.customerId())) {
                var rules = rulesOf(member);
                rules.recogniseBrowser(formerGuest);
                if (member.placement().claimedFrom() != null
                        && !Objects.equals(
                                member.fulfilment(),
                                member.stateBefore().handover().fulfilment())) {
                    rules.holdUnlessGoingTo(member.placement().claimedFulfilment());
                }
            }
        }
    }

    /// Returns a claimed order to the guest who has corrected the email address, together with the
    /// orders that belong with it, and restores where they go. If one of them has left the shop or
    /// is the account's own, they stay and wait for staff. The batch must hold all orders that were
    /// claimed from the guest.
    ///
    /// @param correctedAt a later claim was made with the corrected address, and stands
    public void takeBackFor(CustomerId guest, Instant correctedAt) {
        if (!isClaimedFrom(guest)
                || !Objects.requireNonNull(order.placement().claimedAt()).isBefore(correctedAt)) {
            return;
        }
        var group = group();
        if (group.stream()
                .anyMatch(it -> it.status().isDispatched() || !rulesOf(it).isClaimedFrom(guest))) {
            if (order.status() == OrderStatus.PREPARING) {
                holds().setHeldForRedirection(true);
            }
            return;
        }
        Map<OrderId, Placement> claims =
                group.stream().collect(Collectors.toMap(Order::id, Order::placement));
        for (var member : group) {
            member.takeBack();
            rulesOf(member).publishOwner();
        }
        for (var member : group) {
            rulesOf(member)
                    .restore(Objects.requireNonNull(claims.get(member.id())).claimedFulfilment());
        }
    }

    /// The order waits for staff if it cannot be moved, for example because it is packed.
    private void restore(@Nullable Fulfilment ofGuest) {
        if (ofGuest != null && !ofGuest.equals(order.fulfilment())) {
            if (order.status() == OrderStatus.NOTPAYED && !order.dispatch().isAddedToBox()) {
                new FulfilmentRules(order, batch).choose(ofGuest);
            } else if (ofGuest.type() == Fulfilment.Type.DELIVERY) {
                new BoxRules(order, batch).changeAddress(ofGuest, /* byStaff= */ true);
            }
        }
        holdUnlessGoingTo(ofGuest);
    }

    private void holdUnlessGoingTo(@Nullable Fulfilment ofGuest) {
        holds().setHeldForRedirection(!Objects.equals(ofGuest, order.fulfilment()));
    }

    private boolean isClaimedFrom(CustomerId guest) {
        return guest.equals(order.placement().claimedFrom());
    }

    private void publishOwner() {
        batch.publish(
                new OrderEvent.OrderClaimed(
                        order.id(), order.version(), order.customerId(), batch.now));
    }

    /// Returns this order and those that must have the same owner: the orders in its box, its
    /// replacements, the order that it replaces, and theirs.
    private List<Order> group() {
        List<Order> group = new ArrayList<>(List.of(order));
        for (int i = 0; i < group.size(); i++) {
            var member = group.get(i);
            var inBox = batch.othersInBoxOf(member);
            for (var other : batch.lockedOrders()) {
                boolean belongs =
                        inBox.contains(other)
                                || member.id().equals(other.placement().replaces())
                                || other.id().equals(member.placement().replaces());
                if (belongs && !group.contains(other)) {
                    group.add(other);
                }
            }
        }
        return group;
    }

    private GuestRules rulesOf(Order member) {
        return new GuestRules(member, batch);
    }

    private HoldRules holds() {
        return new HoldRules(order, batch);
    }

    /// Resends the order confirmation to the guest's corrected address, and invalidates the pick-up
    /// code that the wrong address has received.
    ///
    /// @param customerVersion the version of the guest that has the new address
    /// @param pickupCode the new pick-up code, used if the order is ready
    public void emailCorrected(long customerVersion, String pickupCode) {
        if (order.status().isEnded()) {
            return;
        }
        order.revision().touch();
        batch.publish(
                new OrderEvent.OrderEmailCorrected(
                        order.id(),
                        order.version(),
                        order.customerId(),
                        customerVersion,
                        batch.now));
        new PickupRules(order, batch).replaceCode(pickupCode);
    }
}
