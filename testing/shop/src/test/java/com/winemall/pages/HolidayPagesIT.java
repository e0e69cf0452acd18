package com.winemall.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.pages.Console.action;
import static com.winemall.pages.StorefrontIT.button;
import static com.winemall.pages.StorefrontIT.heading;
import static com.winemall.pages.StorefrontIT.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.web.server.LocalServerPort;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;

/// Closing the shop, and the mail to staff for a new order.
@FakeShopTest
@ExtendWith(Chromium.class)
@Tag("slow")
class HolidayPagesIT {

    private static final ZoneId SEOUL = ZoneId.of("Asia/Seoul");

    private final FakeShop shop;
    private final String address;

    HolidayPagesIT(FakeShop shop, @LocalServerPort int port) {
        this.shop = shop;
        this.address = "http://localhost:" + port;
    }

    @BeforeEach
    void open_the_shop() {
        shop.open();
        shop.role = "ADMIN";
    }

    /// Other tests share the shop.
    @AfterEach
    void end_the_holidays() {
        shop.office.open();
    }

    @Test
    void customers_read_until_when_and_why_and_order_again_once_the_shop_is_opened(Page page) {
        var last = LocalDate.now(SEOUL).plusDays(3);
        StorefrontIT.logIn(page, address);
        page.navigate(address + "/console/holidays");
        page.getByLabel("Last day closed").fill(last.toString());
        page.getByLabel("in English").fill("We are at the harvest.");
        button(page, "Close the shop").click();
        assertThat(heading(page, "The shop is closed")).isVisible();
        assertThat(page.getByText("These releases keep their schedule")).isVisible();
        assertThat(Instant.parse(FakeShop.text(shop.office.closure, "until")))
                .isEqualTo(last.plusDays(1).atStartOfDay(SEOUL).toInstant());

        page.navigate(address + "/products/" + FakeShop.ALMAVIVA);
        StorefrontIT.checkOut(page);
        assertThat(page.locator(".basket"))
                .containsText(
                        "You can order again from 00:00 on " + last.plusDays(1).getDayOfMonth());
        assertThat(page.locator(".basket")).containsText("We are at the harvest.");
        assertThat(button(page, "Order for")).hasCount(0);
        page.navigate(address + "/orders/" + FakeShop.UNPAID);
        assertThat(button(page, "Pay").first()).isVisible();

        page.navigate(address + "/console/packing");
        link(page, "Open it earlier").click();
        button(page, "Open the shop now").click();
        assertThat(heading(page, "The shop is open")).isVisible();
        page.navigate(address + "/basket");
        assertThat(button(page, "Order for")).isVisible();
    }

    @Test
    void an_administrator_chooses_who_gets_a_mail_for_each_new_order(Page page) {
        StorefrontIT.logIn(page, address);
        page.navigate(address + "/console/mails");
        action(page, "Choose who gets it").click();
        page.getByLabel("Staff email addresses").fill("a@shop.test, b@shop.test");

        button(page, "Save the addresses").click();

        assertThat(page.getByText("Sent to a@shop.test, b@shop.test when")).isVisible();
        assertThat(shop.office.recipients)
                .containsEntry("addresses", List.of("a@shop.test", "b@shop.test"));
    }
}
