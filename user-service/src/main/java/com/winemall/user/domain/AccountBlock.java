package com.winemall.user.domain;

import java.time.Instant;

/// A block that prevents a customer from logging in.
///
/// @param at when the account was blocked
/// @param by the name of the staff member who blocked it
/// @param reason why it was blocked
public record AccountBlock(Instant at, String by, String reason) {}
