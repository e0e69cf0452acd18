package com.winemall.user.passkey;

import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;

/// A passkey assertion, from `navigator.credentials.get`.
///
/// @param challenge the challenge issued by the server; valid once, for 10 minutes
/// @param credentialId the credential ID, in base64url
/// @param userHandle the user handle, in base64url
/// @param clientDataJSON the WebAuthn client data, in base64url
/// @param authenticatorData the authenticator data, in base64url
/// @param signature the assertion signature, in base64url
public record PasskeyAssertion(
        @NotBlank @Size(max = 200) String challenge,
        @NotBlank @Size(max = 1364) @Pattern(regexp = "[A-Za-z0-9_-]*") String credentialId,
        @NotBlank @Size(max = 86) String userHandle,
        @NotBlank @Size(max = 2048) String clientDataJSON,
        @NotBlank @Size(max = 1024) String authenticatorData,
        @NotBlank @Size(max = 1024) String signature) {

    @Override
    public String toString() {
        return "(secret)";
    }
}
