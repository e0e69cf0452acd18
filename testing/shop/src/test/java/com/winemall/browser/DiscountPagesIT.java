package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.browser.Console.openAction;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.ColorScheme;
import com.winemall.shop.Wine;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Automatic discounts, mixed cases and limited codes, from the console to the order.
///
/// All tests share one shop, so each rule applies only to its test's wines.
@Tag("slow")
class DiscountPagesIT extends ConsoleTest {

    private final String rule = unique("Three for less");
    private final String mixedCase = unique("Discovery");
    private final String code = unique("WHITE").toUpperCase(Locale.ROOT);

    private Wine red;
    private Wine white;

    @BeforeEach
    void add_two_wines() {
        red = merchant.addWine(20, Map.of("price", 100_000));
        white = merchant.addWine(20, Map.of("price", 50_000, "type", "WHITE"));
        logIn(merchant.login());
    }

    @Test
    void a_shopper_buys_with_a_rule_a_mixed_case_and_a_limited_code() {
        createRule();
        createCase();
        createCode();
        assertAccessible("/console/discount-rules", "/console/mixed-cases");
        logIn();

        open("/products/" + red.id());
        assertThat(page.getByText(rule)).containsText("3 bottles for 240,000 won");
        checkOut();
        assertThat(page.getByText("Add 2 bottles to save 20%")).isVisible();
        page.locator("#quantity-" + red.id()).fill("3");
        assertThat(saving(rule)).containsText("60,000");
        page.getByLabel("Promo code").fill(code);
        button("Apply").click();
        assertThat(page.getByText("This code only applies to selected wines")).isVisible();

        var search = "/?q=" + mixedCase;
        open(search);
        assertThat(page.locator(".case-card")).containsText("130,000 won");
        checkOut();
        assertThat(link("Basket (4)")).isVisible();
        assertThat(saving(mixedCase)).containsText("20,000");
        assertThat(page.locator(".case-line .case-price"))
                .hasText(Pattern.compile("^150,000 won.*130,000 won after the case saving"));
        assertThat(page.locator(".sum > div").first()).containsText("450,000");
        assertAccessible(search, "/basket");
        page.getByLabel("Promo code").fill(code);
        button("Apply").click();
        assertThat(page.getByText("Code applied.")).isVisible();
        page.locator("[name=place][value='" + PICKUP.get("storeId") + "']").check();
        page.getByLabel("old enough to buy alcohol").check();
        button("Order and pay 365,000 won").click();
        assertThat(heading("Test payment")).isVisible();
        button("Pay").click();

        assertThat(heading("Thank you! Your order is confirmed")).isVisible();
        assertThat(page.locator("aside .line")).containsText(new String[] {"150,000", "300,000"});
        assertThat(page.locator(".ordered-case")).containsText(mixedCase);
        assertThat(page.locator(".ordered-case li > a"))
                .containsText(new String[] {"1 × ", "1 × "});
        assertThat(saving(rule)).containsText("60,000");
        assertThat(page.locator(".sum > div:has-text('Promo code') dd"))
                .hasText(Pattern.compile("−\\D*5,000"));
        assertThat(link("Basket")).isHidden();
        saveScreenshot("order-with-case");

        var id = idInAddress();
        openAsAdministrator("/console/orders/" + id);
        assertThat(saving(rule)).containsText("60,000");
        assertThat(saving(mixedCase)).containsText("20,000");
        assertThat(row(mixedCase).first()).containsText("150,000");
        open("/console/packing/slips?order=" + id);
        assertThat(page.locator(".slip tbody th"))
                .hasText(new String[] {"Mixed case: 1 × " + mixedCase, "Other items"});
        assertThat(page.locator(".slip td b")).hasText(new String[] {"1", "1", "3"});
    }

    @Test
    void a_mixed_case_is_removed_and_ordered_again_as_one_item() {
        createCase();
        logIn();
        open("/?q=" + mixedCase);
        checkOut();
        page.locator(".case-line input").fill("2");
        page.locator("[name=place][value='" + PICKUP.get("storeId") + "']").check();
        page.getByLabel("old enough to buy alcohol").check();
        button("Order and pay 260,000 won").click();
        assertThat(heading("Test payment")).isVisible();
        button("Pay").click();
        assertThat(heading("Thank you! Your order is confirmed")).isVisible();
        var id = idInAddress();

        button("Remove case").click();
        assertThat(dialog()).containsText("We will refund 130,000 won");
        assertThat(dialog().locator(".warning")).hasCount(0);
        button(dialog(), "Remove case").click();
        assertThat(page.locator(".ordered-case")).containsText("1 case refunded");
        assertThat(page.locator(".ordered-case")).containsText("2 cases, 130,000 won each");
        saveScreenshot("order-with-refunded-case");
        assertAccessible("/orders/" + id);

        merchant.post(
                "/api/orders/" + id + "/cancellation",
                Map.of("message", "Corked.", "reason", "Corked"));
        open("/orders/" + id);
        button("Order again").click();
        assertThat(page.locator(".lines > li")).containsText(new String[] {mixedCase});
        assertThat(button("Order and pay 260,000 won")).isVisible();
    }

