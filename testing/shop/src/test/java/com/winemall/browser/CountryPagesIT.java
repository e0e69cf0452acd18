package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What customers see of the rules of the shop's country.
@Tag("slow")
class CountryPagesIT extends ShoppingTest {

    @Test
    void a_wine_in_france_has_its_price_per_litre_and_its_food_facts() {
        merchant.changeSettings("region", it -> it.put("country", "FR").put("withdrawalDays", 14));
        var wine =
                addWine(
                        7,
                        Map.of("price", 1099, "allergens", "Contains sulphites", "energyKj", 318));
        changeDocument(pageOf(wine), document -> inCurrency("EUR", document));

        open(wine);

        assertThat(page.getByText("€14.65/l")).isVisible();
        assertThat(page.getByText("Contains sulphites")).isVisible();
        assertThat(page.getByText("Energy: 318 kJ")).isVisible();
    }

    @Test
    void a_buyer_whom_an_agency_has_checked_is_not_asked_again() {
        merchant.changeAccess("age", age -> age.put("adultCheck", "ORDER"));
        // The customers of the tests have passed that check.
        var order = unpaidOrder(logIn());

        open(order);

        assertThat(button("Pay 450,000 won")).isVisible();
        assertThat(page.getByLabel("old enough to buy alcohol")).hasCount(0);
    }
}
