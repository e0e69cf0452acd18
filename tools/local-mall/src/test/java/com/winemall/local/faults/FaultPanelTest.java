package com.winemall.local.faults;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.winemall.local.components.MallHome;
import com.winemall.local.components.Settings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/// The panel of a mall that does not run, except for its gateway.
class FaultPanelTest {

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @TempDir private Path directory;

    private HttpServer gateway;
    private HttpServer panel;

    @BeforeEach
    void start() throws IOException {
        gateway = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        stub("/api/users/me", token -> Map.of("role", token));
        stub("/api/auth/login", _ -> Map.of("accessToken", "ADMIN"));
        stub("/api/sagas", token -> Map.of("readBy", token));
        gateway.start();
        var home = new MallHome(directory, directory.resolve("mall"));
        Settings.DEFAULT.withPort(gateway.getAddress().getPort()).withOneProcess(true).save(home);
        panel = FaultPanelMain.start(home, 0);
    }

    @AfterEach
    void stop() {
        panel.stop(0);
        gateway.stop(0);
    }

    @Test
    void only_administrators_see_and_break_processes() throws Exception {
        var stranger = send(get("/state"));
        var customer = send(get("/state").header("Cookie", "session=1; access=CUSTOMER"));
        var administrator = send(get("/state").header("Cookie", "session=1; access=ADMIN"));

        assertThat(stranger.statusCode()).isEqualTo(401);
        assertThat(stranger.body()).isEqualTo("" + gateway.getAddress().getPort());
        assertThat(customer.statusCode()).isEqualTo(401);
        assertThat(send(post("/START/redis")).statusCode()).isEqualTo(401);
        assertThat(send(post("/outages")).statusCode()).isEqualTo(401);
        assertThat(administrator.statusCode()).isEqualTo(200);
        assertThat(JsonMapper.shared().readTree(administrator.body()).get("processes"))
                .extracting(process -> process.get("name").asString())
                .containsExactly(
                        "postgres", "kafka", "redis", "simulators", "payments", "all-in-one");
    }

    @Test
    void the_login_is_valid_while_the_mall_is_down() throws Exception {
        var login = send(get("/state").header("Cookie", "access=ADMIN"));
        var cookie = login.headers().firstValue("Set-Cookie").orElseThrow();
        gateway.stop(0);

        assertThat(cookie).endsWith("; Path=/; HttpOnly; SameSite=Strict");
        assertThat(send(get("/state").header("Cookie", cookie.split(";", 2)[0])).statusCode())
                .isEqualTo(200);
        assertThat(send(get("/state").header("Cookie", "access=ADMIN")).statusCode())
                .isEqualTo(503);
    }

    @Test
    void other_sites_cannot_break_anything() throws Exception {
        var own = send(post("/KILL/redis").header("Cookie", "access=ADMIN"));
        var other =
                send(
                        request("/KILL/redis")
                                .POST(BodyPublishers.noBody())
                                .header("Origin", "http://localhost:8080")
                                .header("Cookie", "access=ADMIN"));

        assertThat(own.body()).isEqualTo("The process state has changed");
        assertThat(other.statusCode()).isEqualTo(403);
    }

    @Test
    void the_saga_view_needs_no_login_and_nothing_else_is_proxied() throws Exception {
        var saga = "/api/sagas/" + UUID.randomUUID();

        assertThat(send(get("/api/sagas/summary")).body()).isEqualTo("{\"readBy\":\"ADMIN\"}");
        assertThat(send(get(saga)).statusCode()).isEqualTo(200);
        assertThat(send(post(saga + "/pause")).statusCode()).isEqualTo(401);
        assertThat(send(get("/api/users/me")).statusCode()).isEqualTo(401);
    }

    @Test
    void other_sites_cannot_place_orders() throws Exception {
        for (var path : List.of("/experiment", "/coupon-failures")) {
            assertThat(send(get(path)).statusCode()).isEqualTo(401);
            assertThat(send(post(path).setHeader("Origin", "https://example.com")).statusCode())
                    .isEqualTo(403);
        }
    }

    @Test
    void the_navigation_bar_links_to_the_configured_port() throws Exception {
        assertThat(send(get("/local-bar.js")).body())
                .contains("'" + gateway.getAddress().getPort() + "'")
                .doesNotContain("_PORT");
    }

    private void stub(String path, Function<String, Object> responseForToken) {
        gateway.createContext(
                path,
                exchange -> {
                    var header =
                            String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
                    var response = responseForToken.apply(header.replace("Bearer ", ""));
                    try (exchange) {
                        exchange.sendResponseHeaders(200, 0);
                        exchange.getResponseBody()
                                .write(JsonMapper.shared().writeValueAsBytes(response));
                    }
                });
    }

    private HttpRequest.Builder get(String path) {
        return request(path).GET();
    }

    private HttpRequest.Builder post(String path) {
        return request(path).POST(BodyPublishers.noBody()).header("Origin", address());
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(address() + path));
    }

    private String address() {
        return "http://localhost:" + panel.getAddress().getPort();
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return HTTP.send(request.build(), BodyHandlers.ofString());
    }
}
