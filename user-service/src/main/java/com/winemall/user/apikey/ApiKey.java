package com.winemall.user.apikey;

import com.winemall.tokens.Role;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// An API key's metadata. The secret itself is not stored.
///
/// @param id the API key ID
/// @param name the display name
/// @param roles the granted roles
/// @param createdAt the creation time
/// @param createdBy the name of the administrator who created the key
/// @param expiresAt the expiry time; absent if the key does not expire
/// @param orphanedAt when the key's administrator was found to have lost that role. The key expires
///   within a day of this time, unless an administrator adopts it
/// @param suspended whether a data loss has made the key expire, until an administrator adopts it
/// @param adoptedBy the name of the administrator who last adopted the key
/// @param lastUsedAt when the key was last used, accurate to a minute
/// @param revokedAt when the key was revoked
/// @param revokedBy who revoked the key
record ApiKey(
        UUID id,
        String name,
        List<Role> roles,
        Instant createdAt,
        String createdBy,
        @Nullable Instant expiresAt,
        @Nullable Instant orphanedAt,
        boolean suspended,
        @Nullable String adoptedBy,
        @Nullable Instant lastUsedAt,
        @Nullable Instant revokedAt,
        @Nullable String revokedBy) {}
