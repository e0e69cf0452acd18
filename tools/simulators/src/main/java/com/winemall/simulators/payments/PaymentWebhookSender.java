package com.winemall.simulators.payments;

import com.winemall.simulators.web.CallbackClient;
import com.winemall.simulators.web.SignedCallbackClient;
import com.winemall.simulators.web.Sleeper;
import jakarta.annotation.PreDestroy;
import java.time.Clock;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/// Reports approved payments to the shop, in case the customer's browser does not come back, and
/// what banks do later.
@Component
class PaymentWebhookSender {

    private static final long RETRIES_MAX = 7;

    private final SignedCallbackClient shop;
    private final CheckoutSettings settings;
    private final Sleeper sleeper;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    PaymentWebhookSender(CheckoutSettings settings, JsonMapper json, Clock clock, Sleeper sleeper) {
        var callback = new CallbackClient(settings.notificationsTo(), RETRIES_MAX);
        this.shop = new SignedCallbackClient(callback, settings.notificationsSecret(), json, clock);
        this.settings = settings;
        this.sleeper = sleeper;
    }

    void approved(CheckoutSession session) {
        threads.execute(() -> {
            sleeper.await(settings.notifyAfter());
            shop.post(
                    session.key(),
                    Map.of(
                            "type",
                            "payment.approved",
                            "data",
                            Map.of("orderId", session.orderId(), "paymentKey", session.key())));
        });
    }

    void changed(PaymentIntent intent) {
        threads.execute(() ->
                shop.post(
                        intent.id() + "-" + intent.updatedAt().toEpochMilli(),
                        Map.of("type", "payment.changed", "data", Map.of("orderId", intent.id()))));
    }

    @PreDestroy
    void stop() {
        threads.shutdownNow();
    }
}
