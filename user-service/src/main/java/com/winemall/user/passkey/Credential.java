package com.winemall.user.passkey;

import com.winemall.contracts.CustomerId;

/// A passkey's WebAuthn credential, with which its signatures are verified.
///
/// @param id the credential ID chosen by the device, in base64url
/// @param publicKey the public key, as WebAuthn's attested credential data
/// @param signCount how often the device has signed; always 0 if it does not count
@SuppressWarnings("ArrayRecordComponent")
public record Credential(CustomerId owner, String id, byte[] publicKey, long signCount) {}
