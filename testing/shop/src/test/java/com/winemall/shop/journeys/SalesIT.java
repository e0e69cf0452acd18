package com.winemall.shop.journeys;

import static com.winemall.shop.Shop.eventually;
import static com.winemall.shop.Shopper.atOnce;
import static com.winemall.shop.Stock.available;
import static com.winemall.shop.Wine.PRICE;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.shop.Order;
import com.winemall.shop.Sale;
import com.winemall.shop.Shopper;
import com.winemall.shop.Wine;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("Releases, ballots and allocations")
class SalesIT extends Journey {

    @Test
    void a_release_opens_at_its_time_and_admits_10_of_40_customers_for_its_10_bottles() {
        var wine = merchant.addWine(12);
        var shoppers = shop.newShoppers(40);
        var release =
                merchant.planSale(wine, 10, shop.now().plus(Duration.ofMinutes(10)), Map.of());
        assertThat(outcomeOf(shoppers.getFirst().enter(release))).isEqualTo("SALE_NOT_OPEN");

        shop.advanceClockTo(release.startsAt());
        merchant.awaitStatus(release, "OPEN");
        var outcomes = atOnce(shoppers, shopper -> outcomeOf(shopper.enter(release)));

        assertThat(outcomes).containsOnly("ADMITTED", "SOLD_OUT");
        var winners =
                shoppers.stream()
                        .filter(it -> outcomes.get(shoppers.indexOf(it)).equals("ADMITTED"))
                        .toList();
        assertThat(winners).hasSize(10);
        atOnce(winners, winner -> winner.orderOf(winner.entryIn(release)).pay());
        assertThat(charged()).isEqualTo(10 * PRICE);
        assertThat(merchant.stockOf(wine)).isEqualTo(available(2));
    }

    @Test
    void the_bottle_of_a_winner_who_does_not_pay_goes_to_the_first_on_the_waitlist() {
        var release = merchant.openSale(merchant.addWine(1), 1, Map.of("hasWaitlist", true));
        var shoppers = shop.newShoppers(3);
        var entries = shoppers.stream().map(shopper -> shopper.enter(release)).toList();
        assertThat(entries)
                .map(Journey::outcomeOf)
                .containsExactly("ADMITTED", "WAITLISTED", "WAITLISTED");
        var unpaid = shoppers.get(0).orderOf(entries.get(0)).awaitStatus("NOTPAYED");

        shop.advanceClockTo(unpaid.paymentDueAt());

        unpaid.awaitStatus("TIMEOUT");
        awaitAdmission(shoppers.get(1), release).pay();
        assertThat(outcomeOf(shoppers.get(2).entryIn(release))).isEqualTo("WAITLISTED");
    }

    @Test
    void a_release_that_ends_returns_its_unsold_bottles_to_the_shelf() {
        var wine = merchant.addWine(6);
        var release = merchant.openSale(wine, 6, Map.of());
        var winner = shop.newShopper();
        winner.orderOf(winner.enter(release)).pay();
        assertThat(merchant.stockOf(wine)).isEqualTo(available(0).andHeld(5));

        shop.advanceClockTo(release.endsAt());

        assertThat(outcomeOf(shop.newShopper().enter(release))).isEqualTo("SALE_CLOSED");
        merchant.awaitStock(wine, available(5));
    }

    @Test
    void a_release_that_is_cancelled_refunds_its_winners_and_notifies_them() {
        var wine = merchant.addWine(6);
        var release = merchant.openSale(wine, 6, Map.of());
        var winner = shop.newShopper();
        var order = winner.orderOf(winner.enter(release)).pay();

        merchant.post(release.path() + "/cancellation", Map.of("message", "The wine is corked."));

        order.awaitStatus("CANCELLED");
        awaitRefund(PRICE);
        merchant.awaitStock(wine, available(6));
        eventually()
                .untilAsserted(() ->
                        assertThat(shop.mailbox().to(winner.login().email()))
                                .anyMatch(email -> email.text().contains("The wine is corked.")));
    }

    @Test
    void a_ballot_draws_2_winners_of_6_entrants_and_notifies_the_others() {
        var wine = merchant.addWine(2);
        var drawAt = shop.now().plus(Duration.ofMinutes(10));
        var entriesUntil = drawAt.minus(Duration.ofMinutes(5));
        var terms = Map.of("entriesUntil", entriesUntil, "drawAt", drawAt, "usesBeacon", true);
        var ballot = merchant.openSale(wine, 2, Map.of("kind", "BALLOT", "ballot", terms));
        var entrants = shop.newShoppers(6);
        entrants.forEach(it -> assertThat(outcomeOf(it.enter(ballot))).isEqualTo("IN_LOTTERY"));

        shop.advanceClockTo(entriesUntil);
        eventually().until(() -> merchant.read(ballot.path()).get("ballot").has("listHash"));
        shop.advanceClockTo(drawAt.plusSeconds(10));
        awaitDraw(ballot);

        var byOutcome =
                entrants.stream()
                        .collect(Collectors.groupingBy(it -> outcomeOf(it.entryIn(ballot))));
        assertThat(byOutcome.get("WAITLISTED"))
                .hasSize(4)
                .allSatisfy(it -> it.awaitEmails("BALLOT_LOST"));
        assertThat(byOutcome.get("ADMITTED"))
                .hasSize(2)
                .allSatisfy(it -> awaitAdmission(it, ballot).pay());
        assertThat(charged()).isEqualTo(2 * PRICE);
    }

