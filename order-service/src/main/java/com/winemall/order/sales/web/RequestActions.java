package com.winemall.order.sales.web;

import com.winemall.order.orders.web.ActionView;
import org.jspecify.annotations.Nullable;

/// What the caller can do with an allocation request for one wine now.
///
/// @param requestMore `PUT /api/sales/{id}/allocation-requests/me`
/// @param withdrawRequest `DELETE /api/sales/{id}/allocation-requests/me`; absent if there is no
///   request that could still get units
public record RequestActions(ActionView requestMore, @Nullable ActionView withdrawRequest) {}
