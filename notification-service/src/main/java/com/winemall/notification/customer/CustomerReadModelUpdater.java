package com.winemall.notification.customer;

import static java.util.Comparator.comparingLong;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.user.UserEvent;
import com.winemall.notification.email.EmailRecipientRepository;
import com.winemall.notification.email.EmailRetention;
import com.winemall.notification.reminder.ReminderRepository;
import com.winemall.notification.restock.RestockSubscriptionRepository;
import com.winemall.starter.database.PersonalDataEraser;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;

/// Stores the newest state of each customer, releases the emails that waited for an address, and
/// erases the data of deleted customers.
@Component
class CustomerReadModelUpdater {

    private final CustomerRepository customers;
    private final RestockSubscriptionRepository subscriptions;
    private final ReminderRepository reminders;
    private final PersonalDataEraser eraser;
    private final EmailRecipientRepository recipients;
    private final EmailRetention retention;

    CustomerReadModelUpdater(
            CustomerRepository customers,
            RestockSubscriptionRepository subscriptions,
            ReminderRepository reminders,
            PersonalDataEraser eraser,
            EmailRecipientRepository recipients,
            EmailRetention retention) {
        this.customers = customers;
        this.subscriptions = subscriptions;
        this.reminders = reminders;
        this.eraser = eraser;
        this.recipients = recipients;
        this.retention = retention;
    }

    void update(List<UserEvent> events) {
        Map<CustomerId, StoredCustomer> newest = new HashMap<>();
        events.stream()
                .flatMap(StoredCustomer::of)
                .sorted(comparingLong(StoredCustomer::version))
                .forEach(customer -> newest.put(customer.id(), customer));
        if (!newest.isEmpty()) {
            retention.eraseAddresses(
                    newest.values().stream()
                            .filter(StoredCustomer::isDeleted)
                            .map(StoredCustomer::id)
                            .toList());
            var changed = customers.store(newest.values());
            subscriptions.delete(changed.deleted());
            reminders.delete(changed.deleted());
            recipients.release(changed.reachable());
            recipients.drop(changed.deleted());
            eraser.erase(changed.deleted());
        }
    }
}
