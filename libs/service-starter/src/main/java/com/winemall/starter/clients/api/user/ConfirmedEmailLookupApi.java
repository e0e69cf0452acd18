package com.winemall.starter.clients.api.user;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.clients.ReadTimeout;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.service.annotation.GetExchange;

/// Internal user-service API that returns the mailbox hash of an account's confirmed address, and
/// the guests with that address.
@ReadTimeout(seconds = 4)
public interface ConfirmedEmailLookupApi {

    @GetExchange("/lookups/customers/{id}/confirmed-email")
    ConfirmedEmail confirmedEmailOf(@PathVariable UUID id);

    /// @param mailboxHash the keyed hash of the mailbox; null for an unconfirmed or deleted account
    /// @param guests the guests who typed exactly this address, ignoring case
    record ConfirmedEmail(@Nullable String mailboxHash, List<CustomerId> guests) {}
}
