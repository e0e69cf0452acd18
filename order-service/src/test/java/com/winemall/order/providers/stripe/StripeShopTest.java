package com.winemall.order.providers.stripe;

import com.winemall.order.OrderServiceTest;
import com.winemall.settings.installation.Providers;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;

/// Starts the service with the Stripe adapter. The test points `winemall.payments.stripe.url` at
/// its [StripeStub].
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@DirtiesContext
@OrderServiceTest
@TestPropertySource(
        properties = {
            Providers.PAYMENTS + "=STRIPE",
            "winemall.shop.url=https://shop.example",
            "winemall.payments.stripe.secret-key=sk_live_1",
            "winemall.payments.stripe.publishable-key=pk_live_1",
            "winemall.payments.stripe.webhook-secret=whsec_1"
        })
public @interface StripeShopTest {}
