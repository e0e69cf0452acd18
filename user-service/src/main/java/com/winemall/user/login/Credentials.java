package com.winemall.user.login;

import com.winemall.starter.secret.Secret;
import com.winemall.user.password.PasswordLength;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import org.jspecify.annotations.Nullable;

/// Login credentials. A malformed email address gets the same response as an unknown one.
///
/// @param email the email address
/// @param password the current password
/// @param code the two-factor authentication code, if enabled for the account
record Credentials(
        @NotNull @Size(min = 1, max = 254) String email,
        @NotNull @PasswordLength(min = 1) Secret password,
        @Nullable Secret code) {}
