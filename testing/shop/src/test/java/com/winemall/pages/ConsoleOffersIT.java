package com.winemall.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.pages.Console.openAction;
import static com.winemall.pages.FakeOffers.WINES;
import static com.winemall.pages.StorefrontIT.button;
import static com.winemall.pages.StorefrontIT.link;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.web.server.LocalServerPort;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The console's pages for offers of several wines, and for ballots.
@FakeShopTest
@ExtendWith(Chromium.class)
@Tag("slow")
class ConsoleOffersIT {

    private static final String RELEASE = "/events/" + FakeOffers.RELEASE;
    private static final String BALLOT = "/console/events/" + FakeOffers.BALLOT;
    private static final String ALLOCATION = "/console/allocations/" + FakeAllocations.ID;

    private final FakeShop shop;
    private final String address;

    ConsoleOffersIT(FakeShop shop, @LocalServerPort int port) {
        this.shop = shop;
        this.address = "http://localhost:" + port;
        shop.open();
        shop.role = "ADMIN";
        shop.allocations.wines = WINES.subList(0, 2);
    }

    @Test
    void a_ballot_of_two_wines_is_planned_with_a_minimum(Page page) {
        open(page, "/console/events");
        link(page, "Plan a ballot").click();

        for (int i = 0; i < 3; i++) {
            page.locator("[name=productId]").nth(i).selectOption(WINES.get(i));
            page.locator("[name=quantity]").nth(i).fill(String.valueOf(10 + i));
            button(page, "Add another wine").click();
        }
        button(page, "Remove wine 4").click();
        button(page, "Remove wine 2").click();
        assertThat(page.locator("#productId-2")).hasValue(WINES.get(2));
        page.locator("[name=name]").fill("Winter");
        page.getByLabel("Minimum for an order").fill("2");
        page.getByLabel("Wines that one person can win").fill("1");
        page.getByLabel("Entries open").fill("2099-12-04T14:00");
        assertThat(page.locator("[name=drawAt]")).hasAttribute("min", "2099-12-12T15:00");
        button(page, "Plan ballot").click();

        assertThat(page.locator("main")).containsText("The ballot is planned.");
        assertThat(shop.console.actions.getFirst())
                .contains("kind=BALLOT", "minimumBottles=2", "waitingLine=false")
                .contains(WINES.get(0) + ", quantity=10", WINES.get(2) + ", quantity=12")
                .contains("drawAt=2099-12-13T05:00:00.000Z, winsMax=1, usesBeacon=true")
                .doesNotContain(WINES.get(1));
    }

    @Test
    void the_actions_of_an_offer_concern_only_the_chosen_wine(Page page) {
        shop.console
                .list("/api/events")
                .add(shop.offers.add(FakeOffers.RELEASE, Duration.ofMinutes(-1)));
        shop.console.setResponse(
                "/api" + RELEASE + "/cancellation", shop.allocations.callOffProgress());
        shop.offers.item(2).putAll(Map.of("quantity", 24, "remaining", 7));
        var query = "?productId=" + WINES.get(2);
        open(page, "/console" + RELEASE);

        page.waitForRequest(
                it -> it.url().contains("/holders" + query),
                page.locator("[name=item]").nth(2)::check);
        var form = openAction(page, "Change the quantity");
        assertThat(form.getByLabel("New quantity")).hasValue("24");
        form.getByLabel("New quantity").fill("30");
        assertThat(send(page, form.locator(".primary"))).endsWith(query + " {\"quantity\":30}");

        form = openAction(page, "Write off broken bottles");
        form.locator("[name=broken]").fill("1");
        form.locator("[name=reason]").fill("dropped");
        assertThat(send(page, form.locator(".danger"))).contains("/write-offs" + query);

        button(page, "Call off this wine").click();
        page.locator("dialog[open] [name=message]").fill("Corked.");
        assertThat(send(page, page.locator("dialog[open] .danger")))
                .contains("/cancellation" + query);
    }

