package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.shop.Shop.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Users who have not confirmed their address or cannot log in, in a browser.
@Tag("slow")
class ConfirmEmailIT extends ShoppingTest {

    @Test
    void a_user_who_confirms_the_address_on_another_device_can_continue() {
        merchant.startCampaign(10, 50_000, Map.of());
        var user = signUp(shop);
        logInWithForm(user);
        open("/coupons");

        button("Claim coupon").click();
        button("Resend link").click();
        assertThat(page.getByText("The link is on its way.")).isVisible();
        eventually().until(() -> shop.mailbox().to(user.email()).size() == 2);
        shop.confirmAddress(user.email(), user.password());
        button("Claim coupon").click();

        assertThat(button("Return coupon")).isVisible();
        assertThat(page.getByText("Please confirm")).isHidden();
    }

    @Test
    void an_open_release_asks_for_the_confirmation_before_the_click() {
        var release = merchant.openSale(merchant.addWine(3), 3, Map.of());
        var user = signUp(shop);
        logInWithForm(user);
        var notice = page.getByText("Confirm your email address now to take part");

        open("/sales/" + release.id());
        assertThat(notice).isVisible();
        assertThat(button("Resend link")).isVisible();

        shop.confirmAddress(user.email(), user.password());
        page.reload();
        assertThat(page.locator("button.huge")).isVisible();
        assertThat(notice).isHidden();
    }

    @Test
    void a_link_asks_a_visitor_and_another_user_to_log_in_to_its_account() {
        var user = signUp(shop);
        var link = shop.awaitLink(user.email(), "/confirm");
        var prompt = page.getByText("Log in to the account for which you requested this link.");

        page.navigate(link);
        assertThat(prompt).isVisible();

        logIn(signUp(shop));
        page.navigate(link);
        button("Confirm").click();
        assertThat(prompt).isVisible();

        page.getByLabel("Email address").fill(user.email());
        page.getByLabel("Password").fill(user.password());
        page.keyboard().press("Enter");
        button("Confirm").click();
        assertThat(page.getByText("Your email address is confirmed.")).isVisible();
    }

    @Test
    void another_browser_confirms_a_new_address_with_the_password_alone() {
        var user = signUp(shop);
        var email = unique("moved") + "@example.test";
        user.post("/api/users/me/email", Map.of("email", email, "password", user.password()))
                .expect(202);

        page.navigate(shop.awaitLink(email, "/confirm"));
        page.getByLabel("password").fill(user.password());
        assertThat(page.locator("main [type=email]")).hasCount(0);
        saveScreenshot("confirm-new-address");
        button("Confirm").click();

        assertThat(page.getByText("From now on, log in with the new one.")).isVisible();
    }

    @Test
    void a_new_password_and_a_deletion_are_confirmed_on_the_page_and_by_email() {
        var user = signUp(shop);
        var password = unique("another long secret");
        var form = page.locator("details[open] form");
        logInWithForm(user);

        open("/account");
        page.locator("details:has([name=currentPassword]) summary").click();
        form.locator("[name=currentPassword]").fill(user.password());
        form.locator("[name=password]").fill(password);
        page.keyboard().press("Enter");
        assertThat(page.getByText("Your password has been changed.")).isVisible();
        shop.awaitEmails(user.email(), "PASSWORD_CHANGED");

        logInWithForm(shop.shopper(user.email(), password).login());
        open("/account");
        page.getByText("Delete account").first().click();
        form.locator("[name=password]").fill(password);
        page.keyboard().press("Enter");
        assertThat(page.getByText("Your account has been deleted.")).isVisible();
        shop.awaitEmails(user.email(), "ACCOUNT_DELETED");
    }

    @Test
    void a_locked_login_lasts_as_long_as_the_server_says() {
        page.route(
                "**/api/session",
                route ->
                        route.fulfill(
                                new Route.FulfillOptions()
                                        .setStatus(429)
                                        .setHeaders(Map.of("Retry-After", "30"))
                                        .setContentType("application/problem+json")
                                        .setBody("{\"status\":429,\"code\":\"LOGIN_LOCKED\"}")));
        open("/login");

        page.getByLabel("Email address").fill("kim@example.com");
        page.getByLabel("Password").fill("wrong");
        page.keyboard().press("Enter");

        assertThat(page.getByRole(AriaRole.ALERT))
                .hasText("Too many failed login attempts. Please try again in 30 seconds.");
    }
}
