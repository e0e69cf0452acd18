package com.winemall.user.passkey;

import com.winemall.contracts.CustomerId;

/// What is needed to verify the signatures of a passkey.
///
/// @param id the credential ID chosen by the device, in base64url
/// @param publicKey the public key, as WebAuthn's attested credential data
/// @param signCount how often the device has signed; always 0 if it does not count
@SuppressWarnings("ArrayRecordComponent")
public record Credential(CustomerId owner, String id, byte[] publicKey, long signCount) {}
