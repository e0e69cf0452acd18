package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.shop.Merchant.with;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ViewportSize;
import com.winemall.local.wines.SampleWine;
import com.winemall.shop.Sale;
import com.winemall.shop.Wine;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// The first page, a wine's page and a release's page, as a newcomer sees them in a new mall, and
/// with the smallest and the largest data that a merchant enters.
@Tag("slow")
class NewMallIT extends ShoppingTest {

    private static final int SAMPLE_BOTTLES = 6;
    private static final List<ViewportSize> SCREENS =
            List.of(new ViewportSize(1280, 800), new ViewportSize(390, 844));

    /// A tally's bottle is drawn 13 wide and 36 high.
    private static final double WIDTH_PER_HEIGHT_MAX = 13.0 / 36;

    /// The width of a bottle in each tally of bottles, divided by its height.
    private static final String SHAPES =
            """
            () => [...document.querySelectorAll(".tally:not(.ticks)")].map((tally) => {
              const { maskSize, blockSize } = getComputedStyle(tally);
              return parseFloat(maskSize) / parseFloat(blockSize);
            })
            """;

    /// [Accessibility] stores the language, for which it needs a document of the shop.
    @BeforeEach
    void enter_the_shop() {
        open("/robots.txt");
    }

    @Test
    @Tag("smoke")
    void the_first_page_of_a_new_mall_shows_its_wines_and_the_six_bottles_of_its_release() {
        sampleRelease();

        check("/", 1);

        assertThat(heading("Sassicaia 2019").first()).isVisible();
        assertThat(page.locator(".release-banner .number")).containsText("6");
        // The shelf also has the gift box.
        assertThat(heading((SampleWine.all().size() + 1) + " wines")).isVisible();
    }

    @Test
    void a_new_mall_has_pages_for_its_release_and_for_the_wine_of_that_release() {
        var release = sampleRelease();

        check(pageOf(sampleWine("sassicaia")), 0);
        assertThat(page.locator("h1")).hasText("Tenuta San Guido Sassicaia 2019");

        check(pageOf(release), 1);
        assertThat(page.locator(".stock b")).hasText("6");
    }

    @Test
    void a_wine_and_a_release_have_one_bottle() {
        checkWineAndRelease(1, Map.of(), 1);
    }

    /// A release with more bottles has no tally.
    @Test
    void a_wine_and_a_release_have_150_bottles() {
        checkWineAndRelease(150, Map.of(), 1);
    }

    @Test
    void a_wine_and_a_release_have_thousands_of_bottles_and_a_very_long_name() {
        checkWineAndRelease(12_000, LONG_TITLE, 0);
    }

    @Test
    void a_shop_has_no_wines() {
        var nothing =
                Map.of(
                        "content",
                        List.of(),
                        "page",
                        Map.of("number", 0, "size", 24, "totalElements", 0, "totalPages", 0));
        // Other tests need the sample wines, so only this browser loses them.
        page.route("**/api/products?*", route -> respond(route, nothing));
        page.route("**/api/sales?*", route -> respond(route, nothing));

        check("/", 0);

        assertThat(page.locator("h1")).hasText("0 wines");
        assertThat(page.getByText("No wines match your search")).isHidden();
    }

    /// The wine has this many bottles on the shelf, and as many again in the release.
    private void checkWineAndRelease(int bottles, Map<String, ?> fields, int tallies) {
        var wine = addWine(2 * bottles, with(fields, Map.of("featured", true)));
        // The banner has the release that ends first.
        var end = shop.now().plus(Duration.ofMinutes(10));
        var release = merchant.openSale(wine, bottles, Map.of("endsAt", end));

        check("/", tallies);
        assertThat(page.locator(".release-banner")).containsText(titleOf(wine));
        check(pageOf(wine), 0);
        assertThat(button("Add to basket")).isVisible();
        check(pageOf(release), tallies);
        assertThat(page.locator(".stock b")).hasText("%,d".formatted(bottles));
    }

    /// @param wideTallies how many tallies of the page spread over their panel
    private void check(String path, int wideTallies) {
        shop.caches().refreshGateway();
        assertThat(Accessibility.violations(page, address, List.of(path), "en", ColorScheme.LIGHT))
                .isEmpty();
        assertThat(page.locator(".tally.wide")).hasCount(wideTallies);
        for (var screen : SCREENS) {
            page.setViewportSize(screen.width, screen.height);
            assertThat((List<?>) page.evaluate(SHAPES))
                    .as("width per height of the bottles on %s, %d pixels wide", path, screen.width)
                    .map(shape -> ((Number) shape).doubleValue())
                    .allMatch(shape -> shape > 0 && shape <= WIDTH_PER_HEIGHT_MAX);
        }
    }

    /// Returns the release of a new mall. It is planned again if other tests have moved the clock
    /// beyond its end.
    private Sale sampleRelease() {
        var wine = sampleWine("sassicaia");
        return merchant.read("/api/sales?current=true")
                .get("content")
                .valueStream()
                .filter(release -> isOpenFor(wine, release))
                .map(NewMallIT::saleOf)
                .findFirst()
                .orElseGet(
                        () -> merchant.openSale(wine, SAMPLE_BOTTLES, Map.of("hasWaitlist", true)));
    }

    private static boolean isOpenFor(Wine wine, JsonNode release) {
        return release.path("productId").asString("").equals(wine.id())
                && !release.get("status").asString().equals("CLOSED");
    }

    private static Sale saleOf(JsonNode release) {
        return new Sale(
                release.get("id").asString(),
                Instant.parse(release.get("startsAt").asString()),
                Instant.parse(release.get("endsAt").asString()));
    }
}
