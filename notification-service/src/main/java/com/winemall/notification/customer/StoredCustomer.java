package com.winemall.notification.customer;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.user.AccountState;
import com.winemall.contracts.user.UserEvent;
import com.winemall.contracts.user.UserEvent.CustomerChanged;
import com.winemall.contracts.user.UserEvent.CustomerRegistered;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A customer in this service's read model.
///
/// @param email the email address; null after account deletion, as are the name and locale
record StoredCustomer(
        CustomerId id,
        long version,
        @Nullable String email,
        @Nullable String name,
        @Nullable String locale,
        AccountState accountState) {

    private static final AccountState NONE = new AccountState(List.of(), false, false, null);

    /// Returns nothing for an event without an address. Storing that event's version would make an
    /// older event with a new address look outdated.
    static Stream<StoredCustomer> of(UserEvent event) {
        return switch (event) {
            case CustomerRegistered(
                            var id,
                            var version,
                            var email,
                            var name,
                            var locale,
                            _,
                            var accountState) ->
                    Stream.of(new StoredCustomer(id, version, email, name, locale, accountState));
            case CustomerChanged(
                            var id,
                            var version,
                            var email,
                            var name,
                            var locale,
                            _,
                            var accountState) ->
                    Stream.of(new StoredCustomer(id, version, email, name, locale, accountState));
            case UserEvent.CustomerDeleted(var id, var version, _, _, _) ->
                    Stream.of(tombstone(id, version));
            case UserEvent.CustomerBecameVip _, UserEvent.GuestEmailCorrected _ -> Stream.empty();
        };
    }

    boolean isDeleted() {
        return email == null;
    }

    private static StoredCustomer tombstone(CustomerId id, long version) {
        return new StoredCustomer(id, version, null, null, null, NONE);
    }
}
