package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.shop.Shop.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.winemall.shop.Sale;
import com.winemall.shop.Shopper;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// The console's first page, and the pages for a customer who calls.
@Tag("slow")
class DeskPagesIT extends ConsoleTest {

    @Test
    void the_first_page_has_the_days_sales_the_parcels_and_the_decisions() {
        // The day must not end during the test.
        shop.advanceClockTo(atHour(1, 9));
        var customer = shop.newShopper();
        var wine = merchant.addWine(6);
        var toPack = buy(customer, wine, 2, DELIVERY);
        merchant.post(
                toPack.path() + "/refunds",
                Map.of("amount", 5_000, "reason", "Late", "restock", false));
        merchant.post(buy(customer, wine, 1, DELIVERY).path() + "/packing", Map.of());
        merchant.post(buy(customer, wine, 1, PICKUP).path() + "/readiness", Map.of());
        newWithdrawal(customer, wine);
        var paused = merchant.openSale(wine, 1, Map.of());
        merchant.post(paused.path() + "/pause", Map.of());
        var soldOut = merchant.addWine(0);
        var lacking = planRelease(soldOut, 6, Map.of());
        var incidents = new IncidentStubs(this);
        incidents.stuckOrder(customer, soldOut);
        incidents.deadLetters();
        openAsAdministrator("/console");

        eventually().untilAsserted(this::assertFiguresOfToday);
        assertThat(page.getByText("1 order stuck, 2 messages failed")).containsText("System: ");
        assertThat(decisionAbout(paused)).containsText(": paused");
        assertThat(decisionAbout(lacking)).containsText(": not enough stock");
        page.getByText(Pattern.compile("^\\d+ returns? to receive")).click();
        assertThat(heading("Returns")).isVisible();
    }

    /// The figures include the orders of other tests, whose deadlines may just have passed.
    private void assertFiguresOfToday() {
        page.evaluate("dispatchEvent(new Event('online'))");
        var today = merchant.read("/api/today");
        assertThat(page.locator("dd").allTextContents())
                .containsExactly(
                        won(today.at("/sales/paid")),
                        today.at("/inShop/toPack").asString(),
                        today.at("/inShop/packed").asString(),
                        today.at("/inShop/ready").asString());
        assertThat(page.locator("main").textContent())
                .contains(won(today.at("/sales/returned")) + " refunded");
    }

    private static String won(JsonNode amount) {
        return String.format(Locale.ENGLISH, "%,d won", amount.asLong());
    }

    private Locator decisionAbout(Sale sale) {
        return page.locator(".decisions a[href='/console/sales/%s']".formatted(sale.id()));
    }

    @Test
    void a_caller_is_found_with_the_reason_why_there_was_no_bottle() {
        var caller = newCustomer("Kim Seoyeon");
        var sales = missEverySale(caller);
        var digits = Integer.toString(new Random().nextInt(1_000, 10_000));
        var phone = "010-1234-" + digits;
        var delivered =
                buy(caller, merchant.addWine(1), 1, deliveryTo("Kim Minji", phone, "1 Home-ro"));
        var soldOut = merchant.addWine(0);
        merchant.afterTest(caller.backorder(soldOut)::cancel);
        caller.order(soldOut, 1).awaitStatus("STOCK_OUT");
        var campaign = merchant.startCampaign(1, 5_000, Map.of());
        shop.newShopper().claim(campaign).expect(201);
        caller.claim(campaign).expect(202);
        // No test can place two requests within the same second for certain.
        alter(
                "/api/customers/[^/]+/participations",
                participations ->
                        participations
                                .findParents("lastSoldAt")
                                .forEach(attempt ->
                                        ((ObjectNode) attempt)
                                                .putPOJO(
                                                        "at",
                                                        sales.soldOut()
                                                                .startsAt()
                                                                .plusMillis(3_400))
                                                .putPOJO(
                                                        "lastSoldAt",
                                                        sales.soldOut()
                                                                .startsAt()
                                                                .plusMillis(3_100))));
        openAs("SUPPORT", "/console");

        page.getByPlaceholder("Name, company, phone").fill(digits);
        page.keyboard().press("Enter");
        press(row("Kim Minji, " + phone).getByRole(AriaRole.LINK).first(), "Enter");

        assertThat(storyOf(sales.soldOut()))
                .containsText(
                        Pattern.compile(
                                "Arrived too early, at 13:5\\d:\\d\\d: it opened at 14:00:00\\..*"
                                        + "Arrived at 14:00:03.400, when it was sold out\\. The last bottle sold at 14:00:03.100\\."));
        assertThat(storyOf(sales.unpaid()))
                .containsText(
                        Pattern.compile(
                                "Got 1 unit at 14:0\\d:\\d\\d\\. Not paid by.*Requested 2 more units: none granted\\."));
        assertThat(storyOf(sales.waitlisted()))
                .containsText("the customer was still 1st when the waitlist ended.");
        assertThat(storyOf(sales.allocation())).containsText("The offer expired without an order.");
        assertThat(storyOf(sales.ignored()))
                .containsText("There is no record of an attempt from this account.");
        assertThat(page.getByText("1st on the waitlist.")).isVisible();
        assertThat(page.getByText("Backordered, 1st in line. We will email the customer"))
                .isVisible();
        assertThat(page.getByText("Not enough stock.")).isVisible();
        assertThat(page.locator("summary").getByText(numberOf(delivered)).first()).isVisible();
    }

