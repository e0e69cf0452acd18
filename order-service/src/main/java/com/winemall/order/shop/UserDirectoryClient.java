package com.winemall.order.shop;

import com.winemall.contracts.CustomerId;
import com.winemall.starter.clients.api.user.DirectoryApi.UserFilter;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// user-service's part of the list of customers.
public interface UserDirectoryClient {

    /// @param authorization the header of the operator's own request
    Matches matching(UserFilter filter, String authorization);

    /// Former customers are left out.
    ///
    /// @param ids the customer IDs, at most 100
    List<Account> accounts(List<CustomerId> ids, String authorization);

    /// @param total how many users match, up to the filter's `countLimit`
    record Matches(List<CustomerId> ids, long total) {}

    /// A customer account.
    ///
    /// @param id the customer ID
    /// @param email the customer's email address
    /// @param name the customer's name
    /// @param groups the IDs of the customer's groups
    /// @param note the internal staff note
    /// @param unclaimed whether the customer has yet to claim an account that was created for them
    /// @param consenting whether the customer has consented to marketing
    record Account(
            CustomerId id,
            String email,
            String name,
            List<UUID> groups,
            @Nullable String note,
            boolean unclaimed,
            boolean consenting) {}
}
