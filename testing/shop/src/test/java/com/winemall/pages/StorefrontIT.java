package com.winemall.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.WebSocketRoute;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.Cookie;
import com.microsoft.playwright.options.RequestOptions;
import com.microsoft.playwright.options.SameSiteAttribute;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.web.server.LocalServerPort;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;

/// The storefront in a real browser.
@FakeShopTest
@ExtendWith(Chromium.class)
@Tag("slow")
class StorefrontIT {

    private static final List<String> PAGES =
            List.of(
                    "/",
                    "/products/" + FakeShop.ALMAVIVA,
                    "/products/" + FakeShop.SOLD_OUT,
                    "/products/" + FakeShop.IN_A_RELEASE,
                    "/basket",
                    "/events",
                    "/events/before",
                    "/events/open",
                    "/events/sold-out",
                    "/events/closed",
                    "/first-come",
                    "/terms",
                    "/privacy?version=template",
                    "/orders",
                    "/orders/" + FakeShop.UNPAID,
                    "/orders/PREPARING",
                    "/orders/READY",
                    "/pay/" + FakeShop.UNPAID,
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
                    "/adult-check",
                    "/no/such/page");

    private final FakeShop shop;
    private final String address;

    StorefrontIT(FakeShop shop, @LocalServerPort int port) {
        this.shop = shop;
        // Not 127.0.0.1, where the cookies of other tests' shops are.
        this.address = "http://localhost:" + port;
    }

    @BeforeEach
    void open_the_shop() {
        shop.open();
    }

    @Test
    void every_page_is_accessible_and_fits_a_phone(Page page) {
        checkEveryPage("ko", ColorScheme.LIGHT, page);
    }

    @Test
    @Tag("nightly")
    void every_page_is_also_accessible_in_english_and_in_the_dark(Page page) {
        checkEveryPage("en", ColorScheme.DARK, page);
    }

    private void checkEveryPage(String language, ColorScheme scheme, Page page) {
        shop.lengthenTitles();
        logInWithForm(page, address);
        page.navigate(address + "/products/" + FakeShop.ALMAVIVA);
        checkOut(page);

        var faults = Accessibility.faults(page, address, PAGES, language, scheme);

        assertThat(faults).isEmpty();
    }

    @Test
    @Tag("smoke")
    void a_wine_is_found_ordered_and_paid_with_the_keyboard_alone(Page page) {
        page.navigate(address);
        page.getByLabel("Search").focus();
        page.keyboard().type("almaviva");
        press(link(page, "Viña Almaviva 2020"), "Enter");
        press(button(page, "One more"), "Enter");
        press(button(page, "Add to basket"), "Enter");
        assertThat(link(page, "Go to basket")).isFocused();
        page.keyboard().press("Enter");
        press(button(page, "Order for 500,000 won"), "Enter");

        page.getByLabel("Email address").focus();
        page.keyboard().type("kim@example.com");
        page.keyboard().press("Tab");
        page.keyboard().type(FakeShop.PASSWORD);
        page.keyboard().press("Enter");
        press(button(page, "Order for 450,000 won"), "Enter");
        assertThat(heading(page, "2 bottles are set aside for you")).isVisible();
        openPortOneWindows(page);
        press(page.getByLabel("old enough to buy alcohol"), "Space");
        press(button(page, "Pay 450,000 won"), "Enter");
        page.getByLabel("Mobile number").focus();
        page.keyboard().type("010-1234-5678");
        page.keyboard().press("Enter");

        assertThat(heading(page, "Paid. We are preparing your order")).isVisible();
        assertThat(page.getByText("You paid 450,000 won.")).isVisible();
        assertThat(page.getByText("Basket")).isHidden();
    }

    @Test
    @Tag("smoke")
    void a_double_click_and_a_lost_answer_order_once(Page page) {
        logIn(page);
        int before = shop.orders.size();
        page.navigate(address + "/products/" + FakeShop.ALMAVIVA);
        checkOut(page);
        shop.answersLost.set(1);

        button(page, "Order for 250,000 won").dblclick();

        assertThat(heading(page, "1 bottle is set aside for you")).isVisible();
        assertThat(shop.orders).hasSize(before + 1);
    }

