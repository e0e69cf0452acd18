package com.winemall.user.oidc;

import com.winemall.starter.secret.Secret;

/// A login that has begun at a provider, with the secrets that are needed to check its response.
///
/// @param url the authorisation URL
/// @param verifier the PKCE code verifier
public record Authorization(
        String provider, Secret url, Secret state, Secret nonce, Secret verifier) {}
