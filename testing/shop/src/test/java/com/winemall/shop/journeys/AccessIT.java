package com.winemall.shop.journeys;

import static com.winemall.shop.Shop.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class AccessIT extends Journey {

    @Test
    void an_old_token_changes_no_bank_account_and_the_administrator_is_notified_of_a_real_change() {
        var number = "110-" + UUID.randomUUID().toString();
        var stolen = merchant.login().token();
        shop.advanceClock(Duration.ofMinutes(6));
        var settings = merchant.read("/api/settings").get("settings");
        var methods = settings.get("paymentMethods").asObject();
        methods.putObject("account")
                .put("bank", "Bank")
                .put("number", number)
                .put("holder", "Cave");
        var edit = Map.of("basedOn", settings.get("version"), "value", methods);

        var rejection = shop.gateway().put("/api/settings/payment-methods", stolen, edit);
        merchant.changeSettings("paymentMethods", section -> section.setAll(methods));

        assertThat(outcomeOf(rejection)).isEqualTo("INSUFFICIENT_USER_AUTHENTICATION");
        eventually()
                .untilAsserted(() ->
                        assertThat(shop.mailbox().to(merchant.login().email()))
                                .anyMatch(email -> email.text().contains(number)));
    }

    @Test
    void a_key_for_accounting_reads_the_books_until_its_end_and_changes_nothing() {
        var customer = shop.newShopper();
        var order = customer.order(merchant.addWine(2), 1, Map.of()).pay();
        var end = shop.now().plus(Duration.ofMinutes(5));
        var key =
                merchant.post(
                                "/api/keys",
                                Map.of(
                                        "name",
                                        "Books",
                                        "roles",
                                        List.of("ACCOUNTING"),
                                        "expiresAt",
                                        end))
                        .get("key")
                        .asString();
        var gateway = shop.gateway();

        var buyer =
                "/api/users/"
                        + gateway.get(order.path(), key)
                                .expect(200)
                                .body()
                                .get("customerId")
                                .asString();

        assertThat(gateway.get(buyer, key).expect(200).body().get("email").asString())
                .isEqualTo(customer.login().email());
        assertThat(hasPayments(key)).isTrue();
        gateway.get("/api/notifications", key).expect(403);
        gateway.put(order.path() + "/address", key, Map.of()).expect(403);
        gateway.post(order.path() + "/replacements", key, Map.of()).expect(403);
        gateway.post(order.path() + "/cancellation", key, Map.of()).expect(403);
        gateway.put(buyer + "/block", key, Map.of("reason", "None")).expect(403);
        shop.advanceClockTo(end.plusSeconds(11));
        gateway.get(order.path(), key).expect(401);
    }

    /// Reads the changed orders until one of them has its payment.
    private boolean hasPayments(String key) {
        var cursor = "";
        JsonNode response;
        do {
            response =
                    shop.gateway()
                            .get("/api/orders/changes?cursor=" + cursor, key)
                            .expect(200)
                            .body();
            cursor = response.get("cursor").asString();
        } while (response.findValue("payment") == null && response.get("hasMore").asBoolean());
        return response.findValue("payment") != null;
    }
}
