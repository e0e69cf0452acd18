package com.winemall.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.pages.StorefrontIT.button;
import static com.winemall.pages.StorefrontIT.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.web.server.LocalServerPort;

import java.util.Map;

/// The pages that plan a release or an allocation.
@FakeShopTest
@ExtendWith(Chromium.class)
@Tag("slow")
class PlanPagesIT {

    private final FakeShop shop;
    private final String address;

    PlanPagesIT(FakeShop shop, @LocalServerPort int port) {
        this.shop = shop;
        this.address = "http://localhost:" + port;
    }

    @BeforeEach
    void open_the_shop() {
        shop.open();
        shop.role = "ADMIN";
    }

    @Test
    void a_release_is_planned_and_announced_by_choosing_only_the_wine_and_the_bottles(Page page) {
        open(page, "/console/events");

        link(page, "Plan a release").click();
        page.locator("#productId").selectOption(FakeShop.ALMAVIVA);
        field(page, "Bottles").fill("6");
        button(page, "Plan release").click();
        assertThat(Console.mainAction(page)).hasText("Write an announcement");
        link(page, "Write an announcement").click();
        button(page, "Next: see the email").click();
        button(page, "Send now").click();
        page.locator("dialog[open] .danger").click();

        assertThat(page.getByText("7,598")).isVisible();
        assertThat(shop.console.actions.getFirst())
                .contains("Almaviva", "quantity=6", "waitingLine=true")
                .doesNotContain("safeguards");
        assertThat(shop.announcements.announcements.values().iterator().next())
                .containsEntry("eventId", "before");
    }

    @Test
    void the_preview_and_the_details_follow_the_fields_and_the_preset(Page page) {
        open(page, "/console/events/new?wine=" + FakeShop.ALMAVIVA);
        var preview = page.locator(".release-preview");

        field(page, "Bottles").fill("48");
        field(page, "Price (KRW)").fill("199000");
        assertThat(preview).containsText("48 bottles");
        assertThat(preview).containsText("199,000 won. One bottle per customer, first come");
        page.getByText("A draw among existing customers").click();
        assertThat(preview).containsText("shared out by a draw");
        assertThat(preview).containsText("Only for customers who confirmed");
        field(page, "Opens").fill("2099-12-04T14:00");
        assertThat(field(page, "Closes")).hasValue("2099-12-11T14:00");
        page.getByText("Adjust the safeguards").click();
        field(page, "Draw before the start").selectOption("PT2M");
        assertThat(page.locator(".presets :checked")).hasCount(0);
        button(page, "Plan release").click();

        assertThat(page).hasURL(address + "/console/events/before");
        assertThat(shop.console.actions.getFirst())
                .contains(
                        "price=199000", "lotteryWindow=PT2M", "confirmedBefore=", "reviewed=true");
    }

    @Test
    void the_bottles_of_a_draft_are_counted_and_missing_ones_give_a_warning(Page page) {
        shop.wines
                .get(FakeShop.ALMAVIVA)
                .putAll(Map.of("status", "DRAFT", "forSale", false, "available", 0));
        open(page, "/console/stock");
        var row = page.locator("tbody tr:has(a[href$='" + FakeShop.ALMAVIVA + "'])");
        assertThat(row.locator(":text-is('37')")).isVisible();

        page.navigate(address + "/console/events/new?wine=" + FakeShop.ALMAVIVA);
        field(page, "Bottles").fill("48");

        assertThat(page.locator("#chosen-wine")).containsText("37 in stock");
        assertThat(page.locator("main .notice.warning:has-text('11')")).isVisible();
    }

    @Test
    void a_wrong_field_that_is_folded_away_is_shown(Page page) {
        open(page, "/console/events/plan/before");
        page.getByText("Early access").click();
        field(page, "Bottles for them until then").fill("6");
        page.getByText("Early access").click();

        button(page, "Save").click();

        assertThat(field(page, "Open to all customers")).isFocused();
        assertThat(shop.console.actions).isEmpty();
    }

    @Test
    void an_allocation_is_planned_on_a_page_of_its_own(Page page) {
        open(page, "/console/allocations");
        link(page, "Plan an allocation").click();
        page.locator("#productId").selectOption(FakeShop.ALMAVIVA);
        field(page, "Bottles").fill("6");

        var request = page.waitForRequest("**/api/events", button(page, "Next: the list")::click);

        assertThat(request.postData()).contains("ALLOCATION", FakeShop.ALMAVIVA, "\"quantity\":6");
        assertThat(request.response().ok()).isTrue();
    }

    private void open(Page page, String path) {
        StorefrontIT.logIn(page, address);
        page.navigate(address + path);
    }

    private static Locator field(Page page, String label) {
        return page.locator("main form")
                .getByLabel(label, new Locator.GetByLabelOptions().setExact(true));
    }
}
