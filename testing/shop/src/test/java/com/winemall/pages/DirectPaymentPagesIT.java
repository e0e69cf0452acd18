package com.winemall.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.pages.StorefrontIT.button;
import static com.winemall.pages.StorefrontIT.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.winemall.contracts.WayToPay;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.OfferedWay;
import com.winemall.settings.WaysToPay;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.web.server.LocalServerPort;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Paying at pick-up and by transfer, as customers and staff see it.
@FakeShopTest
@ExtendWith(Chromium.class)
@Tag("slow")
class DirectPaymentPagesIT {

    private static final String ORDER = "/orders/" + FakeShop.UNPAID;

    private final FakeShop shop;
    private final String address;
    @AutoClose private final GatewaySettings settings;

    DirectPaymentPagesIT(FakeShop shop, CurrentSettings settings, @LocalServerPort int port) {
        this.shop = shop;
        this.settings = new GatewaySettings(settings);
        this.address = "http://localhost:" + port;
    }

    @BeforeEach
    void open_a_shop_without_a_provider() {
        shop.open();
        offer(WayToPay.AT_PICKUP, WayToPay.TRANSFER);
    }

    @Test
    void a_winner_chooses_to_pay_at_pickup_and_sees_the_code_the_store_and_the_deadline(Page page) {
        visit(page, "CUSTOMER", "/events/open");
        button(page, "Order one bottle").click();
        page.getByLabel("Delivery or pick-up").selectOption("DELIVERY");
        assertThat(page.getByLabel("In the store")).isDisabled();
        assertThat(page.getByLabel("Online, now")).hasCount(0);

        page.getByLabel("Delivery or pick-up").selectOption("s1");
        page.getByLabel("old enough to buy alcohol").check();
        page.getByText("won at pick-up").click();

        assertThat(page.getByText("654321")).isVisible();
        assertThat(page.locator(".status-panel dd"))
                .containsText(new String[] {"Friday 4 December 14:00", "110 Sejong-daero"});
    }

    @Test
    void a_customer_gets_the_account_for_a_transfer_and_can_still_pay_online(Page page) {
        offer(WayToPay.values());
        visit(page, "CUSTOMER", ORDER);

        page.getByLabel("By bank transfer").check();
        page.getByLabel("old enough to buy alcohol").check();
        button(page, "Pay 450,000 won by transfer").click();

        assertThat(page.locator(".status-panel dd"))
                .containsText(
                        new String[] {
                            "450,000 won", "Hana Bank", "123-456789-01", "WineMall Ltd", "7F50 D1A6"
                        });
        page.getByText("Pay another way").click();
        assertThat(button(page, "Pay 450,000 won")).isVisible();
    }

    @Test
    void staff_take_the_money_and_hand_over_in_one_step_that_counts_once_if_it_is_repeated(
            Page page) {
        var order = unpaid("AT_PICKUP");
        shop.directPayments.unconfirmed.set(1);
        visit(page, "CELLAR", "/console/pickup");

        page.getByLabel("The customer's code").fill("654321");
        button(page, "Find").click();
        assertThat(page.getByText("Take 450,000 won from the customer.")).isVisible();
        page.getByLabel("Cash").check();
        page.getByLabel("I have checked the ID").check();
        button(page, "Record the payment and hand over").click();

        assertThat(page.getByText("Handed over.")).isVisible();
        assertThat(order).containsEntry("status", "COLLECTED");
        assertThat(FakeDirectPayments.entriesOf(order))
                .extracting(it -> it.get("means") + " " + it.get("amount"))
                .containsExactly("CASH 450000");
        assertThat(shop.refused).isEmpty();
    }

    @Test
    void too_little_leaves_the_order_open_and_too_much_is_a_task_until_it_is_given_back(Page page) {
        unpaid("TRANSFER");
        visit(page, "SUPPORT", "/console");
        link(page, "1 transfer to look for").click();

        confirm(enter(page, "400000"), "50,000 won too little");
        assertThat(page.getByText("still has 50,000 won to pay")).isVisible();
        confirm(enter(page, "60000"), "10,000 won too much");
        Console.menu(page, "Today").click();
        link(page, "1 order with money to give back").click();
        var form = Console.openAction(page, "Record money given back");
        form.getByLabel("Bank transfer").check();
        submit(form);

        assertThat(Console.action(page, "Record money given back")).hasCount(0);
        assertThat(shop.refused).isEmpty();
    }

