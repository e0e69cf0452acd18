package com.winemall.notification;

import com.winemall.notification.bounce.TestSns;
import com.winemall.notification.email.TestSettings;
import com.winemall.notification.sending.EmailSending;
import com.winemall.test.RunningClock;
import com.winemall.test.ServiceTest;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.TestPropertySource;

/// Runs a test against the one instance of the service that all such tests share. They also share
/// its database and its clock, so each test has customers, orders and wines of its own.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ServiceTest
@Import({
    RunningClock.class,
    ExternalServices.class,
    TestSns.Verification.class,
    EmailSending.class
})
@TestPropertySource(
        properties = {
            "winemall.shop.url=" + ExternalServices.SHOP_URL,
            "winemall.email.per-second=50",
            "winemall.email.unsubscribe.secret=" + TestSettings.SECRET,
            "winemall.email.ses.access-key=key",
            "winemall.email.ses.secret-key=secret",
            "winemall.email.feedback.topics=" + TestSns.TOPIC,
            "winemall.restock.subscribe-out-of-stock=true",
            "winemall.webhooks.private-networks=127.0.0.0/8"
        })
public @interface NotificationTest {}
