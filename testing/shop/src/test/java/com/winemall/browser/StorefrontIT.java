package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.shop.Merchant.with;
import static com.winemall.shop.Shop.eventually;
import static com.winemall.shop.Shopper.atOnce;
import static org.assertj.core.api.Assertions.assertThat;

import com.eatthepath.otp.TimeBasedOneTimePasswordGenerator;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.WebSocketRoute;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.Cookie;
import com.microsoft.playwright.options.SameSiteAttribute;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.winemall.shop.Login;
import com.winemall.shop.Order;
import com.winemall.shop.Sale;
import com.winemall.shop.Shopper;
import java.io.IOException;
import java.nio.file.Files;
import java.security.InvalidKeyException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import javax.crypto.spec.SecretKeySpec;
import org.apache.commons.codec.binary.Base32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The storefront in a real browser.
@Tag("slow")
class StorefrontIT extends ShoppingTest {

    /// The pages whose addresses have no id. [#pagesWithIds] has the others.
    private static final List<String> PAGES =
            List.of(
                    "/",
                    "/basket",
                    "/sales",
                    "/first-come",
                    "/terms",
                    "/delivery",
                    "/withdrawal",
                    "/privacy?version=template",
                    "/orders",
                    "/coupons",
                    "/notices",
                    "/account",
                    "/login",
                    "/login/kakao",
                    "/join",
                    "/forgot",
                    "/confirm?token=x",
                    "/claim?token=x",
                    "/staff-invitation?token=x",
                    "/login-link?token=x",
                    "/adult-check",
                    "/no/such/page");

    private static final String ADMITTED = "You came 1st. One bottle is reserved for you";
    private static final Duration MINUTE = Duration.ofMinutes(1);

    /// A page without a connection polls an open release and an undecided order within this time.
    private static final long POLL_INTERVAL_MAX_MILLIS = 10_000;

    @Test
    void every_page_is_accessible_and_fits_a_phone() {
        checkEveryPage("ko", ColorScheme.LIGHT);
    }

    @Test
    @Tag("nightly")
    void every_page_is_also_accessible_in_english_and_in_the_dark() {
        checkEveryPage("en", ColorScheme.DARK);
    }

    private void checkEveryPage(String language, ColorScheme scheme) {
        var customer = shop.newShopper();
        var pages = new ArrayList<>(pagesWithIds(customer));
        pages.addAll(PAGES);
        giveCoupon(customer, 300_000);
        merchant.startCampaign(500, 30_000, Map.of());
        logInWithForm(customer.login());
        open(pages.getFirst());
        checkOut();

        var violations = Accessibility.violations(page, address, pages, language, scheme);

        assertThat(violations).isEmpty();
    }

    @Test
    void a_wine_is_found_ordered_and_paid_with_the_keyboard_alone() {
        var customer = shop.newShopper();
        giveCoupon(customer, 300_000);
        var wine = addWine(7, Map.of("name", "Clos du Clavier"));
        chooseEnglish();
        open("/");
        page.getByLabel("Search").focus();
        page.keyboard().type("clavier");
        press(link(titleOf(wine)), "Enter");
        press(button("Increase quantity"), "Enter");
        press(button("Add to basket"), "Enter");
        assertThat(link("View basket")).isFocused();
        page.keyboard().press("Enter");
        press(button("Log in"), "Enter");

        assertThat(heading("Log in")).isFocused();
        page.getByLabel("Email address").focus();
        page.keyboard().type(customer.login().email());
        page.keyboard().press("Tab");
        page.keyboard().type(customer.login().password());
        page.keyboard().press("Enter");
        assertThat(button("Order and pay 450,000 won")).isVisible();

        press(page.getByLabel("old enough to buy alcohol"), "Space");
        press(button("Order and pay 450,000 won"), "Enter");
        assertThat(heading("Test payment")).isVisible();
        press(button("Pay"), "Enter");

        assertThat(heading("Thank you! Your order is confirmed")).isVisible();
        assertThat(page.getByText("You paid 450,000 won.")).isVisible();
        assertThat(page.getByText("Basket")).isHidden();
    }

    @Test
    @Tag("smoke")
    void a_double_click_and_a_lost_response_order_once() {
        var customer = logIn();
        open(addWine(7));
        checkOut();
        loseNextResponse("**/api/orders");
        page.getByLabel("old enough to buy alcohol").check();

        button("Order and pay 250,000 won").dblclick();

        assertThat(heading("Test payment")).isVisible();
        assertThat(customer.login().get("/api/orders").body().get("content")).hasSize(1);
    }

    @Test
    void a_reload_while_paying_pays_once() {
        var order = logInWithUnpaidOrder();
        long captured = shop.ledger().captured();
        // The shop gets the payment, and its response never reaches the page.
        page.route("**/payment", ShoppingTest::forward, new Page.RouteOptions().setTimes(1));
        open(pageOf(order) + "?paymentKey=tok_ok");
        assertThat(heading("Processing your payment")).isVisible();

        page.waitForCondition(() -> !order.status().equals("NOTPAYED"));
        page.reload();

        assertThat(heading("Thank you! Your order is confirmed")).isVisible();
        assertThat(page).hasURL(address + pageOf(order));
        assertThat(page.getByText("You paid 450,000 won.")).hasCount(1);
        assertThat(shop.ledger().captured() - captured).isEqualTo(450_000);
    }

