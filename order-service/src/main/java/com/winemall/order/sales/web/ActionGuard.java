package com.winemall.order.sales.web;

import com.winemall.order.orders.web.ActionView;
import com.winemall.starter.web.ProblemException;

/// The checks of a request, without its effect.
@FunctionalInterface
public interface ActionGuard {

    /// @throws ProblemException as the request would
    void check();

    /// @param isRedundant whether the request would change nothing if it passed the checks
    static ActionView decide(boolean isRedundant, ActionGuard guard) {
        var decision = decide(guard);
        return isRedundant && decision.allowed() ? ActionView.NO_EFFECT : decision;
    }

    /// Runs the checks, and reports their result instead of throwing it.
    static ActionView decide(ActionGuard guard) {
        try {
            guard.check();
            return ActionView.ALLOWED;
        } catch (ProblemException e) {
            return ActionView.blockedBy(e.problem());
        }
    }
}
