package com.winemall.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ColorScheme;
import com.winemall.contracts.LocalizedText;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.Look;
import com.winemall.settings.Opening;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.core.io.ClassPathResource;

import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;

/// A shop with its own name, logo, first page, and a colour that is too light to read on paper.
@FakeShopTest
class LookIT {

    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final Look LOOK =
            new Look(
                    "Léon & Fils",
                    "logo.png",
                    "#ffd700",
                    LocalizedText.of(
                            "Small growers from Burgundy.\nSince 1921.", "부르고뉴의 작은 도멘을 소개합니다."),
                    "cellar.png");

    private final FakeShop shop;
    private final String address;
    @AutoClose private final GatewaySettings settings;

    LookIT(FakeShop shop, CurrentSettings settings, @LocalServerPort int port) {
        this.shop = shop;
        this.settings = new GatewaySettings(settings);
        this.address = "http://localhost:" + port;
    }

    @BeforeEach
    void choose_the_look() {
        shop.open();
        settings.set(LOOK);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/",
                "/products/" + FakeShop.ALMAVIVA,
                "/products/" + FakeShop.FAILING,
                "/orders",
                "/pay/1",
                "/console",
                "/no/such/page"
            })
    void a_document_has_the_shops_name_and_icon(String path) throws Exception {
        assertThat(get(path))
                .contains(
                        "Léon &amp; Fils</title>",
                        "<link rel=\"icon\" href=\"/api/shop/pictures/logo.png\" />")
                .doesNotContain("WineMall");
    }

    @Test
    void a_link_to_the_first_page_shows_the_merchants_lines_and_picture() throws Exception {
        assertThat(get("/"))
                .contains(
                        "\"og:site_name\" content=\"Léon &amp; Fils\"",
                        "\"og:description\" content=\"부르고뉴의 작은 도멘을 소개합니다.\"",
                        "\"og:image\" content=\"" + address + "/api/shop/pictures/cellar.png\"");
    }

    @Test
    void before_the_opening_links_and_the_sitemap_reveal_no_wine() throws Exception {
        settings.set(new Opening(false));

        assertThat(get("/products/" + FakeShop.ALMAVIVA)).contains("noindex").doesNotContain("og:");
        assertThat(get("/sitemap.xml")).contains("/terms").doesNotContain("/products/");
    }

    @ParameterizedTest
    @ValueSource(strings = {"storefront", "payment"})
    void no_file_that_a_customer_downloads_names_the_software(String entryPoint) {
        var outputs =
                JsonMapper.shared()
                        .readTree(built(entryPoint + ".json"))
                        .get("outputs")
                        .propertyNames();

        assertThat(outputs)
                .isNotEmpty()
                .noneMatch(output ->
                        built("assets" + output.substring(output.lastIndexOf('/')))
                                .matches("(?is).*(winemall|와인몰).*"));
    }

    @Test
    @Tag("slow")
    @ExtendWith(Chromium.class)
    void the_pages_wear_the_look_and_stay_readable(Page page) throws IOException {
        var picture = new ClassPathResource("bottles/red.png").getContentAsByteArray();
        page.route(
                "**/api/shop/pictures/*",
                route -> route.fulfill(new Route.FulfillOptions().setBodyBytes(picture)));
        StorefrontIT.logInWithForm(page, address);

        assertThat(Accessibility.faults(page, address, List.of("/"), "en", ColorScheme.LIGHT))
                .isEmpty();
        assertThat(page).hasTitle("Wines – Léon & Fils");
        assertThat(page.locator(".logo")).hasText("Léon & Fils");
        assertThat(page.locator(".logo img")).hasAttribute("src", LOOK.logoPath());
        assertThat(page.locator(".welcome")).containsText("Since 1921.");
        assertThat(page.locator(".welcome img")).hasAttribute("src", LOOK.picturePath());
        assertThat(page.locator(".release-banner .primary"))
                .hasCSS("background-color", "rgb(255, 215, 0)");

        page.navigate(address + "/events/before");
        StorefrontIT.button(page, "Remind me").click();
        var calendar = page.locator("a[download='Léon & Fils.ics']").getAttribute("href");
        assertThat(URLDecoder.decode(calendar, UTF_8))
                .contains("SUMMARY:Léon & Fils: ")
                .doesNotContainIgnoringCase("WineMall");
    }

    private static String built(String name) {
        try {
            return new ClassPathResource("pages/" + name).getContentAsString(UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String get(String path) throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create(address + path)).header("Accept", "text/html");
        return HTTP.send(request.build(), BodyHandlers.ofString(UTF_8)).body();
    }
}
