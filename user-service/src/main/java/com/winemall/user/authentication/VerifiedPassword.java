package com.winemall.user.authentication;

import com.winemall.user.domain.User;

/// Proof that a password was right a moment ago.
public record VerifiedPassword(User user, String client) {}
