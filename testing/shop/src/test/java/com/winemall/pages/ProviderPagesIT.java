package com.winemall.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.pages.StorefrontIT.button;
import static com.winemall.pages.StorefrontIT.heading;
import static com.winemall.pages.StorefrontIT.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.web.server.LocalServerPort;

import java.util.Map;

/// The pages of a login at a provider, in a real browser.
@FakeShopTest
@ExtendWith(Chromium.class)
@Tag("slow")
class ProviderPagesIT {

    private final FakeShop shop;
    private final String address;

    ProviderPagesIT(FakeShop shop, @LocalServerPort int port) {
        this.shop = shop;
        this.address = "http://localhost:" + port;
    }

    @BeforeEach
    void open_the_shop() {
        shop.open();
    }

    @Test
    void a_new_customer_checks_name_and_address_and_goes_on_where_they_were(Page page) {
        visitKakao(page, "/basket", "code=c&state=s");
        assertThat(page.getByLabel("Email address")).hasValue("kim@example.com");
        assertThat(page).hasURL(address + "/login/kakao");

        button(page, "Create an account").click();

        page.waitForURL(address + "/basket");
        assertThat(shop.providers.requests)
                .containsExactly(
                        "/api/session/providers/kakao/code {\"code\":\"c\",\"state\":\"s\"}",
                        """
                        /api/session/sign-up {"name":"Seoyeon","email":"kim@example.com","locale":"en","advertising":false}\
                        """);
    }

    @Test
    void a_member_is_asked_for_the_password_and_can_disconnect_again(Page page) {
        shop.providers.outcome = "ADDRESS_KNOWN";
        shop.providers.isLinked = true;
        visitKakao(page, "/account", "code=c&state=s");

        // The page before has a password field too.
        assertThat(button(page, "Connect and sign in")).isVisible();
        page.getByLabel("Password").fill(FakeShop.PASSWORD);
        button(page, "Connect and sign in").click();
        page.getByText("Connected with Kakao").click();
        page.locator("details[open]").getByLabel("Current password").fill(FakeShop.PASSWORD);
        button(page, "Disconnect").click();

        assertThat(page.getByText("Connected with Kakao")).isHidden();
        assertThat(shop.providers.requests.get(1)).contains("/link", FakeShop.PASSWORD);
    }

    @Test
    void a_login_never_leads_to_another_site(Page page) {
        shop.providers.outcome = "LOGGED_IN";

        visitKakao(page, "x:https://evil.test", "code=c&state=s");

        assertThat(link(page, "Kim Seoyeon")).isVisible();
        assertThat(page).hasURL(address + "/");
    }

    @Test
    void a_customer_who_declines_at_the_provider_finds_the_way_back(Page page) {
        visitKakao(page, "/", "error=access_denied&state=s");

        link(page, "Back to sign-in").click();

        assertThat(heading(page, "Sign in")).isVisible();
        assertThat(shop.providers.requests).isEmpty();
    }

    private void visitKakao(Page page, String then, String answer) {
        var back = Map.of("Location", address + "/login/kakao?" + answer);
        page.route(
                FakeProviders.PAGE,
                route -> route.fulfill(new Route.FulfillOptions().setStatus(302).setHeaders(back)));
        page.navigate(address + "/login?then=" + then);
        button(page, "Continue with Kakao").click();
    }
}
