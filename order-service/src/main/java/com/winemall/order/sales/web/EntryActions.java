package com.winemall.order.sales.web;

import com.winemall.order.orders.web.ActionView;
import org.jspecify.annotations.Nullable;

/// What the caller can do in a sale now.
///
/// @param order `POST /api/sales/{id}/entries`, which also changes an entry in a ballot. It is
///   allowed if at least one choice of quantities would be accepted. It is absent in the response
///   to a new entry
/// @param leave `DELETE /api/sales/{id}/entries/me`, which declines an allocation
public record EntryActions(@Nullable ActionView order, ActionView leave) {}