    @Test
    void a_payment_that_waits_for_another_one_of_its_box_is_not_shown_as_an_outage() {
        var order = logInWithUnpaidOrder();
        List<Route> attempts = new ArrayList<>();
        page.route("**/payment", attempts::add);
        open(pageOf(order) + "?paymentKey=tok_ok");
        page.waitForCondition(() -> attempts.size() == 1);
        assertThat(link("Kim Seoyeon")).isVisible();

        attempts.getFirst()
                .fulfill(
                        new Route.FulfillOptions()
                                .setStatus(503)
                                .setContentType("application/problem+json")
                                .setBody(
                                        """
                                        {"status":503,"code":"SERVICE_UNAVAILABLE","behindOtherPayments":true}
                                        """));
        page.waitForCondition(() -> attempts.size() == 2);

        assertThat(heading("Processing your payment")).isVisible();
        assertThat(page.getByText("Connection lost")).isHidden();
        attempts.getLast().resume();
        assertThat(heading("Thank you! Your order is confirmed")).isVisible();
    }

    @Test
    void a_declined_card_costs_nothing_and_another_one_can_be_tried() {
        var order = logInWithUnpaidOrder();

        open(pageOf(order) + "?paymentKey=tok_declined");

        assertThat(heading("Your card was declined. Your bottles are still reserved")).isVisible();
        assertThat(page.getByText("You have not been charged.")).isVisible();
        assertThat(button("Pay 450,000 won")).isVisible();
    }

    @Test
    void a_payment_that_was_confirmed_before_the_browser_came_back_is_shown_as_paid() {
        var order = logInWithUnpaidOrder().pay();

        open(pageOf(order) + "?paymentKey=tok_ok&amount=450000");

        assertThat(heading("Thank you! Your order is confirmed")).isVisible();
        assertThat(page).hasURL(address + pageOf(order));
        assertThat(page.getByRole(AriaRole.ALERT)).isHidden();
    }

    @Test
    void a_price_that_has_risen_since_the_order_is_shown() {
        var wine = addWine(2);
        var line = with(wine.line(2), Map.of("expectedPrice", 240_000));
        var order = logIn().order(wine, 2, Map.of("lines", List.of(line)));

        open(order);

        assertThat(page.getByText("The price has increased since you ordered. It was 240,000 won."))
                .isVisible();
    }

    @Test
    void more_time_to_pay_is_offered_before_the_time_is_over() {
        var order = logInWithUnpaidOrder();
        shop.advanceClockTo(order.paymentDueAt().minusSeconds(50));
        open(order);
        assertThat(heading("Less than a minute left")).isVisible();

        press(button("I need more time"), "Enter");

        assertThat(heading("2 bottles are reserved for you")).isVisible();
        assertThat(button("I need more time")).isHidden();
        assertThat(page.getByText("Pay 450,000 won by")).hasCount(1);
    }

    @Test
    void a_long_time_to_pay_is_shown_in_words_and_with_its_day() {
        var order = logInWithUnpaidOrder();
        var due = shop.now().plus(Duration.ofMinutes(30 * 60 + 30));
        merchant.login().put(order.path() + "/deadline", Map.of("until", due)).expect(200);

        open(order);

        assertThat(page.getByText("You have 30 hours left."))
                .containsText(Pattern.compile("Pay by \\w+day,? \\d+ \\w+, \\d\\d:\\d\\d"));
    }

    @Test
    void an_order_changes_without_a_reload() {
        var wine = addWine(0);
        shop.newShoppers(2).forEach(other -> other.backorder(wine));
        var order = logIn().backorder(wine);
        openAndConnect(pageOf(order));
        assertThat(page.getByText("3rd")).isVisible();

        merchant.receive(wine, 3);

        assertThat(heading("1 bottle is reserved for you")).isVisible();
    }

    @Test
    void the_clock_is_the_servers() {
        page.addInitScript("const now = Date.now; Date.now = () => now() + 300_000;");
        var order = logInWithUnpaidOrder();

        open(order);

        assertThat(page.getByRole(AriaRole.TIMER)).hasText(Pattern.compile("04:\\d\\d"));
    }

    @Test
    void a_page_that_was_opened_early_enables_its_button_at_the_start() {
        logIn();
        var release = planRelease(MINUTE, Map.of());
        page.clock().install();
        open(release);
        assertThat(button("Opens at")).hasAttribute("aria-disabled", "true");

        advanceClocksTo(release.startsAt());
        button("Order one bottle").click();

        assertThat(heading(ADMITTED)).isVisible();
        assertThat(merchant.read(release.path() + "/statistics").get("requests").asInt())
                .isLessThan(5);
        page.reload();
        assertThat(heading(ADMITTED)).isVisible();
    }

