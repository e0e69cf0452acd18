package com.winemall.notification.provider;

import com.winemall.notification.email.ProviderAccount;
import java.io.Serial;
import java.util.Optional;
import java.util.OptionalLong;

/// Sends emails through an email provider.
public interface EmailGateway {

    /// Returns within [EmailSettings#sendTimeout]. Reasons in the result never contain the
    /// recipient's address.
    SendResult send(RenderedEmail email);

    /// Reads the state and the quotas of the shop's account.
    ///
    /// @return empty if the provider does not report them
    /// @throws AccountUnreadableException if the provider rejects the request, or does not respond
    default Optional<ProviderAccount> account() {
        return Optional.empty();
    }

    /// Returns the configured number of emails in any 24 hours, for a provider that reports no
    /// [#account].
    default OptionalLong dailyQuota() {
        return OptionalLong.empty();
    }

    final class AccountUnreadableException extends RuntimeException {

        @Serial private static final long serialVersionUID = 1;

        public AccountUnreadableException(String reason) {
            super(reason);
        }
    }
}
