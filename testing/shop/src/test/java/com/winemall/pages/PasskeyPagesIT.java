package com.winemall.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.google.gson.JsonParser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.WaitUntilState;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.web.server.LocalServerPort;

/// Passkeys with Chromium's virtual authenticator, whose user agrees to everything at once.
@FakeShopTest
@ExtendWith(Chromium.class)
@Tag("slow")
class PasskeyPagesIT {

    private final FakeShop shop;
    private final String address;

    PasskeyPagesIT(FakeShop shop, @LocalServerPort int port) {
        this.shop = shop;
        this.address = "http://localhost:" + port;
    }

    @Test
    void a_member_takes_the_offer_signs_in_with_the_passkey_and_removes_it(Page page) {
        shop.open();
        addAuthenticator(page);
        page.navigate(address + "/login?then=/orders");
        click(page, "Use a passkey");
        assertThat(page.getByText("No passkey was used")).isVisible();
        page.getByLabel("Email address").fill("kim@example.com");
        page.getByLabel("Password").fill(FakeShop.PASSWORD);
        click(page, "Sign in");

        page.getByText("Set up a passkey").click();
        page.getByLabel("Device").fill("Laptop");
        page.locator("details[open]").getByLabel("Current password").fill(FakeShop.PASSWORD);
        click(page, "Create passkey");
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
        page.navigate(address + "/login?then=/account");
        click(page, "Use a passkey");

        page.getByText("Passkey: Laptop").click();
        page.locator("details[open]").getByLabel("Current password").fill(FakeShop.PASSWORD);
        click(page, "Remove passkey");
        assertThat(page.getByText("Passkey: Laptop")).isHidden();
    }

    private static void addAuthenticator(Page page) {
        var options =
                """
                {"options": {"protocol": "ctap2", "transport": "internal", "hasResidentKey": true,
                             "hasUserVerification": true, "isUserVerified": true}}
                """;
        var tools = page.context().newCDPSession(page);
        tools.send("WebAuthn.enable");
        tools.send(
                "WebAuthn.addVirtualAuthenticator",
                JsonParser.parseString(options).getAsJsonObject());
    }

    private static void click(Page page, String button) {
        page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(button)).click();
    }
}