    @Test
    void an_order_that_ended_with_all_its_bottles_refunded_has_a_page(Page page) {
        logIn(page);
        shop.orders.get("CANCELLED").put("lines", List.of());

        page.navigate(address + "/orders/CANCELLED");

        assertThat(heading(page, "Order cancelled")).isVisible();
    }

    @Test
    @Tag("smoke")
    void a_reload_while_paying_pays_once(Page page) {
        logIn(page);
        page.navigate(address + "/orders/" + FakeShop.UNPAID + "?paymentKey=tok_slow");
        assertThat(heading(page, "Processing your payment")).isVisible();

        page.reload();
        shop.slowPaymentsEnd.complete(true);

        assertThat(heading(page, "Paid. We are preparing your order")).isVisible();
        assertThat(page).hasURL(address + "/orders/" + FakeShop.UNPAID);
        assertThat(page.getByText("You paid 450,000 won.")).hasCount(1);
    }

    @Test
    void a_payment_that_waits_for_another_one_of_its_box_is_not_shown_as_an_outage(Page page) {
        logIn(page);
        List<Route> attempts = new ArrayList<>();
        page.route("**/payment", attempts::add);
        page.navigate(address + "/orders/" + FakeShop.UNPAID + "?paymentKey=tok_ok");
        page.waitForCondition(() -> attempts.size() == 1);
        assertThat(link(page, "Kim Seoyeon")).isVisible();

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

        assertThat(heading(page, "Processing your payment")).isVisible();
        assertThat(page.getByText("We have lost the connection")).isHidden();
        attempts.getLast().resume();
        assertThat(heading(page, "Paid. We are preparing your order")).isVisible();
    }

    @Test
    void a_declined_card_costs_nothing_and_another_one_can_be_tried(Page page) {
        logIn(page);

        page.navigate(address + "/orders/" + FakeShop.UNPAID + "?paymentKey=tok_declined");

        assertThat(heading(page, "Your card was declined. Your bottles are still set aside"))
                .isVisible();
        assertThat(page.getByText("You have not been charged.")).isVisible();
        assertThat(button(page, "Pay 450,000 won")).isVisible();
    }

    @Test
    void a_payment_that_was_confirmed_before_the_browser_came_back_is_shown_as_paid(Page page) {
        logIn(page);

        page.navigate(
                address + "/orders/" + FakeShop.UNPAID + "?paymentKey=pay_reported&amount=450000");

        assertThat(heading(page, "Paid. We are preparing your order")).isVisible();
        assertThat(page).hasURL(address + "/orders/" + FakeShop.UNPAID);
        assertThat(page.getByRole(AriaRole.ALERT)).isHidden();
    }

    @Test
    void a_price_that_has_risen_since_the_order_is_told(Page page) {
        logIn(page);
        var line =
                Map.of(
                        "productId",
                        FakeShop.ALMAVIVA,
                        "unitPrice",
                        250_000,
                        "quantity",
                        2,
                        "amount",
                        500_000,
                        "discount",
                        0,
                        "shownPrice",
                        240_000);
        shop.orders.get(FakeShop.UNPAID).put("lines", List.of(line));

        page.navigate(address + "/orders/" + FakeShop.UNPAID);

        assertThat(page.getByText("The price has risen since you ordered. It was 240,000 won."))
                .isVisible();
    }

    @Test
    void more_time_to_pay_is_offered_before_the_time_is_over(Page page) {
        logIn(page);
        var order = shop.orders.get(FakeShop.UNPAID);
        order.put("paymentDueAt", Instant.now().plusSeconds(50).toString());
        page.navigate(address + "/orders/" + FakeShop.UNPAID);
        assertThat(heading(page, "Less than a minute left")).isVisible();

        press(button(page, "I need more time"), "Enter");

        assertThat(heading(page, "2 bottles are set aside for you")).isVisible();
        assertThat(button(page, "I need more time")).isHidden();
        assertThat(page.getByText("Pay 450,000 won by")).hasCount(1);
    }