    @Test
    void a_customer_chooses_the_quantity_before_the_start_and_orders_it_with_one_click() {
        logIn();
        var start = shop.now().plus(MINUTE).truncatedTo(ChronoUnit.SECONDS);
        var tiers = List.of(Map.of("opensAt", start, "perCustomer", 3));
        var release = merchant.planSale(addWine(60), 60, start, Map.of("tiers", tiers));
        page.clock().install();
        var sent = recordEntries();
        open(release);

        page.locator("#quantity").fill("9");
        page.reload();
        assertThat(page.getByLabel("Accept a smaller quantity")).isChecked();
        advanceClocksTo(start);
        button("Order 3 bottles").click();

        assertThat(heading("You came 1st. 3 bottles are reserved for you")).isVisible();
        assertThat(sent.getLast()).contains("\"acceptsFewer\":true");
    }

    @Test
    void a_customer_who_has_paid_for_less_than_the_limit_can_order_more() {
        var customer = logIn();
        var release = openRelease(Map.of("perCustomer", 3));
        var sent = recordEntries();
        open(release);
        button("Order one bottle").click();
        assertThat(heading(ADMITTED)).isVisible();
        customer.orderOf(customer.entryIn(release)).pay();
        page.reload();

        button("Order more").click();
        page.locator("#quantity").fill("3");
        page.getByLabel("Accept a smaller quantity").uncheck();
        button("Order 2 bottles").click();

        assertThat(heading("You came 2nd. 2 bottles are reserved for you")).isVisible();
        assertThat(sent.getLast()).contains("\"acceptsFewer\":false");
    }

    @Test
    void a_customer_saves_the_receipt_of_a_lot_and_leaves_the_lottery() {
        var customer = logIn();
        var release = openLottery(60, Map.of());
        open(release);
        assertThat(page.getByText("per customer, allocated by draw.")).isVisible();
        button("Enter the draw").click();
        assertThat(page.getByText("You have entered for")).isVisible();

        var saved = page.waitForDownload(button("Download draw receipt")::click);
        button("Leave the draw").click();
        button("Leave the draw").last().click();

        assertThat(saved.path()).content().startsWith("ey");
        assertThat(button("Enter the draw")).isVisible();
        customer.entryIn(release).expect(404);
    }

    @Test
    void a_customer_who_lost_checks_the_lot_against_the_published_list() throws Exception {
        var release = openLottery(1, Map.of());
        var entrants = shop.newShoppers(3);
        entrants.forEach(entrant -> entrant.enter(release).expect(202));
        shop.advanceClockTo(release.startsAt());
        var second =
                eventually()
                        .until(
                                () ->
                                        entrants.stream()
                                                .filter(it ->
                                                        it.entryIn(release)
                                                                        .body()
                                                                        .path("position")
                                                                        .asInt(0)
                                                                == 1)
                                                .findAny(),
                                Optional::isPresent);
        shop.advanceClockTo(release.endsAt());
        eventually()
                .until(() ->
                        shop.gateway().get(release.path() + "/admissions", null).status() == 200);
        logIn(second.orElseThrow().login());
        List<String> requests = new ArrayList<>();
        page.onRequest(request -> requests.add(request.url()));
        open(release);
        assertThat(page.getByLabel("Receipt")).isEmpty();
        button("Use my receipt").click();
        assertThat(page.getByLabel("Receipt")).not().isEmpty();
        assertThat(requests).filteredOn(it -> it.endsWith("/entries/me")).hasSize(1);

        button("Check").click();
        assertThat(page.getByText("Verified. Your entry came 2nd of the 3 in its draw."))
                .isVisible();

        var receipt = page.getByLabel("Receipt").inputValue();
        checkReceipt(signedWith("sub", "a-dropped-customer", receipt), "Your entry is missing");
    }

    @Test
    void the_browser_keeps_the_receipt_of_a_lot_for_the_check() {
        logIn();
        var release = openLottery(60, Map.of());
        open(release);
        button("Enter the draw").click();
        assertThat(page.getByText("You have entered for")).isVisible();
        merchant.post(release.path() + "/cancellation", Map.of("message", "Corked."));
        eventually()
                .until(() -> shop.gateway().get(release.path() + "/lots", null).status() == 200);
        page.route("**/lots/me", route -> reject(route, 404, "ENTRY_NOT_FOUND"));

        open(release);
        button("Check").click();

        assertThat(page.getByText("Your entry is in the list. The release ended before the draw."))
                .isVisible();
    }

    @Test
    void a_customer_backorders_several_bottles_of_a_sold_out_wine() {

        logIn();
        open(addWine(0));
        page.locator("#quantity").fill("4");

        var order = page.waitForRequest("**/api/orders", button("Join the waitlist")::click);

        assertThat(order.postData()).contains("\"quantity\":4", "BACKORDER");
    }

    @Test
    void a_customer_returns_a_coupon() {
        var customer = logIn();
        giveCoupon(customer, 0);
        open("/coupons");

        button("Return coupon").click();
        button("Return coupon").last().click();

        assertThat(button("Claim coupon")).isVisible();
        assertThat(customer.login().get("/api/coupons").body().get("content")).isEmpty();
    }

