package com.winemall.local.wines;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.winemall.local.client.MallClient;
import com.winemall.local.country.Country;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class SampleShopTest {

    private final Set<String> wines = ConcurrentHashMap.newKeySet();
    private final Set<String> discounts = ConcurrentHashMap.newKeySet();
    private final List<JsonNode> releases = new CopyOnWriteArrayList<>();
    private final AtomicInteger requests = new AtomicInteger();
    private HttpServer shop;
    private SampleShop samples;

    @BeforeEach
    void openShop() throws IOException {
        shop = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        shop.createContext("/", this::handle);
        shop.start();
        var address = URI.create("http://127.0.0.1:" + shop.getAddress().getPort());
        samples =
                new SampleShop(
                        new MallClient(address),
                        "token",
                        Country.KOREA,
                        Clock.systemUTC(),
                        new PrintWriter(Writer.nullWriter()));
    }

    @AfterEach
    void closeShop() {
        shop.stop(0);
    }

    @Test
    void a_busy_shop_gets_all_wines_and_one_release_however_often_it_is_filled() {
        samples.fill();
        samples.fill();

        assertThat(wines).hasSize(SampleWine.all().size() + 1).contains("cellar-gift-box");
        assertThat(discounts).hasSize(3);
        assertThat(releases)
                .singleElement()
                .extracting(release -> release.get("productId").asString())
                .isIn(wines);
        assertThat(releases.getFirst().at("/story/picture").asString()).isEqualTo("a.png");
    }

    /// The shop is too busy for the first two requests, in both ways in which it can say so.
    private void handle(HttpExchange exchange) throws IOException {
        int number = requests.incrementAndGet();
        var key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
        if (number == 1) {
            exchange.getResponseHeaders().set("Retry-After", "0");
            respond(exchange, 503, "{\"code\":\"SERVICE_UNAVAILABLE\"}");
        } else if (number == 2) {
            respond(exchange, 409, "{\"code\":\"REQUEST_IN_PROGRESS\"}");
        } else if (exchange.getRequestMethod().equals("GET")) {
            respond(exchange, 200, "{\"content\":" + releases + "}");
        } else if (exchange.getRequestURI().getPath().equals("/api/settings/pictures")) {
            respond(exchange, 200, "{\"name\":\"a.png\"}");
        } else {
            if (exchange.getRequestURI().getPath().equals("/api/sales")) {
                releases.add(JsonMapper.shared().readTree(exchange.getRequestBody()));
            } else if (exchange.getRequestURI()
                    .getPath()
                    .matches(".*/(discount-rules|mixed-cases)")) {
                discounts.add(key);
            } else {
                wines.add(key);
            }
            respond(exchange, 201, "{\"id\":\"" + key + "\"}");
        }
    }

    private static void respond(HttpExchange exchange, int status, String json) throws IOException {
        try (exchange) {
            var body = json.getBytes(UTF_8);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
