package com.winemall.wholeshop;

import static com.winemall.wholeshop.Documents.blockWith;
import static com.winemall.wholeshop.Documents.blocks;
import static com.winemall.wholeshop.Documents.commands;
import static com.winemall.wholeshop.Documents.find;
import static com.winemall.wholeshop.Documents.inlineCode;
import static com.winemall.wholeshop.MallExtension.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import com.winemall.local.client.OfferClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs the commands that the documents give for a running mall, as they are written there.
@Tag("nightly")
@Tag(MallExtension.ONE_PROCESS)
class DocumentedCommandsIT {

    /// Makes each call of curl print its status after its response.
    private static final String CURL_WITH_STATUS =
            "curl() { command curl --silent --write-out '\\nHTTP %{http_code}\\n' \"$@\"; }\n";

    @RegisterExtension private static final MallExtension MALL = new MallExtension();

    @TempDir private Path directory;

    @Test
    void the_six_lines_of_the_local_mall_buy_a_wine() throws IOException {
        new OfferClient(MALL.client(), MALL.admin()).wine("Almaviva", 2);
        var lines = blocks("getting-started/local-mall.md", "sh").getFirst().lines().toList();

        var output = bash(String.join("\n", lines.subList(0, lines.size() - 1)));

        assertThat(output).contains("\"status\":\"NOTPAYED\"", "\"status\":\"PREPARING\"");
        eventually().untilAsserted(() -> assertThat(bash(lines.getLast())).contains("subject"));
    }

    @Test
    void an_integration_reads_the_orders_and_a_till_reports_its_sales() throws IOException {
        var offers = new OfferClient(MALL.client(), MALL.admin());
        var wine = offers.wine("At the POS", 6, Map.of("sku", "BAR-2019"));
        var till = Map.of("name", "Documented", "roles", List.of("CELLAR"));
        var key = MALL.client().post("/api/keys", MALL.admin(), till).expect(201).body().get("key");
        Files.writeString(directory.resolve("sales.csv"), "sku,quantity\nBAR-2019,1\n");
        // `WarehouseIT` runs the other blocks.
        var commands =
                blocks("how-to/integrations.md", "sh").stream()
                        .filter(block -> block.startsWith("curl"))
                        .collect(Collectors.joining("\n"))
                        .replace("https://shop.example", "http://localhost:8080");

        var output = bash(CURL_WITH_STATUS + "KEY=" + key + "\n" + commands);

        assertThat(find("HTTP (\\d+)", output)).as(output).containsExactly("200", "200", "200");
        var stock = MALL.client().get("/api/products/" + wine + "/stock", MALL.admin());
        assertThat(stock.body().get("onHand").asInt()).isEqualTo(3);
    }

    @ParameterizedTest
    @MethodSource("callsWithoutAnId")
    void the_shop_accepts_a_request_of_the_runbook(String call) throws IOException {
        assertThat(statusesOf(call)).allMatch(it -> it.matches("20."));
    }

    /// The commands follow no script, so the order may be in the wrong state for one of them.
    @ParameterizedTest
    @MethodSource("callsAboutAnOrder")
    void the_shop_understands_a_request_about_an_order(String call) throws IOException {
        assertThat(statusesOf(call.replace("<order id>", newOrder())))
                .allMatch(it -> it.matches("20.|409"));
    }

    /// A misspelt path would get 404, too, so `DocumentsTest` checks the paths.
    @ParameterizedTest
    @MethodSource("callsWithAnotherId")
    void the_shop_accepts_the_form_of_a_request_about_an_unknown_id(String call)
            throws IOException {
        assertThat(statusesOf(call.replaceAll("<[a-z ]*id>", UUID.randomUUID().toString())))
                .containsOnly("404");
    }

    static Stream<String> callsWithoutAnId() throws IOException {
        return callsOfTheRunbook().filter(it -> !it.contains("id>"));
    }

    static Stream<String> callsAboutAnOrder() throws IOException {
        return callsOfTheRunbook().filter(it -> it.contains("<order id>"));
    }

    static Stream<String> callsWithAnotherId() throws IOException {
        return callsOfTheRunbook().filter(it -> it.contains("id>") && !it.contains("<order id>"));
    }

    private List<String> statusesOf(String call) throws IOException {
        var command = call.replace("<service>", "order-service");
        var setup =
                blockWith("operations/runbook.md", "login()")
                        + "mall=http://localhost:8080 token=%s\n".formatted(MALL.admin());
        var output = bash(setup + CURL_WITH_STATUS + command);
        assertThat(output).contains("HTTP");
        return find("HTTP (\\d+)", output);
    }

    /// Leaves out the definitions of `ask` and `post`, and pipelines, which hide their responses.
    private static Stream<String> callsOfTheRunbook() throws IOException {
        return Stream.concat(
                        commands("operations/runbook.md"),
                        inlineCode("operations/runbook.md").stream())
                .filter(line -> line.matches("(ask|post) [^|]+"))
                .distinct();
    }

    @ParameterizedTest
    @MethodSource("statementsOfTheRunbook")
    void a_database_accepts_a_statement_of_the_runbook(String command) {
        var database = command.split(" ")[1];
        var statement = command.split("\"")[1].replace("<id>", UUID.randomUUID().toString());

        assertThatNoException()
                .isThrownBy(() -> MallDatabases.run(database, "explain %s", statement));
    }

    /// Statements about the whole server need a superuser, so only `InstallationIT` runs them.
    static Stream<String> statementsOfTheRunbook() throws IOException {
        return Stream.concat(
                        commands("operations/runbook.md"),
                        inlineCode("operations/runbook.md").stream())
                .filter(it ->
                        it.startsWith("sql ") && MallDatabases.ALL.contains(it.split(" ")[1]));
    }

    private static String newOrder() {
        var wine = new OfferClient(MALL.client(), MALL.admin()).wine("Runbook", 1);
        var token = MALL.customers().create(1).getFirst().accessToken();
        var order = Map.of("lines", List.of(Map.of("productId", wine, "quantity", 1)));
        var placed = MALL.client().post("/api/orders", token, order, Map.of("Prefer", "wait=30"));
        return placed.expect(202).body().get("id").asString();
    }

    private String bash(String script) throws IOException {
        return InstalledProgram.named("bash").run("-ec", "cd '" + directory + "'\n" + script);
    }
}
