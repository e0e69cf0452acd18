package com.winemall.gateway.entries;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// An entry to a sale or a claim of a coupon, in the form in which it is sent to its service as
/// part of a batch.
///
/// @param token not verified
/// @param key the header `Idempotency-Key`
/// @param ticket the header `Queue-Ticket`
record Entry(
        @JsonIgnore PoolKind kind,
        String poolId,
        String token,
        int quantity,
        @Nullable String key,
        @Nullable String ticket) {

    private static final int QUANTITY_MAX = 9_999;
    private static final int FIELD_NAMES_BYTES = 176;
    private static final Pattern HEADER = Pattern.compile("[\\w.:-]{1,128}");
    private static final Pattern SEGMENT = Pattern.compile("[\\w-]{1,36}");
    private static final Pattern ID =
            Pattern.compile("[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    /// Returns empty if the path is not that of an entry, the quantity is out of range, or a value
    /// is too long or has unusual characters.
    static Optional<Entry> of(
            String path,
            String token,
            int quantity,
            @Nullable String key,
            @Nullable String ticket) {
        if (quantity < 1 || quantity > QUANTITY_MAX || !isPlain(key) || !isPlain(ticket)) {
            return Optional.empty();
        }
        for (var kind : PoolKind.values()) {
            var pool = kind.poolIn(path).filter(id -> SEGMENT.matcher(id).matches());
            if (pool.isPresent()) {
                return Optional.of(new Entry(kind, pool.get(), token, quantity, key, ticket));
            }
        }
        return Optional.empty();
    }

    private static boolean isPlain(@Nullable String header) {
        return header == null || HEADER.matcher(header).matches();
    }

    /// A malformed id would make the service refuse the whole batch.
    boolean fitsBatch() {
        return ID.matcher(poolId).matches();
    }

    String path() {
        return kind.path(poolId);
    }

    /// Returns an upper bound for the size of this entry in the JSON of a batch.
    int bytes() {
        return FIELD_NAMES_BYTES
                + token.length()
                + (key == null ? 0 : key.length())
                + (ticket == null ? 0 : ticket.length());
    }

    /// Leaves the token out.
    @Override
    public String toString() {
        return "Entry[" + path() + "]";
    }
}