    @Test
    void a_customer_enters_a_lottery_and_gets_its_result_without_another_click() {
        logIn().buy(addWine(1), 1);
        var release = openLottery(60, Map.of("boughtBefore", true));
        page.clock().install();
        open(release);
        assertThat(page.getByText("Only for customers who have bought from us before."))
                .isVisible();

        button("Enter the draw").click();

        assertThat(heading("You are in the draw")).isVisible();
        page.reload();
        assertThat(heading("You are in the draw")).isVisible();
        advanceClocksTo(release.startsAt());
        assertThat(heading(ADMITTED)).isVisible();
    }

    @Test
    void a_connected_page_follows_a_release_and_a_winner_can_pay_without_a_request() {
        var release = openRelease(Map.of());
        logInWithForm(shop.newShopper().login());
        page.navigate("about:blank");
        List<String> requests = new CopyOnWriteArrayList<>();
        page.onRequest(request -> requests.add(request.url()));
        openAndConnect(pageOf(release));

        shop.newShopper().enter(release).expect(201);
        assertThat(page.locator(".stock b")).hasText("59");
        button("Order one bottle").click();

        assertThat(heading("You came 2nd. One bottle is reserved for you")).isVisible();
        assertThat(button("Pay 250,000 won")).isVisible();
        assertThat(requests).noneMatch(url -> url.contains("/api/"));
    }

    @Test
    void a_win_in_another_browser_can_be_paid() {
        var customer = logIn();
        var release = merchant.openSale(addWine(1), 1, Map.of("hasWaitlist", true));
        customer.orderOf(customer.enter(release)).awaitStatus("NOTPAYED");
        merchant.awaitStatus(release, "SOLD_OUT");

        open(release);

        assertThat(heading(ADMITTED)).isVisible();
        assertThat(button("Pay 250,000 won")).isVisible();
    }

    @Test
    void a_page_that_cannot_connect_polls_obeys_retry_after_and_enters_with_a_request() {
        var customer = logIn();
        var release = openRelease(Map.of());
        page.clock().install();
        page.routeWebSocket("**/live", WebSocketRoute::close);
        List<Long> polls = new CopyOnWriteArrayList<>();
        page.route(
                "**" + release.path(),
                route -> {
                    polls.add(((Number) page.evaluate("Date.now()")).longValue());
                    assertThat(route.request().headers()).containsEntry("priority", "u=7");
                    if (polls.size() == 1) {
                        route.fulfill(
                                new Route.FulfillOptions()
                                        .setStatus(503)
                                        .setHeaders(Map.of("Retry-After", "3")));
                    } else {
                        route.resume();
                    }
                });
        open(release);
        assertThat(page.locator(".stock b")).hasText("60");

        shop.newShopper().enter(release).expect(201);
        page.clock().fastForward(POLL_INTERVAL_MAX_MILLIS);
        assertThat(page.locator(".stock b")).hasText("59");
        page.unroute("**" + release.path());
        page.waitForResponse("**/entries", button("Order one bottle")::click);
        customer.orderOf(customer.entryIn(release)).awaitStatus("NOTPAYED");
        page.clock().fastForward(POLL_INTERVAL_MAX_MILLIS);

        assertThat(heading("You came 2nd. One bottle is reserved for you")).isVisible();
        assertThat(polls.get(1) - polls.get(0)).isGreaterThan(3_000);
    }

    @Test
    void a_release_that_was_cancelled_shows_the_merchants_words() {
        var release = openRelease(Map.of());
        merchant.post(release.path() + "/cancellation", Map.of("message", "Corked."));

        open(release);

        assertThat(heading("This release has been cancelled")).isVisible();
        assertThat(page.getByText("Corked.")).isVisible();
    }

    @Test
    void a_customer_requests_more_bottles_and_withdraws_the_request() {
        var customer = logIn();
        var release = openRelease(Map.of());
        open(release);
        button("Order one bottle").click();
        // The order's panel grows when the order is accepted, which moves the form under a click.
        assertThat(heading(ADMITTED)).isVisible();

        page.getByText("Would you like more bottles?").click();
        page.getByLabel("Extra bottles").fill("3");
        button("Send request").click();

        assertThat(page.getByText("You have requested 3 more.")).isVisible();
        assertThat(
                        customer.login()
                                .get(release.path() + "/allocation-requests/me")
                                .body()
                                .get("quantity")
                                .asInt())
                .isEqualTo(3);
        button("Withdraw request").click();
        assertThat(page.getByText("Would you like more bottles?")).isVisible();
    }

    @Test
    void a_release_counts_down_to_the_opening_of_the_customers_own_tier() {
        logIn();
        var start = shop.now().truncatedTo(ChronoUnit.SECONDS);
        var tiers =
                List.of(
                        Map.of("grade", "VIP", "opensAt", start, "quantity", 10),
                        Map.of("opensAt", start.plusSeconds(300)));
        var release = merchant.planSale(addWine(60), 60, start, Map.of("tiers", tiers));
        merchant.awaitStatus(release, "OPEN");

        open(release);

        assertThat(page.getByRole(AriaRole.TIMER)).hasText(Pattern.compile("04:\\d\\d"));
        assertThat(button("Opens at")).hasAttribute("aria-disabled", "true");
        assertThat(page.getByText("VIP customers from")).isVisible();
    }

