package com.winemall.user.staff;

import com.winemall.tokens.Role;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// An entry in the audit log of role changes.
///
/// @param id the entry ID
/// @param userId the ID of the affected user
/// @param email the user's email address; absent if the account was deleted
/// @param from the previous role
/// @param to the new role
/// @param changedBy the ID of the user who made the change
/// @param changedByEmail the email address of the user who made the change; absent if the account
///   was deleted
/// @param at when the role changed
record RoleChange(
        UUID id,
        UUID userId,
        @Nullable String email,
        Role from,
        Role to,
        UUID changedBy,
        @Nullable String changedByEmail,
        Instant at) {}