    @Test
    void a_long_time_to_pay_is_shown_in_words_and_with_its_day(Page page) {
        logIn(page);
        var due = Instant.now().plus(Duration.ofMinutes(30 * 60 + 30));
        shop.orders.get(FakeShop.UNPAID).put("paymentDueAt", due.toString());

        page.navigate(address + "/orders/" + FakeShop.UNPAID);

        assertThat(page.getByText("You have 30 hours left."))
                .containsText(Pattern.compile("Pay by \\w+day,? \\d+ \\w+ \\d\\d:\\d\\d"));
    }

    @Test
    void an_order_changes_without_a_reload(Page page) {
        logIn(page);
        page.navigate(address + "/orders/RESERVED");
        assertThat(page.getByText("3rd")).isVisible();

        await().until(() -> shop.isListenedTo());
        shop.change(shop.orders.get("RESERVED"), "NOTPAYED", null);

        assertThat(heading(page, "2 bottles are set aside for you")).isVisible();
    }

    @Test
    void the_clock_is_the_servers(Page page) {
        page.addInitScript("const now = Date.now; Date.now = () => now() + 300_000;");
        logIn(page);

        page.navigate(address + "/orders/" + FakeShop.UNPAID);

        assertThat(page.getByRole(AriaRole.TIMER)).hasText(Pattern.compile("04:\\d\\d"));
    }

    @Test
    void a_page_that_was_opened_early_enables_its_button_at_the_start(Page page) {
        logIn(page);
        shop.releases.add("soon", shop.wines.get(FakeShop.ALMAVIVA), Duration.ofMinutes(1));
        page.navigate(address + "/events/soon");
        assertThat(button(page, "Opens at")).hasAttribute("aria-disabled", "true");

        shop.releases.startSoon("soon");
        button(page, "Order one bottle").click();

        assertThat(heading(page, "You came 17th. One bottle is set aside for you")).isVisible();
        assertThat(shop.releases.requests).hasValueLessThan(5);
        page.reload();
        assertThat(heading(page, "You came 17th. One bottle is set aside for you")).isVisible();
    }

    @Test
    void a_customer_chooses_the_quantity_before_the_start_and_orders_it_with_one_click(Page page) {
        logIn(page);
        var event =
                shop.releases.add(
                        "three", shop.wines.get(FakeShop.ALMAVIVA), Duration.ofMinutes(1));
        event.put("tiers", List.of(Map.of("opensAt", event.get("startsAt"), "perCustomer", 3)));
        page.navigate(address + "/events/three");

        page.locator("#quantity").fill("9");
        page.reload();
        assertThat(page.getByLabel("I will take fewer")).isChecked();
        shop.releases.startSoon("three");
        button(page, "Order 3 bottles").click();

        assertThat(heading(page, "You came 17th. 3 bottles are set aside for you")).isVisible();
        assertThat(shop.releases.wanted.get("three")).containsEntry("acceptsFewer", true);
    }

    @Test
    void a_customer_who_has_paid_for_less_than_the_limit_can_order_more(Page page) {
        logIn(page);
        shop.releases
                .add("more", shop.wines.get(FakeShop.ALMAVIVA), Duration.ofMinutes(-1))
                .put("perCustomer", 3);
        page.navigate(address + "/events/more");
        button(page, "Order one bottle").click();
        assertThat(heading(page, "You came 17th. One bottle is set aside for you")).isVisible();
        var order = (String) shop.releases.entries.get("more").get("orderId");
        shop.change(shop.orders.get(order), "PREPARING", null);
        page.reload();

        button(page, "Order more").click();
        page.locator("#quantity").fill("3");
        page.getByLabel("I will take fewer").uncheck();
        button(page, "Order 2 bottles").click();

        assertThat(heading(page, "You came 17th. 2 bottles are set aside for you")).isVisible();
        assertThat(shop.releases.wanted.get("more")).containsEntry("acceptsFewer", false);
    }

