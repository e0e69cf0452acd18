package com.winemall.user.account;

import com.winemall.contracts.Language;
import com.winemall.starter.web.input.ValidEmailAddress;
import com.winemall.user.validation.PersonName;
import com.winemall.user.validation.ShopLanguage;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import org.jspecify.annotations.Nullable;

/// A request to check out as a guest.
///
/// @param email the contact address for the guest's orders
/// @param name the customer's name
/// @param locale the preferred language
/// @param marketing whether to email the link that subscribes the address to marketing emails, now
///   and after each correction of the address
/// @param proof the ALTCHA proof-of-work payload, after a `PROOF_REQUIRED` response
public record GuestSignUp(
        @NotNull @ValidEmailAddress String email,
        @NotNull @PersonName String name,
        @NotNull @ShopLanguage Language locale,
        @Nullable Boolean marketing,
        @Nullable @Size(max = 1_000) String proof) {}
