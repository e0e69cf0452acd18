package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.browser.Console.mainAction;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.shop.Stock;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The pages that plan a release or an allocation.
@Tag("slow")
class PlanPagesIT extends ConsoleTest {

    @Test
    void a_release_is_planned_and_announced_by_choosing_only_the_wine_and_the_bottles() {
        var wine = merchant.addWine(6);
        openAsAdministrator("/console/sales");

        link("Create release").click();
        choose(wine);
        field("Bottles").fill("6");
        button("Schedule release").click();
        var release = awaitPlannedSale();
        assertThat(mainAction(page)).hasText("Create announcement");
        link("Create announcement").click();
        button("Next: preview email").click();
        button("Send now").click();
        confirm();

        assertThat(page.locator(".stats")).containsText("Sent");
        assertThat(release.get("name").asString()).isEqualTo(titleOf(wine));
        assertThat(release.get("quantity").asInt()).isEqualTo(6);
        assertThat(release.get("hasWaitlist").asBoolean()).isTrue();
        assertThat(sentChanges().getFirst()).doesNotContain("safeguards");
        assertThat(merchant.read("/api/announcements/" + idInAddress()).get("saleId").asString())
                .isEqualTo(release.get("id").asString());
    }

    @Test
    void the_preview_and_the_details_follow_the_fields_and_the_preset() {
        openAsAdministrator("/console/sales/new?wine=" + merchant.addWine(48).id());
        var preview = page.locator(".release-preview");

        field("Bottles").fill("48");
        field("Price (KRW)").fill("199000");
        assertThat(preview).containsText("48 bottles");
        assertThat(preview).containsText("199,000 won. One bottle per customer, first come");
        page.getByText("Draw for existing customers").click();
        assertThat(preview).containsText("allocated by draw");
        assertThat(preview).containsText("Only for customers who confirmed");
        var start = atHour(30, 14);
        field("Opens").fill(timeInput(start));
        assertThat(field("Closes")).hasValue(timeInput(start.plus(Duration.ofDays(7))));
        page.getByText("Customise safeguards").click();
        field("Draw before the start").selectOption("PT2M");
        assertThat(page.locator(".presets :checked")).hasCount(0);
        button("Schedule release").click();

        var release = awaitPlannedSale();
        assertThat(release.get("price").asInt()).isEqualTo(199_000);
        assertThat(release.get("safeguards").toString())
                .contains("\"lotteryWindow\":\"PT2M\"", "confirmedBefore", "\"reviewed\":true");
    }

    @Test
    void the_bottles_of_a_draft_are_counted_and_missing_ones_give_a_warning() {
        var draft = merchant.addWine(37, Map.of("status", "DRAFT"));
        openAsAdministrator("/console/stock?status=DRAFT&sort=newest");
        var row = page.locator("tbody tr:has(a[href$='" + draft.id() + "'])");
        assertThat(row.locator(":text-is('37')")).isVisible();

        open("/console/sales/new?wine=" + draft.id());
        field("Bottles").fill("48");

        assertThat(page.locator("#chosen-wine")).containsText("37 in stock");
        assertThat(page.locator("main .notice.warning:has-text('11')")).isVisible();
    }

    @Test
    void bottles_that_the_release_holds_are_not_missing_in_whichever_row_their_wine_is() {
        var wine = merchant.addWine(60);
        var release = planRelease(wine, 60, Map.of());
        merchant.awaitStock(wine, Stock.available(0).andHeld(60));
        openAsAdministrator("/console/sales/plan/" + release.id());
        choose(merchant.addWine(60));
        button("Add another wine").click();
        choose(wine);
        var quantity = page.locator("[name=quantity]").last();
        var warning = page.locator("main .notice.warning:has-text('You need')");

        quantity.fill("62");
        assertThat(warning).containsText("You need 2 more units");
        quantity.fill("60");
        assertThat(warning).hasCount(0);
    }

    @Test
    void an_invalid_field_that_is_collapsed_is_shown() {
        var release = planRelease(merchant.addWine(60), 60, Map.of());
        openAsAdministrator("/console/sales/plan/" + release.id());
        page.getByText("Early access for VIP").click();
        field("Early access quantity").fill("6");
        page.getByText("Early access for VIP").click();

        button("Save").click();

        assertThat(field("Open to all customers")).isFocused();
        assertThat(sentChanges()).isEmpty();
    }

    @Test
    void an_allocation_is_planned_on_a_page_of_its_own() {
        var wine = merchant.addWine(6);
        openAsAdministrator("/console/allocations");
        link("Create allocation").click();
        choose(wine);
        field("Bottles").fill("6");

        button("Next: add customers").click();

        var allocation = awaitPlannedSale();
        assertThat(
                        Stream.of("kind", "productId", "quantity")
                                .map(it -> allocation.get(it).asString()))
                .containsExactly("ALLOCATION", wine.id(), "6");
    }
}
