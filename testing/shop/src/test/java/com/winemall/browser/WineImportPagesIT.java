package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.shop.Shop.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ColorScheme;
import com.sun.net.httpserver.HttpServer;
import com.winemall.shop.Wine;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// The console's import of wines in a real browser.
@Tag("slow")
class WineImportPagesIT extends ConsoleTest {

    private static final String PAGE = "/console/wine-import";
    private static final String JOBS = "/api/products/imports/jobs";

    private static final Page.GetByLabelOptions EXACT_LABEL =
            new Page.GetByLabelOptions().setExact(true);

    private final String producer = unique("Maison");

    /// The shop ends a small import before the page can show its progress. While this has fields,
    /// the page sees the latest import with them, and as not ended.
    private final Map<String, Object> progress = new HashMap<>();

    @BeforeEach
    void show_the_progress_and_archive_the_imported_wines() {
        alter(
                JOBS,
                jobs -> {
                    if (!progress.isEmpty() && jobs.path(0) instanceof ObjectNode latest) {
                        progress.forEach(latest::putPOJO);
                        latest.remove("endedAt");
                    }
                });
        merchant.afterTest(() ->
                imported().forEach(wine -> archiveAfterTest(new Wine(wine.get("id").asString()))));
    }

    @Test
    void a_file_of_wines_shows_what_it_changes_before_it_is_imported() {
        var sku = unique("EX");
        var existing =
                merchant.addWine(
                        1,
                        Map.of(
                                "producer",
                                producer,
                                "name",
                                "Clos du Merle",
                                "vintage",
                                2019,
                                "sku",
                                sku,
                                "price",
                                45_000));
        chooseFile(
                """
                SKU,Producer,Name,Vintage,Type,Country,Price,Alcohol
                %1$s,%2$s,Clos du Merle,2019,Red,France,50000,13
                ,%2$s,Eau de Merle,2019,Red,France,50000,96
                %1$s,%2$s,Clos du Merle,2020,Red,France,30000,13
                ,%2$s,포도주,2020,Red,France,30000,13
                """
                        .formatted(sku, producer));
        page.getByLabel("Price multiplier").fill("1.3");
        confirmColumnsAndPrices();

        assertThat(page.getByText("3 to add, 1 to update,")).isVisible();
        assertThat(page.getByText("Price: 45,000 won → 65,000 won")).isVisible();
        assertThat(page.getByText("“96.00” cannot be used")).isVisible();
        assertThat(imported()).hasSize(1);
        progress.putAll(
                Map.of("status", "RUNNING", "created", 199, "changed", 1, "waiting", 1_000));
        button("Import 4 wines").click();
        assertThat(page.getByLabel("Import progress")).hasAttribute("value", "200");
        eventually().until(() -> merchant.read(JOBS).get(0).has("endedAt"));
        assertThat(merchant.read(existing.path()).get("price").asInt()).isEqualTo(65_000);
        assertThat(
                        imported().stream()
                                .map(it ->
                                        it.get("name").asString()
                                                + " "
                                                + it.get("status").asString()))
                .containsExactlyInAnyOrder(
                        "Clos du Merle PUBLISHED",
                        "Clos du Merle DRAFT",
                        "Eau de Merle DRAFT",
                        "포도주 DRAFT");

        page.route(
                "**/cancellation",
                route -> {
                    alter(
                            JOBS,
                            jobs ->
                                    ((ObjectNode) jobs.get(0))
                                            .put("status", "CANCELLED")
                                            .put("waiting", 1_000));
                    route.resume();
                });
        button("Stop import").click();
        assertThat(page.getByText("The import was stopped with 1,000 rows remaining.")).isVisible();
        assertThat(page.getByText("with SKU " + sku + "-2020")).isVisible();
    }

    @Test
    void a_preview_that_times_out_shows_an_error_on_the_screen() {
        page.setViewportSize(360, 740);
        chooseFile(
                """
                Producer;Name;Type;Country;Size;Price;%2$s
                %1$s;Les Merles;Sonderfüllung;France;75cl;59.000;
                """
                        .formatted(producer, unique("Shelf")));
        var error = page.locator("main [role=alert]:has-text('We could not reach the shop')");

        timeOutNextPreview();
        button("Confirm columns").click();
        assertThat(error).isInViewport();

        confirmColumnsAndPrices();
        timeOutNextPreview();
        page.getByLabel("What does “Sonderfüllung” mean?").selectOption("White");
        assertThat(error).isInViewport();
    }

    private void timeOutNextPreview() {
        page.route(
                "**/imports/preview?*",
                route -> route.abort("timedout"),
                new Page.RouteOptions().setTimes(1));
    }

