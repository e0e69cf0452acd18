package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.shop.Merchant.with;
import static com.winemall.shop.Shop.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.ColorScheme;
import com.winemall.local.demo.VerifyBallotScript;
import com.winemall.shop.Sale;
import com.winemall.shop.Shopper;
import com.winemall.shop.Wine;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A release, an allocation and a ballot of six wines, as a customer sees them on a phone.
@Tag("slow")
class SeveralWinesPagesIT extends ShoppingTest {

    private static final Map<String, ?> TERMS =
            Map.of("name", "The winter cellar", "minimumBottles", 3);

    private Shopper customer;
    private List<Wine> wines;

    @BeforeEach
    void log_in_on_a_phone() {
        customer = logIn();
        page.setViewportSize(360, 740);
    }

    @Test
    void a_waiting_page_remembers_the_choice_and_sends_no_request() {
        open(planOffer(Duration.ofHours(1), Map.of()));
        choose(1, 0, 1);
        List<String> requests = new ArrayList<>();
        page.onRequest(request -> requests.add(request.url()));

        page.reload();

        assertThat(page.locator(".offer-bar"))
                .containsText(
                        "2 bottles for 400,000 won The minimum order is 3 bottles. Add 1 more.");
        assertThat(button("Opens at")).isInViewport();
        assertThat(button("Opens at")).isDisabled();
        assertThat(requests).isNotEmpty().noneMatch(url -> url.contains("/api/"));
    }

    @Test
    void a_win_in_another_browser_can_be_paid() {
        var release = planOffer(Duration.ZERO, Map.of());
        awaitAllWines(release);
        var entry = Map.of("items", List.of(units(1, 2), units(2, 1)));
        customer.orderOf(customer.login().post(release.path() + "/entries", entry))
                .awaitStatus("NOTPAYED");

        open(release);

        assertThat(button("Pay 700,000 won")).isVisible();
    }

    @Test
    void one_click_orders_what_is_left_and_joins_waitlists_for_the_rest() {
        var release = planOffer(Duration.ZERO, Map.of(), 60, 1, 1);
        awaitAllWines(release);
        shop.newShopper()
                .login()
                .post(
                        release.path() + "/entries",
                        Map.of("items", List.of(units(2, 1), units(4, 2))))
                .expect(201);
        merchant.post(
                release.path() + "/cancellation?productId=" + wines.get(3).id(),
                Map.of("message", "Corked."));
        var sent = recordEntries();
        open(release);
        choose(2, 2, 1);
        assertThat(wine(3)).containsText("Corked.");
        assertThat(wine(3).locator("input")).hasCount(0);

        page.getByLabel("Do not order anything").check();
        button("Order these wines").click();
        assertThat(page.getByText("no order was placed")).isInViewport();
        page.getByLabel("Order what is available").check();
        button("Order these wines").click();

        assertThat(button("Pay 400,000 won")).isVisible();
        assertThat(page.getByText(titleOf(wines.get(1)) + ": 1 of 2")).isInViewport();
        var entry = JsonMapper.shared().readTree(sent.getLast());
        assertThat(unitsIn(entry.get("items")))
                .containsExactly(units(0, 2), units(1, 2), units(2, 1));
        assertThat(entry.get("acceptsFewer").asBoolean()).isTrue();
        assertThat(wine(2)).containsText("1st on the waitlist");
        page.waitForRequest(
                request ->
                        request.url()
                                .endsWith("/allocation-requests/me?productId=" + wines.get(5).id()),
                () -> page.getByText("Would you like more bottles?").click());

        link("View order").first().click();
        assertThat(page.getByText("must keep 3 bottles")).isVisible();
        assertThat(page.locator("aside .line button")).hasCount(0);
    }

    @Test
    void the_last_bottle_is_sold_alone_only_when_the_others_are_paid() {
        var release = planOffer(Duration.ZERO, Map.of(), 1, 1, 1, 1, 1, 1);
        awaitAllWines(release);
        var holder = shop.newShopper();
        var plain = IntStream.range(1, 6).mapToObj(it -> units(it, 1)).toList();
        var entry = holder.login().post(release.path() + "/entries", Map.of("items", plain));
        var held = holder.orderOf(entry).awaitStatus("NOTPAYED");
        open(release);
        choose(1);

        assertThat(page.locator(".offer-bar")).containsText("Too few bottles are left to meet");
        button("Order these wines").click();
        assertThat(page.getByText("below the minimum for this offer")).isVisible();

        held.pay();
        assertThat(page.locator(".offer-bar")).not().containsText("The minimum order is");
        button("Order these wines").click();
        assertThat(button("Pay 100,000 won")).isVisible();
    }

