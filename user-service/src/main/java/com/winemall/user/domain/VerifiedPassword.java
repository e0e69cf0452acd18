package com.winemall.user.domain;

/// Proof that a password was right a moment ago.
public record VerifiedPassword(User user, String client) {}
