package com.winemall.wholeshop;

import static com.winemall.wholeshop.MallExtension.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.yaml.snakeyaml.nodes.Tag.TIMESTAMP;

import com.winemall.local.client.OfferClient;
import com.winemall.wholeshop.GeneratedClient.UnknownFields;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Compares `docs/reference/openapi.yaml` with the running shop.
@Tag("nightly")
@Tag(MallExtension.ONE_PROCESS)
class GeneratedClientIT {

    private static final Path DOCUMENT = Path.of("../../docs/reference/openapi.yaml");
    private static final URI SHOP = URI.create("http://localhost:8080");

    @RegisterExtension private static final MallExtension MALL = new MallExtension();

    @Test
    void a_client_made_by_openapi_generator_places_orders_and_reads_their_pages(
            @TempDir Path client) throws Exception {
        var offers = new OfferClient(MALL.client(), MALL.admin());
        var customer = MALL.customers().create(1).getFirst();

        new GeneratedClient(DOCUMENT, client, SHOP)
                .assertOrdersAndLists(offers, customer, UnknownFields.FAIL);
    }

    @Test
    void a_client_with_the_generators_defaults_sends_only_the_lists_that_its_caller_has_set(
            @TempDir Path client) throws Exception {
        var generated = new GeneratedClient(DOCUMENT, client, SHOP);
        generated.generate("Cancellation:Entry:Sale:Product:Refund");
        var customer = MALL.customers().create(1).getFirst().accessToken();

        var output =
                generated.run(
                        "ChangeWithoutLists",
                        "target/client-libraries/*",
                        MALL.admin(),
                        customer,
                        paidOrder(customer));

        assertThat(output)
                .endsWith(
                        """
                        one price: 41000 [Merlot] [Lamb] [Example]
                        several prices: 42000 [Merlot] [Lamb] [Example]
                        no pairings: 42000 [Merlot] [] [Example]
                        refunded: 5000
                        cancelled: OPERATOR
                        planned: 3
                        renamed: Renamed, 2 tiers, [PROVIDER]
                        entered: ADMITTED
                        """);
    }

    /// The document is written without a running service.
    @Test
    void a_service_publishes_its_part_of_the_document() throws IOException {
        Map<String, Object> read = new Yaml(new TimesAsStrings()).load(Files.readString(DOCUMENT));
        JsonNode whole = JsonMapper.shared().valueToTree(read);

        var part = MALL.client().get("/docs/api/order-service", MALL.admin()).expect(200).body();

        for (var section : List.of("/paths", "/components/schemas")) {
            assertThat(part.at(section).properties())
                    .isNotEmpty()
                    .allSatisfy(entry ->
                            assertThat(withoutJavadoc(entry.getValue()))
                                    .as(entry.getKey())
                                    .isEqualTo(
                                            withoutJavadoc(whole.at(section).get(entry.getKey()))));
        }
    }

    /// Keeps only the operations' descriptions: a running service has no Javadoc (ADR 43).
    private static JsonNode withoutJavadoc(JsonNode node) {
        if (node instanceof ObjectNode object
                && node.path("description").isString()
                && !node.has("operationId")) {
            object.remove("description");
        }
        node.forEach(GeneratedClientIT::withoutJavadoc);
        return node;
    }

    private static String paidOrder(String customer) {
        var mall = MALL.client();
        var wine = new OfferClient(mall, MALL.admin()).wine("To refund", 1);
        var order = Map.of("lines", List.of(Map.of("productId", wine, "quantity", 1)));
        var id = mall.post("/api/orders", customer, order).expect(202).body().get("id").asString();
        var path = "/api/orders/" + id;
        Callable<String> status =
                () -> mall.get(path, customer).expect(200).body().get("status").asString();
        eventually().until(status, "NOTPAYED"::equals);
        mall.post(path + "/payment", customer, Map.of("method", "CARD", "token", "tok_ok"))
                .expect(200, 202);
        eventually().until(status, "PREPARING"::equals);
        return id;
    }

    /// OpenAPI follows YAML 1.2, in which the times of the examples are strings. SnakeYAML follows
    /// version 1.1, and would make dates of them.
    private static final class TimesAsStrings extends SafeConstructor {

        TimesAsStrings() {
            super(new LoaderOptions());
            yamlConstructors.put(TIMESTAMP, new ConstructYamlStr());
        }
    }
}