    @Test
    void an_allocation_starts_with_the_whole_share_and_demands_its_minimum() {
        allocate(Map.of());
        open(wines.get(4));
        link("View your wines").click();
        assertThat(page.getByText("12 bottles for 4,200,000 won")).isVisible();

        choose(0, 0, 0, 0, 0);
        assertThat(button("Order these wines")).isDisabled();
        choose(1);
        button("Order these wines").click();

        assertThat(unitsIn(shownOrder(customer).read().get("lines")))
                .containsExactlyInAnyOrder(units(0, 1), units(5, 2));
    }

    @Test
    void the_footer_stays_out_of_sight_while_the_wines_of_an_allocation_load() {
        allocate(Map.of());
        page.route("**/api/products/*", _ -> {});

        open("/allocations");

        assertThat(page.locator(".allocation > progress")).isVisible();
        assertThat(page.locator("footer")).not().isInViewport();
    }

    @Test
    void an_entry_to_a_ballot_is_made_changed_and_withdrawn() {
        var ballot = openBallot(Map.of());
        open(ballot);

        choose(2, 1);
        button("Enter the ballot").click();
        assertThat(heading("You have entered the ballot")).isInViewport();
        button("Edit entry").click();
        choose(3);
        button("Save entry").click();
        assertThat(wine(0)).containsText("You have entered for 3 bottles");
        assertThat(unitsIn(customer.entryIn(ballot).body().get("items")))
                .containsExactly(units(0, 3), units(1, 1));
        button("Withdraw").click();
        page.locator("dialog[open] .danger").click();

        assertThat(button("Enter the ballot")).isVisible();
        customer.entryIn(ballot).expect(404);
        assertThat(page.locator(".notice.danger")).hasCount(0);
        customer.awaitEmails("BALLOT_ENTERED", "BALLOT_ENTRY_WITHDRAWN");
    }

    /// The customer takes three bottles or none, and the second wine has only one.
    @Test
    void a_customer_wins_one_wine_loses_the_second_and_checks_both_with_the_emailed_receipt()
            throws Exception {
        assumeTrue(VerifyBallotScript.canRun(), "Install Node.js to run the verifier");
        var ballot = openBallot(Map.of(), 3, 1);
        open(ballot);
        choose(3, 3);
        page.getByLabel("Skip that wine").check();
        button("Enter the ballot").click();
        assertThat(heading("You have entered the ballot")).isVisible();
        var link = shop.awaitLink(customer.login().email(), pageOf(ballot) + "#receipt=");
        var listed = closeList(ballot);
        customer.awaitEmails("BALLOT_LISTED");

        shop.advanceClockTo(ballot.startsAt().plusSeconds(310));

        assertThat(button("Pay 300,000 won")).isVisible();
        assertThat(wine(0)).containsText("1st in the draw · 3 bottles for you");
        assertThat(wine(1)).containsText("1st in the draw · unsuccessful");

        customer.orderOf(customer.entryIn(ballot)).pay();
        var outcomes =
                eventually().until(() -> download(ballot, "outcomes"), it -> it.contains("PAID"));
        var evidence =
                new VerifyBallotScript.Evidence(
                        listed.toString(),
                        download(ballot, "lots"),
                        download(ballot, "admissions"),
                        outcomes,
                        merchant.read("/api/sales/receipt-keys").toString(),
                        link.substring(link.indexOf('=') + 1));
        var verdict = new VerifyBallotScript(Path.of("../..")).verify(evidence);
        assertThat(verdict.output())
                .contains(
                        "Your lot is in the list",
                        "3 units: 3 paid",
                        "all outcomes match the draw");
        assertThat(verdict.holds()).isTrue();

        open("/");
        page.navigate(link);
        assertThat(page.getByLabel("Receipt from your email")).hasValue(evidence.receipt());
        button("Check").click();
        assertThat(page.locator("[role=status] .success"))
                .containsText("the draw gives you 3. Ordered: 3. Paid: 3.");
        assertThat(page.getByText("every bottle has been allocated according to the draw"))
                .isVisible();
    }

