package com.winemall.starter.clients.api;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Language;
import com.winemall.tokens.Grade;
import com.winemall.tokens.Role;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The response about a member.
///
/// @param localeIsDefault true if the member has never chosen a language; else absent
/// @param passwordless true if the member has no password; else absent
/// @param unclaimed true if the account was imported and its owner has not claimed it; else absent
/// @param advertisingConsentAt absent unless the member agrees to advertising
/// @param groups absent if the member is in none
public record Profile(
        CustomerId id,
        String email,
        String name,
        Grade grade,
        Language locale,
        @Nullable Boolean localeIsDefault,
        Role role,
        boolean emailConfirmed,
        boolean adult,
        Instant createdAt,
        @Nullable Boolean passwordless,
        @Nullable Boolean unclaimed,
        @Nullable Instant advertisingConsentAt,
        @Nullable List<CustomerGroupId> groups) {}
