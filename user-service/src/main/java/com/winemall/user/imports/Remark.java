package com.winemall.user.imports;

/// Why a row of a file was left out, or was imported only in part. A marketing opt-out counts even
/// if its row is left out.
enum Remark {
    /// The row has no valid email address.
    NO_ADDRESS(true),
    /// The merchant skips the row's group.
    SKIPPED(true),
    /// A column marks the customer as deleted, blocked or inactive.
    INACTIVE(true),
    /// The row is merged into the earlier one with the same address.
    REPEATED(false),
    /// An account with this mailbox was deleted, or changed its address, within the last year.
    FORMER_ADDRESS(true),
    /// The address has an account but is not confirmed, so a stranger may have created it.
    NOT_CONFIRMED(true),
    /// Another account has confirmed the same mailbox, with or without a `+tag`.
    SAME_MAILBOX(true),
    /// The name is too long or not printable.
    UNUSABLE_NAME(false),
    /// The shop does not have the language, so the account keeps its own or gets the default.
    UNKNOWN_LANGUAGE(false),
    /// The row has parts of a delivery address, such as a phone number, but no street.
    NO_STREET(false),
    /// The delivery address has an unknown country, an invalid postal code or too long a part.
    UNUSABLE_DELIVERY_ADDRESS(false),
    /// The file says that the customer consents, but neither it nor the merchant says when.
    CONSENT_WITHOUT_DATE(false),
    /// The date of the consent is ambiguous, malformed or in the future.
    UNREADABLE_DATE(false),
    /// A column about marketing has a value that is not understood, so the row gives no consent.
    UNKNOWN_ANSWER(false),
    /// The row's opt-out ends a consent.
    CONSENT_ENDED(false),
    /// An answer that is not understood ends a consent, because it may be an opt-out.
    CONSENT_ENDED_BY_UNKNOWN_ANSWER(false),
    /// The customer has agreed in the shop after the date of the row's opt-out.
    AGREED_SINCE(false),
    /// The row says "no" without a date, so the customer keeps their consent.
    NO_WITHOUT_DATE(false),
    /// The shop knows of an opt-out, which no file can undo.
    DECIDED_SINCE(false),
    /// The consent is more than two years old. It is imported, and the shop's first reminder is
    /// sent at its next second anniversary.
    OLD_CONSENT(false),
    /// The name of a group is too long, or the customer would be in too many groups.
    GROUP_SKIPPED(false),
    /// The note would be too long.
    NOTE_SKIPPED(false);

    final boolean skipsRow;

    Remark(boolean skipsRow) {
        this.skipsRow = skipsRow;
    }
}