    @Test
    void a_win_that_was_not_paid_in_time_no_longer_looks_like_one() {
        var ballot = openBallot(Map.of(), 3);
        customer.login()
                .post(ballot.path() + "/entries", Map.of("items", List.of(units(0, 3))))
                .expect(202);
        closeList(ballot);
        shop.advanceClockTo(ballot.startsAt().plusSeconds(310));
        var entry =
                eventually().until(() -> customer.entryIn(ballot), it -> it.body().has("orderId"));
        var order = customer.orderOf(entry).awaitStatus("NOTPAYED");
        customer.awaitEmails("PAYMENT_REQUEST");
        // A winner's deadline moves when order-service learns that the email was sent.
        eventually()
                .until(() -> {
                    shop.advanceClockTo(order.paymentDueAt().plusSeconds(1));
                    return order.status().equals("TIMEOUT");
                });
        refreshAccessToken(customer.login());

        open(ballot);

        assertThat(wine(0).locator(".badge.ended"))
                .hasText("1st in the draw · drawn, but not paid in time");

        page.context().clearCookies();
        open(ballot);
        button("Check").click();
        assertThat(page.locator("[role=status] .notice:not(.warning) strong").first())
                .hasText("The check passed.");
    }

    /// To the browser, a withdrawal through the API looks like a lot that the shop has deleted.
    @Test
    void a_lot_that_has_vanished_is_a_loud_failure() {
        var ballot = openBallot(Map.of());
        open(ballot);
        choose(3);
        button("Enter the ballot").click();
        assertThat(heading("You have entered the ballot")).isVisible();
        customer.login().delete(ballot.path() + "/entries/me").expect(204);
        closeList(ballot);

        open(ballot);
        button("Check").click();

        assertThat(page.locator(".danger[role=alert]"))
                .containsText("We have no record of your entry");
        assertThat(page.locator("[role=status] .danger")).containsText("Your entry is missing");
        assertThat(page.locator(".notice.success")).hasCount(0);
    }

    /// Returns the sale with the hash of its list.
    private JsonNode closeList(Sale ballot) {
        shop.advanceClockTo(ballot.startsAt().plusSeconds(240));
        return eventually()
                .until(() -> merchant.read(ballot.path()), it -> it.get("ballot").has("listHash"));
    }

    private String download(Sale ballot, String file) {
        return merchant.read(ballot.path() + "/" + file).asString("");
    }

    @Test
    void an_excluded_entrant_sees_the_reason_before_the_list_closes() {
        var times =
                Map.of(
                        "entriesUntil", shop.now().plus(Duration.ofHours(2)),
                        "drawAt", shop.now().plus(Duration.ofHours(3)));
        var ballot =
                merchant.openSale(
                        merchant.addWine(1),
                        1,
                        Map.of(
                                "kind",
                                "BALLOT",
                                "ballot",
                                times,
                                "endsAt",
                                shop.now().plus(Duration.ofHours(4))));
        customer.enter(ballot).expect(202);
        merchant.login()
                .put(
                        ballot.path() + "/exclusions/" + customer.id(),
                        Map.of("reason", "Two accounts have the same card."))
                .expect(204);

        open(ballot);

        assertThat(page.locator("main .notice.warning"))
                .containsText("Two accounts have the same card.");
        assertThat(page.locator("main .notice.warning"))
                .containsText("We can reverse the exclusion until");
    }

    /// Two customers want the only three bottles of a wine. Each has the page open, because either
    /// may lose.
    @Test
    @Tag("nightly")
    void an_open_page_follows_the_ballot_from_the_review_to_a_late_win() {
        var ballot = openBallot(Map.of(), 3);
        var entrants = List.of(customer, shop.newShopper());
        var first = page;
        try (var other = page.context().browser().newContext()) {
            var pages = List.of(first, other.newPage());
            for (int i = 0; i < entrants.size(); i++) {
                page = pages.get(i);
                logIn(entrants.get(i).login());
                open(ballot);
                choose(3);
                button("Enter the ballot").click();
                assertThat(heading("You have entered the ballot")).isVisible();
            }

            shop.advanceClockTo(ballot.startsAt().plusSeconds(120));
            assertThat(page.getByText("Entries have closed")).isVisible();
            assertThat(page.locator(".offered input")).hasCount(0);

            closeList(ballot);
            merchant.afterTest(() -> setBeaconDown(false));
            setBeaconDown(true);
            shop.advanceClockTo(ballot.startsAt().plusSeconds(310));
            assertThat(heading("The draw is delayed")).isVisible();

            setBeaconDown(false);
            shop.advanceClock(Duration.ofMinutes(1));
            eventually()
                    .until(() ->
                            entrants.stream()
                                    .anyMatch(it -> it.entryIn(ballot).body().has("orderId")));
            int won = customer.entryIn(ballot).body().has("orderId") ? 0 : 1;
            page = pages.get(1 - won);
            assertThat(heading("You did not win this time")).isVisible();

            var winner = entrants.get(won);
            winner.orderOf(winner.entryIn(ballot)).awaitStatus("NOTPAYED").cancel();

            assertThat(button("Pay 300,000 won")).isVisible();
            assertThat(wine(0)).containsText("2nd in the draw · 3 bottles for you");
        } finally {
            page = first;
        }
    }

