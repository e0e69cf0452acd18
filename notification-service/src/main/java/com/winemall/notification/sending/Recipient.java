package com.winemall.notification.sending;

import com.winemall.contracts.Language;
import org.jspecify.annotations.Nullable;

/// The recipient as known when the email is sent.
///
/// @param name the recipient's name; absent for staff
/// @param unsubscribeToken the unsubscribe token; null except for customers with marketing consent
/// @param unclaimed whether the recipient has yet to claim an imported account
/// @param guest whether the recipient has checked out as a guest
public record Recipient(
        String address,
        @Nullable String name,
        Language language,
        @Nullable String unsubscribeToken,
        boolean unclaimed,
        boolean guest) {

    /// A recipient who can log in, or has no account, and does not consent to marketing.
    public Recipient(String address, @Nullable String name, Language language) {
        this(address, name, language, null, false, false);
    }
}
