package com.winemall.notification.template;

import com.winemall.notification.mail.MailSettings;
import com.winemall.notification.mail.TestSettings;
import com.winemall.notification.sending.EmailWriter;

/// Access to the real templates from other packages.
public final class TestEmails {

    private TestEmails() {}

    public static EmailWriter writer(MailSettings settings) {
        return new MustacheEmailWriter(
                TestSettings.SHOP, () -> TestSettings.KOREAN_SHOP, TestLinks.of(settings));
    }
}
