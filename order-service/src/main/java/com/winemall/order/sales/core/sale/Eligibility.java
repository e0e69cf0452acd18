package com.winemall.order.sales.core.sale;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.tokens.Grade;
import java.util.Set;

/// The attributes that put a customer into the tiers of a release. Both values come from the access
/// token, so an entry needs no query for them.
public record Eligibility(Grade grade, Set<CustomerGroupId> groups) {}
