package com.winemall.user.domain;

import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import java.time.Instant;

/// A block that prevents a customer from logging in.
///
/// @param at when the account was blocked
/// @param by the name of the staff member who blocked it
/// @param reason why it was blocked
@Embeddable
public record AccountBlock(
        @Column(name = "blocked_at") Instant at,
        @Column(name = "blocked_by") String by,
        @Column(name = "block_reason") String reason) {}
