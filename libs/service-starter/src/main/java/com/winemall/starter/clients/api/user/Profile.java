package com.winemall.starter.clients.api.user;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.Language;
import com.winemall.tokens.Grade;
import com.winemall.tokens.Role;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A user profile.
///
/// @param id the user ID
/// @param email the email address
/// @param name the user's name
/// @param grade the customer grade
/// @param locale the preferred language
/// @param localeIsDefault true if the user has never chosen a language; otherwise absent
/// @param role the user's role
/// @param emailConfirmed whether the email address is confirmed
/// @param adult whether the user has passed age verification
/// @param createdAt the creation time
/// @param passwordless true if the user has no password; otherwise absent
/// @param unclaimed true if the account was imported and has not been claimed; otherwise absent
/// @param guest true for a guest, whose address is only the contact for their orders; otherwise
///   absent
/// @param correctionsLeft how often a guest can still correct the address; absent for an account
/// @param marketingConsentAt when the user consented to marketing; absent without consent
/// @param groups the IDs of the user's customer groups; absent if there are none
/// @param importedAddress the delivery address from a customer import; absent if there is none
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
        @Nullable Boolean guest,
        @Nullable Integer correctionsLeft,
        @Nullable Instant marketingConsentAt,
        @Nullable List<CustomerGroupId> groups,
        @Nullable ImportedAddress importedAddress) {}
