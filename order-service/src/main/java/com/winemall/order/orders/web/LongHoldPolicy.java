package com.winemall.order.orders.web;

import com.winemall.order.orders.core.order.Order;
import com.winemall.order.shop.UserClient;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemException;
import org.springframework.stereotype.Component;

/// Bottles are held for longer than the ordinary time to pay only for a confirmed or imported email
/// address. Accounts with invented addresses cost nothing, and a few of them could keep all bottles
/// of a wine for days (ADR 87).
@Component
public class LongHoldPolicy {

    private final UserClient users;

    LongHoldPolicy(UserClient users) {
        this.users = users;
    }

    /// An undecided order, or one whose payment fails, may be unpaid by the time it is locked.
    static boolean appliesTo(Order order) {
        return order.status().awaitsSagaOutcome() || order.status().awaitsPayment();
    }

    /// Checks a request that would move the deadline to pay. Call it before the transaction,
    /// because it queries user-service if staff act for the customer.
    ///
    /// @throws ProblemException `EMAIL_NOT_CONFIRMED` for the customer, and
    ///   `CUSTOMER_NOT_CONFIRMED` for staff
    public void requireConfirmedAddress(Order order, Caller caller) {
        if (!appliesTo(order)) {
            return;
        }
        if (order.customerId().equals(caller.id())) {
            caller.requireConfirmedEmail();
        } else if (users.withId(order.customerId(), Caller.currentAuthorization())
                .filter(UserClient.User::belongsToAddress)
                .isEmpty()) {
            throw new ProblemException(
                    OrderProblem.CUSTOMER_NOT_CONFIRMED,
                    "The customer has to confirm the address before the bottles are held for longer");
        }
    }
}
