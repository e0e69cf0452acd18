package com.winemall.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.pages.Console.action;
import static com.winemall.pages.Console.openAction;
import static com.winemall.pages.StorefrontIT.button;
import static com.winemall.pages.StorefrontIT.heading;
import static com.winemall.pages.StorefrontIT.logIn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.web.server.LocalServerPort;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Allocations in a real browser, for the customer and for the merchant.
@FakeShopTest
@ExtendWith(Chromium.class)
@Tag("slow")
class AllocationPagesIT {

    private static final String CONSOLE = "/console/allocations/" + FakeAllocations.ID;

    private final FakeShop shop;
    private final String address;

    AllocationPagesIT(FakeShop shop, @LocalServerPort int port) {
        this.shop = shop;
        this.address = "http://localhost:" + port;
        shop.open();
    }

    @Test
    void a_customer_sees_the_share_on_the_first_page_declines_and_then_takes_a_part(Page page) {
        shop.allocations.offer(3);
        logIn(page, address);
        page.navigate(address);
        assertThat(heading(page, "3 bottles are yours until Friday 4 December, 18:00")).isVisible();

        button(page, "None this time").click();
        assertThat(page.getByText("You can change your mind")).isVisible();
        button(page, "One fewer").click();
        button(page, "Order 2 bottles for 500,000 won").click();

        assertThat(page).hasURL(address + "/orders/" + FakeShop.UNPAID);
        assertThat(shop.allocations.received)
                .containsExactly(
                        Map.of(
                                "items",
                                List.of(Map.of("productId", FakeShop.ALMAVIVA, "quantity", 2))));
    }

    @Test
    void a_wine_whose_bottles_are_all_in_a_sale_leads_to_that_sale_with_its_price(Page page) {
        shop.wines.get(FakeShop.ALMAVIVA).putAll(Map.of("available", 0, "price", 300_000));
        shop.allocations.offer(3);
        shop.releases
                .events
                .get("before")
                .putAll(Map.of("productId", FakeShop.SOLD_OUT, "price", 777_000));
        logIn(page, address);
        page.navigate(address);
        var cards = page.locator(".product-card");

        assertThat(cards.first()).containsText(Pattern.compile("3 set aside for you.*250,000 won"));
        assertThat(page.locator(".product-card:has([href='/events/before'])"))
                .containsText("777,000 won");

        cards.first().getByRole(AriaRole.LINK).click();
        assertThat(page.locator(".product").getByText("Order 3 bottles for 750,000 won"))
                .isVisible();
        assertThat(page.getByText("Sold out")).hasCount(0);

        page.navigate(address + "/products/" + FakeShop.SOLD_OUT);
        assertThat(page.locator(".buy-box:has([href='/events/before'])"))
                .containsText("777,000 won");
        assertThat(page.locator("[name=whenOutOfStock]")).hasCount(0);
    }

    @Test
    void a_merchant_pastes_a_list_sees_what_is_wrong_and_sends_the_offers(Page page) {
        shop.role = "ADMIN";
        logIn(page, address);
        page.navigate(address + CONSOLE);
        var list = page.getByLabel("Paste from your spreadsheet");

        list.fill("kim@example.com\t4\nlee@example.com\t3");
        assertThat(page.getByText("That is 1 too many")).isVisible();
        assertThat(button(page, "Save and send the offers")).isHidden();
        var file = "kim@example.com,4\nlee@example.com,2\npark@exmple.com,1".getBytes(UTF_8);
        action(page, "Use a group").click();
        button(page, "Fill the list").click();
        assertThat(list).hasValue("seoyeon@example.com\t1");
        page.getByLabel("Or upload a file")
                .setInputFiles(new FilePayload("list.csv", "text/csv", file));
        button(page, "Use this list").click();
        assertThat(page.getByText("Has no account")).isVisible();
        assertThat(page.getByText("1 row will be left out")).isVisible();
        button(page, "Create accounts for 1 customer").click();
        await().until(() ->
                shop.customers.changes.contains("/api/users/imports?titleRow=0&columns=email:1"));
        button(page, "Save and send the offers").click();

        assertThat(page.getByLabel("Who took what")).containsText("lee@example.com");
        assertThat(shop.allocations.received)
                .containsExactly(
                        List.of(
                                Map.of("email", "kim@example.com", "quantity", 4),
                                Map.of("email", "lee@example.com", "quantity", 2)));
        assertThat(shop.refused).isEmpty();
    }