    @Test
    void the_button_of_a_phone_order_has_the_discounted_total() {
        createRule();
        open("/console/customers/" + shop.newShopper().id());
        page.getByLabel("Find a wine").fill(titleOf(red));
        button(titleOf(red)).click();

        page.getByLabel(titleOf(red)).fill("3");

        assertThat(button("Place order for 240,000 won")).isVisible();
        assertThat(saving(rule)).containsText("60,000");
        saveScreenshot("phone-order-quote");
        page.getByLabel("Promo code").fill("NO-SUCH-CODE");
        assertThat(page.getByText("This promo code does not exist.")).isVisible();
    }

    @Test
    void staff_edit_and_end_what_they_have_created() {
        createRule();
        edit(rule, "percent", "25");
        assertThat(row(rule)).containsText("25%");
        assertThat(row(rule)).containsText("1 wine");
        button(row(rule), "Delete").click();
        confirm();
        page.reload();
        assertThat(heading("All discounts")).isVisible();
        assertThat(merchant.read("/api/discount-rules").toString()).doesNotContain(rule);

        createCase();
        edit(mixedCase, "price", "120000");
        assertThat(row(mixedCase)).containsText("120,000 won");
        button(row(mixedCase), "Archive").click();
        confirm();
        assertThat(row(mixedCase)).containsText("Archived");

        createCode();
        edit(code, "usesMax", "7");
        assertThat(row(code)).containsText("0 / 7");
    }

    /// Creates 20 % off three bottles of the red wine.
    private void createRule() {
        open("/console/discount-rules");
        var form = openAction(page, "New automatic discount");
        form.locator("[name='name.en']").fill(rule);
        form.locator("[name=percent]").fill("20");
        form.locator("[name=minimumBottles]").fill("1");
        button(form, "Create discount").click();
        assertThat(form).containsText("use “Change prices” in Wines");
        form.locator("[name=minimumBottles]").fill("3");
        form.getByText("Selected wines", new Locator.GetByTextOptions().setExact(true)).click();
        choose(red);
        var path = "/api/discount-rules/" + create(form, "Create discount", "/api/discount-rules");
        merchant.afterTest(() -> merchant.login().delete(path).expect(204, 404));
    }

    /// Creates a case of one bottle of each wine, which saves 20,000 won.
    private void createCase() {
        open("/console/mixed-cases");
        var form = openAction(page, "New mixed case");
        form.locator("[name='name.en']").fill(mixedCase);
        choose(red);
        button(form, "Add another wine").click();
        assertThat(form.locator("select[name=productId]")).hasCount(2);
        choose(white);
        form.locator("[name=price]").fill("130000");
        var path = "/api/mixed-cases/" + create(form, "Create case", "/api/mixed-cases/all");
        var archived =
                Map.of(
                        "name",
                        Map.of("en", mixedCase),
                        "price",
                        130_000,
                        "parts",
                        List.of(red.line(1), white.line(1)),
                        "archived",
                        true);
        merchant.afterTest(() -> merchant.login().put(path, archived).expect(200));
    }

    /// Creates a code for 5,000 won off the white wine.
    private void createCode() {
        open("/console/discount-codes");
        var form = openAction(page, "New discount code");
        form.locator("[name=code]").fill(code);
        form.locator("[name=value]").fill("5000");
        form.locator("[name=usesPerCustomer]").clear();
        form.getByText("Selected wines", new Locator.GetByTextOptions().setExact(true)).click();
        choose(white);
        var path = "/api/discount-codes/" + create(form, "Create code", "/api/discount-codes");
        merchant.afterTest(() -> merchant.post(path + "/close", Map.of()));
    }

    /// Submits a form, and returns the ID of what it has created.
    ///
    /// @param list the path that lists it first
    private String create(Locator form, String label, String list) {
        assertThat(send(button(form, label)).status()).isEqualTo(201);
        return merchant.read(list).at("/content/0").get("id").asString();
    }

    private void edit(String name, String field, String value) {
        button(row(name), "Edit").click();
        dialog().locator("[name=" + field + "]").fill(value);
        button(dialog(), "Save").click();
        assertThat(dialog()).isHidden();
    }

    private Locator saving(String name) {
        return page.locator(".saving").filter(new Locator.FilterOptions().setHasText(name));
    }

    private void assertAccessible(String... paths) {
        assertThat(Accessibility.violations(page, address, List.of(paths), "en", ColorScheme.LIGHT))
                .isEmpty();
        page.setViewportSize(1280, 800);
    }
}
