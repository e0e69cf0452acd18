package com.winemall.user.domain;

import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import java.time.Instant;

/// An entry in a customer's marketing consent history.
///
/// @param agreed true if consent was given, false if it was withdrawn
/// @param decidedAt when the decision was made
/// @param source where the decision came from
@Embeddable
public record MarketingChoice(
        @Column(name = "marketing_agreed") boolean agreed,
        @Column(name = "marketing_decided_at") Instant decidedAt,
        @Column(name = "marketing_source") @Enumerated(EnumType.STRING) Source source) {

    /// Where a decision was made.
    public enum Source {
        SIGN_UP,
        ACCOUNT,
        /// By the link in an email: one that unsubscribes, or one that confirms a subscription.
        LINK,
        /// The customer has told staff, who can only withdraw a consent.
        STAFF,
        /// In the merchant's earlier system.
        IMPORT,
        /// The age check has found a minor, which counts as an opt-out.
        AGE_CHECK
    }

    /// Whether this was entered with the account's login, which proves nothing about the address
    /// until that is confirmed.
    boolean needsConfirmedAddress() {
        return source == Source.SIGN_UP || source == Source.ACCOUNT;
    }
}
