package com.winemall.contracts.order;

import com.winemall.contracts.Message;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The merchant's settings after a change, sent by order-service. Each message is a snapshot of all
/// saved sections, so a consumer needs only the one with the highest version.
///
/// @param shop the partition key, which is the same in all messages
/// @param document the JSON of `SavedSettings` in `libs/settings`. It is a string, so that a
///   consumer also stores the fields that only newer versions know.
/// @param newBankAccount the new bank account; present only in the first message about the change
///   that has saved or confirmed it
/// @param bankAccountSuspendedAt when a data loss suspended the bank account; present only in the
///   first message about that
public record SettingsChanged(
        String shop,
        long version,
        String document,
        @Nullable NewBankAccount newBankAccount,
        @Nullable Instant bankAccountSuspendedAt)
        implements Message {

    /// The new bank account for customer transfers.
    ///
    /// @param savedBy the name of the administrator
    public record NewBankAccount(
            String bank, String number, String holder, String savedBy, Instant at) {}

    public static SettingsChanged of(long version, String document) {
        return new SettingsChanged("shop", version, document, null, null);
    }

    public SettingsChanged with(NewBankAccount account) {
        return new SettingsChanged(shop, version, document, account, bankAccountSuspendedAt);
    }

    public SettingsChanged withBankAccountSuspendedAt(Instant at) {
        return new SettingsChanged(shop, version, document, newBankAccount, at);
    }

    @Override
    public String key() {
        return shop;
    }
}