    @Test
    void money_for_an_order_that_lapses_while_the_form_is_open_is_owed_to_the_customer(Page page) {
        var order = unpaid("TRANSFER");
        visit(page, "SUPPORT", "/console/transfers");
        var form = enter(page, "450000");

        shop.directPayments.balance(shop.change(order, "TIMEOUT", "PAYMENT_TIMEOUT"));
        form.getByText("Record it").click();
        confirm(form, "This order has ended");

        page.navigate(address + ORDER);
        assertThat(page.getByText("We owe you 450,000 won.")).isVisible();
    }

    @Test
    void staff_are_warned_of_a_second_payment_and_a_withdrawn_entry_holds_the_order(Page page) {
        unpaid("TRANSFER");
        visit(page, "CELLAR", "/console" + ORDER);
        submit(enter(page, "450000"));
        assertThat(enter(page, "450000")).containsText("This order is already paid.");
        page.keyboard().press("Escape");

        submit(Console.openAction(page, "Correct a mistake"));

        assertThat(page.getByText("Withdrawn by Lee Jun")).isVisible();
        assertThat(page.getByText("Not fully paid: do not send or hand over")).isVisible();
        assertThat(Console.mainAction(page)).hasText("Record a payment");
    }

    @Test
    void a_refund_is_a_task_until_staff_record_it(Page page) {
        shop.console
                .list("/api/payments/refunds")
                .add(
                        new ConcurrentHashMap<>(
                                Map.of(
                                        "id",
                                        FakeShop.UNPAID,
                                        "orderId",
                                        FakeShop.UNPAID,
                                        "amount",
                                        450_000,
                                        "state",
                                        "DUE",
                                        "attempt",
                                        0,
                                        "since",
                                        Instant.now().toString(),
                                        "requestedAt",
                                        Instant.now().toString())));
        visit(page, "SUPPORT", "/console");

        link(page, "1 refund to pay out").click();
        var form = Console.openAction(page, "Record the refund");
        form.getByLabel("How it was paid").fill("In cash");
        submit(form);

        assertThat(shop.console.actions)
                .singleElement()
                .asString()
                .endsWith("/settlement {settlement=In cash}");
    }

    @Test
    void the_instructions_and_the_forms_are_accessible(Page page) {
        shop.directPayments.record(
                unpaid("TRANSFER"),
                Map.of("id", FakeShop.UNPAID, "means", "TRANSFER", "amount", 1_000));
        shop.role = "SUPPORT";
        StorefrontIT.logInWithForm(page, address);
        var paths = List.of(ORDER, "/console" + ORDER, "/console/transfers");

        assertThat(Accessibility.faults(page, address, paths, "ko", ColorScheme.LIGHT)).isEmpty();
    }

    private void offer(WayToPay... ways) {
        shop.directPayments.offered = List.of(ways);
        settings.set(
                new WaysToPay(
                        Stream.of(ways).map(OfferedWay::toAll).toList(),
                        Duration.ofDays(3),
                        Duration.ofDays(3),
                        FakeDirectPayments.ACCOUNT));
    }

    private Map<String, Object> unpaid(String way) {
        var order = shop.orders.get(FakeShop.UNPAID);
        order.put("customerId", "kim");
        return shop.directPayments.choose(
                order, Map.of("way", way, "fulfilment", Map.of("type", "PICKUP", "storeId", "s1")));
    }

    private void visit(Page page, String role, String path) {
        shop.role = role;
        StorefrontIT.logIn(page, address);
        page.navigate(address + path);
    }

    private static Locator enter(Page page, String amount) {
        var form = Console.openAction(page, "Record a payment");
        form.getByLabel("Amount received").fill(amount);
        return form;
    }

    private static void confirm(Locator form, String warning) {
        assertThat(form).containsText(warning);
        form.getByLabel("This amount has really arrived").check();
        submit(form);
    }

    private static void submit(Locator form) {
        form.locator("button").click();
        assertThat(form).isHidden();
    }
}
