package com.winemall.order.orders.accounts;

import com.winemall.contracts.user.UserEvent.CustomerDeleted;
import com.winemall.firstcome.admission.AccountDeletionJob;
import com.winemall.order.orders.limits.RaisedLimitRepository;
import com.winemall.order.orders.queries.BuyerRepository;
import com.winemall.starter.database.PersonalDataEraser;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/// Cancels the orders of former customers that are unpaid or cannot be sent, and removes these
/// customers from the waitlists of releases. Paid orders with an address are still sent.
///
/// It also erases the personal data in their orders: the reasons for cancellations and refunds at
/// once, and staff notes together with the contact. Addresses and gift messages stay for the
/// retention period for contracts if the order was paid.
@Component
class FormerCustomerCleanupJob {

    private final AccountDeletionJob deletions;
    private final FormerContactRepository contacts;
    private final RaisedLimitRepository limits;
    private final BuyerRepository buyers;
    private final PersonalDataEraser eraser;
    private final List<FormerCustomerListener> listeners;
    private final FormerCustomerOrderService orders;

    FormerCustomerCleanupJob(
            AccountDeletionJob deletions,
            FormerContactRepository contacts,
            RaisedLimitRepository limits,
            BuyerRepository buyers,
            PersonalDataEraser eraser,
            List<FormerCustomerListener> listeners,
            FormerCustomerOrderService orders) {
        this.deletions = deletions;
        this.contacts = contacts;
        this.limits = limits;
        this.buyers = buyers;
        this.eraser = eraser;
        this.listeners = listeners;
        this.orders = orders;
    }

    void handle(List<CustomerDeleted> deletedAccounts) {
        contacts.add(deletedAccounts);
        var customers =
                deletedAccounts.stream().map(customer -> customer.customerId().value()).toList();
        orders.cancelOf(customers);
        deletions.add(customers);
        contacts.deleteSettled();
        orders.eraseFreeTextOf(customers);
        var ids = deletedAccounts.stream().map(CustomerDeleted::customerId).toList();
        limits.remove(ids);
        eraser.erase(ids);
        listeners.forEach(it -> it.customersDeleted(ids));
    }

    /// Cancels the orders that could not be cancelled when their accounts were deleted, because a
    /// payment was in progress.
    @Scheduled(fixedDelay = 10, initialDelay = 1, timeUnit = TimeUnit.MINUTES)
    void cancelOrders() {
        orders.cancelAll();
    }

    @Scheduled(fixedDelay = 10, initialDelay = 1, timeUnit = TimeUnit.MINUTES)
    void deletePersonalData() {
        contacts.deleteSettled();
        buyers.deleteSpendingOfFormerCustomers();
        // A request that was in progress during the deletion has stored its response after it.
        eraser.erase(contacts.recentlyDeleted());
        orders.erasePersonalDataIfDue();
    }
}
