package com.winemall.starter.web;

/// A problem type (RFC 9457). Each API lists its own in one place.
///
/// @param code the stable, machine-readable error code
/// @param title the summary shared by all problems of this type
public record Problem(String code, int status, String title) {}
