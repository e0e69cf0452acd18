package com.winemall.starter.clients.api;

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

/// user-service's part of the console's list of customers.
@ReadTimeout(seconds = 4)
public interface DirectoryApi {

    @GetExchange("/api/users/directory/ids")
    MatchingMembers matchingMembers(@Valid MemberFilter filter);

    /// Unknown ids are left out.
    @PostExchange("/api/users/directory/entries")
    List<DirectoryEntry> directoryEntries(@Valid @RequestBody WantedEntries body);

    /// @param byName true for the order of the names; otherwise the newest account comes first
    /// @param limit absent for all
    record MemberFilter(
            @Nullable UUID group,
            @Nullable Only only,
            @Nullable Boolean byName,
            @Nullable @Min(1) Integer limit) {}

    /// Narrows the list by the consent to advertising, or to imported accounts that are unclaimed.
    enum Only {
        CONSENTING,
        NOT_CONSENTING,
        UNCLAIMED
    }

    /// @param total how many members match, whatever the limit
    record MatchingMembers(List<UUID> ids, long total) {}

    record WantedEntries(@NotNull @Size(max = 100) List<@NotNull UUID> ids) {}

    /// @param consenting whether advertising may be sent
    record DirectoryEntry(
            UUID id,
            String email,
            String name,
            List<CustomerGroupId> groups,
            @Nullable String note,
            boolean unclaimed,
            boolean consenting) {}
}
