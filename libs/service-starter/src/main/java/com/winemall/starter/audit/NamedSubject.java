package com.winemall.starter.audit;

import java.util.UUID;

/// An order, a wine or a sale that an unresolved finding of the audit is about.
///
/// @param rule the name of the [Check]
/// @param acknowledged whether an operator has accepted the finding
public record NamedSubject(UUID id, String rule, boolean acknowledged) {}
