package com.winemall.user.passkey;

import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;

/// The result of `navigator.credentials.create`, with its bytes in base64url.
///
/// @param name by which the member tells their passkeys apart
public record NewPasskey(
        @NotBlank @Size(max = 60) @Pattern(regexp = "[^\\x00-\\x1f]*") String name,
        @NotBlank @Size(max = 200) String challenge,
        @NotBlank @Size(max = 2048) String clientDataJSON,
        @NotBlank @Size(max = 8192) String attestationObject) {}
