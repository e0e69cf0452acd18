package com.winemall.gateway.entries;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// An entry as a crowd sends it, in the form that the services take in batches.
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

    /// Returns empty unless all values have their usual form.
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

    /// At least as many as it has in a batch.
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
