package com.winemall.user.users;

/// Proof that a password was right a moment ago.
public record VerifiedPassword(User user, String client) {}
