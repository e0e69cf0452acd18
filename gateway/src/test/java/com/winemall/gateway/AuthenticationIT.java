package com.winemall.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.web.server.LocalServerPort;
import reactor.core.publisher.Mono;

@GatewayTest
class AuthenticationIT {

    private final int port;

    AuthenticationIT(@LocalServerPort int port) {
        this.port = port;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/api/products",
                "/api/products/1",
                "/api/products/1/photo/2",
                "/api/products/1/discounts",
                "/api/mixed-cases",
                "/api/mixed-cases/1",
                "/api/sales",
                "/api/sales/1",
                "/api/sales/1/statistics",
                "/api/sales/1/story",
                "/api/sales/1/admissions",
                "/api/sales/1/outcomes",
                "/api/sales/receipt-keys",
                "/api/coupon-campaigns",
                "/api/coupon-campaigns/1",
                "/api/coupon-campaigns/1/statistics",
                "/.well-known/jwks.json",
                "/docs/api/order-service",
                "/actuator/health/liveness",
                "/actuator/health/readiness"
            })
    void the_catalogue_is_public(String path) {
        assertThat(Client.of(port).get(path).status()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/api/users",
                "/api/users/confirmations",
                "/api/auth/login",
                "/api/auth/refresh",
                "/api/auth/password-resets",
                "/api/supplier/deliveries",
                "/api/payments/notifications",
                "/api/ses/notifications"
            })
    void logins_and_signed_calls_need_no_token(String path) {
        assertThat(Client.of(port).post(path).status()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/api/users", "/api/auth/login", "/api/auth/refresh"})
    void an_expired_token_does_not_prevent_a_login(String path) {
        var response = Client.of(port).post(path, "Authorization", "Bearer " + Tokens.expired());

        assertThat(response.status()).isEqualTo(200);
    }

    @Test
    void links_in_emails_need_no_token() {
        var client = Client.of(port);
        var link = "/api/restock-subscriptions/unsubscribe?token=Ab-_9";

        var followed = client.get(link);
        var clicked = client.post(link);

        assertThat(followed.status()).isEqualTo(200);
        assertThat(followed.service()).isEqualTo("notification-service");
        assertThat(followed.json().path("uri").asString()).isEqualTo(link);
        assertThat(clicked.status()).isEqualTo(200);
        assertThat(clicked.json().path("uri").asString()).isEqualTo(link);
    }

    @ParameterizedTest
    @CsvSource({
        "GET,  /api/orders",
        "POST, /api/orders",
        "POST, /api/products",
        "POST, /api/mixed-cases",
        "GET,  /api/discount-rules",
        "GET,  /api/products/1/stock",
        "GET,  /api/users/me",
        "POST, /api/products/1/restock-subscription",
        "GET,  /api/coupons",
        "POST, /api/coupon-campaigns",
        "POST, /api/sales/1/entries",
        "GET,  /api/sales/1/audit",
        "GET,  /api/sagas",
        "GET,  /api/orders/live"
    })
    void other_paths_need_a_token(String method, String path) {
        var client = Client.of(port);

        var response = method.equals("GET") ? client.get(path) : client.post(path);

        assertThat(response.status()).isEqualTo(401);
        assertThat(response.header("WWW-Authenticate")).isEqualTo("Bearer");
        assertThat(response.header("Content-Type")).isEqualTo("application/problem+json");
        var problem = response.json();
        assertThat(problem.path("type").asString()).isEqualTo("about:blank");
        assertThat(problem.path("title").asString()).isEqualTo("A valid access token is needed");
        assertThat(problem.path("status").asInt()).isEqualTo(401);
        assertThat(problem.path("detail").asString()).isNotBlank();
        assertThat(problem.path("instance").asString()).isEqualTo(path);
        assertThat(problem.path("code").asString()).isEqualTo("UNAUTHENTICATED");
    }

    @Test
    void a_valid_token_is_accepted_repeatedly() {
        var client = Client.of(port);
        var token = "Bearer " + Tokens.of(Client.newCustomer());

        var first = client.get("/api/orders", "Authorization", token);
        var second = client.get("/api/orders", "authorization", token.replace("Bearer", "bearer"));

        assertThat(first.status()).isEqualTo(200);
        assertThat(second.status()).isEqualTo(200);
    }

    @Test
    void a_token_is_rejected_as_soon_as_its_logout_has_completed() {
        var client = Client.of(port);
        var customer = Client.newCustomer();
        var header = new String[] {"Authorization", "Bearer " + Tokens.of(customer)};
        assertThat(client.get("/api/orders", header).status()).isEqualTo(200);
        FakeBackends.USERS.script(
                "/api/auth/logout",
                _ -> {
                    FakeBackends.USERS.revoke(customer);
                    return Mono.just(Map.of());
                });

        client.post("/api/auth/logout");
        FakeBackends.USERS.clearScripts();

        assertThat(client.get("/api/orders", header).code()).isEqualTo("UNAUTHENTICATED");
    }

    @Test
    void the_tokens_of_a_deleted_account_are_rejected_at_once() {
        var client = Client.of(port);
        var customer = Client.newCustomer();
        var token = Tokens.of(customer);
        var header = new String[] {"Authorization", "Bearer " + token};
        var deletion = client.to("/api/users/me").DELETE().headers(header);

        var wrongPassword = client.send(deletion.copy().header(FakeService.STATUS, "401"));
        var stillOpen = client.get("/api/orders", header);
        FakeBackends.USERS.script(
                "/api/users/me",
                _ -> {
                    FakeBackends.USERS.revoke(customer);
                    return Mono.just(Map.of());
                });
        var deleted = client.send(deletion);
        FakeBackends.USERS.clearScripts();

        assertThat(wrongPassword.status()).isEqualTo(401);
        assertThat(stillOpen.status()).isEqualTo(200);
        assertThat(deleted.status()).isEqualTo(200);
        assertThat(client.get("/api/orders", header).code()).isEqualTo("UNAUTHENTICATED");
        assertThat(client.post("/api/orders", header).status()).isEqualTo(401);
        assertThat(client.get("/api/products", "Cookie", "access=" + token).status())
                .isEqualTo(200);
        assertThat(client.getAsCustomer("/api/orders").status()).isEqualTo(200);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("badTokens")
    void an_invalid_token_is_rejected_on_public_paths_too(String kind, String authorization) {
        var client = Client.of(port);

        var closed = client.get("/api/orders", "Authorization", authorization);
        var open = client.get("/api/products", "Authorization", authorization);

        assertThat(closed.status()).isEqualTo(401);
        assertThat(closed.code()).isEqualTo("UNAUTHENTICATED");
        assertThat(open.status()).isEqualTo(401);
        assertThat(open.code()).isEqualTo("UNAUTHENTICATED");
    }

    static Stream<Arguments> badTokens() {
        var good = Tokens.of("customer");
        return Stream.of(
                Arguments.of("expired", "Bearer " + Tokens.expired()),
                Arguments.of("never expiring", "Bearer " + Tokens.withoutExpiry()),
                Arguments.of("of another issuer", "Bearer " + Tokens.ofAnotherIssuer()),
                Arguments.of("foreign under our key's name", "Bearer " + Tokens.foreign()),
                Arguments.of("of an unknown key", "Bearer " + Tokens.ofAnUnknownKey()),
                Arguments.of("unsigned", "Bearer " + Tokens.unsigned()),
                Arguments.of("hashed with our public key", "Bearer " + Tokens.hashed()),
                Arguments.of("cut off", "Bearer " + good.substring(0, good.length() - 20)),
                Arguments.of("two in one", "Bearer " + good + good),
                Arguments.of("garbage", "Bearer garbage"),
                Arguments.of("nothing", "Bearer "),
                Arguments.of("a password", "Basic YWRtaW46YWRtaW4="),
                Arguments.of("naked", good));
    }
}
