package com.winemall.contracts.user;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A user event, published by user-service.
public sealed interface UserEvent extends Message {

    CustomerId customerId();

    /// The user's version after this event. Consumers ignore events that are not newer.
    long version();

    @Override
    default String key() {
        return customerId().toString();
    }

    /// A user registered.
    ///
    /// @param locale the language of the user's emails, such as `ko` or `en`
    record CustomerRegistered(
            CustomerId customerId,
            long version,
            String email,
            String name,
            String locale,
            Instant at,
            AccountState accountState)
            implements UserEvent {}

    /// A user's address, name, language or account state has changed.
    record CustomerChanged(
            CustomerId customerId,
            long version,
            String email,
            String name,
            String locale,
            Instant at,
            AccountState accountState)
            implements UserEvent {}

    /// A guest or staff corrected the guest's email address, or an unconfirmed account confirmed
    /// another one. The `CustomerChanged` with the same version has the new address.
    ///
    /// @param mailboxHash the keyed hash of the new mailbox, as in the JWT claim `mailbox_hash`
    record GuestEmailCorrected(CustomerId customerId, long version, String mailboxHash, Instant at)
            implements UserEvent {}

    /// A user became a VIP by a paid order of 100 bottles or more.
    record CustomerBecameVip(CustomerId customerId, long version, OrderId orderId, Instant at)
            implements UserEvent {}

    /// A user's account was deleted. Delete their personal data.
    ///
    /// @param contact the contact details, which may be kept only while the shop owes the customer
    ///   money or wine; absent if a repair republishes the event after the account is gone
    /// @param sendConfirmation true if the account was deleted by the customer or at their request,
    ///   which must be confirmed by an email to the contact; otherwise absent
    record CustomerDeleted(
            CustomerId customerId,
            long version,
            Instant at,
            @Nullable Contact contact,
            @Nullable Boolean sendConfirmation)
            implements UserEvent {

        /// Creates an event that requests no confirmation email.
        public CustomerDeleted(
                CustomerId customerId, long version, Instant at, @Nullable Contact contact) {
            this(customerId, version, at, contact, null);
        }

        /// Creates an event without a contact.
        public CustomerDeleted(CustomerId customerId, long version, Instant at) {
            this(customerId, version, at, null);
        }
    }
}
