package com.winemall.orchestrator.databases;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import com.winemall.orchestrator.databases.DatabasesController.Databases;
import com.winemall.starter.clients.Instances;
import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.ShopService;
import com.winemall.starter.database.dataloss.DataLoss;
import com.winemall.starter.monitoring.DataLossResolution;
import com.winemall.starter.monitoring.DatabaseState;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.web.client.RestClient;
import tools.jackson.databind.json.JsonMapper;

class DatabasesControllerTest {

    private static final String TOKEN = "Bearer token";
    private static final DataLoss DATA_LOSS =
            new DataLoss(UUID.randomUUID(), Instant.EPOCH, Instant.EPOCH.plusSeconds(3));
    private static final DatabaseState WITH_DATA_LOSS =
            new DatabaseState("product-service", DATA_LOSS, List.of());
    private static final DatabaseState WELL = new DatabaseState("product-service", null, List.of());
    private static final DataLossResolution REASON = new DataLossResolution("repaired");

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final HttpServer products =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final DatabasesController controller;

    DatabasesControllerTest() throws IOException {
        var responses =
                Map.of(
                        "/database",
                        WITH_DATA_LOSS,
                        "/database/data-losses/" + DATA_LOSS.id() + "/resolution",
                        WELL);
        products.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        requests.add(
                                exchange.getRequestHeaders().getFirst("Authorization")
                                        + " "
                                        + new String(
                                                exchange.getRequestBody().readAllBytes(), UTF_8));
                        var response = responses.get(exchange.getRequestURI().getPath());
                        exchange.getResponseHeaders().set("Content-Type", "application/json");
                        exchange.sendResponseHeaders(response == null ? 404 : 200, 0);
                        exchange.getResponseBody()
                                .write(JsonMapper.shared().writeValueAsBytes(response));
                    }
                });
        products.start();
        var up = Instances.valueOf("http://127.0.0.1:" + products.getAddress().getPort());
        var down = Instances.valueOf("http://127.0.0.1:1");
        controller =
                new DatabasesController(
                        new ServiceClientFactory(
                                service -> service == ShopService.PRODUCTS ? up : down,
                                "key",
                                RestClient.builder()));
    }

    @AfterEach
    void close() {
        products.stop(0);
    }

    @Test
    void a_service_that_does_not_respond_is_named_beside_the_others() {
        assertThat(controller.list(TOKEN))
                .isEqualTo(
                        new Databases(
                                List.of(WITH_DATA_LOSS),
                                List.of(
                                        "coupon-service",
                                        "notification-service",
                                        "order-orchestrator",
                                        "order-service",
                                        "user-service")));
    }

    @Test
    void a_resolution_reaches_its_service_with_the_token_of_the_administrator() {
        assertThat(controller.resolve("product-service", DATA_LOSS.id(), REASON, TOKEN))
                .isEqualTo(WELL);
        assertThat(requests).containsExactly("Bearer token {\"reason\":\"repaired\"}");
    }

    @Test
    void a_resolution_that_cannot_be_made_says_why() {
        assertRejected("product-service", CommonProblem.NOT_FOUND);
        assertRejected("wine-service", CommonProblem.NOT_FOUND);
        assertRejected("order-service", CommonProblem.SERVICE_UNAVAILABLE);
    }

    private void assertRejected(String service, Problem problem) {
        assertThatThrownBy(() -> controller.resolve(service, UUID.randomUUID(), REASON, TOKEN))
                .isInstanceOfSatisfying(
                        ProblemException.class, e -> assertThat(e.problem()).isEqualTo(problem));
    }
}
