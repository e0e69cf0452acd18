package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.browser.Console.action;
import static com.winemall.browser.Console.openAction;
import static com.winemall.shop.Shop.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.ColorScheme;
import com.winemall.shop.Sale;
import com.winemall.shop.Shopper;
import com.winemall.shop.Wine;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The console's pages for offers of several wines, and for ballots.
@Tag("slow")
class ConsoleOffersIT extends ConsoleTest {

    private static final String REASON = "Both accounts have the same address.";
    private static final Duration STAGE_LENGTH = Duration.ofMinutes(3);

    @Test
    void a_ballot_of_two_wines_is_planned_with_a_minimum() {
        var wines = addWines(3, 12);
        openAsAdministrator("/console/sales");
        link("Create ballot").click();

        for (int i = 0; i < 3; i++) {
            choose(wines.get(i));
            page.locator("[name=quantity]").nth(i).fill(String.valueOf(10 + i));
            button("Add another wine").click();
            assertThat(page.getByLabel("Find a wine")).hasCount(i + 2);
        }
        button("Remove wine 4").click();
        button("Remove wine 2").click();
        assertThat(page.locator("#productId-2")).hasValue(wines.get(2).id());
        page.locator("[name=name]").fill("Winter");
        page.getByLabel("Minimum order quantity").fill("2");
        page.getByLabel("Maximum wines per winner").fill("1");
        var start = atHour(30, 14);
        page.getByLabel("Entries open").fill(timeInput(start));
        assertThat(page.locator("[name=drawAt]"))
                .hasAttribute("min", timeInput(start.plus(Duration.ofDays(8).plusHours(1))));
        button("Schedule ballot").click();

        var ballot = awaitPlannedSale();
        assertThat(page.locator("main")).containsText("Ballot scheduled.");
        assertThat(
                        Stream.of(
                                        "/kind",
                                        "/minimumBottles",
                                        "/hasWaitlist",
                                        "/ballot/drawAt",
                                        "/ballot/winsMax")
                                .map(it -> ballot.at(it).asString()))
                .containsExactly(
                        "BALLOT", "2", "false", start.plus(Duration.ofDays(9)).toString(), "1");
        assertThat(ballot.get("ballot").has("beacon")).isTrue();
        assertThat(ballot.get("items").findValuesAsString("productId"))
                .containsExactly(wines.get(0).id(), wines.get(2).id());
        assertThat(ballot.get("items").findValuesAsString("quantity")).containsExactly("10", "12");
    }

    @Test
    void the_actions_of_an_offer_concern_only_the_chosen_wine() {
        var wines = addWines(3, 30);
        var release =
                merchant.openSale(wines.getFirst(), 6, items(wines, index -> index == 2 ? 24 : 6));
        openAsAdministrator("/console/sales/" + release.id());

        page.waitForRequest(
                it -> it.url().contains("/holders?productId=" + wines.get(2).id()),
                page.locator("[name=item]").nth(2)::check);
        var form = openAction(page, "Edit quantity");
        assertThat(form.getByLabel("New quantity")).hasValue("24");
        form.getByLabel("New quantity").fill("30");
        form.locator(".primary").click();
        assertThat(form).isHidden();

        form = openAction(page, "Write off broken bottles");
        form.locator("[name=broken]").fill("1");
        form.locator("[name=reason]").fill("dropped");
        confirm();
        assertThat(merchant.read(release.path()).get("items").findValuesAsString("quantity"))
                .containsExactly("6", "6", "29");

        action(page, "Remove from sale").click();
        dialog().locator("[name=message]").fill("Corked.");
        confirm();
        assertThat(
                        merchant.read(release.path())
                                .get("items")
                                .valueStream()
                                .map(it -> it.has("cancellationMessage")))
                .containsExactly(false, false, true);
    }

