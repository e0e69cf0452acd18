package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.WaitUntilState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Passkeys with Chromium's virtual authenticator.
@Tag("slow")
class PasskeyPagesIT extends ShoppingTest {

    @Test
    void a_user_takes_the_offer_signs_in_with_the_passkey_and_removes_it() {
        var user = shop.newShopper().login();
        // Without a choice, the frontend would change to the language of the account.
        page.addInitScript("localStorage.setItem('language', 'en')");
        Chromium.addAuthenticator(page);
        open("/login?then=/orders");
        button("Use a passkey").click();
        assertThat(page.getByText("No passkey was used")).isVisible();
        page.getByLabel("Email address").fill(user.email());
        page.getByLabel("Password").fill(user.password());
        button("Log in").click();

        page.getByText("Set up a passkey").click();
        page.getByLabel("Device").fill("Laptop");
        page.locator("details[open]").getByLabel("Current password").fill(user.password());
        button("Create passkey").click();
        assertThat(page.getByText("Passkey: Laptop")).isVisible();

        // This browser now suggests the passkey in the form, and the virtual user takes it.
        page.context().clearCookies();
        page.navigate(
                address + "/login?then=/basket",
                new Page.NavigateOptions().setWaitUntil(WaitUntilState.COMMIT));
        page.waitForURL(address + "/basket");

        // A browser that does not know about the passkey has the button.
        page.context().clearCookies();
        page.evaluate("localStorage.removeItem('passkey')");
        open("/login?then=/account");
        button("Use a passkey").click();

        page.getByText("Passkey: Laptop").click();
        page.locator("details[open]").getByLabel("Current password").fill(user.password());
        button("Remove passkey").click();
        assertThat(page.getByText("Passkey: Laptop")).isHidden();
    }
}
