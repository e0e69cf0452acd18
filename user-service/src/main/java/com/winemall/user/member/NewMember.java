package com.winemall.user.member;

import com.winemall.contracts.Language;
import com.winemall.tokens.Role;

/// A sign-up whose password is hashed.
///
/// @param verified whether address and age need no check
public record NewMember(
        EmailAddress email,
        String name,
        String passwordHash,
        Language locale,
        Role role,
        boolean verified) {}