    @Test
    void the_entry_queue_admits_without_a_click() {
        logIn();
        var shoppers = shop.newShoppers(20);
        var release = openRelease(Map.of("arrivalsPerSecond", 1));
        page.clock().install();
        open(release);
        assertThat(button("Order one bottle")).isVisible();
        atOnce(shoppers, other -> other.enter(release).expect(201, 202));

        button("Order one bottle").click();

        assertThat(heading("Demand is high")).isVisible();
        assertThat(page.locator(".status-panel .number"))
                .hasText(Pattern.compile("\\d+(st|nd|rd|th)"));
        advanceClocks(Duration.ofSeconds(shoppers.size() + 1));
        assertThat(heading("One bottle is reserved for you")).isVisible();
    }

    @Test
    void the_backorder_position_is_updated() {
        logIn();
        var ahead = shop.newShopper();
        var release = soldOutRelease(List.of(ahead));
        openAndConnect(pageOf(release));
        button("Join the waitlist in 2nd place").click();
        assertThat(position()).hasText("2nd");

        ahead.login().delete(release.path() + "/entries/me").expect(204);

        assertThat(position()).hasText("1st");
    }

    @Test
    void a_page_that_was_offline_shows_the_present_position() {
        logIn();
        var ahead = shop.newShopper();
        var release = soldOutRelease(List.of(ahead));

        open(release);
        button("Join the waitlist in 2nd place").click();
        assertThat(position()).hasText("2nd");
        page.context().setOffline(true);
        ahead.login().delete(release.path() + "/entries/me").expect(204);

        page.context().setOffline(false);

        assertThat(position()).hasText("1st");
    }

    @Test
    void a_place_that_was_taken_on_another_device_is_shown_and_listed() {
        var customer = logIn();
        var release = soldOutRelease(List.of(shop.newShopper(), customer));
        var campaign = merchant.startCampaign(1, 50_000, Map.of());
        var first = shop.newShopper();
        eventually().until(() -> first.claim(campaign).body().has("couponCode"));
        customer.claim(campaign).expect(202);

        open(release);
        assertThat(position()).hasText("2nd");
        assertThat(button("Leave waitlist")).isVisible();
        open("/coupons");
        assertThat(page.getByText("1st on the waitlist")).isVisible();

        open("/orders");
        var badges = page.locator("[aria-labelledby=waitlists] .badge");
        assertThat(badges).hasText(new String[] {"2nd on the waitlist", "1st on the waitlist"});
        saveScreenshot("orders-waitlists");
        button("Leave waitlist").first().click();
        page.locator("dialog[open]").getByText("Leave waitlist").click();
        assertThat(badges).hasText(new String[] {"1st on the waitlist"});
        customer.entryIn(release).expect(404);
    }

    @Test
    void a_lot_from_another_device_is_shown_and_gets_its_result() {
        var customer = logIn();
        var release = openLottery(60, Map.of());
        customer.enter(release).expect(202);
        page.clock().install();
        var sent = recordEntries();

        open(release);

        assertThat(heading("You are in the draw")).isVisible();
        advanceClocksTo(release.startsAt().plusSeconds(2));
        assertThat(heading(ADMITTED)).isVisible();
        assertThat(sent).isEmpty();
    }

    @Test
    void an_expired_winner_is_not_told_that_the_bottle_is_on_sale_and_can_wait_for_it() {
        logIn();
        var release = merchant.openSale(addWine(1), 1, Map.of("hasWaitlist", true));
        openAndConnect(pageOf(release));
        button("Order one bottle").click();
        assertThat(button("Pay 250,000 won")).isVisible();
        var next = shop.newShopper();
        next.enter(release).expect(202);

        shop.advanceClockTo(shop.now().plus(Duration.ofMinutes(11)));

        assertThat(page.getByText("The bottles are no longer reserved for you.")).isVisible();
        eventually().until(() -> next.entryIn(release).body().has("orderId"));
        button("Try again").click();
        assertThat(button("Join the waitlist in 1st place")).isVisible();
    }

    @Test
    void a_closed_release_shows_a_granted_bottle_that_is_unpaid() {
        var customer = logIn();
        var release = openRelease(Map.of());
        customer.orderOf(customer.enter(release)).awaitStatus("NOTPAYED").pay();
        customer.login()
                .put(release.path() + "/allocation-requests/me", Map.of("quantity", 1))
                .expect(200);
        merchant.post(release.path() + "/close", Map.of());
        eventually()
                .until(() -> !customer.login().get(release.path() + "/grants/me").body().isEmpty());

        open(release);
        assertThat(page.locator(".notice.warning"))
                .containsText("We have reserved 1 more for you. Your order is awaiting payment.");
        assertThat(link("Pay now")).isVisible();
        saveScreenshot("closed-release-grant");

        openAsAdministrator("/console/sales/" + release.id());
        assertThat(page.locator(".stats").first().locator("div:has-text('Reserved') dd"))
                .hasText("1");
        assertThat(page.locator("section:has(h2:text('Reserved, awaiting payment')) tbody tr a"))
                .hasCount(1);
        saveScreenshot("closed-release-grant-console");
    }