    @Test
    void the_list_of_an_allocation_has_a_column_for_each_wine(Page page) {
        open(page, ALLOCATION);

        page.getByLabel("Paste from your spreadsheet").fill("kim@example.com\t1\t7");
        assertThat(page.locator(".list-editor [role=status] p"))
                .containsText(new String[] {"1 of 6", "That is 1 too many"});
        assertThat(button(page, "Save and send the offers")).isHidden();

        var file = "kim@example.com,4,0\nlee@example.com,2,5".getBytes(UTF_8);
        page.getByLabel("Or upload a file")
                .setInputFiles(new FilePayload("list.csv", "text/csv", file));
        var title = FakeShop.text(shop.wines.get(WINES.get(1)), "title");
        assertThat(page.locator(".file-import").getByLabel(title)).hasValue("3");
        button(page, "Use this list").click();
        button(page, "Save and send the offers").click();

        assertThat(page.locator(".shares td.amount"))
                .hasText(new String[] {"0 of 4 taken", "–", "0 of 2 taken", "0 of 5 taken"});
    }

    @Test
    void related_entries_are_excluded_and_readmitted_until_the_list_closes(Page page) {
        shop.offers.ballot("REVIEW");
        open(page, BALLOT);

        button(page, "Exclude").first().click();
        assertThat(page.getByText("excluded by Kim Seoyeon")).isVisible();
        button(page, "Exclude").click();
        assertThat(button(page, "Readmit")).hasCount(2);
        button(page, "Readmit").first().click();
        assertThat(button(page, "Readmit")).hasCount(1);
        assertThat(shop.relatedEntries.excluded).containsExactly("Jiho");

        closeList("AWAITING_BEACON");
        assertThat(page.locator("main .notice.warning")).containsText("the draw waits");
        assertThat(button(page, "Readmit")).isHidden();
        assertThat(button(page, "Download the result")).isHidden();
        assertThat(page.waitForDownload(button(page, "Download the list")::click).path())
                .content()
                .contains("\"person\"");
    }

    @Test
    void a_drawn_ballot_lists_its_winners(Page page) {
        closeList("DRAWN");
        var winner = new HashMap<>(shop.console.list("/api/events/open/holders").getFirst());
        winner.keySet().removeAll(List.of("number", "since", "paymentDueAt"));
        winner.putAll(Map.of("productId", WINES.get(1), "place", 4));
        shop.console.list("/api/events/" + FakeOffers.BALLOT + "/winners").add(winner);
        open(page, BALLOT);

        assertThat(page.locator("tr:has(a[href$='" + winner.get("orderId") + "'])"))
                .containsText(FakeShop.text(shop.wines.get(WINES.get(1)), "title"));
        assertThat(page.locator("main")).not().containsText("In the queue");
    }

    @Test
    @Tag("nightly")
    void the_pages_are_accessible_and_fit_a_phone(Page page) {
        shop.offers.add(FakeOffers.RELEASE, Duration.ofDays(1));
        closeList("DRAWN");
        StorefrontIT.logIn(page, address);
        var pages =
                List.of(
                        "/console/events/plan/" + FakeOffers.RELEASE,
                        "/console/events/new?kind=ballot",
                        ALLOCATION,
                        BALLOT);

        assertThat(Accessibility.faults(page, address, pages, "ko", ColorScheme.DARK)).isEmpty();
    }

    private void closeList(String stage) {
        shop.offers.ballot(stage);
        var event = shop.releases.events.get(FakeOffers.BALLOT);
        Map<Object, Object> ballot = new HashMap<>((Map<?, ?>) event.get("ballot"));
        ballot.put("listHash", "5e".repeat(32));
        event.put("ballot", ballot);
    }

    /// Presses a button, and returns the address and the body of the request that it sends.
    private static String send(Page page, Locator button) {
        var request = page.waitForRequest(it -> !it.method().equals("GET"), button::click);
        assertThat(request.response().ok()).isTrue();
        return request.url() + " " + request.postData();
    }

    private void open(Page page, String path) {
        StorefrontIT.logIn(page, address);
        page.navigate(address + path);
    }
}
