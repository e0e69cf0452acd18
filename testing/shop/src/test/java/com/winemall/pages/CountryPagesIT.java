package com.winemall.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import com.winemall.settings.AdultsOnly;
import com.winemall.settings.AgeRule;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.ShopRegion;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.web.server.LocalServerPort;

import java.time.ZoneId;
import java.util.Currency;
import java.util.Map;

/// What customers see of the rules of the shop's country.
@FakeShopTest
@ExtendWith(Chromium.class)
@Tag("slow")
class CountryPagesIT {

    private final FakeShop shop;
    private final String address;
    @AutoClose private final GatewaySettings settings;

    CountryPagesIT(FakeShop shop, CurrentSettings settings, @LocalServerPort int port) {
        this.shop = shop;
        this.settings = new GatewaySettings(settings);
        this.address = "http://localhost:" + port;
    }

    @BeforeEach
    void open_the_shop() {
        shop.open();
    }

    @Test
    void a_wine_in_france_has_its_price_per_litre_and_its_food_facts(Page page) {
        settings.set(
                new ShopRegion("FR", ZoneId.of("Europe/Paris"), Currency.getInstance("EUR"), 14));
        shop.wines
                .get(FakeShop.ALMAVIVA)
                .putAll(Map.of("price", 1099, "allergens", "Contains sulphites", "energyKj", 318));

        page.navigate(address + "/products/" + FakeShop.ALMAVIVA);

        assertThat(page.getByText("€14.65/l")).isVisible();
        assertThat(page.getByText("Contains sulphites")).isVisible();
        assertThat(page.getByText("Energy: 318 kJ")).isVisible();
    }

    @Test
    void a_buyer_whom_an_agency_has_checked_is_not_asked_again(Page page) {
        settings.set(new AgeRule(AdultsOnly.ORDER));
        StorefrontIT.logIn(page, address);

        page.navigate(address + "/orders/" + FakeShop.UNPAID);

        assertThat(StorefrontIT.button(page, "Pay 450,000 won")).isVisible();
        assertThat(page.getByLabel("old enough to buy alcohol")).hasCount(0);
    }
}
