package com.winemall.starter.secret;

import com.winemall.settings.installation.ServiceKeys;

/// Encrypts a link token in transit from user-service to the email body. The token grants access to
/// an account, and would otherwise be readable in the outbox, in Kafka, in dead letters, in the
/// email's row, and in the backups of all these.
public final class LinkTokenCipher {

    private final SecretCipher secrets;

    public LinkTokenCipher(ServiceKeys keys) {
        this.secrets = new SecretCipher("link tokens", keys);
    }

    public String seal(Secret token) {
        return secrets.seal(token);
    }

    /// @throws IllegalStateException if none of the current service keys decrypts the value
    public Secret open(String sealed) {
        return secrets.open(sealed)
                .orElseThrow(() ->
                        new IllegalStateException("no service key opens the token of this link"));
    }
}
