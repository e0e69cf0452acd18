package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The pages of a shop whose merchant has chosen its languages. The browser's language is English.
@Tag("slow")
class LanguagePagesIT extends ShoppingTest {

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @BeforeEach
    void offer_french_and_english() {
        offer("fr", "en");
    }

    @ParameterizedTest
    @CsvSource({
        "/, , fr, Vins",
        "/, *, fr, Vins",
        "/, fr-CH, fr, Vins",
        "/, ko, en, Vins",
        "/?lang=en, fr, en, Wines",
        "/?lang=ko, , fr, Vins"
    })
    void a_document_is_in_an_offered_language_and_links_to_the_others(
            String path, @Nullable String ofBrowser, String language, String title)
            throws Exception {
        var request = HttpRequest.newBuilder(URI.create(address + path));
        if (ofBrowser != null) {
            request.header("Accept-Language", ofBrowser);
        }

        assertThat(HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString()).body())
                .contains(
                        "<html lang=\"" + language + "\"", "/assets/" + language, "<title>" + title)
                .contains(
                        "hreflang=\"x-default\" href=\"" + address + "/\"",
                        "hreflang=\"fr\" href=\"" + address + "/?lang=fr\"",
                        "hreflang=\"en\"")
                .doesNotContainPattern("\"ko\"|\\p{IsHangul}");
    }

    @Test
    void the_header_offers_only_the_shops_other_languages() {
        open("/?lang=fr");
        assertThat(page.locator(".header")).containsText("Se connecter");
        page.locator(".header [lang]").click();
        assertThat(page.locator(".header [lang]")).hasText("Français");

        offer("fr");
        open("/");

        assertThat(page.locator(".header")).containsText("Se connecter");
        assertThat(page.locator(".header [lang], [hreflang]")).hasCount(0);
    }

    @Test
    void the_console_speaks_french() {
        openAsAdministrator("/console/audit");

        page.locator(".header [lang=fr]").click();

        assertThat(page.locator("html")).hasAttribute("lang", "fr");
        assertThat(page.locator(".header")).containsText("Déconnexion");
        assertThat(page.locator(".header [lang]")).hasText("English");
    }

    @Test
    void the_merchant_chooses_the_languages_and_gets_fields_only_for_them() {
        openAsAdministrator("/console/settings");
        assertThat(page.locator("[name^='intro.']")).hasCount(2);

        page.getByLabel("Also offer English").uncheck();

        page.locator("form:has([name=main]) button").click();

        assertThat(page.locator("[name^='intro.']")).hasCount(1);
        assertThat(page.getByLabel("Message de la page d’accueil (français)")).isVisible();
        assertThat(merchant.read("/api/settings").at("/settings/languages").toString())
                .isEqualTo("{\"offered\":[\"fr\"]}");
    }

    private void offer(String... languages) {
        merchant.changeSettings("languages", it -> it.set("offered", json(languages)));
        shop.caches().refreshGateway();
    }
}
