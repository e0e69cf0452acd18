package com.winemall.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.web.server.LocalServerPort;

import java.util.List;
import java.util.Map;

@FakeShopTest
@ExtendWith(Chromium.class)
@Tag("slow")
class SettingsPagesIT {

    private final FakeShop shop;
    private final String address;

    SettingsPagesIT(FakeShop shop, @LocalServerPort int port) {
        this.shop = shop;
        this.address = "http://localhost:" + port;
    }

    @BeforeEach
    void open_the_shop() {
        shop.open();
        shop.role = "ADMIN";
    }

    @Test
    void an_editor_cannot_overwrite_a_colleagues_change_and_the_history_has_both(Page page) {
        StorefrontIT.logIn(page, address);
        page.navigate(address + "/console/settings/delivery");
        var delivery = section(page, "Delivery");
        delivery.getByLabel("Delivery cost").fill("4000");
        shop.settings.save(
                "Lee",
                "delivery",
                Map.of("offered", true, "cost", 2_500, "countries", List.of(), "zones", List.of()));

        click(delivery, "Save");
        assertThat(delivery.getByRole(AriaRole.ALERT)).containsText("Lee changed these settings");
        assertThat(delivery.getByLabel("Delivery cost")).hasValue("4000");
        click(delivery, "Discard my changes");
        assertThat(delivery.getByLabel("Delivery cost")).hasValue("2500");
        delivery.getByLabel("Free delivery from").fill("50000");
        delivery.getByLabel("Countries you deliver to").selectOption("KR");
        click(delivery, "Save");
        assertThat(delivery).containsText("Last changed by Kim");

        var pickup = section(page, "Pick-up");
        click(pickup, "Add a store");
        pickup.getByLabel("Name (English)").fill("Cellar door");
        pickup.getByLabel("Address (English)").fill("1 Vine Road");
        pickup.getByLabel("Opening hours (English)").fill("10-18");
        pickup.getByLabel("Offer pick-up").check();
        click(pickup, "Save");
        assertThat(pickup).containsText("Last changed by Kim");
        assertThat(shop.settings.get("pickup").at("/stores/0/name/ko").asString())
                .isEqualTo("Cellar door");

        page.navigate(address + "/console/settings");
        var region = section(page, "Country and currency");
        region.getByLabel("Days to return wine").fill("30");
        assertThat(region.getByLabel("Currency")).isDisabled();
        click(region, "Save");
        assertThat(region).containsText("Last changed by Kim");
        assertThat(shop.settings.get("region").get("currency").asString()).isEqualTo("KRW");

        page.navigate(address + "/console/settings/history");
        assertThat(page.locator("tbody tr"))
                .containsText(
                        new String[] {
                            "Days to return wine: 7 → 30",
                            "Cellar door",
                            "all countries → South Korea",
                            "Delivery cost: 0 won → 2,500 won"
                        });
    }

    @Test
    void choosing_france_proposes_its_currency_zone_vat_and_days(Page page) {
        shop.settings.regionFixed = false;
        StorefrontIT.logIn(page, address);
        page.navigate(address + "/console/settings");
        var region = section(page, "Country and currency");

        region.locator("[name=country]").selectOption("FR");
        assertThat(region.getByLabel("Days to return wine")).hasValue("14");
        click(region, "Save");

        assertThat(region).containsText("Last changed by Kim");
        assertThat(shop.settings.get("region").toString())
                .contains("FR", "EUR", "Europe/Paris", "14");
        assertThat(shop.settings.get("vat").get("percent").asInt()).isEqualTo(20);
    }

    @Test
    void zones_are_saved_with_their_postal_codes_and_their_prices_by_bottles(Page page) {
        StorefrontIT.logIn(page, address);
        page.navigate(address + "/console/settings/delivery");
        var delivery = section(page, "Delivery");

        click(delivery, "Add a zone");
        delivery.getByLabel("Name of the zone").fill("World");
        delivery.getByLabel("Delivery cost").fill("40000");
        click(delivery, "Add a zone");
        var islands = delivery.locator("fieldset").nth(1);
        islands.getByLabel("Name of the zone").fill("Islands");
        islands.getByLabel("Countries").selectOption("KR");
        islands.getByLabel("Postal codes").fill("63, 40200..40240,");
        islands.getByLabel("Up to this many bottles").fill("6");
        islands.getByLabel("Delivery cost").fill("6000");
        click(islands, "Add a price");
        islands.getByLabel("Delivery cost").nth(1).fill("9000");
        click(delivery, "Save");

        assertThat(delivery).containsText("Last changed by Kim");
        assertThat(islands.getByLabel("Postal codes")).hasValue("63, 40200..40240");
        page.navigate(address + "/console/settings/history");
        assertThat(page.locator("tbody tr"))
                .containsText(
                        "World (all other countries; 40,000 won), Islands (South Korea, 63, 40200..40240; 6,000 won for up to 6 bottles; 9,000 won)");
    }

    private static Locator section(Page page, String name) {
        return page.getByRole(
                AriaRole.REGION, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    private static void click(Locator section, String button) {
        section.getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName(button)).click();
    }
}
