package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.ColorScheme;
import com.winemall.shop.Order;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/// The saga's state machine and sequence diagram in the console.
@Tag("slow")
class SagaPagesIT extends ConsoleTest {

    @Test
    void a_stock_rollback_is_one_link_from_the_overview_and_says_which_service_did_what() {
        var order = compensatedOrder();
        openAsAdministrator("/console/sagas");

        press(
                page.getByLabel("Recently compensated").locator("a[href$='" + order.id() + "']"),
                "Enter");

        assertThat(page.locator(".stage code"))
                .hasText(
                        new String[] {
                            "ORDER_PENDING",
                            "CHECK_STOCK",
                            "APPLY_COUPON",
                            "ROLLBACK_STOCK",
                            "ORDER_CANCELED"
                        });
        assertThat(page.locator(".compensation .message"))
                .containsText(
                        new String[] {
                            "From order-orchestrator to product-service: ReleaseStock compensation",
                            "From product-service to order-orchestrator: StockReleased reply"
                        });
        var rejection = page.locator(".message.failed");
        assertThat(rejection).containsText("unknown code");
        rejection.click();
        assertThat(page.locator("details[open] > .message-data"))
                .containsText("\"problem\": \"UNKNOWN\"");
        assertThat(page.locator(".saga-sequence")).not().containsText("customerId");
    }

    @Test
    void an_order_without_a_failure_folds_its_saga_and_shows_its_payment_and_notes() {
        var order = buy(newCustomer("Lee Jun"), merchant.addWine(2), 1, DELIVERY);
        openAsAdministrator("/console/orders/" + order.id());

        Console.openAction(page, "Add note").getByLabel("Note").fill("Call before noon");
        button("Save note").click();

        assertThat(page.locator(".customer-note")).containsText("Call before noon");
        assertThat(page.locator(".facts")).containsText("Online payment");
        assertThat(page.locator(".saga-sequence")).isHidden();
    }

    @Test
    void an_order_links_to_its_trace_and_its_dead_letters() {
        var order = compensatedOrder();
        new IncidentStubs(this).deadLetters();
        stubResponse(
                order.path() + "/trace",
                () -> Map.of("traceId", "4bf9", "url", "https://jaeger.example/4bf9"));

        openAsAdministrator("/console/orders/" + order.id());

        assertThat(link("Trace 4bf9")).hasAttribute("href", "https://jaeger.example/4bf9");
        assertThat(link("2 messages failed"))
                .hasAttribute("href", "/console/dead-letters?q=" + order.id());
    }

    @Test
    void retries_show_their_timeouts_and_a_long_series_is_folded() {
        var order = compensatedOrder();
        alter(
                "/api/sagas/" + order.id(),
                saga -> {
                    var log = saga.withArray("log");
                    for (int attempt = 2; attempt < 15; attempt++) {
                        log.insert(
                                attempt,
                                ((ObjectNode) log.get(1))
                                        .deepCopy()
                                        .put("kind", "RESENT")
                                        .put("attempt", attempt));
                    }
                });
        openAsAdministrator("/console/orders/" + order.id());
        assertThat(page.getByText("Timeout: no reply")).hasCount(13);
        assertThat(page.getByText("retry · attempt 7")).isHidden();

        press(page.getByText("More entries (7)"), "Enter");

        assertThat(page.getByText("retry · attempt 7")).isVisible();
    }

    @Test
    void orders_whose_saga_has_not_started_are_counted_as_pending() {
        stubResponse("/api/orders/pending", () -> Map.of("orders", 12));
        alter("/api/sagas/summary", summary -> ((ObjectNode) summary).put("undecided", 2));

        openAsAdministrator("/console/sagas");

        assertThat(page.locator("[data-state=ORDER_PENDING] .count")).hasText("10");
    }

    @Test
    void the_pages_are_accessible_and_fit_a_phone() {
        var pages = List.of("/console/sagas", "/console/orders/" + compensatedOrder().id());
        logIn(merchant.login());

        assertThat(Accessibility.violations(page, address, pages, "ko", ColorScheme.DARK))
                .isEmpty();
    }

    private Order compensatedOrder() {
        return shop.newShopper()
                .order(merchant.addWine(2), 2, Map.of("promoCode", "MISTYPED"))
                .awaitStatus("CANCELLED");
    }
}
