package com.winemall.shop;

import static com.winemall.shop.Shop.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.local.client.MallClient.MallResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/// An order as its customer sees it. Each method queries the shop again.
public record Order(Shopper customer, String id) {

    public String path() {
        return "/api/orders/" + id;
    }

    public JsonNode read() {
        return customer.login().get(path()).expect(200).body();
    }

    public String status() {
        return read().get("status").asString();
    }

    /// In minor units.
    public long total() {
        return read().get("total").asLong();
    }

    public Instant paymentDueAt() {
        return Instant.parse(read().get("paymentDueAt").asString());
    }

    public Order awaitStatus(String status) {
        eventually().untilAsserted(() -> assertThat(status()).as(path()).isEqualTo(status));
        return this;
    }

    /// Waits until the order can be paid, pays it by card, and returns when it is paid.
    public Order pay() {
        awaitStatus("NOTPAYED");
        tryToPay("tok_ok").expect(200, 202);
        return awaitStatus("PREPARING");
    }

    /// @param card the token of one of the payment simulator's test cards
    public MallResponse tryToPay(String card) {
        return customer.login().post(path() + "/payment", Map.of("method", "CARD", "token", card));
    }

    /// Waits until the order has this many invoices and credit notes, and returns them. The first
    /// document loads the libraries and the font, which is slow on a busy machine.
    public JsonNode awaitInvoices(int count) {
        return eventually()
                .atMost(Duration.ofMinutes(2))
                .until(
                        () -> customer.login().get(path() + "/invoices").body().path("invoices"),
                        it -> it.size() == count);
    }

    public void cancel() {
        customer.login().post(path() + "/cancellation", Map.of()).expect(202);
    }

    /// Waits until the timeline, which tells the customer what has happened, gives this reason.
    public void awaitReason(String reason) {
        eventually().untilAsserted(() -> assertThat(reasons()).contains(reason));
    }

    private List<String> reasons() {
        return customer.login()
                .get(path() + "/timeline")
                .expect(200)
                .body()
                .findValuesAsString("reason");
    }
}
