package com.winemall.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.pages.Console.openAction;
import static com.winemall.pages.StorefrontIT.button;
import static com.winemall.pages.StorefrontIT.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.web.server.LocalServerPort;

import java.util.List;

@FakeShopTest
@ExtendWith(Chromium.class)
@Tag("slow")
class WebhookPagesIT {

    private final FakeShop shop;
    private final String address;

    WebhookPagesIT(FakeShop shop, @LocalServerPort int port) {
        this.shop = shop;
        this.address = "http://localhost:" + port;
    }

    @BeforeEach
    void open_the_shop() {
        shop.open();
        shop.role = "ADMIN";
    }

    @Test
    void an_administrator_adds_a_webhook_and_sends_a_message_again_and_a_test(Page page) {
        StorefrontIT.logIn(page, address);
        page.navigate(address + "/console/integrations");
        var form = openAction(page, "Add a webhook");
        form.getByLabel("Program").fill("Books");
        form.getByLabel("Web address").fill("https://books.example");
        form.getByLabel("Stock").uncheck();
        button(page, "Add the webhook").click();
        assertThat(page.getByLabel("Signing secret")).hasValue("whsec_first");
        assertThat(shop.webhooks.added)
                .containsEntry("topics", List.of("ORDERS", "PAYMENTS", "REFUNDS", "SALES"));

        link(page, "Invoices").click();
        assertThat(page.getByText("The program is busy or down (503)")).isVisible();
        button(page, "Send again").click();
        button(page, "Send now").click();
        assertThat(page.locator("td .badge")).hasText("Waiting");

        openAction(page, "Send a test");
        button(page, "Send now").click();
        assertThat(page.locator(".notice.success")).containsText("Sending has begun");
    }
}
