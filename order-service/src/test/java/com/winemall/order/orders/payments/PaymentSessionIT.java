package com.winemall.order.orders.payments;

import static com.winemall.order.Concurrently.atOnce;
import static com.winemall.order.Shop.TOTAL;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.settings.sections.LegalText;
import com.winemall.settings.sections.LegalTexts;
import com.winemall.starter.settings.SettingsReadModel;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.json.JsonMapper;

@OrderServiceTest
class PaymentSessionIT {

    @AutoClose private final Shop shop;
    private final SettingsReadModel readModel;
    private final JdbcClient jdbc;
    private final int port;

    PaymentSessionIT(SettingsReadModel readModel, JdbcClient jdbc, @LocalServerPort int port) {
        this.readModel = readModel;
        this.jdbc = jdbc;
        this.port = port;
        this.shop = new Shop(port);
    }

    /// Other tests rely on the values of the properties.
    @AfterEach
    void reset_the_terms() {
        publish(new LegalTexts(null, null));
    }

    @Test
    void the_session_has_the_payment_url_and_the_amount() {
        var order = shop.paymentRequested();

        var session = shop.customer.post(order, "payment-sessions");

        session.expect(201);
        assertThat(session.text("url"))
                .isEqualTo("https://pay.test/?back=http://127.0.0.1:" + port + "/orders/" + order);
        assertThat(session.number("amount")).isEqualTo(TOTAL);
        assertThat(shop.get(order).text("status")).isEqualTo("NOTPAYED");
    }

    @Test
    void the_same_request_can_choose_delivery() {
        var order = shop.paymentRequested();
        var checkout =
                """
                {"fulfilment": {"type": "DELIVERY", "address": {
                    "recipient": "%s", "phone": "010-2345-6789", "postalCode": "04524", "line1": "Seoul"}}}
                """;

        shop.customer.post(order, "payment-sessions", checkout.formatted("")).expect(400);
        var session = shop.customer.post(order, "payment-sessions", checkout.formatted("Kim"));

        session.expect(201);
        assertThat(shop.get(order).has("fulfilment")).isTrue();
        assertThat(session.number("amount")).isEqualTo(shop.get(order).number("total"));
        shop.saga.await(order, OrderEvent.PaymentPageOpened.class);
    }

    @Test
    void behind_the_gateway_the_browser_comes_back_to_the_address_it_knows() {
        var order = shop.paymentRequested();
        var forwarded =
                shop.customer.with("X-Forwarded-Proto", "https").with("X-Forwarded-Port", "443");

        var session = forwarded.post(order, "payment-sessions");

        assertThat(session.text("url"))
                .isEqualTo("https://pay.test/?back=https://127.0.0.1/orders/" + order);
    }

    @Test
    void an_order_that_began_without_a_checkout_stores_the_terms_shown_at_its_payment() {
        publishTerms("2027-01-01", "2026-12-20");
        var order = withoutTerms(shop.paymentRequested());
        var path = "/api/orders/" + order + "/payment-sessions";

        shop.customer.post(path, "{\"termsVersion\":\"2026-12-20\"}");
        shop.customer.post(path, "{\"termsVersion\":\"2027-01-01\"}");

        assertThat(shop.get(order).text("termsVersion")).isEqualTo("2026-12-20");
    }

    @Test
    void an_order_that_names_no_terms_keeps_those_in_force_when_it_was_placed() {
        var underTemplate = shop.paymentRequested();
        publishTerms("2027-01-01", "2026-12-20");
        var underPublished = shop.placed();

        shop.customer.post(underTemplate, "payment-sessions").expect(201);

        assertThat(shop.get(underTemplate).text("termsVersion")).isEqualTo("template");
        assertThat(shop.get(underPublished).text("termsVersion")).isEqualTo("2027-01-01");
    }

    @Test
    void an_order_without_a_checkout_gets_the_terms_in_force_if_its_payment_names_none() {
        var withSession = withoutTerms(shop.paymentRequested());
        var paidAtOnce = withoutTerms(shop.paymentRequested());
        publishTerms("2027-01-01", "2026-12-20");

        shop.customer.post(withSession, "payment-sessions").expect(201);
        shop.pay(paidAtOnce);

        assertThat(List.of(withSession, paidAtOnce))
                .map(order -> shop.get(order).text("termsVersion"))
                .containsOnly("2027-01-01");
    }

    @Test
    void checkouts_at_the_same_time_change_only_their_customers_own_payable_orders() {
        publishTerms("v5", "v4", "v3", "v2", "v1", "v0");
        var own = Stream.generate(shop::paymentRequested).limit(4).map(this::withoutTerms).toList();
        var undecided = withoutTerms(shop.placed());
        var foreign = withoutTerms(shop.paymentRequested());
        var stranger = shop.newCustomer();
        var orders = Stream.concat(own.stream(), Stream.of(undecided, foreign)).toList();

        var statuses =
                atOnce(
                        orders.size(),
                        i -> {
                            var caller = orders.get(i).equals(foreign) ? stranger : shop.customer;
                            var terms = "{\"termsVersion\":\"v%d\"}".formatted(i);
                            return caller.post(orders.get(i), "payment-sessions", terms).status();
                        });

        assertThat(statuses).containsExactly(201, 201, 201, 201, 409, 404);
        assertThat(own)
                .map(order -> shop.get(order).text("termsVersion"))
                .containsExactly("v0", "v1", "v2", "v3");
        assertThat(shop.get(undecided).has("termsVersion")).isFalse();
        assertThat(shop.get(foreign).has("termsVersion")).isFalse();
    }

    @Test
    void only_an_order_that_can_be_paid_leads_there() {
        var undecided = shop.placed();
        var late = shop.timedOut();

        assertThat(shop.customer.post(undecided, "payment-sessions").code())
                .isEqualTo("NOT_PAYABLE");
        assertThat(shop.customer.post(late, "payment-sessions").code())
                .isEqualTo("PAYMENT_WINDOW_CLOSED");
        shop.newCustomer().post(undecided, "payment-sessions").expect(404);
    }

    /// Sales and staff place orders without terms.
    private OrderId withoutTerms(OrderId order) {
        jdbc.sql("update customer_order set terms_version = null where id = ?")
                .param(order.value())
                .update();
        return order;
    }

    private void publishTerms(String version, String... earlier) {
        publish(
                new LegalTexts(
                        new LegalText(version, List.of(earlier), LocalizedText.of("Terms")), null));
    }

    private void publish(LegalTexts texts) {
        readModel.store(
                JsonMapper.shared()
                        .writeValueAsString(
                                Map.of("version", readModel.get().version() + 1, "texts", texts)));
        readModel.refresh();
    }
}
