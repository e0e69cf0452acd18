package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.browser.Console.action;
import static com.winemall.browser.Console.openAction;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import com.winemall.shop.Sale;
import com.winemall.shop.Shopper;
import com.winemall.shop.Stock;
import com.winemall.shop.Wine;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Allocations in a real browser, for the customer and for the merchant.
@Tag("slow")
class AllocationPagesIT extends ShoppingTest {

    private static final ZoneId SEOUL = ZoneId.of("Asia/Seoul");

    private Shopper customer;
    private Wine wine;
    private Sale allocation;
    private String console;

    /// All six bottles of a wine are in an allocation, for less than their list price.
    @BeforeEach
    void open_an_allocation() {
        customer = shop.newShopper();
        wine = addWine(6, Map.of("price", 300_000, "featured", true));
        var end =
                LocalDate.ofInstant(shop.now(), SEOUL)
                        .plusDays(3)
                        .atTime(18, 0)
                        .atZone(SEOUL)
                        .toInstant();
        allocation =
                merchant.openSale(
                        wine,
                        6,
                        Map.of(
                                "kind",
                                "ALLOCATION",
                                "name",
                                "Spring",
                                "price",
                                250_000,
                                "endsAt",
                                end));
        console = "/console/allocations/" + allocation.id();
    }

    @Test
    void a_customer_sees_the_share_on_the_first_page_declines_and_then_takes_a_part() {
        offer(3, customer);
        logIn(customer.login());
        open("/");
        var end =
                DateTimeFormatter.ofPattern("EEEE d MMMM, HH:mm", Locale.UK)
                        .format(allocation.endsAt().atZone(SEOUL));
        assertThat(heading("3 bottles are yours until " + end)).isVisible();

        button("Decline offer").click();
        assertThat(page.getByText("You can change your mind")).isVisible();
        button("Decrease quantity").click();
        button("Order 2 bottles for 500,000 won").click();

        var order = shownOrder(customer).awaitStatus("NOTPAYED");
        assertThat(order.total()).isEqualTo(500_000);
        assertThat(shares().at("/0/taken").asInt()).isEqualTo(2);
    }

    @Test
    void a_wine_whose_bottles_are_all_in_a_sale_leads_to_that_sale_with_its_price() {

        offer(3, customer);
        var other = addWine(6, Map.of("featured", true));
        var release =
                merchant.planSale(
                        other, 6, shop.now().plus(Duration.ofHours(54)), Map.of("price", 777_000));
        merchant.awaitStock(other, Stock.available(0).andHeld(6));
        var leadsToRelease = ":has([href='" + pageOf(release) + "'])";
        logIn(customer.login());
        open("/");
        var card = page.locator(".product-card:has([href='" + pageOf(wine) + "'])");

        assertThat(card).containsText(Pattern.compile("3 reserved for you.*250,000 won"));
        assertThat(page.locator(".product-card" + leadsToRelease)).containsText("777,000 won");

        card.getByRole(AriaRole.LINK).click();
        assertThat(page.locator(".product").getByText("Order 3 bottles for 750,000 won"))
                .isVisible();
        assertThat(page.getByText("Sold out")).hasCount(0);

        open(other);
        assertThat(page.locator(".buy-box" + leadsToRelease)).containsText("777,000 won");
        assertThat(page.locator("[name=whenOutOfStock]")).hasCount(0);
    }

