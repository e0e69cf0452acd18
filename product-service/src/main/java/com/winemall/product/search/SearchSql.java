package com.winemall.product.search;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The products that a search selects, as a part of an SQL query.
///
/// @param sql the SQL fragment, which begins with `from product p`, and ends with a condition
/// @param matches the rank of the products; null if the search has no words
record SearchSql(String sql, Map<String, Object> parameters, @Nullable Matches matches) {}
