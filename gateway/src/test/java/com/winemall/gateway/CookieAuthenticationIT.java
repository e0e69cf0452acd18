package com.winemall.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest.BodyPublishers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.web.server.LocalServerPort;

/// Login by cookie, as the frontend uses it.
@GatewayTest
class CookieAuthenticationIT {

    private final int port;
    private final String customer = Client.newCustomer();
    private final String token = Tokens.of(customer);
    private final String cookie = "session=1; access=" + token;

    CookieAuthenticationIT(@LocalServerPort int port) {
        this.port = port;
    }

    @Test
    void the_access_cookie_is_passed_on_as_a_bearer_token() {
        var response = Client.of(port).get("/api/orders", "Cookie", cookie);

        assertThat(response.status()).isEqualTo(200);
        assertThat(response.received("Authorization")).isEqualTo("Bearer " + token);
        assertThat(response.received("Cookie")).isEmpty();
    }

    @Test
    void an_authorization_header_comes_before_the_cookie() {
        var other = "Bearer " + Tokens.of("another customer");

        var response = Client.of(port).get("/api/orders", "Cookie", cookie, "Authorization", other);
        var rejected =
                Client.of(port).get("/api/orders", "Cookie", cookie, "Authorization", "Bearer x");

        assertThat(response.received("Authorization")).isEqualTo(other);
        assertThat(rejected.status()).isEqualTo(401);
    }

    @Test
    void over_https_only_the_cookie_with_the_host_prefix_counts() {
        var client = Client.of(port);
        var host = "__Host-access=" + token;

        assertThat(client.get("/api/orders", "X-Forwarded-Proto", "https", "Cookie", host).status())
                .isEqualTo(200);
        assertThat(
                        client.get("/api/orders", "X-Forwarded-Proto", "https", "Cookie", cookie)
                                .status())
                .isEqualTo(401);
    }

    @Test
    void an_expired_or_broken_cookie_counts_as_no_login() {
        var client = Client.of(port);
        for (var bad : new String[] {Tokens.expired(), Tokens.foreign(), "garbage", ""}) {
            var open = client.get("/api/products", "Cookie", "access=" + bad);
            var closed = client.get("/api/orders", "Cookie", "access=" + bad);

            assertThat(open.status()).isEqualTo(200);
            assertThat(open.received("Authorization")).isEmpty();
            assertThat(closed.status()).isEqualTo(401);
            assertThat(closed.code()).isEqualTo("UNAUTHENTICATED");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "Sec-Fetch-Site, same-origin,            200",
        "Sec-Fetch-Site, same-site,              403",
        "Sec-Fetch-Site, cross-site,             403",
        "Sec-Fetch-Site, none,                   403",
        "Origin,         http://127.0.0.1:PORT,  200",
        "Origin,         http://localhost:5173,  403",
        "Accept,         */*,                    403"
    })
    void only_the_shops_own_pages_can_change_something_with_a_cookie(
            String header, String value, int status) {
        var client = Client.of(port);
        var from = value.replace("PORT", Integer.toString(port));

        var order = client.post("/api/orders", "Cookie", cookie, header, from);
        var login = client.post("/api/session", header, from);

        assertThat(order.status()).isEqualTo(status);
        assertThat(login.status()).isEqualTo(status);
        if (status == 403) {
            assertThat(order.code()).isEqualTo("FORBIDDEN");
            assertThat(login.code()).isEqualTo("FORBIDDEN");
        }
    }

    @Test
    void requests_with_a_token_of_their_own_need_no_origin() {
        var bearer = "Bearer " + token;

        assertThat(Client.of(port).post("/api/orders", "Authorization", bearer).status())
                .isEqualTo(200);
        assertThat(Client.of(port).post("/api/supplier/deliveries", "Cookie", cookie).status())
                .isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({"POST, /api/session", "DELETE, /api/session"})
    void the_session_is_user_services_and_gets_the_cookies(String method, String path) {
        var client = Client.of(port);

        var response =
                client.send(
                        client.to(path)
                                .header("Cookie", cookie + "; refresh=r")
                                .header("Sec-Fetch-Site", "same-origin")
                                .method(method, BodyPublishers.ofString("{}")));

        assertThat(response.status()).isEqualTo(200);
        assertThat(response.service()).isEqualTo("user-service");
        assertThat(response.received("Cookie")).isEqualTo(cookie + "; refresh=r");
        assertThat(response.received("Authorization")).isEmpty();
    }

    @Test
    void logins_by_cookie_are_limited_like_all_logins() {
        var client = Client.of(port);

        var statuses =
                IntStream.range(0, 6)
                        .map(_ ->
                                client.post("/api/session", "Sec-Fetch-Site", "same-origin")
                                        .status())
                        .boxed()
                        .toList();

        assertThat(statuses).contains(200, 429);
    }

    @Test
    void a_websocket_is_authenticated_by_cookie_only_for_the_shops_own_pages() {
        assertThat(handshake("Origin", "http://127.0.0.1:" + port)).isEqualTo(101);

        assertThat(handshake("Origin", "http://localhost:5173")).isEqualTo(403);
        assertThat(handshake("Accept", "*/*")).isEqualTo(403);
    }

    private int handshake(String header, String value) {
        return TestWebSocket.status(
                () -> TestWebSocket.with(port, "Cookie", cookie, header, value));
    }
}