    @Test
    void the_import_gets_all_answers_and_cannot_start_before_the_preview_has_them() {
        // The shop remembers the answers for a file with the same titles.
        chooseFile(
                """
                Producer;Name;Type;Country;Size;Price;%2$s
                %1$s;Les Merles;Eigenbau;France;75cl;59.000;
                %1$s;Les Grives;Hausmarke;France;150cl;650.000;
                %1$s;Pauillac;Red;France;75cl;60.000;
                """
                        .formatted(producer, unique("Shelf")));
        confirmColumnsAndPrices();
        assertThat(page.getByText("2 questions are unanswered.")).isVisible();
        assertThat(page.getByText("750 ml to 1.5 L").first()).isVisible();
        assertThat(page.getByLabel("Which decimal separator").locator(":checked"))
                .hasText("Comma: 59,000 won to 650,000 won");
        List<Route> held = new ArrayList<>();
        page.route("**/imports/preview?*", held::add, new Page.RouteOptions().setTimes(1));

        page.getByLabel("What does “Eigenbau” mean?").selectOption("White");
        page.getByLabel("What does “Hausmarke” mean?").selectOption("Dessert");
        page.waitForCondition(() -> !held.isEmpty());
        assertThat(page.locator("button:text-matches('^Import ')")).isDisabled();
        held.getFirst().resume();

        assertThat(page.getByText("Check the selected answers")).isVisible();
        page.getByLabel("Status for new wines").selectOption("Published and on sale");
        startImport("Import 3 wines");
        assertThat(page.locator(".import-job h3").first()).containsText(csv("").name + " · ");
        assertThat(
                        imported().stream()
                                .map(it ->
                                        Stream.of("type", "price", "forSale")
                                                .map(field -> it.get(field).asString())
                                                .toList()))
                .containsExactlyInAnyOrder(
                        List.of("WHITE", "59000", "true"),
                        List.of("DESSERT", "650000", "true"),
                        List.of("RED", "60000", "true"));
    }

    @Test
    void the_merchant_corrects_and_confirms_the_types_that_appellations_suggest() {
        chooseFile(
                """
                Producer;Name;Appellation;Price;%2$s
                %1$s;Vieilles Vignes;Pommard;59000;
                %1$s;Vieilles Vignes;Pessac-Léognan Blanc;65000;
                %1$s;Vieilles Vignes;Chinon;30000;
                """
                        .formatted(producer, unique("Shelf")));
        confirmColumnsAndPrices();
        assertThat(page.getByText("3 rows are incomplete")).isVisible();
        assertThat(page.getByLabel("What does “Pommard” mean?")).hasValue("RED");

        page.getByLabel("What does “Chinon” mean?").selectOption("ROSE");
        page.getByLabel("Use the types proposed below").selectOption("Yes");
        assertThat(page.getByText("3 to add,")).isVisible();
        startImport("Import 3 wines");

        assertThat(imported().stream().map(it -> it.get("type").asString() + " " + it.get("price")))
                .containsExactlyInAnyOrder("RED 59000", "WHITE 65000", "ROSE 30000");
    }

    @Test
    void an_import_is_published_and_undone_except_for_an_ordered_wine() {
        chooseFile(
                """
                Producer,Name,Type,Country,Price,Stock
                %1$s,Les Merles,Red,France,59000,6
                %1$s,Les Grives,Red,France,59000,6
                """
                        .formatted(producer));
        confirmColumnsAndPrices();
        startImport("Import 2 wines");
        var latest = page.locator(".import-job").first();

        button(latest, "Publish 2 wines").waitFor();
        progress.putAll(Map.of("status", "PUBLISHING", "drafts", 2));
        button(latest, "Publish 2 wines").click();
        assertThat(latest).containsText("Publishing: 0 of 2");
        progress.clear();
        button(latest, "Undo import").click();
        var ordered = new Wine(imported().getFirst().get("id").asString());
        shop.newShopper().order(ordered, 1).awaitStatus("NOTPAYED");
        progress.putAll(Map.of("status", "UNDOING", "undone", 0, "kept", 0));
        dialog().locator(".danger").click();
        assertThat(latest).containsText("Undoing: 0 of 2");
        progress.clear();

        assertThat(latest).containsText("undone for 1 wine, and 1 was kept.");
        assertThat(link(titleOf(ordered))).isVisible();
        assertThat(latest).containsText("A customer has ordered it.");
        assertThat(Accessibility.violations(page, address, List.of(PAGE), "ko", ColorScheme.LIGHT))
                .isEmpty();
    }

    @Test
    void an_undone_import_names_the_field_that_was_edited_since() {
        var wine = merchant.addWine(1);
        chooseFile("id,price,description\n%s,3900,Plums\n".formatted(wine.id()));
        button("Confirm columns").click();
        startImport("Import 1 wine");
        merchant.login().patch(wine.path(), Map.of("description", "Cherries")).expect(200);
        var latest = page.locator(".import-job").first();

        button(latest, "Undo import").click();
        dialog().locator(".danger").click();

        assertThat(latest).containsText("Not undone: Description.");
        assertThat(merchant.read(wine.path()).get("price").asLong()).isEqualTo(Wine.PRICE);
    }

