package com.winemall.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.pages.StorefrontIT.button;
import static com.winemall.pages.StorefrontIT.heading;
import static com.winemall.pages.StorefrontIT.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.Opening;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.web.server.LocalServerPort;

import java.util.List;

/// A shop from its first start to its opening.
@FakeShopTest
@ExtendWith(Chromium.class)
@Tag("slow")
class OpeningPagesIT {

    private final FakeShop shop;
    private final String address;
    @AutoClose private final GatewaySettings settings;

    OpeningPagesIT(FakeShop shop, CurrentSettings settings, @LocalServerPort int port) {
        this.shop = shop;
        this.settings = new GatewaySettings(settings);
        this.address = "http://localhost:" + port;
    }

    @Test
    void visitors_wait_while_the_administrator_works_through_the_checklist(Page page) {
        shop.open();
        shop.role = "ADMIN";
        shop.opening.gaps = List.of("SELLER", "REGION", "TERMS", "TRIAL_ORDER");
        shop.opening.payments = "KEY_REFUSED";
        settings.set(new Opening(false));

        page.navigate(address + "/products/" + FakeShop.ALMAVIVA);
        assertThat(heading(page, "Opening soon")).isVisible();
        StorefrontIT.logInWithForm(page, address);
        assertThat(page.getByText("Only staff can see the wines")).isVisible();

        page.navigate(address + "/console");
        assertThat(step(page, "Who sells")).containsText("Still missing: phone number");
        assertThat(step(page, "Payments")).containsText("Stripe refuses the shop's key");
        assertThat(step(page, "First wines")).containsText("Done");
        assertThat(link(page, "Place a trial order")).hasCount(0);
        assertThat(button(page, "Open the shop")).isDisabled();

        shop.opening.payments = "WORKS";
        button(page, "Ask the payment provider again").click();
        button(page, "Send a test email").click();
        assertThat(step(page, "Email")).containsText("was sent to seoyeon@example.com");
        assertThat(step(page, "Payments")).containsText("Done");

        shop.opening.gaps = List.of("TRIAL_ORDER");
        page.reload();
        assertThat(step(page, "Country and currency")).containsText("No VAT rate is set");
        link(page, "Place a trial order").click();
        StorefrontIT.checkOut(page);
        assertThat(button(page, "Order for")).isVisible();

        shop.opening.gaps = List.of();
        shop.opening.trialOrderStatus = "PREPARING";
        link(page, "Back to the checklist").click();
        assertThat(step(page, "A trial order")).containsText("cancel it");
        page.route("**/api/settings/opening", this::open);
        button(page, "Open the shop").click();
        assertThat(heading(page, "Sales today")).isVisible();
        assertThat(page.getByText("has not opened yet")).hasCount(0);

        // From now on, the newest order is a customer's.
        page.navigate(address + "/console/opening");
        assertThat(step(page, "A trial order")).containsText("needs no further trial order");
        assertThat(link(page, "Follow the order")).hasCount(0);
    }

    @Test
    void the_first_administrator_keeps_the_language_of_the_browser(Page page) {
        shop.open();
        shop.role = "ADMIN";
        settings.set(new Opening(false));
        page.route("**/api/users/me", OpeningPagesIT::answerWithKoreanAccount);
        StorefrontIT.logInWithForm(page, address);

        var change =
                page.waitForRequest(
                        request -> request.method().equals("PATCH"),
                        () -> page.navigate(address + "/console"));

        assertThat(change.postData()).isEqualTo("{\"locale\":\"en\"}");
        assertThat(heading(page, "Opening checklist")).isVisible();
    }

    private static void answerWithKoreanAccount(Route route) {
        var account =
                """
                {"id":"a1","name":"Administrator","email":"owner@shop.test","role":"ADMIN",
                 "locale":"ko","emailConfirmed":true,"adult":true}
                """;
        route.fulfill(
                new Route.FulfillOptions().setContentType("application/json").setBody(account));
    }

    private void open(Route route) {
        assertThat(route.request().postData())
                .isEqualTo("{\"basedOn\":0,\"value\":{\"open\":true}}");
        shop.opening.settings = shop.opening.settings.with(new Opening(true));
        settings.set(new Opening(true));
        route.fulfill(new Route.FulfillOptions().setBody("{}"));
    }

    private static Locator step(Page page, String title) {
        return page.locator(".opening li:has(h2:text-is('" + title + "'))");
    }
}
