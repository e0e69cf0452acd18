package com.winemall.starter.clients.api.user;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.starter.clients.ReadTimeout;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.PostExchange;

/// Internal user-service API behind the console's customer list.
@ReadTimeout(seconds = 4)
public interface DirectoryApi {

    @GetExchange("/api/users/directory/ids")
    MatchingUsers matchingUsers(@Valid UserFilter filter);

    /// Unknown IDs are omitted.
    @PostExchange("/api/users/directory/entries")
    List<DirectoryEntry> directoryEntries(@Valid @RequestBody DirectoryLookup body);

    /// The customer directory filters.
    ///
    /// @param group the customer group ID to filter by
    /// @param only a filter on marketing consent or unclaimed accounts
    /// @param byName whether to sort by name instead of newest first
    /// @param limit the maximum number of IDs to return; unlimited by default
    /// @param last how many of those IDs to return, counted from the end; all by default
    /// @param countLimit the number of matches at which counting stops; unlimited by default
    record UserFilter(
            @Nullable UUID group,
            @Nullable Only only,
            @Nullable Boolean byName,
            @Nullable @Min(1) Integer limit,
            @Nullable @Min(1) Integer last,
            @Nullable @Min(1) Long countLimit) {}

    /// Filters the list by marketing consent, or to unclaimed imported accounts.
    enum Only {
        CONSENTING,
        NOT_CONSENTING,
        UNCLAIMED
    }

    /// The users that match a filter.
    ///
    /// @param ids the user IDs
    /// @param total the total number of matches, regardless of `limit`, but at most `countLimit`
    record MatchingUsers(List<UUID> ids, long total) {}

    /// A request for customer directory entries.
    ///
    /// @param ids the user IDs
    record DirectoryLookup(@NotNull @Size(max = 100) List<@NotNull UUID> ids) {}

    /// A customer directory entry.
    ///
    /// @param id the customer ID
    /// @param email the email address
    /// @param name the customer's name
    /// @param groups the IDs of the customer's groups
    /// @param note the staff note, if any
    /// @param unclaimed whether the account was imported and has not been claimed
    /// @param consenting whether the customer may be sent marketing emails
    record DirectoryEntry(
            UUID id,
            String email,
            String name,
            List<CustomerGroupId> groups,
            @Nullable String note,
            boolean unclaimed,
            boolean consenting) {}
}