    @Test
    void a_customer_can_cancel_a_backorder() {
        var customer = logIn();
        var release = soldOutRelease(List.of());
        open(release);
        button("Join the waitlist in 1st place").click();

        button("Leave waitlist").click();
        button("Keep my place").click();
        assertThat(position()).hasText("1st");
        button("Leave waitlist").click();
        button("Leave waitlist").last().click();

        assertThat(button("Join the waitlist in 1st place")).isVisible();
        customer.entryIn(release).expect(404);
    }

    @Test
    void the_basket_takes_a_coupons_code_and_has_the_notice_for_minors() {
        var customer = logIn();
        var code = giveCoupon(customer, 300_000);
        open(addWine(7));
        button("Add to basket").click();
        var minors = page.getByText("If you are legally a minor");
        assertThat(minors).isHidden();
        link("View basket").click();
        assertThat(minors).isVisible();

        page.getByLabel("Promo code").fill("AAAA-AAAA-AAAA-AAAA");
        button("Apply").click();
        assertThat(page.getByText("We could not find this code")).isVisible();
        page.getByLabel("Promo code")
                .fill(code.toLowerCase(Locale.ROOT).replaceFirst("-", " ").replaceFirst("-", ""));
        button("Apply").click();
        assertThat(page.getByText("for orders of 300,000 won or more")).isVisible();
        button("Increase quantity").click();
        assertThat(page.getByText("Code applied.")).isVisible();
        orderAndPay("450,000 won");

        assertThat(leavePayment(customer).total()).isEqualTo(450_000);
        assertThat(minors).isVisible();
    }

    @Test
    void a_claimed_coupon_says_how_to_use_it() {
        giveCoupon(logIn(), 0);

        open("/coupons");
        assertThat(page.locator(".coupon:has(code)"))
                .containsText("we apply your best coupon automatically");
        open(addWine(1));
        checkOut();

        assertThat(page.locator(".sum > div:has-text('Promo code') dd")).hasText("−50,000 won");
    }

    @Test
    void a_customer_can_leave_the_waitlist_for_a_coupon() {
        var customer = logIn();
        var campaign = merchant.startCampaign(1, 50_000, Map.of());
        var first = shop.newShopper();
        eventually().until(() -> first.claim(campaign).body().has("couponCode"));
        open("/coupons");
        button("Join the waitlist in 1st place").click();
        assertThat(page.getByText("1st on the waitlist")).isVisible();

        button("Leave waitlist").click();
        button("Leave waitlist").last().click();

        assertThat(button("Join the waitlist in 1st place")).isVisible();
        customer.login().get("/api/coupon-campaigns/" + campaign + "/claims/me").expect(404);
    }

    @Test
    void a_receipt_is_checked_against_the_published_log() throws Exception {
        var release = openRelease(Map.of());
        var receipts =
                shop.newShoppers(3).stream()
                        .map(winner ->
                                winner.enter(release).expect(201).body().get("receipt").asString())
                        .toList();
        merchant.post(release.path() + "/close", Map.of());
        var log = release.path() + "/admissions";
        eventually().until(() -> shop.gateway().get(log, null).status() == 200);
        var receipt = receipts.getLast();
        open(release);

        checkReceipt(receipt, "Verified. You came 3rd, and no one jumped the queue.");

        checkReceipt(signedWith("number", 2, receipt), "Your place in the list does not match");

        checkReceipt(receipt, "Verified.");
        checkReceipt(signedWith("units", 2, receipt), "Your place in the list does not match");

        page.evaluate(
                "id => localStorage.setItem(`lottery:${id}`, 'what this browser saw earlier')",
                release.id());
        checkReceipt(receipt, "The draw used a different secret");

        checkReceipt(receipt.replace(".ey", ".fy"), "We did not sign this receipt.");
    }

    @Test
    void tabs_refresh_the_token_once() {
        logInWithForm(shop.newShopper().login());
        var other = page.context().newPage();
        other.navigate(address);
        assertThat(other.locator("a[href='/orders']")).isVisible();
        assertThat(page.locator("a[href='/orders']")).isVisible();
        // The refresh is held back, so that the second tab wants one before the first has its
        // response.
        List<Route> refreshes = new ArrayList<>();
        page.context().route("**/api/session/refresh", refreshes::add);
        var expired =
                new Cookie("session", "1").setUrl(address).setSameSite(SameSiteAttribute.STRICT);
        page.context().addCookies(List.of(expired));

        page.evaluate("document.querySelector('a[href=\"/orders\"]').click()");
        other.evaluate("document.querySelector('a[href=\"/orders\"]').click()");

        page.waitForCondition(() ->
                (boolean)
                        other.evaluate(
                                "async () => (await navigator.locks.query()).pending.length > 0"));
        page.waitForCondition(() -> !refreshes.isEmpty());
        refreshes.getFirst().resume();

        assertThat(heading("Customer")).isVisible();
        assertThat(other.locator("h1")).containsText("Customer");
        assertThat(refreshes).hasSize(1);
    }

