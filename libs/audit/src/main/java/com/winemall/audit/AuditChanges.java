package com.winemall.audit;

/// Selects what the incremental audit checks, so that its cost does not grow with the shop's
/// history. The IDs of all beans of this type become the `:ids` of the service's [Invariant]s. The
/// shop-wide audit also compares the [AuditFacts] about them.
///
/// @param query the SQL query that returns one column with the IDs of the orders, products, sales
///   or campaigns that have changed since `:since`. It may repeat IDs, and may contain nulls. It
///   must not read a table that grows with the orders without an index
public record AuditChanges(String query) {}