    @Test
    void a_merchant_pastes_a_list_sees_what_is_wrong_and_sends_the_offers() {
        var kim = customer.login().email();
        var lee = shop.newShopper().login().email();
        var park = unique("park") + "@example.test";
        var group =
                merchant.post("/api/customer-groups", Map.of("name", unique("Regulars")))
                        .get("id")
                        .asString();
        merchant.afterTest(
                () -> merchant.login().delete("/api/customer-groups/" + group).expect(204));
        merchant.login()
                .post(
                        "/api/customer-groups/" + group + "/members",
                        Map.of("add", List.of(customer.id())))
                .expect(204);
        openAsAdministrator(console);
        var list = page.getByLabel("Paste from your spreadsheet");

        list.fill(kim + "\t4\n" + lee + "\t3");
        assertThat(page.getByText("That is 1 unit too many")).isVisible();
        assertThat(button("Save and send offers")).isHidden();
        openAction(page, "Use a group").locator("select").selectOption(group);
        button("Fill list").click();
        assertThat(list).hasValue(kim + "\t1");
        var file = (kim + ",3\n" + lee + ",2\n" + park + ",1").getBytes(UTF_8);
        page.getByLabel("Or upload a file")
                .setInputFiles(new FilePayload("list.csv", "text/csv", file));
        button("Use this list").click();
        assertThat(page.getByText("No account")).isVisible();
        assertThat(page.getByText("1 row will be skipped")).isVisible();
        button("Create accounts for 1 customer").click();
        assertThat(page.getByText("3 customers, 6 of 6 units")).isVisible();
        button("Save and send offers").click();

        assertThat(page.getByLabel("Customer shares")).containsText(lee);
        assertThat(shares().values())
                .map(it -> it.get("email").asString() + " " + it.get("quantity"))
                .containsExactlyInAnyOrder(kim + " 3", lee + " 2", park + " 1");
    }

    /// The shop gets the whole list, but only the browser takes its addresses for those of users:
    /// 5,000 accounts and their emails would slow down all other tests.
    @Test
    void the_longest_list_is_saved() {
        offer(0, customer);
        var share = shares().get(0);
        var emails =
                IntStream.range(0, 5_000)
                        .mapToObj("a.customer.with.number.%d@example.com"::formatted)
                        .toList();
        var list = emails.stream().map(email -> email + ",0").collect(Collectors.joining("\n"));
        page.route(
                "**/allocations/preview",
                route ->
                        changeResponse(
                                route,
                                preview ->
                                        preview.get("rows")
                                                .forEach(row ->
                                                        ((ObjectNode) row).remove("error"))));
        openAsAdministrator(console);
        button("Edit list").click();
        page.getByLabel("Or upload a file")
                .setInputFiles(new FilePayload("list.csv", "text/csv", list.getBytes(UTF_8)));
        button("Use this list").click();
        assertThat(page.getByText("5,000 customers")).isVisible();
        var saved =
                emails.stream()
                        .map(email ->
                                ((ObjectNode) share.deepCopy())
                                        .put("email", email)
                                        .put("customerId", UUID.randomUUID().toString()))
                        .toList();
        page.route(
                "**" + allocation.path() + "/allocations",
                route -> {
                    if (route.request().method().equals("PUT")) {
                        // A list that is too large would be rejected before its rows are read.
                        assertThat(forward(route).text()).contains("\"row\":1,");
                    }
                    respond(route, saved);
                });

        button("Save and send offers").click();

        assertThat(page.locator(".shares tbody tr")).hasCount(5_000);
    }

    @Test
    void an_allocation_that_was_made_by_mistake_is_deleted() {

        openAsAdministrator(console);

        action(page, "Delete").click();
        assertThat(page.getByText("are notified that it is withdrawn")).isVisible();
        page.locator("dialog[open] .danger").click();

        assertThat(page.locator("main .notice")).hasText("“Spring” was deleted.");
        merchant.login().get(allocation.path()).expect(404);
    }

    @Test
    void an_allocation_is_cancelled_and_its_customer_reads_the_merchants_words() {

        var buyer = shop.newShopper();
        offer(3, customer, buyer);
        var order = buyer.orderOf(buyer.enter(allocation)).awaitStatus("NOTPAYED");
        openAsAdministrator(console);

        action(page, "Cancel sale").click();
        assertThat(heading("Cancel the allocation?")).isVisible();
        page.getByLabel("Message to customers").fill("Corked.");
        page.locator("dialog[open] .danger").click();

        assertThat(page.getByText("1 order cancelled, 2 customers notified.")).isVisible();
        assertThat(Console.moreActions(page).getByText("Cancel sale")).hasCount(0);
        order.awaitStatus("CANCELLED");

        logIn(customer.login());
        open("/allocations");

        assertThat(heading("This offer has been cancelled")).isVisible();
        assertThat(page.locator(".allocation .notice")).hasText("Corked.");
        assertThat(page.locator(".allocation button")).hasCount(0);
    }