    @Test
    void a_user_with_two_factor_authentication_is_asked_for_the_code() throws InvalidKeyException {
        var user = shop.newShopper().login();
        var secret =
                user.post("/api/users/me/two-factor", Map.of("password", user.password()))
                        .expect(201)
                        .body()
                        .get("secret")
                        .asString();
        user.post(
                        "/api/users/me/two-factor/confirmation",
                        Map.of("code", codeOf(secret, shop.now())))
                .expect(200);
        open("/login");
        fillInLogin(user);
        button("Log in").click();

        // Each code works once, and the shop also accepts the next one.
        page.getByLabel("Code", new Page.GetByLabelOptions().setExact(true))
                .fill(codeOf(secret, shop.now().plusSeconds(30)));
        button("Log in").click();

        page.waitForURL(address + "/");
    }

    @Test
    void a_user_saves_everything_that_the_shop_stores() throws IOException {
        var customer = logIn();

        var order = customer.buy(addWine(1), 1);
        merchant.login().post(order.path() + "/notes", Map.of("text", "Kim called")).expect(201);
        customer.awaitEmails("ORDER_PAID");
        open("/account");
        page.getByText("Your data").click();

        var file = page.waitForDownload(() -> button("Download my data").click());

        assertThat(Files.readString(file.path()))
                .contains(
                        customer.login().email(),
                        "\"timeline\"",
                        "\"coupons\"",
                        "\"passkeys\"",
                        "Kim called",
                        "ORDER_PAID");
    }

    @Test
    void a_link_cannot_send_a_customer_to_another_site_after_the_login() {
        chooseEnglish();
        open("/login?then=/.//evil.test");
        fillInLogin(shop.newShopper().login());

        button("Log in").click();

        assertThat(heading("Page not found")).isVisible();
        assertThat(page).hasURL(address + "//evil.test");
    }

    @Test
    void scripts_can_read_no_token() {
        logInWithForm(shop.newShopper().login());

        assertThat(page.evaluate("document.cookie").toString()).matches("session=\\d+");
        assertThat(page.context().cookies())
                .extracting(cookie -> cookie.name)
                .contains("access", "refresh");
    }

    @Test
    void names_are_never_interpreted_as_html() {
        var name = "<img src=x onerror=alert(1)><script>alert(2)</script>";
        var wine = addWine(7, Map.of("name", name));

        open(wine);

        assertThat(heading(name)).isVisible();
    }

    @Test
    void a_user_who_wants_to_delete_the_account_sees_what_is_still_pending() {
        var customer = logIn();
        var paid = unpaidOrder(customer).pay();
        var unpaid = unpaidOrder(customer);
        open("/account");

        page.getByText("Delete account").first().click();

        assertThat(page.locator("form a[href='" + pageOf(paid) + "']")).isVisible();
        assertThat(page.locator("form a[href='" + pageOf(unpaid) + "']")).hasCount(0);
    }

    @Test
    void a_wine_that_was_taken_off_sale_offers_neither_order_nor_backorder() {
        var wine = addWine(7, Map.of("forSale", false));

        open(wine);

        assertThat(page.getByText("This wine is currently unavailable.")).isVisible();
        assertThat(button("Add to basket")).isHidden();
        assertThat(button("Join the waitlist")).isHidden();
    }

    @Test
    void the_page_resumes_by_itself_when_the_connection_is_back() {
        var title = titleOf(addWine(7, Map.of("featured", true)));
        open("/");
        assertThat(page.locator("#wines")).isVisible();
        page.context().setOffline(true);
        link(title).click();
        assertThat(heading("The shop is temporarily unavailable")).isVisible();

        page.context().setOffline(false);

        assertThat(heading(title)).isVisible();
        assertThat(page.getByText("Connection lost.")).isHidden();
    }

    @Test
    void a_page_that_could_not_be_downloaded_opens_when_the_connection_is_back() {
        // A shelf with mixed cases would download the later pages at once.
        page.route("**/api/mixed-cases", route -> respond(route, List.of()));
        open("/");
        assertThat(page.locator("#wines")).isVisible();

        page.context().setOffline(true);
        link("Log in").click();
        assertThat(heading("The shop is temporarily unavailable")).isVisible();
        page.context().setOffline(false);

        assertThat(heading("Log in")).isVisible();
    }

    @Test
    void the_back_button_finds_the_search_again() {
        open("/");
        page.getByLabel("Search").fill("keller");
        assertThat(page).hasURL(Pattern.compile("q=keller"));
        assertThat(heading("1 wine")).isVisible();
        link("Weingut Keller Riesling von der Fels 2022").click();
        assertThat(heading("Weingut Keller Riesling von der Fels 2022")).isFocused();

        page.goBack();

        assertThat(heading("1 wine")).isVisible();
        assertThat(page.getByLabel("Search")).hasValue("keller");
    }