    @Test
    void the_list_of_an_allocation_has_a_column_for_each_wine() {
        var wines = addWines(2, 6);
        var emails = shop.newShoppers(2).stream().map(it -> it.login().email()).toList();
        openAsAdministrator("/console/allocations/" + planAllocation(wines).id());

        page.getByLabel("Paste from your spreadsheet").fill(emails.getFirst() + "\t1\t7");
        assertThat(page.locator(".list-editor [role=status] p"))
                .containsText(new String[] {"1 of 6", "That is 1 unit too many"});
        assertThat(button("Save and send offers")).isHidden();

        var file =
                "Email,%s,%s\n%s,4,0\n%s,2,5"
                        .formatted(
                                titleOf(wines.get(0)),
                                titleOf(wines.get(1)),
                                emails.get(0),
                                emails.get(1));
        page.getByLabel("Or upload a file").setInputFiles(csv(file));
        assertThat(page.getByLabel("C: " + titleOf(wines.get(1)))).hasValue("quantity2");
        assertThat(page.locator(".file-values td"))
                .hasText(new String[] {"2", emails.get(0), "4", "0", "3", emails.get(1), "2", "5"});
        button("Use this list").click();
        button("Save and send offers").click();

        assertThat(page.locator(".shares td.amount"))
                .hasText(new String[] {"0 of 4 taken", "–", "0 of 2 taken", "0 of 5 taken"});
    }

    @Test
    void a_request_is_granted_in_the_column_of_its_wine() {
        var wines = addWines(2, 6);
        var customer = shop.newShopper();
        var terms = items(wines, _ -> 6);
        terms.put("kind", "ALLOCATION");
        var allocation = merchant.openSale(wines.getFirst(), 6, terms);
        openAsAdministrator("/console/allocations/" + allocation.id());
        page.getByLabel("Paste from your spreadsheet").fill(customer.login().email() + "\t1\t1");
        button("Save and send offers").click();
        var cells = page.locator(".shares td.amount");
        assertThat(cells).hasCount(2);
        var request = "/allocation-requests/me?productId=" + wines.getLast().id();
        customer.login().put(allocation.path() + request, Map.of("quantity", 2)).expect(200);

        page.reload();

        assertThat(button(cells.last(), "Grant")).isVisible();
        assertThat(button(cells.first(), "Grant")).hasCount(0);
    }

    @Test
    void related_entries_are_excluded_and_readmitted_until_the_list_closes() {
        var wine = merchant.addWine(3);
        var household = shop.newShoppers(2);
        household.forEach(it -> buy(it, wine, 1, DELIVERY));
        var ballot = openBallot(List.of(wine), Duration.ofMinutes(70));
        household.forEach(it -> it.enter(ballot).expect(202));
        advanceTo(ballot, "entriesUntil", "REVIEW");
        logInAfresh();
        open("/console/sales/" + ballot.id());

        exclude(household.getFirst());
        assertThat(page.getByText("excluded by " + ADMINISTRATOR)).isVisible();
        exclude(household.getLast());
        assertThat(button("Readmit")).hasCount(2);
        button(row(household.getFirst().login().email()), "Readmit").click();
        assertThat(button("Readmit")).hasCount(1);
        assertThat(merchant.read(ballot.path() + "/related-entries").findParents("excludedBy"))
                .map(it -> it.get("email").asString())
                .containsExactly(household.getLast().login().email());

        household.getFirst().awaitEmails("BALLOT_ENTRY_EXCLUDED", "BALLOT_ENTRY_READMITTED");
        eventually()
                .untilAsserted(() ->
                        assertThat(shop.mailbox().to(household.getLast().login().email()))
                                .anyMatch(email -> email.text().contains(REASON)));

        merchant.afterTest(() -> setBeaconDown(false));
        setBeaconDown(true);
        advanceTo(ballot, "listClosesAt", "LISTED");
        advanceTo(ballot, "drawAt", "AWAITING_BEACON");
        assertThat(page.locator("main .notice.warning")).containsText("The draw is waiting");
        assertThat(button("Readmit")).isHidden();
        assertThat(button("Download results")).isHidden();
        assertThat(page.waitForDownload(button("Download list")::click).path())
                .content()
                .contains("\"person\"");
    }

