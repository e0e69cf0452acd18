package com.winemall.user.domain;

import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import java.time.Instant;
import java.time.LocalDate;

/// The merchant's statement about imported marketing consents that have no date.
///
/// @param givenWhere where the consents were collected, such as "the checkout of our earlier shop"
/// @param givenUntil the last day on which a consent was collected; used as the date of each
/// @param by the name of the administrator who made the statement
/// @param at when the statement was made
@Embeddable
public record ConsentStatement(
        @Column(name = "consent_given_where") String givenWhere,
        @Column(name = "consent_given_until") LocalDate givenUntil,
        @Column(name = "consent_stated_by") String by,
        @Column(name = "consent_stated_at") Instant at) {}
