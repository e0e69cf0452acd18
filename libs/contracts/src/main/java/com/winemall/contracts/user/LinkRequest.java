package com.winemall.contracts.user;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Message;
import com.winemall.contracts.SecurityChange;
import com.winemall.contracts.WireName;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A request for a mail with a link. Its token opens the member's account, so it is encrypted as a
/// JWE, and has a topic that only notification-service may read.
public sealed interface LinkRequest extends Message {

    CustomerId customerId();

    /// The member's version, which a request does not change.
    long version();

    @Override
    default String key() {
        return customerId().toString();
    }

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
    /// @param toGroup whether staff invite a whole group, so that the customer is not waiting for
    ///   it
    @WireName("AccountClaimRequested")
    record AccountClaimRequested(
            CustomerId customerId,
            long version,
            String email,
            String locale,
            String token,
            boolean toGroup,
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

    /// A passkey was added to a member's account. The mail links to the page that resets the
    /// password, and needs no token.
    @WireName("PasskeyAdded")
    record PasskeyAdded(CustomerId customerId, long version, Instant at) implements LinkRequest {}

    /// All administrators are to be told of a change. The mail links to the console, and needs no
    /// token.
    ///
    /// @param customerId the administrator who has made the change, or whose account has caused it
    /// @param name of that administrator
    /// @param subjects the names of the keys, or the address of the member, that the change is
    ///   about
    /// @param roles those that the key or the member gets
    /// @param formerAdministrator the member whom the change is about, if that member was an
    ///   administrator before it. That member is told as well.
    @WireName("SecurityChangeMade")
    record SecurityChangeMade(
            CustomerId customerId,
            long version,
            String name,
            SecurityChange change,
            List<String> subjects,
            List<String> roles,
            @Nullable CustomerId formerAdministrator,
            Instant at)
            implements LinkRequest {

        public SecurityChangeMade {
            subjects = List.copyOf(subjects);
            roles = List.copyOf(roles);
        }
    }
}