    private record MissedSales(
            Sale soldOut, Sale unpaid, Sale waitlisted, Sale allocation, Sale ignored) {}

    /// Runs sales from 14:00 to 15:00, in each of which the customer gets no bottle for another
    /// reason.
    private MissedSales missEverySale(Shopper customer) {
        var start = atHour(1, 14);
        var wine = merchant.addWine(5);
        var rival = shop.newShopper();
        shop.advanceClockTo(start.minus(Duration.ofMinutes(9)));
        var sales =
                new MissedSales(
                        merchant.planSale(wine, 1, start, Map.of()),
                        merchant.planSale(wine, 1, start, Map.of()),
                        merchant.planSale(wine, 1, start, Map.of("hasWaitlist", true)),
                        merchant.planSale(wine, 1, start, Map.of("kind", "ALLOCATION")),
                        merchant.planSale(wine, 1, start.plusSeconds(1), Map.of()));
        var list = List.of(Map.of("email", customer.login().email(), "quantity", 1));
        merchant.login().put(sales.allocation().path() + "/allocations", list).expect(200);
        customer.enter(sales.soldOut()).expect(409);

        shop.advanceClockTo(start.plusSeconds(2));
        Stream.of(sales.soldOut(), sales.unpaid(), sales.waitlisted())
                .forEach(sale -> merchant.awaitStatus(sale, "OPEN"));
        var unpaid = customer.orderOf(customer.enter(sales.unpaid())).awaitStatus("NOTPAYED");
        customer.login()
                .put(sales.unpaid().path() + "/allocation-requests/me", Map.of("quantity", 2))
                .expect(200);
        rival.orderOf(rival.enter(sales.soldOut())).pay();
        rival.orderOf(rival.enter(sales.waitlisted())).pay();
        customer.enter(sales.soldOut()).expect(409);
        customer.enter(sales.waitlisted()).expect(202);
        customer.awaitEmails("ALLOCATION_OFFERED");

        shop.advanceClockTo(unpaid.paymentDueAt());
        unpaid.awaitStatus("TIMEOUT");
        rival.orderOf(
                        eventually()
                                .until(
                                        () -> rival.enter(sales.unpaid()),
                                        entry -> entry.status() == 201))
                .pay();
        shop.advanceClockTo(sales.ignored().endsAt());
        return sales;
    }

    private Locator storyOf(Sale sale) {
        var name = merchant.read(sale.path()).get("name").asString();
        return page.locator(".stories > li:has(h3:text-is('%s'))".formatted(name));
    }

    @Test
    void an_order_for_a_caller_is_placed_once_although_its_response_is_lost() {
        var caller = newCustomer("Kim Seoyeon");
        var title = titleOf(merchant.addWine(6));
        page.route(
                matching("/api/customers/[^/]+/orders"),
                route -> {
                    route.fetch();
                    route.abort();
                },
                new Page.RouteOptions().setTimes(1));
        openAs("SUPPORT", "/console/customers/" + caller.id());

        page.getByLabel("Find a wine").fill(title);
        press(button(title), "Enter");
        assertThat(page.getByLabel(title)).isFocused();
        page.getByLabel(title).fill("2");
        page.getByLabel("Kim Seoyeon requested this order").check();
        assertThat(button("Place order for 78,000 won")).isEnabled();
        page.keyboard().press("Enter");

        assertThat(page.locator("[role=status] .notice")).containsText("Reserved until");
        assertThat(page.getByLabel(title)).isHidden();
        assertThat(sentChanges()).filteredOn(it -> it.contains("/orders ")).hasSize(2);
        assertThat(caller.login().get("/api/orders").body().get("content")).hasSize(1);
    }
}
