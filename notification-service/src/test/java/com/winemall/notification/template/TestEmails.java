package com.winemall.notification.template;

import com.winemall.notification.email.TestSettings;
import com.winemall.notification.sending.EmailRenderer;
import com.winemall.test.TestClock;
import java.util.Map;

/// Access to the real templates from other packages.
public final class TestEmails {

    public static final EmailRenderer RENDERER =
            new MustacheEmailRenderer(
                    TestSettings.SHOP,
                    () -> TestSettings.KOREAN_SHOP,
                    TestLinks.of(TestSettings.with(Map.of())),
                    TestClock.RUNNING);

    private TestEmails() {}
}
