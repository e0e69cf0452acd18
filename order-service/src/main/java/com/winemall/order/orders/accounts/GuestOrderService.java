package com.winemall.order.orders.accounts;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.user.UserEvent;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.PickupCodeGenerator;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.rules.LockedOrder;
import com.winemall.order.orders.core.rules.OrderBatch;
import com.winemall.order.orders.queries.BuyerRepository;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.shop.UserClient;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Offers the orders of guests to the account that has confirmed their email address, and applies a
/// guest's corrected address (ADR 113).
@Component
class GuestOrderService {

    private static final int OFFERED_MAX = 100;

    private final GuestOrderRepository guestOrders;
    private final OrderRepository orders;
    private final OrderChangeService orderChanges;
    private final AccountBlockRepository blocks;
    private final UserClient users;
    private final TransactionOperations transaction;
    private final BuyerRepository buyers;

    GuestOrderService(
            GuestOrderRepository guestOrders,
            OrderRepository orders,
            OrderChangeService orderChanges,
            AccountBlockRepository blocks,
            UserClient users,
            TransactionOperations transaction,
            BuyerRepository buyers) {
        this.guestOrders = guestOrders;
        this.orders = orders;
        this.orderChanges = orderChanges;
        this.blocks = blocks;
        this.users = users;
        this.transaction = transaction;
        this.buyers = buyers;
    }

    /// Returns up to 100 orders that the account has yet to claim or decline, newest first.
    List<Order> offeredTo(CustomerId account) {
        var offered =
                guestOrders.offeredTo(
                        account, users.confirmedEmailOf(account).guests(), OFFERED_MAX);
        return orders.findAll(offered).stream()
                .sorted(Comparator.comparing((Order it) -> it.placement().at()).reversed())
                .toList();
    }

    /// Transfers a guest's order to the account. Idempotent, and also possible after [#decline].
    ///
    /// @param formerGuest the guest that the account's browser was before its login
    /// @return empty unless the order is the account's now
    Optional<Order> claim(CustomerId account, OrderId id, @Nullable CustomerId formerGuest) {
        guestOf(id, account).ifPresent(guest -> transfer(id, guest, account, formerGuest));
        return orders.find(id).filter(order -> order.customerId().equals(account));
    }

    private void transfer(
            OrderId id, CustomerId guest, CustomerId account, @Nullable CustomerId formerGuest) {
        Consumer<OrderBatch> claim =
                batch -> {
                    batch.find(id)
                            .filter(it -> isOwnedBy(it, guest))
                            .ifPresent(it -> it.guest().claimFor(account));
                    batch.all().stream()
                            .filter(it -> isOwnedBy(it, account))
                            .forEach(it -> it.guest().recogniseBrowser(formerGuest));
                };
        transaction.executeWithoutResult(_ -> {
            buyers.lockSpending();
            changeOrdersOf(guest, claim);
            // The change feed leads the projection only to the order's new owner.
            buyers.updateSpendingOf(guest);
        });
    }

    /// Stops offering an order to the account. The guest keeps it.
    ///
    /// @return false if the account could not claim the order
    boolean decline(CustomerId account, OrderId id) {
        boolean isOffered = guestOf(id, account).isPresent();
        if (isOffered) {
            guestOrders.decline(account, id);
        }
        return isOffered;
    }

    /// Takes back what the wrong address's owner has claimed, and redirects the emails. Call it in
    /// the transaction of the event's poll.
    void emailCorrected(UserEvent.GuestEmailCorrected correction) {
        boolean isBlocked = !blocks.blockedAmong(List.of(correction.mailboxHash())).isEmpty();
        var guest = correction.customerId();
        var claimants = guestOrders.claimantsOf(guest);
        if (!claimants.isEmpty()) {
            buyers.lockSpending();
        }
        changeOrdersOf(
                guest,
                batch -> {
                    batch.all().forEach(it -> it.guest().takeBackFor(guest, correction.at()));
                    for (var it : batch.all()) {
                        if (isOwnedBy(it, guest)) {
                            it.guest()
                                    .emailCorrected(
                                            correction.version(), PickupCodeGenerator.next());
                            if (isBlocked) {
                                it.holds().holdForBlockedMailbox();
                            }
                        }
                    }
                });
        claimants.forEach(buyers::updateSpendingOf);
    }

    /// Returns the order's customer if that is a guest with the account's confirmed address.
    private Optional<CustomerId> guestOf(OrderId id, CustomerId account) {
        var guests = users.confirmedEmailOf(account).guests();
        return orders.find(id).map(Order::customerId).filter(guests::contains);
    }

    /// The orders are listed again under the locks, because staff may have added a replacement
    /// meanwhile.
    private void changeOrdersOf(CustomerId guest, Consumer<OrderBatch> rules) {
        orderChanges.changeAllListed(() -> guestOrders.placedBy(guest), rules);
    }

    private static boolean isOwnedBy(LockedOrder locked, CustomerId customer) {
        return locked.order().customerId().equals(customer);
    }
}
