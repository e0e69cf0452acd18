package com.winemall.wholeshop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.local.client.Customers;
import com.winemall.local.client.Offers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;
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
        java(
                "-jar",
                "target/openapi-generator-cli.jar",
                "generate",
                "--input-spec=" + DOCUMENT,
                "--generator-name=java",
                "--library=native",
                "--output=" + client,
                "--global-property=apis=Order:Product,models,supportingFiles,apiTests=false,modelTests=false,apiDocs=false,modelDocs=false",
                "--additional-properties=useJackson3=true,useJakartaEe=true,openApiNullable=false,useSingleRequestParameter=true");
        var program =
                Files.copy(
                        Path.of("src/test/resources/client/OrderAndList.java"),
                        client.resolve("src/main/java/OrderAndList.java"));

        var output =
                java(
                        "--class-path",
                        System.getProperty("java.class.path"),
                        program.toString(),
                        "http://localhost:8080",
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

    /// The document is written without a running service.
    @Test
    void a_service_publishes_its_part_of_the_document() throws IOException {
        Map<String, Object> read = new Yaml().load(Files.readString(DOCUMENT));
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

    private static String java(String... arguments) throws IOException, InterruptedException {
        var command =
                new ArrayList<>(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java")
                                        .toString()));
        command.addAll(List.of(arguments));
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
