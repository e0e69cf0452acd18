package com.winemall.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.pages.FakeOffers.BALLOT;
import static com.winemall.pages.FakeOffers.RELEASE;
import static com.winemall.pages.FakeOffers.WINES;
import static com.winemall.pages.FakeOffers.units;
import static com.winemall.pages.StorefrontIT.button;
import static com.winemall.pages.StorefrontIT.heading;
import static com.winemall.pages.StorefrontIT.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.web.server.LocalServerPort;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A release, an allocation and a ballot of six wines, as a customer sees them on a phone.
@FakeShopTest
@ExtendWith(Chromium.class)
@Tag("slow")
class SeveralWinesPagesIT {

    private final FakeShop shop;
    private final String address;

    SeveralWinesPagesIT(FakeShop shop, @LocalServerPort int port) {
        this.shop = shop;
        this.address = "http://localhost:" + port;
        shop.open();
    }

    @BeforeEach
    void log_in_on_a_phone(Page page) {
        StorefrontIT.logInWithForm(page, address);
        page.setViewportSize(360, 740);
    }

    @Test
    void a_waiting_page_remembers_the_choice_and_sends_no_request(Page page) {
        shop.offers.add(RELEASE, Duration.ofHours(1));
        page.navigate(address + "/events/" + RELEASE);
        choose(page, 1, 0, 1);
        List<String> requests = new ArrayList<>();
        page.onRequest(request -> requests.add(request.url()));

        page.reload();

        assertThat(page.locator(".offer-bar"))
                .containsText("2 bottles for 400,000 won The minimum is 3 bottles. Add 1 more.");
        assertThat(button(page, "Opens at")).isInViewport();
        assertThat(button(page, "Opens at")).isDisabled();
        assertThat(requests).isNotEmpty().noneMatch(url -> url.contains("/api/"));
    }

    @Test
    void one_click_orders_what_is_left_and_queues_for_the_rest(Page page) {
        shop.offers.add(RELEASE, Duration.ofMinutes(-1));
        shop.offers.item(1).put("remaining", 1);
        shop.offers.item(2).putAll(Map.of("remaining", 0, "status", "SOLD_OUT"));
        shop.offers.item(3).putAll(Map.of("calledOff", "Corked.", "status", "CLOSED"));
        page.navigate(address + "/events/" + RELEASE);
        choose(page, 2, 2, 1);
        assertThat(wine(page, 3)).containsText("Corked.");
        assertThat(wine(page, 3).locator("input")).hasCount(0);

        page.getByLabel("I take nothing").check();
        button(page, "Order these wines").click();
        assertThat(page.getByText("nothing was ordered")).isInViewport();
        page.getByLabel("I take what is left").check();
        button(page, "Order these wines").click();

        assertThat(button(page, "Pay 400,000 won")).isVisible();
        assertThat(page.getByText("Tondonia Reserva 2011: 1 of 2")).isInViewport();
        assertThat(shop.releases.wanted.get(RELEASE))
                .isEqualTo(
                        Map.of(
                                "items",
                                List.of(units(0, 2), units(1, 2), units(2, 1)),
                                "acceptsFewer",
                                true));
        assertThat(wine(page, 2)).containsText("7th in the queue");
        page.waitForRequest(
                request -> request.url().endsWith("/wishes/me?productId=" + WINES.get(5)),
                () -> page.getByText("Would you like more bottles?").click());

        link(page, "View order").first().click();
        assertThat(page.getByText("has to keep 3 bottles")).isVisible();
        assertThat(page.locator("aside .line button")).hasCount(0);
    }

    @Test
    void an_allocation_starts_with_the_whole_share_and_demands_its_minimum(Page page) {
        shop.offers.allocate();
        page.navigate(address + "/products/" + WINES.get(4));
        link(page, "See your wines").click();
        assertThat(page.getByText("12 bottles for 4,200,000 won")).isVisible();

        choose(page, 0, 0, 0, 0, 0);
        assertThat(button(page, "Order these wines")).isDisabled();
        choose(page, 1);
        button(page, "Order these wines").click();

        assertThat(page).hasURL(address + "/orders/" + FakeShop.UNPAID);
        assertThat(shop.allocations.received)
                .containsExactly(Map.of("items", List.of(units(0, 1), units(5, 2))));
    }

    @Test
    void an_entry_to_a_ballot_is_made_changed_and_withdrawn(Page page) {
        shop.offers.ballot("ENTERING");
        page.navigate(address + "/events/" + BALLOT);

        choose(page, 2, 1);
        button(page, "Enter the ballot").click();
        assertThat(heading(page, "You are in the ballot")).isInViewport();
        button(page, "Change my entry").click();
        choose(page, 3);
        button(page, "Save my entry").click();
        assertThat(wine(page, 0)).containsText("You have entered for 3 bottles");
        assertThat(shop.releases.entries.get(BALLOT))
                .containsEntry("items", List.of(units(0, 3), units(1, 1)));
        button(page, "Withdraw").click();
        page.locator("dialog[open] .danger").click();

        assertThat(button(page, "Enter the ballot")).isVisible();
        assertThat(shop.releases.entries).isEmpty();
    }

    @Test
    @Tag("nightly")
    void an_open_page_follows_the_ballot_from_the_review_to_a_late_win(Page page) {
        shop.offers.ballot("REVIEW");
        page.navigate(address + "/events/" + BALLOT);
        assertThat(page.getByText("Entries have closed")).isVisible();
        assertThat(page.locator(".offered input")).hasCount(0);

        shop.offers.ballot("AWAITING_BEACON");
        assertThat(heading(page, "The draw is waiting for the beacon")).isVisible();
        shop.offers.draw(0);
        assertThat(heading(page, "You did not win in the draw")).isVisible();
        shop.offers.draw(2);
        shop.say(
                Map.of(
                        "type",
                        "order",
                        "id",
                        shop.releases.entries.get(BALLOT).get("orderId"),
                        "status",
                        "NOTPAYED",
                        "at",
                        Instant.now().toString()));

        assertThat(button(page, "Pay 200,000 won")).isVisible();
        assertThat(wine(page, 0)).containsText("31st in the draw · 2 bottles for you");
        assertThat(wine(page, 1)).containsText("802nd in the draw · no win");
    }

    @Test
    @Tag("nightly")
    void the_pages_are_accessible_and_fit_a_phone(Page page) {
        shop.lengthenTitles();
        shop.releases.events.clear();
        shop.offers.add(RELEASE, Duration.ofHours(3));
        shop.offers.ballot("ENTERING");
        shop.offers.allocate();

        var pages = List.of("/events/" + RELEASE, "/events/" + BALLOT, "/allocations", "/");

        assertThat(Accessibility.faults(page, address, pages, "ko", ColorScheme.DARK)).isEmpty();
    }

    private static Locator wine(Page page, int index) {
        return page.locator(".offered > li").nth(index);
    }

    /// Types the quantities of the first wines.
    private static void choose(Page page, int... quantities) {
        for (int i = 0; i < quantities.length; i++) {
            wine(page, i).locator("input").fill(String.valueOf(quantities[i]));
        }
    }
}
