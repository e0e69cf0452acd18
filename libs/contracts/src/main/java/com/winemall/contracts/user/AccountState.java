package com.winemall.contracts.user;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.contracts.CustomerGroupId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The account state that determines which emails a user receives and whether they can log in.
///
/// @param groups the merchant's groups that the user is in
/// @param unclaimed true if the merchant has imported the account, and its owner has not claimed it
/// @param unconfirmed true if the user signed up with the address and has not confirmed it
/// @param marketing the marketing consent; absent if the user has not decided, or has yet to
///   confirm their address
/// @param minor true if the age check has found a minor and has not been passed since; otherwise
///   absent
/// @param blockedMailboxHash the keyed hash of the user's mailbox, as in the JWT claim
///   `mailbox_hash`, if staff have blocked the account; otherwise absent
/// @param guest true if the address is only the contact for a guest's orders; otherwise absent
@JsonInclude(JsonInclude.Include.NON_NULL)
public record AccountState(
        List<CustomerGroupId> groups,
        boolean unclaimed,
        boolean unconfirmed,
        @Nullable MarketingDecision marketing,
        @Nullable Boolean minor,
        @Nullable String blockedMailboxHash,
        @Nullable Boolean guest) {

    public AccountState {
        groups = List.copyOf(groups);
    }

    public AccountState(
            List<CustomerGroupId> groups,
            boolean unclaimed,
            boolean unconfirmed,
            @Nullable MarketingDecision marketing) {
        this(groups, unclaimed, unconfirmed, marketing, null, null, null);
    }
}
