package com.winemall.audit;

/// Tells the regular audit what to look at, so that its cost does not grow with the shop's past.
/// The ids of all beans of this type become the `:ids` of the service's [Invariant]s. The audit of
/// the whole shop also compares the [AuditFacts] about them.
///
/// @param query returns one column with the ids of the orders, products, sales or campaigns that
///   have changed since `:since`. It may repeat ids, and may contain nulls. It must not read a
///   table that grows with the orders without an index
public record AuditChanges(String query) {}
