package com.winemall.starter.audit;

/// A condition that the service's tables always satisfy. The audit checks all beans of this type.
///
/// @param sentence the condition, as operators read it
/// @param offenders a query for the violations: one row for each, one text column. It must ignore
///   what is still being processed. A query that would read more as the years pass restricts itself
///   with `(:all or id = any(:ids::uuid[]))` to what has changed ([AuditChanges]). Its text has to
///   contain that id, because the next audit then looks at it again, even if it has not changed
public record Invariant(String sentence, String offenders) {}
