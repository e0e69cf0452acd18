package com.winemall.user.apikey;

import com.winemall.tokens.Role;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// What the shop knows about a key. It does not know the key itself.
///
/// @param createdBy the name of the administrator
/// @param expiresAt absent if the key is valid until it is revoked
/// @param lastUsedAt accurate to a minute
record ApiKey(
        UUID id,
        String name,
        List<Role> roles,
        Instant createdAt,
        String createdBy,
        @Nullable Instant expiresAt,
        @Nullable Instant lastUsedAt,
        @Nullable Instant revokedAt,
        @Nullable String revokedBy) {}
