package com.winemall.user.domain;

import com.winemall.contracts.user.Mailbox;
import com.winemall.user.secret.ServiceSecret;
import java.util.Arrays;
import java.util.Base64;
import org.springframework.stereotype.Component;

/// Hashes mailboxes with a secret key, so that other services can compare them without learning an
/// address.
@Component
public class MailboxHasher {

    private static final int HASH_BYTES = 9;

    private final ServiceSecret secret;

    MailboxHasher(ServiceSecret secret) {
        this.secret = secret;
    }

    /// Returns the value of the JWT claim `mailbox_hash`.
    public String hash(User user) {
        var hash = secret.hmac(ServiceSecret.Purpose.MAILBOX_CLAIMS, Mailbox.of(user.email()));
        return Base64.getUrlEncoder().encodeToString(Arrays.copyOf(hash, HASH_BYTES));
    }
}