    @Test
    @Tag("slow")
    void a_ballot_publishes_that_its_winner_was_blocked_and_passes_the_bottle_on() {
        var drawn = drawOneBottle();

        merchant.login()
                .put(
                        "/api/users/" + drawn.winner().id() + "/block",
                        Map.of("reason", "A friend is next"))
                .expect(204);
        letLapse(drawn.unpaid());

        assertThat(outcomesAfterPassingOn(drawn))
                .contains("ACCOUNT_BLOCKED")
                .doesNotContain("LAPSED");
    }

    @Test
    @Tag("slow")
    void a_ballot_publishes_that_an_api_key_has_changed_the_account_of_its_winner() {
        var drawn = drawOneBottle();
        var consent = "/api/users/me/marketing";
        drawn.winner().login().put(consent, Map.of("agreed", true)).expect(200);

        shop.gateway()
                .delete(
                        "/api/users/" + drawn.winner().id() + "/marketing-consent",
                        apiKey("SUPPORT"))
                .expect(204);
        letLapse(drawn.unpaid());

        assertThat(outcomesAfterPassingOn(drawn))
                .contains("STAFF_INVOLVED")
                .doesNotContain("LAPSED");
    }

    @Test
    @Tag("slow")
    void a_bottle_that_a_till_sells_and_voids_goes_to_the_next_place_and_not_to_the_catalogue() {
        var drawn = drawOneBottle();
        var till = apiKey("CELLAR");

        report(till, drawn.wine(), -1);
        drawn.unpaid().awaitStatus("CANCELLED");
        report(till, drawn.wine(), 1);

        assertThat(outcomesAfterPassingOn(drawn)).contains("SOLD_AT_COUNTER");
        merchant.awaitStock(drawn.wine(), available(0));
    }

    @Test
    void an_allocation_sells_only_to_its_list_and_shares_that_are_not_taken_go_to_the_shelf() {
        var wine = merchant.addWine(2);
        var allocation = merchant.openSale(wine, 2, Map.of("kind", "ALLOCATION"));
        var listed = shop.newShoppers(2);
        var list =
                listed.stream()
                        .map(it -> Map.of("email", it.login().email(), "quantity", 1))
                        .toList();
        merchant.login().put(allocation.path() + "/allocations", list).expect(200);
        listed.forEach(shopper -> shopper.awaitEmails("ALLOCATION_OFFERED"));

        assertThat(outcomeOf(shop.newShopper().enter(allocation))).isEqualTo("INELIGIBLE");
        listed.getFirst().orderOf(listed.getFirst().enter(allocation)).pay();
        shop.advanceClockTo(allocation.endsAt());

        merchant.awaitStock(wine, available(1));
    }

    private DrawnBallot drawOneBottle() {
        var wine = merchant.addWine(1);
        var drawAt = shop.now().plus(Duration.ofMinutes(10));
        var terms =
                Map.of(
                        "entriesUntil",
                        drawAt.minusSeconds(300),
                        "drawAt",
                        drawAt,
                        "usesBeacon",
                        false);
        var ballot =
                merchant.openSale(
                        wine,
                        1,
                        Map.of("kind", "BALLOT", "ballot", terms, "paymentWindow", "PT5M"));
        var entrants = shop.newShoppers(2);
        entrants.forEach(it -> it.enter(ballot));
        shop.advanceClockTo(drawAt);
        awaitDraw(ballot);
        var byOutcome =
                entrants.stream()
                        .collect(Collectors.toMap(it -> outcomeOf(it.entryIn(ballot)), it -> it));
        var winner = byOutcome.get("ADMITTED");
        var unpaid = awaitAdmission(winner, ballot).awaitStatus("NOTPAYED");
        return new DrawnBallot(ballot, wine, winner, unpaid, byOutcome.get("WAITLISTED"));
    }

    private String outcomesAfterPassingOn(DrawnBallot drawn) {
        awaitAdmission(drawn.second(), drawn.sale()).pay();
        return merchant.read(drawn.sale().path() + "/outcomes").asString();
    }

    private String apiKey(String role) {
        var key = Map.of("name", "Ballot " + role, "roles", List.of(role));
        return merchant.post("/api/keys", key).get("key").asString();
    }

    private void report(String key, Wine wine, int difference) {
        var receipt =
                Map.of(
                        "kind",
                        "DIFFERENCES",
                        "reference",
                        "receipt " + difference,
                        "lines",
                        List.of(wine.line(difference)));
        shop.gateway().post("/api/products/stock-updates", key, receipt).expect(200);
    }

    /// The deadline of a winner moves once more when the email about the win has been sent.
    private void letLapse(Order order) {
        eventually()
                .until(() -> {
                    var seen = merchant.read(order.path());
                    if (seen.get("status").asString().equals("NOTPAYED")) {
                        shop.advanceClockTo(
                                Instant.parse(seen.get("paymentDueAt").asString()).plusSeconds(30));
                    }
                    return seen.get("status").asString().equals("TIMEOUT");
                });
    }

    private void awaitDraw(Sale ballot) {
        eventually()
                .untilAsserted(() ->
                        assertThat(merchant.read(ballot.path()).at("/ballot/stage").asString())
                                .isEqualTo("DRAWN"));
    }

    private static Order awaitAdmission(Shopper shopper, Sale sale) {
        return shopper.orderOf(
                eventually()
                        .until(() -> shopper.entryIn(sale), entry -> entry.body().has("orderId")));
    }

    private record DrawnBallot(
            Sale sale, Wine wine, Shopper winner, Order unpaid, Shopper second) {}
}
