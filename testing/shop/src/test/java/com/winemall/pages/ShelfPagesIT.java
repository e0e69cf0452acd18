package com.winemall.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.pages.StorefrontIT.button;
import static com.winemall.pages.StorefrontIT.heading;
import static com.winemall.pages.StorefrontIT.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions.IsInViewportOptions;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.web.server.LocalServerPort;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/// The shelf and a wine's page, on a phone.
@FakeShopTest
@ExtendWith(Chromium.class)
@Tag("slow")
class ShelfPagesIT {

    private static final String TITLE = "Domaine Exemple Chambolle-Musigny Les Merles 2022";
    private static final IsInViewportOptions WHOLLY = new IsInViewportOptions().setRatio(0.99);

    private final FakeShop shop;
    private final String address;

    ShelfPagesIT(FakeShop shop, @LocalServerPort int port) {
        this.shop = shop;
        this.address = "http://localhost:" + port;
    }

    /// The height is what a common phone leaves between the bars of its browser.
    @BeforeEach
    void open_the_shop(Page page) {
        shop.open();
        wine().put("title", TITLE);
        page.setViewportSize(390, 664);
    }

    @Test
    void the_first_screen_has_the_wine_its_price_and_the_button_and_asks_for_no_address(Page page) {
        shop.lengthenTitles();
        shop.stores.isEmpty = true;
        StorefrontIT.logIn(page, address);

        openWine(page);

        assertThat(page.locator(".bottle img")).isInViewport(WHOLLY);
        assertThat(page.locator("h1")).isInViewport(WHOLLY);
        assertThat(page.locator(".price").getByText("250,000 won")).isInViewport(WHOLLY);
        assertThat(button(page, "Add to basket")).isInViewport(WHOLLY);
        assertThat(page.locator("main :is(input, select)")).hasId("quantity");
    }

    @Test
    void the_count_of_a_release_is_not_printed_over_its_title_and_the_check_would_notice(
            Page page) {
        shop.releases.add("long", wine(), Duration.ofMinutes(-1));
        page.navigate(address + "/events/long");
        assertThat(heading(page, TITLE)).isVisible();
        assertThat(Accessibility.overlaps(page)).isEmpty();

        page.locator(".stock, .product header")
                .evaluateAll(
                        "all => all.forEach(it => (it.style.cssText = 'grid-area: header; align-self: start'))");

        assertThat(Accessibility.overlaps(page)).anyMatch(it -> it.contains(TITLE));
    }

    @Test
    void the_shelf_begins_with_a_featured_wine_on_the_first_screen_and_folds_its_filters(
            Page page) {
        shop.wines.get(FakeShop.SOLD_OUT).put("featured", true);

        page.navigate(address);

        var first = page.locator(".product-card").first();
        assertThat(first).containsText(Pattern.compile("Our pick.*Penfolds Grange"));
        assertThat(link(page, "Go to the release")).isInViewport(WHOLLY);
        assertThat(first.locator("img")).isInViewport(WHOLLY);
        assertThat(first.locator(".name")).isInViewport();
        assertThat(page.getByLabel("Available now")).isHidden();
        button(page, "Filters").click();
        page.getByLabel("Available now").click();
        assertThat(button(page, "Filters (1)")).isVisible();
    }

    @Test
    void only_a_scarce_wine_shows_its_count(Page page) {
        wine().put("available", 99);

        page.navigate(address);

        assertThat(page.locator(".product-card:has-text('Vin de Constance')"))
                .containsText("12 left");
        assertThat(page.locator(".product-card:has-text('Les Merles')")).not().containsText("99");
        link(page, TITLE).click();
        assertThat(page.locator(".product")).not().containsText("99");
    }

    @Test
    void sizes_and_vintages_link_to_each_other(Page page) {
        var magnum = new HashMap<>(wine());
        magnum.putAll(
                Map.of(
                        "id",
                        FakeShop.SOLD_OUT,
                        "vintage",
                        2019,
                        "bottleMl",
                        1500,
                        "price",
                        540_000));
        shop.wines.put(FakeShop.SOLD_OUT, magnum);
        openWine(page);

        link(page, "2019 · 1.5 l 540,000 won").click();
        link(page, "2020 · 750 ml 250,000 won").click();

        assertThat(page).hasURL(address + "/products/" + FakeShop.ALMAVIVA);
    }

    @Test
    void the_checkout_adds_up_the_present_prices_of_an_old_basket(Page page) {
        openWine(page);
        StorefrontIT.checkOut(page);
        assertThat(button(page, "Order for 250,000 won")).isVisible();
        page.evaluate("localStorage.basket = localStorage.basket.replace('250000', '190000')");

        page.reload();

        assertThat(button(page, "Order for 250,000 won")).isVisible();
    }

    private Map<String, Object> wine() {
        return shop.wines.get(FakeShop.ALMAVIVA);
    }

    private void openWine(Page page) {
        page.navigate(address + "/products/" + FakeShop.ALMAVIVA);
    }
}
