package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Route;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A page does not say that there is nothing before it knows.
@Tag("slow")
class LoadingStatesIT extends ShoppingTest {

    @Test
    void today_waits_for_its_slowest_source_and_reports_its_failure() {
        List<Route> held = new ArrayList<>();
        page.route("**/api/invoices/status", held::add);
        var tasks = page.locator("section:has(ul.decisions)");

        openAsAdministrator("/console");
        page.waitForCondition(() -> !held.isEmpty() && tasks.isVisible());

        assertThat(tasks).containsText("Checking…");
        assertThat(tasks).not().containsText("Nothing needs your attention");

        held.forEach(route -> reject(route, 429, "TOO_MANY_REQUESTS"));

        assertThat(tasks).containsText("Too many requests");
        assertThat(tasks).not().containsText("Nothing needs your attention");
    }

    @Test
    void a_failed_request_is_not_a_missing_page() {
        logIn();
        page.route("**/api/orders?*", route -> reject(route, 429, "TOO_MANY_REQUESTS"));

        open("/orders");

        assertThat(heading("This page could not be loaded")).isVisible();
    }
}