    @Test
    void a_customer_saves_the_receipt_of_a_lot_and_leaves_the_lottery(Page page) {
        logIn(page);
        shop.releases
                .add("left", shop.wines.get(FakeShop.ALMAVIVA), Duration.ofMinutes(5))
                .put("safeguards", Map.of("lotteryWindow", "PT10M"));
        page.navigate(address + "/events/left");
        assertThat(page.getByText("per customer, shared out by a draw.")).isVisible();
        button(page, "Enter the draw").click();
        assertThat(page.getByText("You have entered for")).isVisible();

        var saved = page.waitForDownload(button(page, "Save the receipt for your lot")::click);
        button(page, "Leave the draw").click();
        button(page, "Leave the draw").last().click();

        assertThat(saved.path()).content().startsWith("ey");
        assertThat(button(page, "Enter the draw")).isVisible();
        assertThat(shop.releases.entries).doesNotContainKey("left");
    }

    @Test
    void a_customer_who_lost_checks_the_lot_against_the_published_list(Page page) {
        logIn(page);
        List<String> asked = new ArrayList<>();
        page.onRequest(request -> asked.add(request.url()));
        page.navigate(address + "/events/closed");
        assertThat(page.getByLabel("Receipt")).isEmpty();
        button(page, "Fill in my receipt").click();
        assertThat(page.getByLabel("Receipt")).not().isEmpty();
        assertThat(asked).filteredOn(it -> it.endsWith("/entries/me")).hasSize(1);

        button(page, "Check").click();
        assertThat(page.getByText("Correct. Your lot came 2nd of the 3 in its draw.")).isVisible();

        page.getByLabel("Receipt").fill(FakeReleases.lotReceipt("closed", "a-dropped-customer"));
        button(page, "Check").click();
        assertThat(page.getByText("Your place in the list does not match")).isVisible();
    }

    @Test
    void a_customer_queues_for_several_bottles_of_a_sold_out_wine(Page page) {
        shop.orders.remove("RESERVED");
        shop.subscribed.clear();
        logIn(page);
        page.navigate(address + "/products/" + FakeShop.SOLD_OUT);
        page.locator("#quantity").fill("4");

        var order = page.waitForRequest("**/api/orders", button(page, "Join the queue")::click);

        assertThat(order.postData()).contains("\"quantity\":4", "RESERVE");
    }

    @Test
    void a_customer_gives_a_coupon_back(Page page) {
        logIn(page);
        page.navigate(address + "/coupons");

        button(page, "Give back").click();
        button(page, "Give back").last().click();

        assertThat(button(page, "Get this coupon")).hasCount(2);
        assertThat(shop.coupons).isEmpty();
    }

    @Test
    void a_customer_enters_a_lottery_and_gets_its_result_without_another_click(Page page) {
        logIn(page);
        shop.releases
                .add("drawn", shop.wines.get(FakeShop.ALMAVIVA), Duration.ofMinutes(2))
                .put("safeguards", Map.of("lotteryWindow", "PT10M", "boughtBefore", true));
        page.navigate(address + "/events/drawn");
        assertThat(page.getByText("Only for customers who have bought from us before."))
                .isVisible();

        button(page, "Enter the draw").click();

        assertThat(heading(page, "You are in the draw")).isVisible();
        shop.releases.startSoon("drawn");
        page.reload();
        assertThat(heading(page, "You came 17th. One bottle is set aside for you")).isVisible();
    }

    @Test
    void a_connected_page_follows_a_release_and_wins_without_a_request(Page page) {
        logInWithForm(page, address);
        page.navigate("about:blank");
        await().until(() -> !shop.isListenedTo());
        List<String> requests = new CopyOnWriteArrayList<>();
        page.onRequest(request -> requests.add(request.url()));
        page.navigate(address + "/events/open");
        page.waitForCondition(shop::isListenedTo);

        shop.releases.events.get("open").put("remaining", 12);
        assertThat(page.locator(".stock b")).hasText("12");
        button(page, "Order one bottle").click();

        assertThat(heading(page, "You came 17th. One bottle is set aside for you")).isVisible();
        assertThat(requests)
                .noneMatch(url -> url.contains("/api/") && !url.contains("/api/addresses"));
    }

