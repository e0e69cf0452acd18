package com.winemall.order.shop;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.clients.api.DirectoryApi.Only;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// user-service's part of the list of customers.
public interface MemberDirectory {

    /// @param byName false for the newest account first
    /// @param limit null for all
    /// @param authorization the header of the operator's own request
    Matches matching(
            @Nullable UUID group,
            @Nullable Only only,
            boolean byName,
            @Nullable Integer limit,
            String authorization);

    /// Former customers are left out.
    ///
    /// @param ids at most 100
    List<Account> accounts(List<CustomerId> ids, String authorization);

    /// @param total how many members match, whatever the limit
    record Matches(List<CustomerId> ids, long total) {}

    /// @param consenting whether advertising may be sent
    record Account(
            CustomerId id,
            String email,
            String name,
            List<UUID> groups,
            @Nullable String note,
            boolean unclaimed,
            boolean consenting) {}
}
