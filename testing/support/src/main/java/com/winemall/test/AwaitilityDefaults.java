package com.winemall.test;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/// Sets how all tests wait. Most conditions hold within milliseconds, so they are checked at once
/// and then ever less often. A few take many seconds on a busy machine.
public final class AwaitilityDefaults implements LauncherSessionListener {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final long INTERVAL_STEP_MILLIS = 10;
    private static final long INTERVAL_MAX_MILLIS = 100;

    @Override
    public void launcherSessionOpened(LauncherSession session) {
        Awaitility.setDefaultTimeout(TIMEOUT);
        Awaitility.setDefaultPollDelay(Duration.ZERO);
        Awaitility.setDefaultPollInterval((polls, _) ->
                Duration.ofMillis(Math.min(INTERVAL_STEP_MILLIS * polls, INTERVAL_MAX_MILLIS)));
    }
}
