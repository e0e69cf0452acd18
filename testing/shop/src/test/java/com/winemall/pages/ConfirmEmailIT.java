package com.winemall.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.pages.StorefrontIT.button;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.web.server.LocalServerPort;

import java.util.Map;

/// Members who have not confirmed their address or cannot log in, in a browser.
@FakeShopTest
@ExtendWith(Chromium.class)
@Tag("slow")
class ConfirmEmailIT {

    private final FakeShop shop;
    private final String address;

    ConfirmEmailIT(FakeShop shop, @LocalServerPort int port) {
        this.shop = shop;
        this.address = "http://localhost:" + port;
    }

    @BeforeEach
    void open_the_shop() {
        shop.open();
    }

    @Test
    void a_member_who_confirms_the_address_on_another_device_can_continue(Page page) {
        StorefrontIT.logIn(page, address);
        shop.confirmedAtRefresh.set(2);
        page.route(
                "**/api/users/me/confirmations",
                route -> route.fulfill(new Route.FulfillOptions().setStatus(202)));
        page.navigate(address + "/coupons");

        button(page, "Get this coupon").first().click();
        button(page, "Send the link again").click();
        assertThat(page.getByText("The link is on its way.")).isVisible();
        button(page, "Get this coupon").first().click();

        assertThat(page.getByText("42nd in the queue")).isVisible();
        assertThat(page.getByText("Please confirm")).isHidden();
    }

    @Test
    void only_a_visitor_is_offered_to_log_in_after_confirming(Page page) {
        page.route(
                "**/api/users/confirmations",
                route -> route.fulfill(new Route.FulfillOptions().setStatus(204)));
        var next = page.getByRole(AriaRole.MAIN).getByRole(AriaRole.LINK);

        page.navigate(address + "/confirm?token=x");
        button(page, "Confirm").click();
        assertThat(next).hasAttribute("href", "/login");

        StorefrontIT.logIn(page, address);
        page.navigate(address + "/confirm?token=x");
        button(page, "Confirm").click();
        assertThat(next).hasAttribute("href", "/");
    }

    @Test
    void a_locked_login_lasts_as_long_as_the_server_says(Page page) {
        page.route(
                "**/api/session",
                route ->
                        route.fulfill(
                                new Route.FulfillOptions()
                                        .setStatus(429)
                                        .setHeaders(Map.of("Retry-After", "30"))
                                        .setContentType("application/problem+json")
                                        .setBody("{\"status\":429,\"code\":\"LOGIN_LOCKED\"}")));
        page.navigate(address + "/login");

        page.getByLabel("Email address").fill("kim@example.com");
        page.getByLabel("Password").fill("wrong");
        page.keyboard().press("Enter");

        assertThat(page.getByRole(AriaRole.ALERT))
                .hasText(
                        "There have been too many failed sign-in attempts. Please try again in 30 seconds.");
    }
}
