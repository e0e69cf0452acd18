package com.winemall.contracts.user;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Message;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.WireName;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// An event of one member, sent by user-service.
public sealed interface UserEvent extends Message {

    CustomerId customerId();

    /// The member's version after this event. Consumers ignore events that are not newer.
    long version();

    @Override
    default String key() {
        return customerId().toString();
    }

    /// A member registered.
    ///
    /// @param locale a code such as `ko` or `en`: language of the member's e-mails
    /// @param membership absent from services of the version before
    @WireName("CustomerRegistered")
    record CustomerRegistered(
            CustomerId customerId,
            long version,
            String email,
            String name,
            String locale,
            Instant at,
            @Nullable Membership membership)
            implements UserEvent {

        /// Without a membership.
        public CustomerRegistered(
                CustomerId customerId,
                long version,
                String email,
                String name,
                String locale,
                Instant at) {
            this(customerId, version, email, name, locale, at, null);
        }
    }

    /// A member's address, name, language or membership has changed.
    ///
    /// @param membership absent from services of the version before
    @WireName("CustomerChanged")
    record CustomerChanged(
            CustomerId customerId,
            long version,
            String email,
            String name,
            String locale,
            Instant at,
            @Nullable Membership membership)
            implements UserEvent {

        /// Without a membership.
        public CustomerChanged(
                CustomerId customerId,
                long version,
                String email,
                String name,
                String locale,
                Instant at) {
            this(customerId, version, email, name, locale, at, null);
        }
    }

    /// A member became a VIP by a paid order of 100 bottles or more.
    @WireName("CustomerBecameVip")
    record CustomerBecameVip(CustomerId customerId, long version, OrderId orderId, Instant at)
            implements UserEvent {}

    /// A member closed the account. Delete their personal data.
    ///
    /// @param contact may be kept only while the shop owes the customer money or wine; absent from
    ///   services of the version before
    @WireName("CustomerLeft")
    record CustomerLeft(CustomerId customerId, long version, Instant at, @Nullable Contact contact)
            implements UserEvent {

        /// Without a contact.
        public CustomerLeft(CustomerId customerId, long version, Instant at) {
            this(customerId, version, at, null);
        }
    }

    /// A request for a mail with a link. Its token opens the member's account, so it is encrypted
    /// as a JWE, and has a topic that only notification-service may read. Earlier versions sent it
    /// with the other events.
    sealed interface LinkRequest extends UserEvent {}

    /// A member has to confirm an e-mail address: the one they signed up with, or a new one.
    ///
    /// @param email where the link is sent
    /// @param previousEmail gets a notice that the new address will replace it
    /// @param token for the link `/confirm?token=`
    @WireName("EmailConfirmationRequested")
    record EmailConfirmationRequested(
            CustomerId customerId,
            long version,
            String email,
            @Nullable String previousEmail,
            String locale,
            String token,
            Instant at)
            implements LinkRequest {}

    /// A member has forgotten their password.
    ///
    /// @param token for the link `/reset?token=`
    @WireName("PasswordResetRequested")
    record PasswordResetRequested(
            CustomerId customerId,
            long version,
            String email,
            String locale,
            String token,
            Instant at)
            implements LinkRequest {}

    /// The owner of an imported account is to claim it.
    ///
    /// @param token for the link `/claim?token=`
    @WireName("AccountClaimRequested")
    record AccountClaimRequested(
            CustomerId customerId,
            long version,
            String email,
            String locale,
            String token,
            Instant at)
            implements LinkRequest {}

    /// A member is invited to join the shop's staff.
    ///
    /// @param token for the link `/staff-invitation?token=`
    @WireName("StaffInvited")
    record StaffInvited(
            CustomerId customerId,
            long version,
            String email,
            String locale,
            String token,
            Instant at)
            implements LinkRequest {}
}