    @Test
    void a_page_that_cannot_connect_polls_obeys_retry_after_and_enters_with_a_request(Page page) {
        logIn(page);
        page.routeWebSocket("**/live", WebSocketRoute::close);
        List<Instant> polls = new CopyOnWriteArrayList<>();
        page.route(
                "**/api/events/open",
                route -> {
                    polls.add(Instant.now());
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
        page.navigate(address + "/events/open");

        shop.releases.events.get("open").put("remaining", 12);
        assertThat(page.locator(".stock b")).hasText("12");
        page.unroute("**/api/events/open");
        button(page, "Order one bottle").click();

        assertThat(heading(page, "You came 17th. One bottle is set aside for you")).isVisible();
        assertThat(Duration.between(polls.get(0), polls.get(1)))
                .isGreaterThan(Duration.ofSeconds(3));
    }

    @Test
    void a_release_that_was_called_off_shows_the_merchants_words(Page page) {
        shop.releases.events.get("open").putAll(Map.of("status", "CLOSED", "calledOff", "Corked."));

        page.navigate(address + "/events/open");

        assertThat(heading(page, "This release has been called off")).isVisible();
        assertThat(page.getByText("Corked.")).isVisible();
    }

    @Test
    void a_customer_wishes_for_more_bottles_and_takes_the_wish_back(Page page) {
        logIn(page);
        page.navigate(address + "/events/open");
        button(page, "Order one bottle").click();
        // The order's panel grows when the order is accepted, which moves the form under a click.
        assertThat(heading(page, "You came 17th. One bottle is set aside for you")).isVisible();

        page.getByText("Would you like more bottles?").click();
        page.getByLabel("Extra bottles").fill("3");
        button(page, "Send request").click();

        assertThat(page.getByText("You have asked for 3 more.")).isVisible();
        assertThat(shop.releases.wishes).containsEntry("open", 3);
        button(page, "Withdraw request").click();
        assertThat(page.getByText("Would you like more bottles?")).isVisible();
    }

    @Test
    void a_release_counts_down_to_the_opening_of_the_customers_own_tier(Page page) {
        logIn(page);
        var event =
                shop.releases.add("vip", shop.wines.get(FakeShop.ALMAVIVA), Duration.ofMinutes(-1));
        event.put(
                "tiers",
                List.of(
                        Map.of("grade", "VIP", "opensAt", event.get("startsAt"), "quantity", 10),
                        Map.of("opensAt", Instant.now().plusSeconds(300).toString())));

        page.navigate(address + "/events/vip");

        assertThat(page.getByRole(AriaRole.TIMER)).hasText(Pattern.compile("04:\\d\\d"));
        assertThat(button(page, "Opens at")).hasAttribute("aria-disabled", "true");
        assertThat(page.getByText("VIP customers from")).isVisible();
    }

    @Test
    void the_waiting_room_admits_without_a_click(Page page) {
        logIn(page);
        shop.releases.waitingRoom.set(Integer.MAX_VALUE);
        page.navigate(address + "/events/open");

        button(page, "Order one bottle").click();

        assertThat(page.getByText("312th")).isVisible();
        shop.releases.waitingRoom.set(0);
        assertThat(heading(page, "You came 17th. One bottle is set aside for you")).isVisible();
    }

    @Test
    void the_position_in_the_queue_is_updated(Page page) {
        logIn(page);
        page.navigate(address + "/events/sold-out");
        button(page, "Join the queue in 31st place").click();
        assertThat(page.getByText("7th")).isVisible();

        await().until(() -> shop.isListenedTo());
        shop.say(Map.of("type", "queue", "id", "sold-out", "status", "WAITING", "position", 3));

        assertThat(page.getByText("3rd")).isVisible();
    }

    @Test
    void a_page_that_was_offline_shows_the_present_position(Page page) {
        logIn(page);
        page.navigate(address + "/events/sold-out");
        button(page, "Join the queue in 31st place").click();
        assertThat(page.getByText("7th")).isVisible();
        page.context().setOffline(true);
        shop.releases.entries.put("sold-out", Map.of("outcome", "WAITING", "position", 2));

        page.context().setOffline(false);

        assertThat(page.getByText("2nd")).isVisible();
    }

    @Test
    void a_customer_can_leave_the_queue(Page page) {
        logIn(page);
        page.navigate(address + "/events/sold-out");
        button(page, "Join the queue in 31st place").click();

        button(page, "Leave the queue").click();
        button(page, "Stay in the queue").click();
        assertThat(page.getByText("7th")).isVisible();
        button(page, "Leave the queue").click();
        button(page, "Leave the queue").last().click();

        assertThat(button(page, "Join the queue in 31st place")).isVisible();
        assertThat(shop.releases.entries).doesNotContainKey("sold-out");
    }

    @Test
    void the_basket_takes_a_coupons_code_and_has_the_notice_for_minors(Page page) {
        logIn(page);
        page.navigate(address + "/products/" + FakeShop.ALMAVIVA);
        button(page, "Add to basket").click();
        var minors = page.getByText("If you are legally a minor");
        assertThat(minors).isHidden();
        link(page, "Go to basket").click();
        assertThat(minors).isVisible();

        page.getByLabel("Coupon code").fill("AAAA-AAAA-AAAA-AAAA");
        button(page, "Apply").click();
        assertThat(page.getByText("We could not find this code")).isVisible();
        page.getByLabel("Coupon code").fill("7k2m 9qxd4hta-pw63");
        button(page, "Apply").click();
        assertThat(page.getByText("for orders of 300,000 won or more")).isVisible();
        button(page, "One more").click();
        assertThat(page.getByText("The coupon has been applied.")).isVisible();
        button(page, "Order for 450,000 won").click();

        page.waitForURL(Pattern.compile("/orders/"));
        assertThat(minors).isVisible();
    }

    @Test
    void a_customer_can_leave_the_queue_for_a_coupon(Page page) {
        logIn(page);
        page.navigate(address + "/coupons");
        button(page, "Get this coupon").click();
        assertThat(page.getByText("42nd in the queue")).isVisible();

        button(page, "Leave the queue").click();
        button(page, "Leave the queue").last().click();

        assertThat(button(page, "Get this coupon")).isVisible();
        assertThat(shop.claims).isEmpty();
    }

    @Test
    void a_receipt_is_checked_against_the_published_log(Page page) {
        page.navigate(address + "/events/closed");
        var receipt = FakeReleases.receipt("closed", 17);

        page.getByLabel("Receipt").fill(receipt);
        button(page, "Check").click();
        assertThat(page.getByText("Correct. You came 17th, and no one jumped the queue."))
                .isVisible();

        page.getByLabel("Receipt").fill(FakeReleases.receipt("closed", 16));
        button(page, "Check").click();
        assertThat(page.getByText("Your place in the list does not match")).isVisible();

        page.getByLabel("Receipt").fill(receipt);
        button(page, "Check").click();
        assertThat(page.getByText("Correct.")).isVisible();
        page.getByLabel("Receipt").fill(FakeReleases.receipt("closed", 17, 2));
        button(page, "Check").click();
        assertThat(page.getByText("Your place in the list does not match")).isVisible();

        page.evaluate("localStorage.setItem('lottery:closed', 'what this browser saw earlier')");
        page.getByLabel("Receipt").fill(receipt);
        button(page, "Check").click();
        assertThat(page.getByText("The draw used a different secret")).isVisible();

        page.getByLabel("Receipt").fill(receipt.replace(".ey", ".fy"));
        button(page, "Check").click();
        assertThat(page.getByText("We did not sign this receipt.")).isVisible();
    }

    @Test
    void tabs_renew_the_login_once(Page page) {
        logInWithForm(page, address);
        var other = page.context().newPage();
        other.navigate(address);
        var expired =
                new Cookie("session", "1").setUrl(address).setSameSite(SameSiteAttribute.STRICT);
        page.context().addCookies(List.of(expired));

        page.evaluate("document.querySelector('a[href=\"/orders\"]').click()");
        other.evaluate("document.querySelector('a[href=\"/orders\"]').click()");

        assertThat(heading(page, "Kim Seoyeon")).isVisible();
        assertThat(heading(other, "Kim Seoyeon")).isVisible();
        assertThat(shop.refreshes).hasValue(1);
    }

    @Test
    void a_member_with_a_second_factor_is_asked_for_the_code(Page page) {
        shop.code = "123456";
        page.navigate(address + "/login");
        page.getByLabel("Email address").fill("kim@example.com");
        page.getByLabel("Password").fill(FakeShop.PASSWORD);
        button(page, "Sign in").click();

        page.getByLabel("Code", new Page.GetByLabelOptions().setExact(true)).fill("123456");
        button(page, "Sign in").click();

        page.waitForURL(address + "/");
    }

    @Test
    void a_member_saves_everything_that_the_shop_stores(Page page) throws IOException {
        logIn(page);
        page.navigate(address + "/account");
        page.getByText("Your data").click();

        var file = page.waitForDownload(() -> button(page, "Download my data").click());

        assertThat(Files.readString(file.path()))
                .contains(
                        "seoyeon@example.com",
                        "\"timeline\"",
                        "\"coupons\"",
                        "\"passkeys\"",
                        "Thank you");
    }

    @Test
    void a_link_cannot_send_a_customer_to_another_site_after_the_login(Page page) {
        page.navigate(address + "/login?then=/.//evil.test");
        page.getByLabel("Email address").fill("kim@example.com");
        page.getByLabel("Password").fill(FakeShop.PASSWORD);

        button(page, "Sign in").click();

        assertThat(heading(page, "Page not found")).isVisible();
        assertThat(page).hasURL(address + "//evil.test");
    }

    @Test
    void scripts_can_read_no_token(Page page) {
        logInWithForm(page, address);

        assertThat(page.evaluate("document.cookie").toString()).matches("session=\\d+");
        assertThat(page.context().cookies())
                .extracting(cookie -> cookie.name)
                .contains("access", "refresh");
    }

    @Test
    void names_are_never_interpreted_as_html(Page page) {
        var name = "<img src=x onerror=alert(1)><script>alert(2)</script>";
        shop.wines.get(FakeShop.ALMAVIVA).put("title", name);

        page.navigate(address + "/products/" + FakeShop.ALMAVIVA);

        assertThat(heading(page, name)).isVisible();
    }

    @Test
    void a_member_who_wants_to_leave_sees_what_is_still_to_come(Page page) {
        logIn(page);
        page.navigate(address + "/account");

        page.getByText("Delete account").first().click();

        assertThat(page.locator("form a[href='/orders/PREPARING']")).isVisible();
        assertThat(page.locator("form a[href='/orders/" + FakeShop.UNPAID + "']")).hasCount(0);
    }

    @Test
    void a_wine_that_was_taken_off_sale_offers_neither_order_nor_queue(Page page) {
        shop.wines.get(FakeShop.ALMAVIVA).putAll(Map.of("forSale", false, "available", 0));

        page.navigate(address + "/products/" + FakeShop.ALMAVIVA);

        assertThat(page.getByText("This wine is not for sale at the moment.")).isVisible();
        assertThat(button(page, "Add to basket")).isHidden();
        assertThat(button(page, "Join the queue")).isHidden();
    }

    @Test
    void the_page_goes_on_by_itself_when_the_connection_is_back(Page page) {
        page.navigate(address);
        assertThat(heading(page, "17 wines")).isVisible();
        page.context().setOffline(true);
        link(page, "Marchesi Antinori Tignanello 2020").click();
        assertThat(heading(page, "The shop is unavailable right now")).isVisible();

        page.context().setOffline(false);

        assertThat(heading(page, "Marchesi Antinori Tignanello 2020")).isVisible();
        assertThat(page.getByText("We have lost the connection to the shop.")).isHidden();
    }

    @Test
    void a_page_that_could_not_be_downloaded_opens_when_the_connection_is_back(Page page) {
        page.navigate(address);
        assertThat(heading(page, "17 wines")).isVisible();

        page.context().setOffline(true);
        link(page, "Sign in").click();
        assertThat(heading(page, "The shop is unavailable right now")).isVisible();
        page.context().setOffline(false);

        assertThat(heading(page, "Sign in")).isVisible();
    }

    @Test
    void the_back_button_finds_the_search_again(Page page) {
        page.navigate(address);
        page.getByLabel("Search").fill("riesling");
        assertThat(page).hasURL(Pattern.compile("q=riesling"));
        assertThat(heading(page, "1 wine")).isVisible();
        link(page, "Weingut Keller Riesling von der Fels 2022").click();
        assertThat(heading(page, "Weingut Keller Riesling von der Fels 2022")).isFocused();

        page.goBack();

        assertThat(heading(page, "1 wine")).isVisible();
        assertThat(page.getByLabel("Search")).hasValue("riesling");
    }

    /// Stands in for PortOne's script. The customer agrees to all at once, and the browser comes
    /// back.
    private static void openPortOneWindows(Page page) {
        var script =
                """
                const PortOne = {
                  requestPayment: async ({ redirectUrl, paymentId, totalAmount, storeId }) => {
                    if (totalAmount === 450000 && storeId === "store-1")
                      location.assign(`${redirectUrl}?paymentId=${paymentId}&paymentToken=tok_ok`);
                  },
                };\
                """;
        page.route(
                "https://cdn.portone.io/**",
                route ->
                        route.fulfill(
                                new Route.FulfillOptions()
                                        .setContentType("text/javascript")
                                        .setBody(script)));
    }

    private void logIn(Page page) {
        logIn(page, address);
    }

    /// Leaves the cookies and the stored values of a login, and ends on an empty document. This
    /// saves each test the two page loads of [#logInWithForm].
    static void logIn(Page page, String address) {
        var credentials =
                RequestOptions.create()
                        .setHeader("Sec-Fetch-Site", "same-origin")
                        .setData(Map.of("email", "kim@example.com", "password", FakeShop.PASSWORD));
        assertThat(page.request().post(address + "/api/session", credentials)).isOK();
        var member = page.request().get(address + "/api/users/me");
        assertThat(member).isOK();

        // Only a document of the shop's origin can write to its storage.
        var empty = address + "/empty";
        var document =
                new Route.FulfillOptions()
                        .setContentType("text/html")
                        .setBody("<!DOCTYPE html><link rel=\"icon\" href=\"data:,\">");
        page.route(empty, route -> route.fulfill(document));
        page.navigate(empty);
        page.unroute(empty);
        page.evaluate(
                """
                member => {
                  localStorage.setItem("member", member);
                  localStorage.setItem("language", localStorage.getItem("language") ?? "en");
                }
                """,
                member.text());
    }

    /// Ends on the first page, with the scripts in the browser's cache, as a customer's login does.
    static void logInWithForm(Page page, String address) {
        page.navigate(address + "/login");
        page.getByLabel("Email address").fill("kim@example.com");
        page.getByLabel("Password").fill(FakeShop.PASSWORD);
        button(page, "Sign in").click();
        page.waitForURL(address + "/");
    }

    /// Goes from a wine's page to the checkout.
    static void checkOut(Page page) {
        button(page, "Add to basket").click();
        link(page, "Go to basket").click();
        assertThat(heading(page, "Basket")).isVisible();
    }

    static void press(Locator locator, String key) {
        locator.focus();
        locator.page().keyboard().press(key);
    }

    static Locator heading(Page page, String name) {
        return page.getByRole(AriaRole.HEADING, new Page.GetByRoleOptions().setName(name));
    }

    static Locator button(Page page, String name) {
        return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name));
    }

    static Locator link(Page page, String name) {
        return page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName(name));
    }
}
