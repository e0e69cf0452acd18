package com.winemall.local.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.winemall.local.client.Customer;
import com.winemall.local.client.MailboxClient;
import com.winemall.local.client.MallClient;
import com.winemall.local.components.Settings;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The demo against a server that responds as the mall does.
class PickupDemoTest {

    private static final String EMAILS =
            """
            [{"to":"kim","subject":"1","text":"Confirm: http://localhost/confirm?token=t-1.x\\n"},
             {"to":"kim","subject":"2","text":"Pick-up code: 012345\\nStore: Seoul"}]\
            """;

    /// Status and body by method and path.
    private final Map<String, String> responses =
            new ConcurrentHashMap<>(
                    Map.ofEntries(
                            Map.entry("POST /api/products", "201 {'id':'0199-9f3c'}"),
                            Map.entry("POST /api/users", "201 {'id':'kim'}"),
                            Map.entry("GET /api/messages", "200 " + EMAILS),
                            Map.entry("POST /api/users/confirmations", "204 "),
                            Map.entry("POST /api/auth/login", "200 {'accessToken':'kim'}"),
                            Map.entry("GET /api/users/me", "200 {'emailConfirmed':true}"),
                            Map.entry("POST /api/orders", "403 {'code':'ADULT_CHECK_REQUIRED'}"),
                            Map.entry("POST /api/users/me/identification", "200 {'adult':true}"),
                            Map.entry("POST /api/sales", "201 {'id':'e'}"),
                            Map.entry("POST /api/sales/e/open", "200 {}"),
                            Map.entry(
                                    "POST /api/sales/e/entries",
                                    "201 {'outcome':'ADMITTED','orderId':'o'}"),
                            Map.entry("GET /api/orders/o", "200 {'status':'NOTPAYED'}"),
                            Map.entry("POST /api/orders/o/payment", "200 {}"),
                            Map.entry("POST /api/orders/o/readiness", "200 {'status':'READY'}"),
                            Map.entry("GET /api/pickups", "200 [{'id':'o','customerId':'kim'}]"),
                            Map.entry("GET /api/users/kim", "200 {'name':'Kim Seoyeon'}"),
                            Map.entry(
                                    "POST /api/orders/o/collection", "200 {'status':'COLLECTED'}"),
                            Map.entry(
                                    "GET /api/orders/o/timeline",
                                    "200 [{'step':'PICKUP','outcome':'DONE','detail':'Enjoy!'}]"),
                            Map.entry("GET /api/audit", "200 [{'name':'Stock','holds':true}]")));

    /// The responses that a call changes.
    private final Map<String, Map<String, String>> changes =
            new ConcurrentHashMap<>(
                    Map.of(
                            "POST /api/sales/e/entries",
                            Map.of("POST /api/sales/e/entries", "409 {'code':'SOLD_OUT'}"),
                            "POST /api/orders/o/payment",
                            Map.of("GET /api/orders/o", "200 {'status':'PREPARING'}"),
                            "POST /api/orders/o/collection",
                            Map.of(
                                    "POST /api/orders/o/collection",
                                    "409 {'code':'WRONG_STATUS'}")));

    private final StringWriter output = new StringWriter();
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::respond);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void a_bottle_is_followed_from_the_sign_up_to_the_handover() throws InterruptedException {
        assertThat(run("ORDER")).isTrue();

        assertThat(output.toString())
                .contains(
                        "order before age verification: ADULT_CHECK_REQUIRED",
                        "another customer enters: SOLD_OUT",
                        "customer with pick-up code 012345: Kim Seoyeon",
                        "Enjoy!",
                        "http://localhost:8080/orders/o",
                        "http://localhost:8080/console/pickup");
    }

    @Test
    void a_mall_without_a_check_of_age_expects_no_rejection() throws InterruptedException {
        responses.remove("POST /api/orders");

        assertThat(run("OFF")).isTrue();

        assertThat(output.toString()).contains("age verification is off");
    }

    @Test
    void a_bottle_that_is_handed_over_twice_is_reported() throws InterruptedException {
        changes.remove("POST /api/orders/o/collection");

        assertThat(run("ORDER")).isFalse();

        assertThat(output.toString())
                .containsPattern(
                        "handed over again with this code +WRONG_STATUS +status 200 +NOT OK");
    }

    private boolean run(String adultCheck) throws InterruptedException {
        var address = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        var settings = Settings.DEFAULT.withAdultCheck(adultCheck);
        var lee = new Customer("lee", "lee@example.com", "Lee", "lee");
        return new PickupDemo(
                        new MallClient(address),
                        new MailboxClient(address),
                        "admin",
                        lee,
                        settings,
                        new PrintWriter(output, true))
                .run();
    }

    private void respond(HttpExchange exchange) throws IOException {
        var call = exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath();
        var response = responses.getOrDefault(call, "404 {'code':'NOT_FOUND'}").split(" ", 2);
        responses.putAll(changes.getOrDefault(call, Map.of()));
        var body = response[1].replace('\'', '"').getBytes(UTF_8);
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            int status = Integer.parseInt(response[0]);
            exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
            if (body.length > 0) {
                exchange.getResponseBody().write(body);
            }
        }
    }
}