    @Test
    void a_known_wine_gets_its_photo_and_one_that_fails_is_explained() throws IOException {
        var wine = merchant.addWine(1);
        var host = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        host.createContext(
                "/label.png",
                exchange -> {
                    try (exchange) {
                        exchange.sendResponseHeaders(200, 0);
                        var label = new BufferedImage(30, 90, BufferedImage.TYPE_INT_RGB);
                        ImageIO.write(label, "png", exchange.getResponseBody());
                    }
                });
        host.start();
        merchant.afterTest(() -> host.stop(0));
        chooseFile(
                "id,Images\n%1$s,\"%2$s/label.png, %2$s/back-label.png\"\n"
                        .formatted(wine.id(), "http://127.0.0.1:" + host.getAddress().getPort()));
        page.getByLabel("Which column has your selling price?").selectOption("none");
        button("Confirm columns").click();
        startImport("Import photos");
        var latest = page.locator(".import-job").first();

        assertThat(latest).containsText("1 photo was downloaded. 1 photo could not be downloaded.");
        assertThat(latest).containsText("The server returned status 404");
        assertThat(link(titleOf(wine))).isVisible();
        assertThat(merchant.read(wine.path()).get("photos")).hasSize(1);
        assertThat(Accessibility.violations(page, address, List.of(PAGE), "en", ColorScheme.LIGHT))
                .isEmpty();
    }

    @Test
    void the_merchant_says_what_each_column_holds_and_completes_the_drafts_together() {
        var file =
                """
                Lot;Wine;House;Old offer price;Per carton;%2$s
                A-%3$s;Les Merles;%1$s;90000;120000;Top shelf
                B-%3$s;Les Grives;%1$s;95000;150000;
                """
                        .formatted(producer, unique("Shelf"), unique("Lot"));
        chooseFile(file);
        assertThat(page.locator(".import-columns li").nth(3)).containsText("90000 · 95000");
        page.getByLabel("A: Lot", EXACT_LABEL).selectOption("SKU");
        page.getByLabel("C: House", EXACT_LABEL).selectOption("Producer");
        page.getByLabel("Which column has your selling price?").selectOption("5");
        button("Confirm columns").click();
        var leaveOut = page.getByLabel("Skip these 2 columns: Old offer price, Shelf");
        assertThat(leaveOut).isFocused();
        leaveOut.check();
        button("Confirm columns").click();

        page.getByLabel("What is each price for?").selectOption("ALWAYS_CASE");
        page.getByLabel("default case size").selectOption("6");
        assertThat(button("Import 2 wines")).isHidden();
        page.getByLabel("Do the prices include VAT?").selectOption("INCLUDED");
        assertThat(page.getByText("2 rows are incomplete")).isVisible();
        startImport("Import 2 wines");
        assertThat(imported()).isEmpty();

        page.getByLabel("Search drafts").fill(producer);
        button("Select all (2)").click();
        button("Complete 2 drafts").click();
        dialog().getByLabel("Type").selectOption("White");
        dialog().getByLabel("Country").fill("France");
        dialog().getByLabel("Publish completed wines").check();
        dialog().locator(".primary").click();

        assertThat(page.getByText("2 drafts completed.")).isVisible();
        assertThat(
                        imported().stream()
                                .map(it ->
                                        Stream.of("type", "packSize", "price", "forSale")
                                                .map(field -> it.get(field).asString())
                                                .toList()))
                .containsExactlyInAnyOrder(
                        List.of("WHITE", "6", "120000", "true"),
                        List.of("WHITE", "6", "150000", "true"));
        page.getByLabel("Upload wine list").setInputFiles(csv(file));
        button("Confirm columns").click();
        assertThat(page.getByText("All wines in this file are already in your catalogue."))
                .isVisible();
    }

    /// Accepts the proposed columns, and says that the prices are those of what each row names.
    private void confirmColumnsAndPrices() {
        button("Confirm columns").click();
        page.getByLabel("What is each price for?").selectOption("CASE");
        page.getByLabel("Do the prices include VAT?").selectOption("INCLUDED");
        page.getByText("to add,").waitFor();
    }

    private void chooseFile(String text) {
        openAsAdministrator(PAGE);
        page.getByLabel("Upload wine list").setInputFiles(csv(text));
    }

    /// Returns when the import has ended.
    private void startImport(String button) {
        button(button).click();
        assertThat(button(button)).isHidden();
        eventually().until(() -> merchant.read(JOBS).get(0).has("endedAt"));
    }

    private List<JsonNode> imported() {
        var path = "/api/products?status=DRAFT,PUBLISHED&producer=" + producer;
        return merchant.read(path).get("content").valueStream().toList();
    }
}
