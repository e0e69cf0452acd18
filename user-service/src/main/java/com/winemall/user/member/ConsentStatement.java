package com.winemall.user.member;

import java.time.Instant;
import java.time.LocalDate;

/// The merchant's statement about consents to advertising whose dates a file lacks.
///
/// @param givenWhere in the merchant's words, such as "the checkout of our earlier shop"
/// @param givenUntil the last day on which one was given; it counts as the date of each
/// @param by the name of the administrator who made the statement
public record ConsentStatement(String givenWhere, LocalDate givenUntil, String by, Instant at) {}