    private void setBeaconDown(boolean isDown) {
        shop.simulator("beacon").put("/behaviour", null, Map.of("down", isDown)).expect(200);
    }

    @Test
    @Tag("nightly")
    void the_pages_are_accessible_and_fit_a_phone() {
        var release = planOffer(Duration.ofHours(3), LONG_TITLE);
        var ballot = openBallot(LONG_TITLE);
        allocate(LONG_TITLE);
        open("/");

        var pages = List.of(pageOf(release), pageOf(ballot), "/allocations", "/");

        assertThat(Accessibility.violations(page, address, pages, "ko", ColorScheme.DARK))
                .isEmpty();
    }

    private Locator wine(int index) {
        return page.locator(".offered > li").nth(index);
    }

    /// Types the quantities of the first wines.
    private void choose(int... quantities) {
        for (int i = 0; i < quantities.length; i++) {
            wine(i).locator("input").fill(String.valueOf(quantities[i]));
        }
    }

    /// Adds six wines, and returns them as the items of a sale. The first wine costs 100,000 won in
    /// it, and each further one 100,000 more.
    ///
    /// @param fields the fields of each wine
    /// @param terms the terms of each item
    /// @param bottles the bottle counts of the first wines; the others have 60
    private List<Map<String, ?>> items(
            Map<String, ?> fields, Map<String, ?> terms, int... bottles) {
        wines = Stream.generate(() -> addWine(60, fields)).limit(6).toList();
        List<Map<String, ?>> items = new ArrayList<>();
        for (int i = 0; i < wines.size(); i++) {
            var line = wines.get(i).line(i < bottles.length ? bottles[i] : 60);
            items.add(with(with(line, terms), Map.of("price", 100_000 * (i + 1))));
        }
        return items;
    }

    /// Three bottles are both the limit of each wine and the minimum of an order.
    private Sale planOffer(Duration startsIn, Map<String, ?> fields, int... bottles) {
        var items = items(fields, Map.of("perCustomer", 3), bottles);
        return merchant.planSale(
                items, shop.now().plus(startsIn), with(TERMS, Map.of("hasWaitlist", true)));
    }

    /// Entries end after two minutes, the list closes after four, and the draw is after five.
    private Sale openBallot(Map<String, ?> fields, int... bottles) {
        var items = items(fields, Map.of("perCustomer", 3), bottles);
        var start = shop.now().truncatedTo(ChronoUnit.SECONDS);
        var times =
                Map.of(
                        "entriesUntil",
                        start.plusSeconds(120),
                        "listClosesAt",
                        start.plusSeconds(240),
                        "drawAt",
                        start.plusSeconds(300));
        var ballot =
                merchant.planSale(
                        items, start, with(TERMS, Map.of("kind", "BALLOT", "ballot", times)));
        awaitAllWines(ballot);
        // An entrant has to be notified of the draw, so the ballot cannot merely be closed.
        merchant.afterTest(() ->
                merchant.post(
                        ballot.path() + "/cancellation", Map.of("message", "The test is over.")));
        return ballot;
    }

    /// Offers the customer two bottles of each wine.
    private Sale allocate(Map<String, ?> fields) {
        var items = items(fields, Map.of());
        var allocation =
                merchant.planSale(items, shop.now(), with(TERMS, Map.of("kind", "ALLOCATION")));
        awaitAllWines(allocation);
        var share =
                Map.of("email", customer.login().email(), "quantities", Collections.nCopies(6, 2));
        merchant.login().put(allocation.path() + "/allocations", List.of(share)).expect(200);
        return allocation;
    }

    private void awaitAllWines(Sale sale) {
        eventually()
                .untilAsserted(() ->
                        assertThat(merchant.read(sale.path()).findValuesAsString("status"))
                                .containsOnly("OPEN"));
    }

    private Map<String, ?> units(int wine, int quantity) {
        return wines.get(wine).line(quantity);
    }

    /// Returns the wines and the quantities of an entry or of an order's lines.
    private static List<Map<String, ?>> unitsIn(JsonNode items) {
        return items.valueStream()
                .<Map<String, ?>>map(it ->
                        new Wine(it.get("productId").asString()).line(it.get("quantity").asInt()))
                .toList();
    }
}
