package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.shop.Wine;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Changing the prices of many wines in the console.
@Tag("slow")
class PriceChangePagesIT extends ConsoleTest {

    private final String producer = unique("Maison");

    @Test
    void prices_are_previewed_applied_and_undone_without_overwriting_other_changes() {
        var plain = add("Merlot", 39_000, 1);
        var early = add("Syrah", 20_000, 1);
        var late = add("Gamay", 10_000, 1);
        openTheForm();
        field("Percentage (%)").fill("3.3");
        button("Preview prices").click();
        assertThat(heading("Increase by 3.3%")).isVisible();
        assertThat(row("Merlot")).containsText("40,300 won");
        assertThat(prices(plain, early, late)).containsExactly(39_000L, 20_000L, 10_000L);

        setPrice(early, 25_000);
        button("Apply new prices").click();
        button("Change 3 prices").click();

        assertThat(page.locator("main .notice.success"))
                .hasText("2 prices were changed. 1 wine is skipped and listed first.");
        assertThat(row("Syrah")).containsText("after the preview. It now costs 25,000 won.");
        assertThat(prices(plain, early, late)).containsExactly(40_300L, 25_000L, 10_300L);

        setPrice(late, 12_000);
        open("/console/price-changes");
        link("Increase by 3.3%").first().click();
        button("Undo price change").click();
        button("Restore old prices").click();

        assertThat(page.locator("main .notice.success"))
                .hasText(
                        "1 price was restored. 1 wine had been changed since, and is listed first.");
        assertThat(page.locator("tbody tr").first()).containsText("It now costs 12,000 won.");
        assertThat(prices(plain, early, late)).containsExactly(39_000L, 25_000L, 12_000L);
    }

    @Test
    void an_amount_counts_for_each_bottle_of_a_case_and_never_makes_a_wine_free() {
        add("Merlot", 120_000, 6);
        add("Gamay", 2_050, 1);
        openTheForm();

        page.locator("[name=how]").selectOption("lowerAmount");
        field("Amount (KRW)").fill("2050");
        button("Preview prices").click();

        assertThat(heading("Decrease by 2,050 won per bottle")).isVisible();
        assertThat(row("Merlot")).containsText("107,700 won");
        assertThat(row("Gamay")).containsText("the price would be zero or less");
    }

    private void openTheForm() {
        openAsAdministrator("/console/stock?producer=" + producer);
        button("Select all on this page").click();
        button("Change prices").click();
    }

    private Wine add(String name, int price, int packSize) {
        return merchant.addWine(
                1,
                Map.of("producer", producer, "name", name, "price", price, "packSize", packSize));
    }

    private void setPrice(Wine wine, int price) {
        merchant.login().patch(wine.path(), Map.of("price", price)).expect(200);
    }

    private List<Long> prices(Wine... wines) {
        return Stream.of(wines).map(it -> merchant.read(it.path()).get("price").asLong()).toList();
    }
}