    @Test
    void the_longest_list_is_saved(Page page) {
        shop.role = "ADMIN";
        logIn(page, address);
        page.navigate(address + CONSOLE);
        var list =
                IntStream.range(0, 5_000)
                        .mapToObj("a.customer.with.number.%d@example.com,0"::formatted)
                        .collect(Collectors.joining("\n"));

        page.locator("[type=file]")
                .setInputFiles(new FilePayload("list.csv", "text/csv", list.getBytes(UTF_8)));
        button(page, "Use this list").click();
        button(page, "Save and send the offers").click();

        assertThat(page.locator(".shares tbody tr")).hasCount(5_000);
    }

    @Test
    void an_allocation_that_was_made_by_mistake_is_deleted(Page page) {
        shop.role = "ADMIN";
        logIn(page, address);
        page.navigate(address + CONSOLE);

        button(page, "Delete").click();
        assertThat(page.getByText("are told that it is withdrawn")).isVisible();
        page.locator("dialog[open] .danger").click();

        assertThat(page.locator("main .notice")).hasText("“Spring” was deleted.");
        assertThat(shop.allocations.received).containsExactly("deleted");
    }

    @Test
    void an_allocation_is_called_off_and_its_customer_reads_the_merchants_words(Page page) {
        shop.role = "ADMIN";
        shop.allocations.offer(3);
        logIn(page, address);
        page.navigate(address + CONSOLE);

        button(page, "Call off").click();
        assertThat(heading(page, "Call the allocation off?")).isVisible();
        page.getByLabel("Your message to the customers").fill("Corked.");
        page.locator("dialog[open] .danger").click();

        assertThat(page.getByText("1 order cancelled, 2 customers told.")).isVisible();
        assertThat(button(page, "Call off")).isHidden();
        assertThat(shop.allocations.received).containsExactly(Map.of("message", "Corked."));
        assertThat(shop.refused).isEmpty();

        page.navigate(address + "/allocations");

        assertThat(heading(page, "This offer has been called off")).isVisible();
        assertThat(page.locator(".allocation .notice")).hasText("Corked.");
        assertThat(page.locator(".allocation button")).hasCount(0);
    }

    @Test
    void a_list_is_suggested_with_its_rule_and_a_bottle_is_given_by_hand(Page page) {
        shop.role = "ADMIN";
        logIn(page, address);
        page.navigate(address + CONSOLE);

        action(page, "Or start from what customers bought").click();
        assertThat(page.getByText("in proportion to what each customer has spent")).isVisible();
        button(page, "Suggest a list").click();
        assertThat(page.getByText("1 customer, 6 of 6 units")).isVisible();
        var form = openAction(page, "Assign bottles manually");
        form.locator("[name=email]").fill("lee@example.com");
        form.locator("[name=quantity]").fill("1");
        button(page, "Place the order").click();

        assertThat(page.getByText("The order has been placed")).isVisible();
        assertThat(shop.allocations.received)
                .containsExactly(Map.of("email", "lee@example.com", "quantity", 1));
    }

    @Test
    void the_pages_are_accessible_and_fit_a_phone(Page page) {
        shop.role = "ADMIN";
        shop.allocations.offer(3);
        StorefrontIT.logInWithForm(page, address);
        var pages = List.of("/", "/allocations", "/console/allocations", CONSOLE);

        assertThat(Accessibility.faults(page, address, pages, "ko", ColorScheme.DARK)).isEmpty();
    }
}