    @Test
    void a_drawn_ballot_lists_its_winners() {
        var wines = addWines(2, 1);
        var winner = shop.newShopper();
        var ballot = drawnBallot(wines, winner);
        var order = winner.orderOf(winner.entryIn(ballot));

        openAsAdministrator("/console/sales/" + ballot.id());

        assertThat(row(numberOf(order))).containsText(titleOf(wines.get(1)));
        assertThat(page.locator("main")).not().containsText("On the waitlist");
    }

    @Test
    @Tag("nightly")
    void the_pages_are_accessible_and_fit_a_phone() {
        var wines = addWines(2, 8);
        var ballot = drawnBallot(wines, shop.newShopper());
        var pages =
                List.of(
                        "/console/sales/plan/"
                                + planRelease(wines.getFirst(), 1, items(wines, _ -> 1)).id(),
                        "/console/sales/new?kind=ballot",
                        "/console/allocations/" + planAllocation(wines).id(),
                        "/console/sales/" + ballot.id());
        logInAfresh();

        assertThat(Accessibility.violations(page, address, pages, "ko", ColorScheme.DARK))
                .isEmpty();
    }

    private void exclude(Shopper entrant) {
        var row = row(entrant.login().email());
        button(row, "Exclude").click();
        row.getByLabel("Reason").fill(REASON);
        button(row, "Exclude and notify").click();
        assertThat(button(row, "Readmit")).isVisible();
    }

    private Sale planAllocation(List<Wine> wines) {
        var terms = items(wines, _ -> 6);
        terms.put("kind", "ALLOCATION");
        return merchant.planSale(wines.getFirst(), 6, shop.now(), terms);
    }

    /// Opens a ballot for one bottle of each wine.
    private Sale openBallot(List<Wine> wines, Duration review) {
        var entriesUntil = shop.now().plus(STAGE_LENGTH);
        var listClosesAt = entriesUntil.plus(review);
        var terms = items(wines, _ -> 1);
        terms.put("kind", "BALLOT");
        terms.put(
                "ballot",
                Map.of(
                        "entriesUntil", entriesUntil,
                        "listClosesAt", listClosesAt,
                        "drawAt", listClosesAt.plus(STAGE_LENGTH)));
        terms.put("endsAt", listClosesAt.plus(Duration.ofHours(1)));
        var ballot = merchant.openSale(wines.getFirst(), 1, terms);
        merchant.afterTest(() -> cancelSale(ballot.path()));
        return ballot;
    }

    /// Returns a ballot whose only entrant has won the last of its wines.
    private Sale drawnBallot(List<Wine> wines, Shopper winner) {
        var ballot = openBallot(wines, STAGE_LENGTH);
        var entry = Map.of("items", List.of(wines.getLast().line(1)));
        winner.login().post(ballot.path() + "/entries", entry).expect(202);
        advanceTo(ballot, "listClosesAt", "LISTED");
        advanceTo(ballot, "drawAt", "DRAWN");
        eventually().until(() -> winner.entryIn(ballot).body().has("orderId"));
        return ballot;
    }

    /// Goes a little beyond a time of a ballot, because the beacon has a round every few seconds.
    private void advanceTo(Sale ballot, String time, String stage) {
        var at = merchant.read(ballot.path()).get("ballot").get(time).asString();
        shop.advanceClockTo(Instant.parse(at).plusSeconds(10));
        eventually()
                .untilAsserted(() ->
                        assertThat(merchant.read(ballot.path()).at("/ballot/stage").asString())
                                .isEqualTo(stage));
    }

    private void setBeaconDown(boolean isDown) {
        shop.simulator("beacon").put("/behaviour", null, Map.of("down", isDown)).expect(200, 204);
    }
}
