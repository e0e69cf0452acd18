package com.winemall.notification.provider;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.contracts.user.EmailSyntax;
import com.winemall.notification.email.EmailSettings;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.installation.InvalidSettingException;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import java.io.UncheckedIOException;
import java.io.UnsupportedEncodingException;
import java.util.Optional;

/// The sender of all emails: the address in `winemall.email.from`, under the shop's present name. A
/// name in that setting is ignored, so that a renamed shop does not write under its old one.
public final class FromAddress {

    private final String address;
    private final CurrentSettings currentSettings;

    /// @throws InvalidSettingException if the address is missing or malformed
    public FromAddress(EmailSettings settings, CurrentSettings currentSettings) {
        try {
            var typed = new InternetAddress(settings.requireFrom(), true).getAddress();
            // A relay may accept a sender such as shop@localhost.
            this.address = EmailSyntax.normalizeIfValid(typed);
        } catch (AddressException _) {
            throw malformed();
        }
        if (!US_ASCII.newEncoder().canEncode(address)) {
            throw malformed();
        }
        this.currentSettings = currentSettings;
    }

    public String address() {
        return address;
    }

    /// Returns the seller's address for the header `Reply-To`. One that is invalid is left out,
    /// because the provider would reject every email with it.
    public Optional<String> replyTo() {
        return Optional.ofNullable(currentSettings.get().merchant().email())
                .flatMap(EmailSyntax::normalize);
    }

    /// Returns the value of the header `From`. Its `toString` is ASCII, with the name quoted or
    /// encoded as needed (RFC 2047).
    public InternetAddress withName() {
        try {
            return new InternetAddress(
                    address, currentSettings.get().branding().name(), UTF_8.name());
        } catch (UnsupportedEncodingException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static InvalidSettingException malformed() {
        return new InvalidSettingException(
                "winemall.email.from", "is not an email address", "Write it like shop@example.com");
    }
}
