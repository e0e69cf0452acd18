package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.browser.Console.mainAction;
import static com.winemall.browser.Console.moreActions;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.AriaRole;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What the pages of the console show first, their menus, and their tables on a phone.
@Tag("slow")
class ConsoleLayoutIT extends ConsoleTest {

    @Test
    void a_wines_page_shows_its_price_its_sku_and_one_action_beside_the_menu() {
        var sku = unique("SKU");
        var wine = merchant.addWine(1, Map.of("sku", sku));

        openAsAdministrator("/console/stock/" + wine.id());

        assertThat(page.locator("main .facts")).containsText("39,000");
        assertThat(page.locator("main .facts")).containsText(sku);
        assertThat(page.locator("main .button:visible")).hasCount(2);
        assertThat(mainAction(page)).isVisible();
    }

    @Test
    void the_menu_closes_when_it_is_left_and_gets_the_focus_back_from_a_dialog() {
        openAsAdministrator("/console/stock/" + merchant.addWine(1).id());
        var menu = button("More actions");
        var first = moreActions(page).first();

        press(menu, "Enter");
        assertThat(first).isVisible();
        page.keyboard().press("Tab");
        assertThat(first).isFocused();
        page.keyboard().press("Escape");
        assertThat(first).isHidden();
        assertThat(menu).isFocused();

        menu.click();
        assertThat(menu).hasAttribute("aria-expanded", "true");
        page.locator("h1").click();
        assertThat(first).isHidden();

        new Keys(page).choose("Receive stock");
        assertThat(dialog()).isVisible();
        assertThat(first).isHidden();
        page.keyboard().press("Escape");
        assertThat(menu).isFocused();
    }

    @Test
    void a_phone_shows_each_cell_of_an_order_with_its_label() {
        var wine = merchant.addWine(1);
        var order = buy(shop.newShopper(), wine, 1, DELIVERY);
        page.setViewportSize(320, 640);

        openAsAdministrator("/console/orders?q=" + wine.id());

        var total = row(numberOf(order)).locator("[data-label=Total]");
        assertThat(total).containsText("39,000");
        assertThat(total.boundingBox().x + total.boundingBox().width).isLessThan(320);
        assertThat(total.evaluate("it => getComputedStyle(it, '::before').content"))
                .asString()
                .contains("Total");
        assertThat(byRole(AriaRole.COLUMNHEADER, "Total")).hasCount(1);
    }

    @Test
    void the_lists_show_the_wine_and_the_amount_of_an_order_that_was_refunded_in_full() {
        var wine = merchant.addWine(2);
        var customer = shop.newShopper();
        var order = ship(buy(customer, wine, 2, DELIVERY));
        var paid = "%,d".formatted(order.read().get("total").asLong());
        merchant.post(
                order.path() + "/refunds",
                Map.of("lines", List.of(wine.line(2)), "restock", false, "reason", "broken"));

        for (var list : List.of("orders?q=" + order.id(), "customers/" + customer.id())) {
            openAsAdministrator("/console/" + list);
            assertThat(row(titleOf(wine) + " × 2").locator("s")).containsText(paid);
        }
        logIn(customer.login());
        open("/orders");
        assertThat(page.locator(".line")).containsText(titleOf(wine));
        assertThat(page.locator(".line s")).containsText(paid);
    }
}
