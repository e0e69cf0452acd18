package com.winemall.order.sales.web;

import com.winemall.order.orders.web.ActionView;

/// What staff can do now.
///
/// @param grant whether at least one unit can be granted. The request also checks the customer
public record GrantActions(ActionView grant) {}
