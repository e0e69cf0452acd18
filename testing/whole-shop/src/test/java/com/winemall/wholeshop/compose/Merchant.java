package com.winemall.wholeshop.compose;

import static org.awaitility.Awaitility.await;

import com.winemall.local.client.MallClient;
import com.winemall.local.client.MallClient.MallResponse;
import com.winemall.local.client.OfferClient;
import com.winemall.wholeshop.AuthenticatorApp;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/// The first administrator of a shop that has no simulators, and so demands two-factor
/// authentication.
final class Merchant {

    private final MallClient shop;
    private final String email;
    private String password;
    private Iterator<JsonNode> recoveryCodes;
    private String token;

    /// Logs in for the first time, and sets up two-factor authentication.
    Merchant(MallClient shop, String email, String password) throws GeneralSecurityException {
        this.shop = shop.withRetries();
        this.email = email;
        this.password = password;
        this.token = this.shop.login(email, password);
        setUpTwoFactor();
    }

    /// Opens a recovery link, using neither the old password nor the second factor, and sets up
    /// both anew.
    void recover(String linkToken) throws GeneralSecurityException {
        password = UUID.randomUUID().toString();
        var reset = Map.of("token", linkToken, "password", password);
        shop.put("/api/auth/password-resets", null, reset).expect(200);
        // The gateway may not know a new signing key yet.
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(3))
                .until(() -> {
                    token = shop.login(email, password);
                    return get("/api/users/me").status() == 200;
                });
        setUpTwoFactor();
    }

    String email() {
        return email;
    }

    /// Returns the lines that the merchant types at a login prompt. They work once.
    String typedCredentials() {
        return String.join("\n", email, password, recoveryCodes.next().asString());
    }

    private void setUpTwoFactor() throws GeneralSecurityException {
        var path = "/api/users/me/two-factor";
        var secret = post(path, Map.of("password", password)).expect(201).body().get("secret");
        var confirmed =
                post(
                        path + "/confirmation",
                        Map.of("code", AuthenticatorApp.codeFor(secret.asString())));
        this.recoveryCodes = confirmed.expect(200).body().get("recoveryCodes").iterator();
        logIn();
    }

    /// Uses a recovery code, because the app's next code would take half a minute.
    void logIn() {
        var login = Map.of("email", email, "password", password, "code", recoveryCodes.next());
        var response = shop.post("/api/auth/login", null, login).expect(200);
        token = response.body().get("accessToken").asString();
    }

    String token() {
        return token;
    }

    /// Enters the seller, and offers payment by transfer, which needs no provider.
    void setUpShop() {
        save(
                "merchant",
                Map.of(
                        "name", "Installed Wines",
                        "representative", "Jane Roe",
                        "address", "1 Sejong-daero, Jung-gu, Seoul",
                        "phone", "02-0000-0000",
                        "email", email,
                        "businessNumber", "000-00-00000",
                        "mailOrderNumber", "2026-Seoul-0000"));
        save(
                "payment-methods",
                Map.of(
                        "offered",
                        List.of(Map.of("method", "TRANSFER")),
                        "account",
                        Map.of("bank", "Bank", "number", "000-000", "holder", "Roe"),
                        "atPickupWithin",
                        "P3D",
                        "transferWithin",
                        "P3D"));
    }

    void save(String section, Map<String, ?> value) {
        var version = get("/api/settings").expect(200).body().at("/settings/version");
        var edit = Map.of("basedOn", version.asLong(0), "value", value);
        shop.put("/api/settings/" + section, token, edit).expect(200);
    }

    String addWine(int bottles) {
        return new OfferClient(shop, token).wine("Installed", bottles);
    }

    /// Orders a bottle, and records its transfer. Staff can do so before the shop has opened.
    ///
    /// @return the path of the paid order
    String buy(String wine) {
        var address =
                Map.of(
                        "recipient", "홍길동",
                        "phone", "010-0000-0000",
                        "postalCode", "04524",
                        "line1", "서울 중구 세종대로 110");
        var order =
                Map.of(
                        "lines", List.of(Map.of("productId", wine, "quantity", 1)),
                        "fulfilment", Map.of("type", "DELIVERY", "address", address),
                        "confirmedAge", 19);
        var path =
                "/api/orders/" + post("/api/orders", order).expect(202).body().get("id").asString();
        awaitStatus(path, "NOTPAYED");
        var chosen =
                shop.put(path + "/payment-method", token, Map.of("method", "TRANSFER")).expect(200);
        var money =
                Map.of(
                        "id",
                        UUID.randomUUID(),
                        "kind",
                        "RECEIVED",
                        "means",
                        "TRANSFER",
                        "amount",
                        chosen.body().get("total"));
        post(path + "/money-entries", money).expect(200);
        awaitStatus(path, "PREPARING");
        return path;
    }

    void awaitStatus(String order, String status) {
        awaitResponse(order, it -> it.path("status").asString("").equals(status));
    }

    void awaitStock(String wine, int onHand) {
        awaitResponse(
                "/api/products/" + wine + "/stock", it -> it.path("onHand").asInt(-1) == onHand);
    }

    JsonNode awaitResponse(String path, Predicate<JsonNode> condition) {
        return await(path)
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> get(path).body(), condition);
    }

    MallResponse get(String path) {
        return shop.get(path, token);
    }

    private MallResponse post(String path, Object body) {
        return shop.post(path, token, body);
    }
}
