package com.winemall.audit;

import java.util.UUID;

/// One violation of an audit rule.
///
/// @param subject the ID of the affected resource, whose type depends on the rule
/// @param detail the values that were compared, for operators
public record Violation(UUID subject, String detail) {}
