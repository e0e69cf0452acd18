package com.winemall.order.sales.core.sale;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.tokens.Grade;
import java.util.Set;

/// What decides which tiers of a release a customer is in. Both values come from the access token,
/// so an entry needs no query for them.
public record Eligibility(Grade grade, Set<CustomerGroupId> groups) {}
