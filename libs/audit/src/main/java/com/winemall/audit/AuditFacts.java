package com.winemall.audit;

/// Rows that the shop-wide audit compares with those of other services, page by page. A bean of
/// this type is served under `/audit/{name}`.
///
/// @param query the SQL query that returns at most `:limit` rows whose ID is greater than `:after`,
///   ordered by that ID; each column becomes a JSON field, `order_id` becomes `orderId`. Unless
///   `:all` is true, it returns only the rows with one of the `:ids`. The time of the service's
///   clock is `:now`
public record AuditFacts(String name, String query) {}
