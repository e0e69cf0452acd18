package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.shop.Shop.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Checkout without a password, on a phone.
@Tag("slow")
class GuestCheckoutPagesIT extends ShoppingTest {

    private static final Path SCREENSHOTS = Path.of("target", "screenshots", "first-purchase");
    private static final String PAID = "Thank you! Your order is confirmed";

    private final String email = unique("guest") + "@example.test";

    @BeforeEach
    void use_a_phone() {
        page.setViewportSize(390, 844);
    }

    @Test
    void a_first_purchase_on_a_phone_needs_no_password() {
        open(addWine(7));
        assertThat(button("Add to basket")).isVisible();
        screenshot("1-wine");
        checkOutAsGuest();
        screenshot("2-checkout");
        orderAndPay("250,000 won");
        assertThat(heading("Test payment")).isVisible();
        screenshot("3-payment");
        pay();
        assertThat(page.locator("main h1")).hasCSS("outline-style", "none");
        screenshot("4-confirmation");
        var orderPage = page.url().split("\\?", 2)[0];
        var firstToken = accessToken();
        shop.gateway().get("/api/orders", firstToken).expect(200);

        changeDevice();
        openLoginLink();
        screenshot("5-login-link");
        button("Continue").click();

        assertThat(page).hasURL(orderPage);
        assertThat(heading(PAID)).isVisible();
        eventually().until(() -> shop.gateway().get("/api/orders", firstToken).status() == 401);
    }

    @Test
    void a_returning_guest_buys_again_with_a_link() {
        var wine = addWine(7);
        open(wine);
        checkOutAsGuest();
        orderAndPay("250,000 won");
        pay();
        var firstLink = loginToken();
        changeDevice();

        open(wine);
        checkOutAsGuest();
        orderAndPay("250,000 won");
        button("Email me a login link").click();
        assertThat(page.getByText("a link is on its way")).isVisible();
        screenshot("6-returning");
        eventually().until(() -> !loginToken().equals(firstLink));
        openLoginLink();
        button("Continue").click();
        button("Order and pay 250,000 won").click();
        pay();

        assertThat(shop.gateway().get("/api/orders", accessToken()).body().get("content"))
                .hasSize(2);
    }

    private void checkOutAsGuest() {
        checkOut();
        page.locator("[name=name]").fill("Kim Seoyeon");
        page.locator("[name=email]").fill(email);
    }

    private void pay() {
        assertThat(heading("Test payment")).isVisible();
        button("Pay").click();
        assertThat(heading(PAID)).isVisible();
    }

    private void changeDevice() {
        open("/terms");
        page.context().clearCookies();
        page.evaluate("localStorage.clear(); sessionStorage.clear()");
    }

    private void openLoginLink() {
        open("/login-link?token=" + loginToken());
        assertThat(heading("Welcome back")).isVisible();
    }

    private String loginToken() {
        return shop.awaitToken(email, "/login-link");
    }

    private String accessToken() {
        return page.context().cookies().stream()
                .filter(cookie -> cookie.name.equals("access"))
                .findAny()
                .orElseThrow()
                .value;
    }

    private void screenshot(String name) {
        page.screenshot(
                new Page.ScreenshotOptions()
                        .setFullPage(true)
                        .setPath(SCREENSHOTS.resolve(name + ".png")));
    }
}
