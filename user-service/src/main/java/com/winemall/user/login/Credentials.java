package com.winemall.user.login;

import com.winemall.starter.secret.Secret;
import com.winemall.user.password.PasswordLength;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import org.jspecify.annotations.Nullable;

/// What a member logs in with. The syntax of the address is not checked: an invalid one is answered
/// like an unknown one.
///
/// @param code of the second factor, if the member has one
record Credentials(
        @NotNull @Size(min = 1, max = 254) String email,
        @NotNull @PasswordLength(min = 1) Secret password,
        @Nullable Secret code) {}
