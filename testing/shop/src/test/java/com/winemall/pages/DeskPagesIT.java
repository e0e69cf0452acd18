package com.winemall.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.pages.StorefrontIT.button;
import static com.winemall.pages.StorefrontIT.heading;
import static com.winemall.pages.StorefrontIT.link;
import static com.winemall.pages.StorefrontIT.logIn;
import static com.winemall.pages.StorefrontIT.press;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.web.server.LocalServerPort;

/// The console's first page, and the pages for a customer who calls.
@FakeShopTest
@ExtendWith(Chromium.class)
@Tag("slow")
class DeskPagesIT {

    private static final String CUSTOMER =
            "/console/customers/018f0000-0000-7000-8000-0000000000aa";

    private final FakeShop shop;
    private final String address;

    DeskPagesIT(FakeShop shop, @LocalServerPort int port) {
        this.shop = shop;
        this.address = "http://localhost:" + port;
    }

    @BeforeEach
    void open_the_shop() {
        shop.open();
        shop.role = "SUPPORT";
    }

    @AfterEach
    void no_page_asked_for_more_than_its_reader_may_do() {
        assertThat(shop.refused).isEmpty();
    }

    @Test
    void the_first_page_has_the_days_sales_the_parcels_and_the_decisions(Page page) {
        shop.role = "ADMIN";
        shop.releases.events.get("before").put("missing", 6);
        shop.releases.events.get("open").put("status", "PAUSED");
        logIn(page, address);
        page.navigate(address + "/console");

        assertThat(page.locator("dd")).hasText(new String[] {"2,450,000 won", "10", "2", "3"});
        assertThat(page.getByText("225,000 won refunded")).isVisible();
        assertThat(page.getByText("System: 3 orders stuck, 2 messages failed")).isVisible();
        assertThat(page.getByText(": paused")).hasAttribute("href", "/console/events/open");
        assertThat(page.getByText(": bottles are missing"))
                .hasAttribute("href", "/console/events/before");
        link(page, "1 return to receive").click();
        assertThat(heading(page, "Returns")).isVisible();
    }

    @Test
    void a_caller_is_found_and_told_why_there_was_no_bottle(Page page) {
        logIn(page, address);
        page.navigate(address + "/console");

        page.getByPlaceholder("Name, phone").fill("5678");
        page.keyboard().press("Enter");
        assertThat(page.getByText("Kim Minji, 010-1234-5678")).isVisible();
        press(link(page, "Kim Seoyeon").first(), "Enter");

        assertThat(page.locator(".stories > li > p"))
                .containsText(
                        new String[] {
                            "Arrived too early, at 13:59:58: it opened at 14:00:00.",
                            "Arrived at 14:00:03.400, when it was sold out. The last bottle had gone at 14:00:03.100.",
                            "Got 1 unit at 14:00:00. Not paid by",
                            "Wished for 2 more: none granted.",
                            "the customer was still 3rd when the queue ended.",
                            "The customer did not take the offer in time.",
                            "There is no record of an attempt from this account.",
                            "4th in the queue for it."
                        });
        assertThat(page.getByText("3rd in the queue. We will email the customer")).isVisible();
        assertThat(page.getByText("Too few bottles were left.")).isVisible();
        assertThat(page.getByText("Your order 7F50 D1A6")).isVisible();
    }

    @Test
    void an_order_for_a_caller_is_placed_once_although_its_answer_is_lost(Page page) {
        int before = shop.orders.size();
        shop.answersLost.set(1);
        logIn(page, address);
        page.navigate(address + CUSTOMER);

        page.getByLabel("Find a wine").fill("Almaviva");
        press(button(page, "Viña Almaviva 2020"), "Enter");
        assertThat(page.getByLabel("Viña Almaviva 2020")).isFocused();
        page.getByLabel("Viña Almaviva 2020").fill("2");
        page.getByLabel("Kim Seoyeon has asked for this order").check();
        page.keyboard().press("Enter");

        assertThat(page.locator("[role=status] .notice")).containsText("Set aside until");
        assertThat(page.getByLabel("Viña Almaviva 2020")).isHidden();
        assertThat(shop.orders).hasSize(before + 1);
    }
}
