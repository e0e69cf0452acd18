package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.shop.Merchant.with;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.assertions.LocatorAssertions.IsInViewportOptions;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The shelf and a wine's page, on a phone.
@Tag("slow")
class ShelfPagesIT extends ShoppingTest {

    private static final String TITLE = "Domaine Exemple Chambolle-Musigny Les Merles 2022";
    private static final Map<String, ?> MERLES =
            Map.of("name", "Chambolle-Musigny Les Merles", "vintage", 2022);
    private static final IsInViewportOptions WHOLLY = new IsInViewportOptions().setRatio(0.99);

    /// The height is what a common phone leaves between the bars of its browser.
    @BeforeEach
    void take_a_phone() {
        page.setViewportSize(390, 664);
    }

    @Test
    void the_first_screen_has_the_wine_its_price_and_the_button_and_asks_for_no_address() {
        closeTheStores();
        logIn();

        open(addWine(7, LONG_TITLE));

        assertThat(page.locator(".bottle img")).isInViewport(WHOLLY);
        assertThat(page.locator("h1")).isInViewport(WHOLLY);
        assertThat(page.locator(".price").getByText("250,000 won")).isInViewport(WHOLLY);
        assertThat(button("Add to basket")).isInViewport(WHOLLY);
        assertThat(page.locator("main :is(input, select)")).hasId("quantity");
    }

    @Test
    void the_count_of_a_release_is_not_printed_over_its_title_and_the_check_would_notice() {
        open(merchant.openSale(addWine(60, MERLES), 60, Map.of()));
        assertThat(heading(TITLE)).isVisible();
        assertThat(Accessibility.overlaps(page)).isEmpty();

        page.locator(".stock, .product header")
                .evaluateAll(
                        "all => all.forEach(it => (it.style.cssText = 'grid-area: header; align-self: start'))");

        assertThat(Accessibility.overlaps(page)).anyMatch(it -> it.contains(TITLE));
    }

    @Test
    void the_shelf_begins_with_a_featured_wine_on_the_first_screen_and_folds_its_filters() {
        // Each further sale takes a line above the wines, so the page gets only this one.
        var sales = Map.of("content", List.of(merchant.read(openRelease(Map.of()).path())));
        page.route("**/api/sales?*", route -> respond(route, sales));

        open("/");

        var first = page.locator(".product-card").first();
        assertThat(first).containsText(Pattern.compile("Our pick.*(Vogüé|Leflaive)"));
        var types = page.locator(".types .chip");
        assertThat(types).hasCount(7);
        types.all().forEach(type -> assertThat(type).isInViewport(WHOLLY));
        assertThat(link("View release")).isInViewport(WHOLLY);
        assertThat(first.locator("img")).isInViewport(WHOLLY);
        assertThat(first.locator(".name")).isInViewport();
        assertThat(page.getByLabel("Available now")).isHidden();
        button("Filters").click();
        page.getByLabel("Available now").click();
        assertThat(button("Filters (1)")).isVisible();
    }

    @Test
    void the_french_header_has_two_lines() {
        merchant.changeSettings(
                "languages", it -> it.putArray("offered").add("ko").add("en").add("fr"));
        open("/login?lang=fr");
        var logo = page.locator(".header .logo").boundingBox();
        var login = page.locator(".header").getByText("Se connecter").boundingBox();

        assertThat(login.y).isLessThan(logo.y + logo.height);
    }

    @Test
    void the_quantity_of_a_release_stands_above_its_button() {
        logIn();
        open(openRelease(Map.of("perCustomer", 3)));

        assertThat(page.locator("#quantity").boundingBox().y)
                .isLessThan(button("Order one bottle").boundingBox().y);
    }

    @Test
    void only_a_scarce_wine_shows_its_count() {
        addWine(12, Map.of("name", "Les Rares", "featured", true));
        addWine(99, with(MERLES, Map.of("featured", true)));

        open("/");

        assertThat(page.locator(".product-card:has-text('Les Rares')")).containsText("12 left");
        assertThat(page.locator(".product-card:has-text('Les Merles')")).not().containsText("99");
        link(TITLE).click();
        assertThat(page.locator("h1")).hasText(TITLE);
        assertThat(page.locator(".product")).not().containsText("99");
    }

    @Test
    void sizes_and_vintages_link_to_each_other() {
        var bottle = addWine(7, MERLES);
        addWine(7, with(MERLES, Map.of("vintage", 2019, "bottleMl", 1500, "price", 540_000)));
        open(bottle);

        link("2019 · 1.5 l 540,000 won").click();
        link("2022 · 750 ml 250,000 won").click();

        assertThat(page).hasURL(address + pageOf(bottle));
    }

    @Test
    void the_checkout_adds_up_the_present_prices_of_an_old_basket() {
        open(addWine(7));
        checkOut();
        assertThat(button("Order and pay 250,000 won")).isVisible();
        page.evaluate("localStorage.basket = localStorage.basket.replace('250000', '190000')");

        page.reload();

        assertThat(button("Order and pay 250,000 won")).isVisible();
    }
}
