package com.winemall.order.orders.web;

import com.winemall.starter.web.Problem;
import org.jspecify.annotations.Nullable;

/// Whether the caller can take an action now. A request can still be rejected for its content, or
/// because the resource has changed since.
///
/// @param allowed true if the resource's state allows the action
/// @param reason the problem `code` that the request would get; absent if the action is allowed.
///   `NO_EFFECT` means that the request would succeed, and change nothing
/// @param cause the exact obstacle, if the `reason` stands for several
public record ActionView(boolean allowed, @Nullable String reason, @Nullable String cause) {

    public static final ActionView ALLOWED = new ActionView(true, null, null);

    public static final ActionView NO_EFFECT = new ActionView(false, "NO_EFFECT", null);

    public static ActionView blockedBy(Problem problem) {
        return new ActionView(false, problem.code(), null);
    }
}
