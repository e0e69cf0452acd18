package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.browser.Console.openAction;
import static com.winemall.shop.Shop.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator.FilterOptions;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

@Tag("slow")
class WebhookPagesIT extends ConsoleTest {

    private HttpServer busyEndpoint;

    @BeforeEach
    void start_a_busy_endpoint() throws IOException {
        busyEndpoint = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        busyEndpoint.createContext(
                "/",
                exchange -> {
                    boolean isGone = exchange.getRequestURI().getPath().equals("/gone");
                    exchange.sendResponseHeaders(isGone ? 410 : 503, -1);
                    exchange.close();
                });
        busyEndpoint.start();
    }

    @AfterEach
    void stop_the_endpoint() {
        busyEndpoint.stop(0);
    }

    @Test
    void the_api_reference_shows_the_operations_of_the_chosen_roles() {
        var operations = page.locator(".opblock-summary");
        var packing = operations.filter(new FilterOptions().setHasText("Mark an order as packed"));
        var cellar = page.locator("#roles").getByLabel("CELLAR");

        page.setViewportSize(1280, 900);
        open("/docs?role=CELLAR");
        page.locator(".opblock-tag").getByText("Fulfilment").click();

        assertThat(cellar).isChecked();
        assertThat(packing).isVisible();
        assertThat(page.locator("#roles output")).hasText(Pattern.compile("^\\d\\d of \\d{3} "));
        saveScreenshot("api-reference-cellar");

        page.getByLabel("ACCOUNTING").check();
        cellar.uncheck();

        assertThat(packing).hasCount(0);
        assertThat(page).hasURL(Pattern.compile("/docs/\\?role=ACCOUNTING(#|$)"));
    }

    @Test
    void an_administrator_adds_a_webhook_and_sends_a_message_again_and_a_test() {
        var name = unique("Books");
        openAsAdministrator("/console/integrations");
        var form = openAction(page, "Create webhook");
        form.getByLabel("Integration").fill(name);
        form.getByLabel("Endpoint URL")
                .fill("http://127.0.0.1:" + busyEndpoint.getAddress().getPort());
        form.getByLabel("Stock").uncheck();
        button("Save webhook").click();
        assertThat(page.getByLabel("Signing secret")).hasValue(Pattern.compile("^whsec_.+"));
        var path = link(name).getAttribute("href").replace("/console/", "/api/");
        merchant.afterTest(() -> merchant.login().delete(path).expect(204));
        assertThat(merchant.read(path).get("topics").valueStream().map(JsonNode::asString))
                .containsExactlyInAnyOrder(
                        "ORDERS", "PAYMENTS", "REFUNDS", "INVOICES", "SALES", "CUSTOMERS");

        merchant.post(path + "/tests", Map.of());
        eventually()
                .until(() -> merchant.read(path + "/deliveries").findValue("httpStatus") != null);
        link(name).click();
        var failed = row("Endpoint busy or unavailable (503)").first();
        button(failed, "Resend").click();
        assertThat(page.waitForResponse("**/resend", button("Send now")::click).ok()).isTrue();
        assertThat(page.locator("td .badge").last()).hasText("Pending");

        openAction(page, "Send test");
        button("Send now").click();
        assertThat(page.locator(".notice.success")).containsText("Sending started");
    }

    @Test
    void
            administrators_are_notified_of_a_webhook_that_was_turned_off_and_of_a_secret_that_would_end() {
        var name = unique("Books");
        var form =
                Map.of(
                        "name",
                        name,
                        "url",
                        "http://127.0.0.1:" + busyEndpoint.getAddress().getPort() + "/gone",
                        "topics",
                        List.of("CUSTOMERS"),
                        "active",
                        true);
        var path = "/api/webhooks/" + merchant.post("/api/webhooks", form).get("id").asString();
        merchant.afterTest(() -> merchant.login().delete(path).expect(204));
        merchant.post(path + "/secret", Map.of());

        merchant.post(path + "/tests", Map.of());

        eventually()
                .untilAsserted(() ->
                        assertThat(
                                        merchant.read(
                                                        "/api/notifications?size=100&recipient="
                                                                + merchant.login().email())
                                                .findValuesAsString("subject"))
                                .anyMatch(it -> it.contains(name)));
        openAsAdministrator("/console");
        var line = link(name + ": webhook disabled by the integration");
        assertThat(line).isVisible();
        line.click();
        assertThat(openAction(page, "Rotate secret"))
                .containsText("revokes the oldest secret immediately");
    }
}
