package com.winemall.order.shop;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.contracts.CustomerId;
import com.winemall.starter.clients.api.user.AddresseeLookupApi.Addressee;
import com.winemall.starter.clients.api.user.ConfirmedEmailLookupApi.ConfirmedEmail;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The users of the shop, as staff may see them. Only user-service stores their addresses.
public interface UserClient {

    /// Unknown addresses are left out. Case is ignored.
    ///
    /// @param authorization the header of the operator's own request
    List<User> withEmails(Collection<String> emails, String authorization);

    /// Former customers are left out.
    List<User> withIds(Collection<CustomerId> ids, String authorization);

    /// Finds one user. Unlike the other lookups, this one is also open to the role CELLAR.
    Optional<User> withId(CustomerId id, String authorization);

    /// Finds a customer's name, language and email address. It needs no operator.
    ///
    /// @return empty for a former customer
    Optional<Addressee> addressee(CustomerId id);

    /// Finds a customer's mailbox hash, and the guests with the same address. It needs no operator.
    ConfirmedEmail confirmedEmailOf(CustomerId id);

    /// Returns the users of [#withIds] in a new map, which the caller may change.
    default Map<CustomerId, User> byId(Collection<CustomerId> ids, String authorization) {
        Map<CustomerId, User> found = new HashMap<>();
        withIds(ids, authorization).forEach(it -> found.put(it.id(), it));
        return found;
    }

    /// @param unclaimed true for an imported account that its owner has not claimed; else absent
    record User(
            CustomerId id,
            String email,
            String name,
            boolean emailConfirmed,
            boolean adult,
            @Nullable Boolean unclaimed,
            List<CustomerGroupId> groups) {

        /// Whether only a person who reads the mailbox can use the account. A stranger may have
        /// signed up with an address that is not confirmed, but cannot claim an imported account.
        public boolean belongsToAddress() {
            return emailConfirmed || Boolean.TRUE.equals(unclaimed);
        }
    }
}
