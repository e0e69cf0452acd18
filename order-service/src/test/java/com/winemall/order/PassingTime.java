package com.winemall.order;

import static org.awaitility.Awaitility.await;

import com.winemall.test.TestClock;
import java.time.Duration;
import org.awaitility.core.ConditionFactory;

/// Waits for a result that takes several runs of polling jobs, with messages between them.
public final class PassingTime {

    private PassingTime() {}

    /// Advances the clock by a second whenever the condition does not hold yet.
    public static ConditionFactory awaitAsTimePasses() {
        return awaitAsTimePasses(Duration.ofSeconds(1));
    }

    /// @param step by which the clock advances whenever the condition does not hold yet
    public static ConditionFactory awaitAsTimePasses(Duration step) {
        return await().conditionEvaluationListener(condition -> {
            if (!condition.isSatisfied()) {
                TestClock.RUNNING.advance(step);
            }
        });
    }
}
