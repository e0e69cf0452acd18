package com.winemall.order.orders.web;

import com.winemall.starter.web.Problem;
import org.jspecify.annotations.Nullable;

/// Whether the caller can take an action now. A request can still be rejected for its content, or
/// because the resource has changed since.
///
/// @param allowed true if the resource's state allows the action
/// @param reason the problem `code` that the request would get; absent if the action is allowed
public record ActionView(boolean allowed, @Nullable String reason) {

    public static final ActionView ALLOWED = new ActionView(true, null);

    public static ActionView blockedBy(Problem problem) {
        return new ActionView(false, problem.code());
    }
}
