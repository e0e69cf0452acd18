package com.winemall.contracts.user;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Message;
import com.winemall.contracts.SaleId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A request for an email with a link. Its token grants access to the user's account, so it is
/// encrypted as a JWE, and has a topic that only notification-service may read.
///
/// A token expires the request's `LIFETIME` after `at`, and its email is then no longer sent.
public sealed interface LinkRequest extends Message {

    CustomerId customerId();

    /// The user's version, which a request does not change.
    long version();

    /// When the request was made.
    Instant at();

    @Override
    default String key() {
        return customerId().toString();
    }

    /// A user has to confirm an email address: the one they signed up with, a new one, or one that
    /// a visitor entered for the mailing list.
    ///
    /// @param email the address to which the link is sent
    /// @param previousEmail the old address, which is notified that it will be replaced
    /// @param token the encrypted token for the link `/confirm?token=`
    /// @param taken true if the address belongs to another account, whose owner gets a notice
    ///   instead of the link; otherwise absent
    /// @param subscription true if the link subscribes the address to marketing emails, in which
    ///   case `customerId` is an unused ID; otherwise absent
    record EmailConfirmationRequested(
            CustomerId customerId,
            long version,
            String email,
            @Nullable String previousEmail,
            String locale,
            String token,
            Instant at,
            @Nullable Boolean taken,
            @Nullable Boolean subscription)
            implements LinkRequest {
        public static final Duration LIFETIME = Duration.ofDays(1);

        /// Creates a request for an address that belongs to no other account.
        public EmailConfirmationRequested(
                CustomerId customerId,
                long version,
                String email,
                @Nullable String previousEmail,
                String locale,
                String token,
                Instant at) {
            this(customerId, version, email, previousEmail, locale, token, at, null, null);
        }
    }

    /// A subscriber has confirmed the address, and had asked to be reminded of a release.
    ///
    /// @param grade the name of the user's grade, which decides when the release opens to them
    record ReminderRequested(
            CustomerId customerId, long version, SaleId saleId, String grade, Instant at)
            implements LinkRequest {}

    /// A user requested a link that sets a password.
    ///
    /// @param token the encrypted token for the link `/reset?token=`
    /// @param first true if the user has no password yet
    record PasswordResetRequested(
            CustomerId customerId,
            long version,
            String email,
            String locale,
            String token,
            boolean first,
            Instant at)
            implements LinkRequest {

        public static final Duration LIFETIME = Duration.ofHours(1);
    }

    /// A visitor requested a login link.
    ///
    /// @param customerId the user, or an unused ID if the address has no account yet
    /// @param token the encrypted token for the link `/login-link?token=`
    record LoginLinkRequested(
            CustomerId customerId,
            long version,
            String email,
            String locale,
            String token,
            Instant at)
            implements LinkRequest {

        public static final Duration LIFETIME = Duration.ofDays(1);
    }

    /// The owner of an imported account is invited to claim it.
    ///
    /// @param token the encrypted token for the link `/claim?token=`
    /// @param toGroup whether staff invite a whole group, so that the customer is not waiting for
    ///   it
    record AccountClaimRequested(
            CustomerId customerId,
            long version,
            String email,
            String locale,
            String token,
            boolean toGroup,
            Instant at)
            implements LinkRequest {

        public static final Duration LIFETIME = Duration.ofDays(7);
    }

    /// A user is invited to join the shop's staff.
    ///
    /// @param token the encrypted token for the link `/staff-invitation?token=`
    record StaffInvited(
            CustomerId customerId,
            long version,
            String email,
            String locale,
            String token,
            Instant at)
            implements LinkRequest {

        public static final Duration LIFETIME = Duration.ofDays(7);
    }

    /// A user's password was changed or reset. The email links to the page that resets the
    /// password, and needs no token.
    record PasswordChanged(
            CustomerId customerId, long version, String email, String locale, Instant at)
            implements LinkRequest {}

    /// A passkey was added to a user's account. The email links to the page that resets the
    /// password, and needs no token.
    record PasskeyAdded(CustomerId customerId, long version, Instant at) implements LinkRequest {}

    /// A security-sensitive change was made, and all administrators must be notified. The email
    /// links to the console, and needs no token.
    ///
    /// @param customerId the administrator who made the change, or whose account has caused it
    /// @param name the name of that administrator; empty if the shop has made the change by itself
    /// @param subjects the names of the keys, or the address of the user, that the change is about
    /// @param roles the roles granted to the API key or user
    /// @param formerAdministrator the user whom the change is about, if that user was an
    ///   administrator before it. That user is notified as well.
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