    /// Returns the pages of wines, releases and orders in different states. The first is that of a
    /// wine on the shelf.
    private List<String> pagesWithIds(Shopper customer) {
        var wine = addWine(133, LONG_TITLE);
        var soldOut = addWine(0, LONG_TITLE);
        customer.login().put(soldOut.path() + "/restock-subscription", Map.of()).expect(204);
        var inRelease = addWine(1, LONG_TITLE);
        var gone = merchant.openSale(inRelease, 1, Map.of("hasWaitlist", true));
        shop.newShoppers(2).forEach(other -> other.enter(gone).expect(201, 202));
        var before = merchant.planSale(wine, 60, shop.now().plus(Duration.ofHours(54)), Map.of());
        var open = merchant.openSale(wine, 60, Map.of());
        var closed = merchant.openSale(wine, 1, Map.of());
        var preparing = customer.orderOf(customer.enter(closed)).pay();
        merchant.post(closed.path() + "/close", Map.of());
        var ready = customer.buy(wine, 2);
        merchant.post(ready.path() + "/readiness", Map.of());
        var unpaid = customer.order(wine, 2).awaitStatus("NOTPAYED");
        // The pages take longer than the usual time to pay on a slow machine.
        merchant.login()
                .put(
                        unpaid.path() + "/deadline",
                        Map.of("until", shop.now().plus(Duration.ofHours(1))))
                .expect(200);
        usePortOne();
        return List.of(
                pageOf(wine),
                pageOf(soldOut),
                pageOf(inRelease),
                pageOf(before),
                pageOf(open),
                pageOf(gone),
                pageOf(closed),
                pageOf(unpaid),
                pageOf(preparing),
                pageOf(ready),
                "/pay/" + unpaid.id());
    }

    /// Makes the frontend pay as in a shop with PortOne, whose script has to be on a page of the
    /// shop.
    private void usePortOne() {
        payOnTheShopsPage(
                Map.of("provider", "PORTONE", "storeId", "store-1", "paymentId", "order1"));
        serveScript("https://cdn.portone.io/**", "window.PortOne = {};");
    }

    /// Logs the browser in, and returns an order of that customer which can be paid.
    private Order logInWithUnpaidOrder() {
        return unpaidOrder(logIn());
    }

    /// Opens a release whose only bottle is gone, and for which these customers are waitlisted.
    private Sale soldOutRelease(List<Shopper> waitlisted) {
        var release = merchant.openSale(addWine(1), 1, Map.of("hasWaitlist", true));
        shop.newShopper().enter(release).expect(201);
        waitlisted.forEach(customer -> customer.enter(release).expect(202));
        merchant.awaitStatus(release, "SOLD_OUT");
        return release;
    }

    /// Plans a release that starts in two minutes and ends before a winner's time to pay does, and
    /// returns when its lottery takes entries.
    private Sale openLottery(int bottles, Map<String, ?> safeguards) {
        var start = shop.now().plus(MINUTE.multipliedBy(2));
        var terms =
                Map.of(
                        "safeguards",
                        with(safeguards, Map.of("lotteryWindow", "PT10M")),
                        "endsAt",
                        start.plus(MINUTE.multipliedBy(3)));
        var release = merchant.planSale(addWine(bottles), bottles, start, terms);
        eventually().until(() -> merchant.read(release.path()).hasNonNull("lotteryHash"));
        return release;
    }

    private void advanceClocksTo(Instant time) {
        advanceClocks(Duration.between(shop.now(), time));
    }

    private void checkReceipt(String receipt, String verdict) {
        page.getByLabel("Receipt").fill(receipt);
        button("Check").click();
        assertThat(page.getByText(verdict)).isVisible();
    }

    /// Returns a receipt with another claim, as a shop would sign it that leaves a customer out of
    /// its published list. The browser gets the key among those of the shop.
    private String signedWith(String claim, Object value, String receipt) throws Exception {
        var key = new ECKeyGenerator(Curve.P_256).keyID("of-the-test").generate();
        page.unroute("**/receipt-keys");
        page.route(
                "**/receipt-keys",
                route ->
                        changeResponse(
                                route,
                                keys ->
                                        keys.withArray("keys")
                                                .add(json(key.toPublicJWK().toJSONObject()))));
        var claims = JWSObject.parse(receipt).getPayload().toJSONObject();
        claims.put(claim, value);
        var header = new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(key.getKeyID()).build();
        var changed = new JWSObject(header, new Payload(claims));
        changed.sign(new ECDSASigner(key));
        return changed.serialize();
    }

    private void fillInLogin(Login login) {
        page.getByLabel("Email address").fill(login.email());
        page.getByLabel("Password").fill(login.password());
    }

    /// Without a choice, the frontend would change to the language of the account after a login.
    private void chooseEnglish() {
        page.addInitScript("localStorage.setItem('language', 'en')");
    }

    private Locator position() {
        return page.locator(".status-panel .number");
    }

    /// Returns the code that an authenticator app shows at a time.
    private static String codeOf(String secret, Instant time) throws InvalidKeyException {
        var codes = new TimeBasedOneTimePasswordGenerator();
        var key = new SecretKeySpec(new Base32().decode(secret), codes.getAlgorithm());
        return codes.generateOneTimePasswordString(key, time);
    }
}
