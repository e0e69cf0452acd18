package com.winemall.audit;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Like [AuditFacts], for rows that the service computes with its own code. They are read page by
/// page, so that no request takes longer in a large shop.
public interface ComputedFacts {

    /// The rows are served under `/audit/{name}`.
    String name();

    /// @param parameters the values of `all`, `ids`, `after`, `limit` and `now`, which mean the
    ///   same as in the query of [AuditFacts]
    List<Map<String, @Nullable Object>> page(Map<String, Object> parameters);
}