    @Test
    void a_list_is_suggested_with_its_rule_and_a_bottle_is_granted_manually() {

        customer.buy(addWine(1), 1);
        openAsAdministrator(console);

        action(page, "Or use purchase history").click();
        assertThat(page.getByText("in proportion to what each customer has spent")).isVisible();
        button("Suggest a list").click();
        assertThat(page.getByText(Pattern.compile("\\d customers?, 6 of 6 units"))).isVisible();
        var form = openAction(page, "Assign bottles manually");
        form.locator("[name=email]").fill(customer.login().email());
        form.locator("[name=quantity]").fill("1");
        button("Create order").click();

        assertThat(page.getByText("Order created")).isVisible();
        assertThat(customer.login().get("/api/orders").body().findValuesAsString("saleId"))
                .containsExactly(allocation.id());
    }

    @Test
    void a_request_is_granted_on_its_row_and_the_other_actions_share_one_menu() {
        offer(1, customer, shop.newShopper());
        customer.login()
                .put(allocation.path() + "/allocation-requests/me", Map.of("quantity", 2))
                .expect(200);
        openAsAdministrator(console);

        assertThat(page.locator(".more-actions")).hasCount(1);
        assertThat(Console.moreActions(page))
                .containsText(new String[] {"Assign bottles manually", "End now"});
        var grant = page.locator(".shares .action > button");
        grant.click();
        var form = page.locator("dialog[open]");
        assertThat(form.locator("[name=email]")).hasValue(customer.login().email());
        assertThat(form.locator("[name=quantity]")).hasValue("2");
        button("Create order").click();

        assertThat(page.getByText("Order created")).isVisible();
        assertThat(grant).hasCount(0);
        assertThat(shares().at("/0/grantedManually").asInt()).isEqualTo(2);
    }

    @Test
    void a_grant_that_another_tab_has_made_meanwhile_is_refused() {
        offer(1, customer);
        customer.login()
                .put(allocation.path() + "/allocation-requests/me", Map.of("quantity", 2))
                .expect(200);
        openAsAdministrator(console);
        page.locator(".shares .action > button").click();
        grant(2);

        button("Create order").click();

        assertThat(page.locator("dialog[open]"))
                .containsText("has been granted bottles in the meantime");
        assertThat(shares().at("/0/grantedManually").asInt()).isEqualTo(2);
    }

    @Test
    void a_customer_with_an_unpaid_grant_can_order_the_share_and_then_has_to_pay_first() {
        offer(2, customer);
        grant(1);
        logIn(customer.login());
        open("/allocations");

        button("Decrease quantity").click();
        button("Order 1 bottle for 250,000 won").click();
        shownOrder(customer).awaitStatus("NOTPAYED");

        open("/allocations");
        assertThat(page.getByText("You can order the rest once your order is paid.")).isVisible();
        saveScreenshot("allocation-blocked");
    }

    @Test
    void the_pages_are_accessible_and_fit_a_phone() {
        offer(3, customer);
        logInWithForm(customer.login());
        assertThat(
                        Accessibility.violations(
                                page,
                                address,
                                List.of("/", "/allocations"),
                                "ko",
                                ColorScheme.DARK))
                .isEmpty();

        logIn(merchant.login());
        var pages = List.of("/console/allocations", console);
        assertThat(Accessibility.violations(page, address, pages, "ko", ColorScheme.DARK))
                .isEmpty();
    }

    private void offer(int bottles, Shopper... customers) {
        var list =
                Stream.of(customers)
                        .map(it -> Map.of("email", it.login().email(), "quantity", bottles))
                        .toList();
        merchant.login().put(allocation.path() + "/allocations", list).expect(200);
    }

    private void grant(int bottles) {
        merchant.post(
                allocation.path() + "/allocations/grants",
                Map.of("email", customer.login().email(), "quantity", bottles));
    }

    private JsonNode shares() {
        return merchant.read(allocation.path() + "/allocations");
    }
}
