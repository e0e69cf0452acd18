package com.winemall.user.passkey;

import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;

/// A passkey registration, from `navigator.credentials.create`.
///
/// @param name the passkey's display name
/// @param challenge the challenge issued by the server; valid once, for 10 minutes
/// @param clientDataJSON the WebAuthn client data, in base64url
/// @param attestationObject the WebAuthn attestation object, in base64url
public record NewPasskey(
        @NotBlank @Size(max = 60) @Pattern(regexp = "[^\\x00-\\x1f]*") String name,
        @NotBlank @Size(max = 200) String challenge,
        @NotBlank @Size(max = 2048) String clientDataJSON,
        @NotBlank @Size(max = 8192) String attestationObject) {}
