package com.winemall.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.pages.StorefrontIT.button;
import static com.winemall.pages.StorefrontIT.link;
import static com.winemall.pages.StorefrontIT.logIn;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.web.server.LocalServerPort;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The console's import of wines in a real browser.
@FakeShopTest
@ExtendWith(Chromium.class)
@Tag("slow")
class WineImportPagesIT {

    private static final String PAGE = "/console/wine-import";

    private final FakeShop shop;
    private final String address;

    WineImportPagesIT(FakeShop shop, @LocalServerPort int port) {
        this.shop = shop;
        this.address = "http://localhost:" + port;
    }

    @BeforeEach
    void open_the_shop() {
        shop.open();
        shop.role = "ADMIN";
    }

    @Test
    void a_file_of_wines_shows_what_it_changes_before_it_is_imported(Page page) {
        chooseFile(page);
        page.getByLabel("Multiply the file's prices by").fill("1.3");
        page.getByText("Show the preview").click();

        assertThat(page.getByText("Would add 1,199 and change 1.")).isVisible();
        assertThat(page.getByText("Price: 45,000 won → 50,000 won")).isVisible();
        assertThat(page.getByText("“Vodka” is not allowed. Write red, white")).isVisible();
        assertThat(shop.wineImports.files).isEmpty();
        page.getByText("Import 1,200 wines").click();
        assertThat(page.getByLabel("Progress of the import")).hasAttribute("value", "200");
        assertThat(shop.wineImports.files)
                .containsExactly(
                        "titleRow=1&columns=name:1,price:2&priceFactor=1.3&forSale=true&asDrafts=true name\n포도주");
        page.getByText("Stop the import").click();
        assertThat(page.getByText("The import was stopped with 1,000 rows to go.")).isVisible();
        assertThat(page.getByText("with the number EX-1-2020")).isVisible();
    }

    @Test
    void the_import_gets_all_answers_and_cannot_start_before_the_preview_has_them(Page page) {
        chooseFile(page);
        button(page, "Show the preview").click();
        assertThat(page.getByText("2 questions are open.")).isVisible();
        assertThat(page.getByText("750 ml to 1.5 L").first()).isVisible();
        assertThat(page.getByText("“Red” is assumed")).isVisible();
        List<Route> held = new ArrayList<>();
        page.route("**/imports/preview?*", held::add, new Page.RouteOptions().setTimes(1));

        page.getByLabel("Which mark").selectOption("Comma: 59,000 won to 650,000 won");
        page.getByLabel("What does “Sauternes” mean?").selectOption("Dessert");
        page.waitForCondition(() -> !held.isEmpty());
        assertThat(button(page, "Import 1,200 wines")).isDisabled();
        held.getFirst().resume();

        assertThat(page.getByText("No question is open.")).isVisible();
        page.getByLabel("New wines arrive").selectOption("Published and on sale");
        button(page, "Import 1,200 wines").click();
        assertThat(page.getByLabel("Progress of the import")).isVisible();
        assertThat(shop.wineImports.files.getFirst())
                .contains("&answers=mark:COMMA,sweet:DESSERT&forSale=true&asDrafts=false ");
    }

    @Test
    void an_import_is_published_and_undone_except_for_an_ordered_wine(Page page) {
        chooseFile(page);
        button(page, "Show the preview").click();
        button(page, "Import 1,200 wines").click();
        button(page, "Stop the import").click();

        button(page, "Publish 199 wines").click();
        assertThat(page.getByText("Publishing: 0 of 199")).isVisible();
        shop.wineImports.end(Map.of("status", "CANCELLED", "drafts", 0));
        button(page, "Undo the import").click();
        page.locator("dialog[open] .danger").click();
        assertThat(page.getByText("Undoing: 0 of 200")).isVisible();
        shop.wineImports.end(Map.of("status", "UNDONE", "undone", 199, "kept", 1));

        assertThat(page.getByText("undone for 199 wines, and 1 was kept.")).isVisible();
        assertThat(link(page, "Domaine Exemple Chambolle-Musigny Les Merles 2022")).isVisible();
        assertThat(page.getByText("A customer has ordered it.")).isVisible();
        assertThat(Accessibility.faults(page, address, List.of(PAGE), "ko", ColorScheme.LIGHT))
                .isEmpty();
    }

    private void chooseFile(Page page) {
        logIn(page, address);
        page.navigate(address + PAGE);
        page.getByLabel("Import a list of wines")
                .setInputFiles(
                        new FilePayload("wines.csv", "text/csv", "name\n포도주".getBytes(UTF_8)));
    }
}
