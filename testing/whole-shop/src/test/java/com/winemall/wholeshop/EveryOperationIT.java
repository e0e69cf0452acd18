package com.winemall.wholeshop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.local.client.OfferClient;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Calls every operation of `docs/reference/openapi.yaml` with random requests that are valid by
/// it. The shop may reject them, but must not fail. `-Dmall.seed` and `-Dmall.rounds` try other and
/// more requests.
@Tag(MallExtension.ONE_PROCESS)
class EveryOperationIT {

    private static final long SEED = Long.getLong("mall.seed", 1);
    private static final int ROUNDS = Integer.getInteger("mall.rounds", 4);
    private static final JsonMapper JSON = JsonMapper.shared();

    @RegisterExtension private static final MallExtension MALL = new MallExtension();

    private final Random random = new Random(SEED);
    private final JsonNode document =
            JSON.valueToTree(
                    new Yaml()
                            .<Object>load(
                                    Files.readString(
                                            Path.of("../../docs/reference/openapi.yaml"))));
    private final RandomValues values = new RandomValues(document, random);

    EveryOperationIT() throws IOException {}

    /// Other tests use the same mall.
    @AfterEach
    void undo_what_concerns_the_whole_shop() {
        MALL.client().delete("/api/holiday", MALL.admin()).expect(204);
        var rules =
                MALL.client().get("/api/discount-rules?size=100", MALL.admin()).expect(200).body();
        for (var rule : rules.get("content")) {
            MALL.client()
                    .delete("/api/discount-rules/" + rule.get("id").asString(), MALL.admin())
                    .expect(204);
        }
        MALL.client()
                .put(
                        "/api/notifications/new-order-recipients",
                        MALL.admin(),
                        Map.of("addresses", List.of()))
                .expect(200);
    }

    @Test
    void no_valid_request_causes_a_server_error() throws Exception {
        Map<String, String> failures = new TreeMap<>();
        Map<Integer, Integer> statuses = new TreeMap<>();
        try (var http = HttpClient.newHttpClient()) {
            for (int round = 0; round < ROUNDS; round++) {
                undo_what_concerns_the_whole_shop();
                var fixtures = newFixtures();
                for (var path : document.get("paths").properties()) {
                    for (var operation : path.getValue().properties()) {
                        // Random settings would close the shop or hide its wines for all other
                        // tests.
                        if (path.getKey().startsWith("/api/settings/")
                                && operation.getKey().equals("put")) {
                            continue;
                        }
                        var call = call(path.getKey(), operation.getValue(), fixtures);
                        var token = round % 2 == 0 ? MALL.admin() : fixtures.customerToken();
                        var response =
                                http.send(
                                        call.request(operation.getKey(), token),
                                        BodyHandlers.ofString());
                        statuses.merge(response.statusCode(), 1, Integer::sum);
                        if (response.statusCode() >= 500) {
                            failures.put(
                                    operation.getValue().get("operationId").asString(),
                                    call + " " + response.body());
                        }
                    }
                }
            }
        }
        MallExtension.OUT.println("responses by status: " + statuses);

        assertThat(failures).isEmpty();
        assertThat(statuses.get(200))
                .as("requests that were carried out")
                .isGreaterThan(ROUNDS * 20);
        MALL.assertAuditHolds();
    }

    private Fixtures newFixtures() {
        var offers = new OfferClient(MALL.client(), MALL.admin());
        var customer = MALL.customers().create(1).getFirst();
        var wine = offers.wine("Random", 100);
        var lines = Map.of("lines", List.of(Map.of("productId", wine, "quantity", 2)));
        var order =
                MALL.client()
                        .post(
                                "/api/orders",
                                customer.accessToken(),
                                lines,
                                Map.of("Prefer", "wait=20"))
                        .expect(202)
                        .body()
                        .get("id")
                        .asString();
        if (random.nextBoolean()) {
            MALL.client()
                    .post(
                            "/api/orders/" + order + "/payment",
                            customer.accessToken(),
                            Map.of("method", "CARD", "token", "tok_ok"))
                    .expect(200, 202);
        }
        return new Fixtures(
                customer.accessToken(),
                Map.of(
                        "products",
                        wine,
                        "orders",
                        order,
                        "sagas",
                        order,
                        "customers",
                        customer.id(),
                        "users",
                        customer.id(),
                        "sales",
                        offers.release("Random", wine, 5),
                        "coupon-campaigns",
                        offers.campaign("Random", 5)));
    }

    private Call call(String template, JsonNode operation, Fixtures fixtures) {
        var ids = fixtures.ids().values().stream().sorted().toList();
        var resourceId = fixtures.ids().get(template.split("/", -1)[2]);
        var path = template;
        var query = new StringJoiner("&", "?", "").setEmptyValue("");
        for (var parameter : operation.path("parameters")) {
            var name = parameter.get("name").asString();
            var place = parameter.get("in").asString();
            if (place.equals("path")) {
                var value =
                        values.of(
                                parameter.get("schema"),
                                resourceId == null ? ids : List.of(resourceId));
                path = path.replace("{" + name + "}", encoded(value).replace("+", "%20"));
            } else if (place.equals("query")
                    && (parameter.path("required").asBoolean(false) || random.nextInt(3) == 0)) {
                query.add(name + "=" + encoded(values.of(parameter.get("schema"), ids)));
            }
        }
        var content =
                operation.at("/requestBody/content").properties().stream().findFirst().orElse(null);
        if (content == null) {
            return new Call(path + query, "", "");
        }
        var body = values.of(content.getValue().get("schema"), ids);
        var type =
                content.getKey().contains("*") && random.nextBoolean()
                        ? "image/png"
                        : content.getKey();
        return new Call(
                path + query,
                type,
                body instanceof String file ? file : JSON.writeValueAsString(body));
    }

    private static String encoded(Object value) {
        return URLEncoder.encode(value.toString(), UTF_8);
    }

    /// @param ids the resource IDs, keyed by the preceding path segment
    private record Fixtures(String customerToken, Map<String, String> ids) {}

    /// @param contentType the content type; empty without a body
    private record Call(String target, String contentType, String body) {

        HttpRequest request(String method, String token) {
            var request =
                    HttpRequest.newBuilder(URI.create("http://localhost:8080" + target))
                            .header("Authorization", "Bearer " + token)
                            .header("Sec-Fetch-Site", "same-origin")
                            .method(method.toUpperCase(Locale.ROOT), BodyPublishers.ofString(body));
            return (contentType.isEmpty() ? request : request.header("Content-Type", contentType))
                    .build();
        }
    }
}
