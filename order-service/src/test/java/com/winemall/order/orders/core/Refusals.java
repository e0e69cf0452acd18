package com.winemall.order.orders.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.order.orders.core.actions.Obstacle;
import com.winemall.order.orders.core.actions.Refusal;
import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.rules.ExtensionRules;
import com.winemall.order.orders.core.rules.FulfilmentRules;
import java.util.function.Consumer;

/// Requirements on a rule's outcome, for AssertJ's `satisfies`.
public final class Refusals {

    private Refusals() {}

    public static Consumer<Object> refusedFor(Obstacle obstacle) {
        return outcome -> assertThat(refusalIn(outcome).obstacle()).isEqualTo(obstacle);
    }

    public static Consumer<Object> heldFor(FulfilmentHold hold) {
        return outcome -> assertThat(refusalIn(outcome).hold()).isEqualTo(hold);
    }

    private static Refusal refusalIn(Object outcome) {
        return switch (outcome) {
            case FulfilmentRules.Outcome.Refused(var refusal) -> refusal;
            case ExtensionRules.Outcome.Refused(var refusal) -> refusal;
            default -> throw new AssertionError("expected a refusal, but got " + outcome);
        };
    }
}
