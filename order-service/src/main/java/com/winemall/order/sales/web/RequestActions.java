package com.winemall.order.sales.web;

import com.winemall.order.orders.web.ActionView;

/// What the caller can do with an allocation request for one wine now.
///
/// @param requestMore `PUT /api/sales/{id}/allocation-requests/me`
/// @param withdrawRequest `DELETE /api/sales/{id}/allocation-requests/me`
public record RequestActions(ActionView requestMore, ActionView withdrawRequest) {}
