package com.winemall.audit;

import java.util.UUID;

/// One case in which an [AuditRule] does not hold.
///
/// @param subject the id of what it is about, which is of the rule's [SubjectKind]
/// @param detail the values that were compared, for operators
public record Violation(UUID subject, String detail) {}
