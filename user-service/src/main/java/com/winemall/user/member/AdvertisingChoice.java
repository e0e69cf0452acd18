package com.winemall.user.member;

import java.time.Instant;

/// A decision about advertising by e-mail, and how it reached the shop.
///
/// @param agreed false if a consent was withdrawn
public record AdvertisingChoice(boolean agreed, Instant decidedAt, Source source) {

    /// Where a decision was made.
    public enum Source {
        SIGN_UP,
        ACCOUNT,
        /// By the link in a mail.
        LINK,
        /// The customer has told staff, who can only withdraw a consent.
        STAFF,
        /// In the merchant's earlier system.
        IMPORT,
        /// The age check has found a minor, which counts as a refusal.
        AGE_CHECK
    }

    /// Whether this was entered with the account's login, which proves nothing about the address
    /// until that is confirmed.
    boolean needsConfirmedAddress() {
        return source == Source.SIGN_UP || source == Source.ACCOUNT;
    }
}
