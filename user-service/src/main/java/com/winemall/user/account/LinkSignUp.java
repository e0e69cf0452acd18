package com.winemall.user.account;

import com.winemall.contracts.Language;
import com.winemall.user.validation.PersonName;
import com.winemall.user.validation.ShopLanguage;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import org.jspecify.annotations.Nullable;

/// The details of the account that a login link creates.
///
/// @param name the customer's name
/// @param locale the preferred language
/// @param proof the ALTCHA proof-of-work payload, after a `PROOF_REQUIRED` response
/// @param marketing whether the customer opted in to marketing emails
public record LinkSignUp(
        @NotNull @PersonName String name,
        @NotNull @ShopLanguage Language locale,
        @Nullable @Size(max = 1_000) String proof,
        @Nullable Boolean marketing) {}
