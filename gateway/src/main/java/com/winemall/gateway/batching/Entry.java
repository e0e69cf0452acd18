package com.winemall.gateway.batching;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A sale entry or coupon claim, as sent by the client. The service validates it, so the gateway
/// needs no separate path for malformed entries.
///
/// @param body the request body, possibly empty. Batches encode it in Base64, so it cannot corrupt
///   them
/// @param key the `Idempotency-Key` header
/// @param ticket the `Queue-Ticket` header
@SuppressWarnings("ArrayRecordComponent") // never compared
record Entry(
        @JsonIgnore PoolKind kind,
        String poolId,
        String token,
        byte[] body,
        @Nullable String key,
        @Nullable String ticket) {

    /// The limit on client-controlled content, about 40 times a typical entry.
    private static final int CONTENT_BYTES_MAX = 4 * 1024;

    private static final int FIELD_NAMES_BYTES = 112;
    private static final int ESCAPE_BYTES = 6;

    private static final Pattern PLAIN = Pattern.compile("[\\w.:-]{1,128}");

    /// Whether a header is absent, or has 1 to 128 ASCII letters, digits and characters of `_.:-`.
    static boolean isPlain(@Nullable String header) {
        return header == null || PLAIN.matcher(header).matches();
    }

    String path() {
        return kind.path(poolId);
    }

    boolean isTooLarge() {
        return contentBytes() > CONTENT_BYTES_MAX;
    }

    /// Returns an upper bound for the size of this entry in the JSON of a batch.
    int bytes() {
        return FIELD_NAMES_BYTES + token.length() + contentBytes();
    }

    private int contentBytes() {
        return poolId.length() + Math.ceilDiv(body.length, 3) * 4 + bytes(key) + bytes(ticket);
    }

    private static int bytes(@Nullable String text) {
        int bytes = 0;
        for (int i = 0; text != null && i < text.length(); i++) {
            char c = text.charAt(i);
            bytes += c < ' ' || c > '~' || c == '"' || c == '\\' ? ESCAPE_BYTES : 1;
        }
        return bytes;
    }

    /// Redacts the token.
    @Override
    public String toString() {
        return "Entry[" + path() + "]";
    }
}
