package com.winemall.order.providers.stripe;

import static org.assertj.core.api.Assertions.assertThat;

import com.stripe.net.Webhook;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent.PaymentAuthorized;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import com.winemall.settings.CurrentSettings;
import com.winemall.test.TestClock;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/// Stored orders and webhooks, through the Stripe adapter.
@StripeShopTest
class StripeIT {

    @AutoClose private static StripeStub stripe;

    @AutoClose private final Shop shop;

    StripeIT(@LocalServerPort int port) {
        shop = new Shop(port);
    }

    @DynamicPropertySource
    static void start(DynamicPropertyRegistry registry) throws IOException {
        stripe = new StripeStub(Duration.ZERO);
        registry.add("winemall.payments.stripe.url", stripe::url);
    }

    @Test
    void a_thin_event_pays_the_order_and_is_the_first_webhook_that_the_checklist_counts()
            throws GeneralSecurityException {
        var order = shop.paymentRequested();
        shop.customer
                .pay(order, stripe.confirmationToken(StripeStub.THREE_D_SECURE_CARD))
                .assertProblem(402, "PAYMENT_ACTION_REQUIRED");
        stripe.approve(order);

        shop.webhook("wrong", "{}").expect(401);
        signed("{}").assertProblem(400, "INVALID_REQUEST");
        assertThat(webhookReceived()).isEqualTo("false");

        var type = "v1.payment_intent.amount_capturable_updated";
        signed(stripe.thinEvent(type, "payment_intent", order)).expect(204);

        shop.saga.await(order, PaymentAuthorized.class);
        assertThat(webhookReceived()).isEqualTo("true");
    }

    @Test
    void stripe_gets_the_discounted_order_and_offers_no_klarna_once_it_is_postponed(
            @Autowired CurrentSettings settings) {
        shop.admin
                .put(
                        "/api/settings/payment-methods",
                        """
                        {"basedOn":%d,"value":{"offered":[{"method":"PROVIDER","groupIds":[]}],
                         "onlineMethods":["CARD","KLARNA"],
                         "atPickupWithin":"PT72H","transferWithin":"PT48H"}}
                        """
                                .formatted(settings.get().version()))
                .expect(200);
        var delivery =
                """
                ,"fulfilment":{"type":"DELIVERY","address":{"recipient":"Kim",
                 "phone":"010-1234-5678","postalCode":"04524","line1":"1 Sejong-daero"}}
                """;
        var order = shop.accept(shop.order(delivery).expect(202).orderId());
        assertThat(methodsOf(order)).isEqualTo("card,klarna");

        var day = LocalDate.ofInstant(TestClock.now(), ZoneOffset.UTC).plusDays(30);
        shop.admin
                .put(
                        "/api/orders/" + order + "/postponement",
                        "{\"shipNotBefore\":\"%s\"}".formatted(day))
                .expect(200);
        assertThat(methodsOf(order)).isEqualTo("card");

        shop.customer.pay(order, StripeStub.THREE_D_SECURE_CARD).expect(402);
        var purchase = stripe.purchaseOf(order);
        assertThat(purchase)
                .containsEntry("shipping[name]", "Kim")
                .containsEntry("shipping[address][line1]", "1 Sejong-daero")
                .containsEntry("shipping[address][country]", "KR");
        long total = Long.parseLong(purchase.get("amount_details[shipping][amount]"));
        for (int i = 0; i < Shop.LINES.size(); i++) {
            var line = "amount_details[line_items][" + i + "]";
            total +=
                    Long.parseLong(purchase.get(line + "[quantity]"))
                                    * Long.parseLong(purchase.get(line + "[unit_cost]"))
                            - Long.parseLong(purchase.get(line + "[discount_amount]"));
        }
        assertThat(total).isEqualTo(Shop.TOTAL);
    }

    private String methodsOf(OrderId order) {
        var session = shop.customer.post(order, "payment-sessions").expect(201);
        return session.at("/parameters/paymentMethodTypes").asString();
    }

    private String webhookReceived() {
        return shop.admin.get("/api/opening/payments").text("webhookReceived");
    }

    private TestResponse signed(String event) throws GeneralSecurityException {
        var signature =
                Webhook.Signature.generateSignatureHeader(
                        event, "whsec_1", TestClock.now().getEpochSecond());
        return shop.visitor
                .with("Stripe-Signature", signature)
                .post("/api/payments/notifications", event);
    }
}
