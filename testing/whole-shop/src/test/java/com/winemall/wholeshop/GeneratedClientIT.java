package com.winemall.wholeshop;

import static com.winemall.wholeshop.OpenMall.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.yaml.snakeyaml.nodes.Tag.TIMESTAMP;

import com.winemall.local.client.Customers;
import com.winemall.local.client.Offers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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

/// Compares `docs/openapi.yaml` with the running shop.
@Tag("nightly")
@Tag(OpenMall.ONE_PROCESS)
class GeneratedClientIT {

    private static final Path DOCUMENT = Path.of("../../docs/openapi.yaml");

    @RegisterExtension private static final OpenMall MALL = new OpenMall();

    @Test
    void a_client_made_by_openapi_generator_places_orders_and_reads_their_pages(
            @TempDir Path client) throws Exception {
        new Offers(MALL.client(), MALL.admin()).wine("Generated", 6);
        var customer = Customers.make(1, MALL.admin()).getFirst();
        generate(
                client,
                "Order:Product",
                "--library=native",
                "--additional-properties=useJackson3=true,useJakartaEe=true,openApiNullable=false,useSingleRequestParameter=true");

        var output =
                run(
                        client,
                        "OrderAndList",
                        System.getProperty("java.class.path"),
                        customer.accessToken(),
                        "Generated");

        assertThat(output)
                .endsWith(
                        """
                        placed: 202 NOTPAYED
                        placed: 202 NOTPAYED
                        placed: 202 NOTPAYED
                        by page: [3, 2][1]
                        after the newest: [2, 1]
                        unknown: ORDER_NOT_FOUND
                        """);
    }

    @Test
    void a_client_with_the_generators_defaults_sends_only_the_lists_that_its_program_has_set(
            @TempDir Path client) throws Exception {
        generate(client, "Cancellation:Entry:Event:Product:Refund");
        var customer = Customers.make(1, MALL.admin()).getFirst().accessToken();

        var output =
                run(
                        client,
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
                            assertThat(entry.getValue())
                                    .as(entry.getKey())
                                    .isEqualTo(whole.at(section).get(entry.getKey())));
        }
    }

    private static String paidOrder(String customer) {
        var mall = MALL.client();
        var wine = new Offers(mall, MALL.admin()).wine("To refund", 1);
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

    /// @param tags of the operations that the client gets, with colons between them
    private static void generate(Path client, String tags, String... options)
            throws IOException, InterruptedException {
        java(
                List.of(
                        "-jar",
                        "target/openapi-generator-cli.jar",
                        "generate",
                        "--input-spec=" + DOCUMENT,
                        "--generator-name=java",
                        "--output=" + client,
                        "--global-property=apis="
                                + tags
                                + ",models,supportingFiles,apiTests=false,modelTests=false,apiDocs=false,modelDocs=false"),
                options);
    }

    /// Compiles a program of `src/test/resources/client` with the client, and returns what it
    /// prints. Its first argument is the shop's address.
    private static String run(Path client, String program, String classPath, String... arguments)
            throws IOException, InterruptedException {
        var file = program + ".java";
        var source =
                Files.copy(
                        Path.of("src/test/resources/client", file),
                        client.resolve("src/main/java").resolve(file));
        return java(
                List.of("--class-path", classPath, source.toString(), "http://localhost:8080"),
                arguments);
    }

    private static String java(List<String> arguments, String... more)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(arguments);
        command.addAll(List.of(more));
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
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
