package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.shop.Shop.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.TransferReference;
import com.winemall.shop.BankStatement;
import com.winemall.shop.Order;
import com.winemall.starter.web.pictures.QrCode;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Paying at pick-up and by transfer, as customers and staff see it.
@Tag("slow")
class OfflinePaymentPagesIT extends ShoppingTest {

    @BeforeEach
    void open_a_shop_without_a_provider() {

        offer("AT_PICKUP", "TRANSFER");
    }

    @Test
    void a_winner_chooses_to_pay_at_pickup_and_sees_the_code_the_store_and_the_deadline() {
        var customer = logIn();
        var release = openRelease(Map.of());
        open(release);
        button("Order one bottle").click();
        choosePlace("DELIVERY");
        assertThat(page.getByLabel("In store at pick-up")).isDisabled();
        assertThat(page.getByLabel("Online payment")).hasCount(0);

        choosePlace(STORE);
        page.getByLabel("old enough to buy alcohol").check();
        page.getByText("won at pick-up").click();

        assertThat(page.locator(".status-panel dd").first()).isVisible();
        var order = customer.orderOf(customer.entryIn(release));
        // The deadline moves once product-service has extended the hold.
        var dueAt =
                eventually()
                        .until(
                                order::paymentDueAt,
                                it -> it.isAfter(shop.now().plusSeconds(3_600)));
        var deadline =
                DateTimeFormatter.ofPattern("EEEE d MMMM, HH:mm", Locale.UK)
                        .format(dueAt.atZone(ZoneId.of("Asia/Seoul")));
        assertThat(page.getByText(order.read().get("pickupCode").asString())).isVisible();
        assertThat(page.locator(".status-panel dd"))
                .containsText(new String[] {deadline, "110 Sejong-daero"});
    }

    @Test
    void a_customer_gets_the_account_for_a_transfer_and_can_still_pay_online() {
        offer("PROVIDER", "AT_PICKUP", "TRANSFER");
        var order = unpaidOrder(logIn());
        open(order);

        page.getByLabel("Bank transfer").check();
        page.getByLabel("old enough to buy alcohol").check();
        button("Pay 450,000 won by transfer").click();

        assertThat(page.locator(".status-panel dd"))
                .containsText(
                        new String[] {
                            "450,000 won",
                            "Hana Bank",
                            "123-456789-01",
                            "WineMall Ltd",
                            numberOf(order)
                        });
        page.getByText("Change payment method").click();
        assertThat(button("Pay 450,000 won")).isVisible();
    }

    /// The tests' shop sells in won, so the browser adds what a shop in euros would return.
    @Test
    void the_payment_qr_code_follows_the_amount_that_is_left() {
        var order = unpaid("TRANSFER");
        page.route(
                "**/payment-methods",
                route ->
                        changeResponse(
                                route,
                                methods -> {
                                    long left = order.read().at("/offlinePayment/missing").asLong();
                                    methods.put("reference", "RF17 7F50 D1A6")
                                            .putObject("qrCode")
                                            .put("image", QrCode.of("EUR" + left).dataUri())
                                            .put("amount", left);
                                }));
        logIn(order.customer().login());
        openAndConnect(pageOf(order));
        var code = page.getByAltText("Payment QR code");
        assertThat(code).hasAttribute("src", QrCode.of("EUR450000").dataUri());
        assertThat(page.locator(".status-panel dd").last()).hasText("RF17 7F50 D1A6");

        record(order, "RECEIVED", 400_000);

        assertThat(code).hasAttribute("src", QrCode.of("EUR50000").dataUri());
    }

    @Test
    void staff_find_an_order_by_the_reference_on_a_statement() {
        var order = unpaid("TRANSFER");
        var id = new OrderId(UUID.fromString(order.read().get("id").asString()));
        openAsAdministrator("/console/transfers");

        var search = page.getByPlaceholder("Reference or email address");
        search.fill("M. Martin " + TransferReference.of(id).electronic());
        search.press("Enter");

        page.waitForURL(Pattern.compile("transfers\\?q=M"));
        assertThat(row(numberOf(order))).isVisible();
    }

    @Test
    void customer_and_staff_are_informed_that_a_longer_hold_needs_a_confirmed_address() {
        var login = signUp(shop);
        var order = unpaidOrder(shop.shopper(login.email(), login.password()));
        // The page refreshes its token after the rejection, which needs a refresh token.
        logInWithForm(login);
        open(order);

        page.getByLabel("Bank transfer").check();
        assertThat(page.getByText("option requires a confirmed email address")).isVisible();
        page.getByLabel("old enough to buy alcohol").check();
        button("Pay 450,000 won by transfer").click();
        assertThat(page.getByText("Please confirm your email address first")).isVisible();

        openAs("CELLAR", "/console" + pageOf(order));
        var form = Console.openAction(page, "Extend payment deadline");
        form.locator("button").click();
        assertThat(form).containsText("This customer has not confirmed their email address");
    }

    @Test
    void a_cellar_staff_member_is_instructed_to_leave_an_own_order_to_a_colleague() {
        var clerk = newStaff("CELLAR");
        var order = unpaidOrder(shop.shopper(clerk.email(), clerk.password()));
        clerk.put(
                        order.path() + "/payment-method",
                        Map.of("method", "TRANSFER", "fulfilment", PICKUP))
                .expect(200);
        logIn(clerk);

        open("/console" + pageOf(order));

        assertThat(page.getByText("You cannot process your own order.")).isVisible();
        assertThat(page.locator("main .action")).hasCount(0);
    }

    @Test
    void staff_take_the_money_and_hand_over_in_one_step_that_counts_once_if_it_is_retried() {
        var order = unpaid("AT_PICKUP");
        // The shop records the money, and cannot confirm the bottles in time.
        page.route(
                "**/collection",
                route -> {
                    var payment =
                            (ObjectNode)
                                    JsonMapper.shared()
                                            .readTree(route.request().postData())
                                            .get("payment");
                    merchant.login()
                            .post(order.path() + "/money-entries", payment.put("kind", "RECEIVED"))
                            .expect(200);
                    reject(route, 503, "SERVICE_UNAVAILABLE");
                },
                new Page.RouteOptions().setTimes(1));

        takeCashAndHandOver(order);

        assertHandedOverAndPaidOnce(order);
    }

    @Test
    void staff_are_instructed_to_hand_over_even_if_the_response_to_the_payment_is_lost() {
        var order = unpaid("AT_PICKUP");
        loseNextResponse("**/collection");

        takeCashAndHandOver(order);

        assertHandedOverAndPaidOnce(order);
    }

    @Test
    void a_task_keeps_the_focus_when_another_one_appears_above_it() {
        var order = unpaid("TRANSFER");
        merchant.afterTest(() -> record(order, "RECEIVED", 450_000));
        List<Route> refunds = new ArrayList<>();
        page.route(url -> url.contains("/api/payments/refunds?state=DUE"), refunds::add);
        openAs("SUPPORT", "/console");
        task("transfers? expected").focus();

        changeResponse(refunds.getLast(), due -> due.withObject("page").put("totalElements", 1));

        assertThat(task("1 refund to pay out")).isVisible();
        assertThat(task("transfers? expected")).isFocused();
    }

    @Test
    void a_task_keeps_the_focus_when_its_count_changes() {
        var count = new AtomicInteger(1);
        page.route(
                url -> url.contains("/api/payments/refunds?state=DUE"),
                route ->
                        changeResponse(
                                route,
                                due -> due.withObject("page").put("totalElements", count.get())));
        page.clock().install();
        openAs("SUPPORT", "/console");
        task("1 refund to pay out").focus();

        count.set(2);
        page.clock().fastForward(60_000);

        assertThat(task("2 refunds to pay out")).isFocused();
    }

    @Test
    void too_little_leaves_the_order_open_and_too_much_is_a_task_until_it_is_refunded() {
        var order = unpaid("TRANSFER");
        openAs("SUPPORT", "/console");
        task("transfers? expected").click();

        confirm(enterInList(order, "400000"), "Underpaid by 50,000 won");
        assertThat(page.getByText("still has 50,000 won to pay")).isVisible();
        confirm(enterInList(order, "60000"), "Overpaid by 10,000 won");
        Console.menu(page, "Today").click();
        task("orders? with a refund owed").click();
        var form = openAction(order, "Record manual refund");
        form.getByLabel("Bank transfer").check();
        submit(form);

        assertThat(row(numberOf(order)).getByText("Record manual refund")).hasCount(0);
    }

    @Test
    void money_for_an_order_that_lapses_while_the_form_is_open_is_owed_to_the_customer() {
        var order = unpaid("TRANSFER");
        merchant.afterTest(() -> record(order, "REPAID", 450_000));
        openAsAdministrator("/console/transfers");
        var form = enterInList(order, "450000");

        shop.advanceClockTo(order.paymentDueAt());
        order.awaitStatus("TIMEOUT");
        refreshAccessToken(merchant.login());
        form.getByText("Confirm payment").click();
        confirm(form, "This order is closed");

        logIn(order.customer().login());
        open(order);
        assertThat(page.getByText("We owe you 450,000 won.")).isVisible();
    }

    @Test
    void staff_are_warned_of_a_second_payment_and_a_withdrawn_entry_makes_the_order_unpaid() {
        var order = unpaid("TRANSFER");
        openAs("CELLAR", "/console" + pageOf(order));
        submit(enter("450000"));
        assertThat(enter("450000")).containsText("This order is already paid.");
        page.keyboard().press("Escape");

        submit(Console.openAction(page, "Correct entry"));

        assertThat(page.getByText("Voided by " + STAFF_NAME)).isVisible();
        assertThat(order.status()).isEqualTo("NOTPAYED");
        assertThat(Console.mainAction(page)).hasText("Record payment");
    }

    @Test
    void staff_reinstate_a_lapsed_order_with_its_late_transfer_in_one_step() {
        var order = unpaid("TRANSFER");
        shop.advanceClockTo(order.paymentDueAt());
        order.awaitStatus("TIMEOUT").customer().awaitEmails("ORDER_TIMED_OUT");
        openAs("CELLAR", "/console" + pageOf(order));

        var form = Console.openAction(page, "Reinstate order");
        form.getByLabel("Amount received").fill("450000");
        submit(form);

        assertThat(page.getByText(Pattern.compile("moved to order .* is paid"))).isVisible();
        logIn(order.customer().login());
        open(order);
        link("applied to your new order").click();
        assertThat(page.getByText("applied to your new order")).hasCount(0);
    }

    @Test
    void a_refund_is_a_task_until_staff_record_it() {
        var order = unpaid("TRANSFER");
        record(order, "RECEIVED", 450_000);
        order.awaitStatus("PREPARING").cancel();
        eventually()
                .until(() ->
                        merchant.read(order.path() + "/refunds?all=true")
                                .findValuesAsString("state")
                                .contains("DUE"));
        openAs("SUPPORT", "/console");

        task("refunds? to pay out").click();
        var form = openAction(order, "Record refund");
        form.getByLabel("Refund method").fill("In cash");
        submit(form);

        assertThat(
                        merchant.read(order.path() + "/refunds?all=true")
                                .findValuesAsString("settlement"))
                .containsExactly("In cash");
    }

    @Test
    void staff_upload_a_statement_and_record_its_transfers_together() {
        var exact = unpaid("TRANSFER");
        var tooLittle = unpaid("TRANSFER");
        var unnamed = unpaid("TRANSFER");
        var statement =
                BankStatement.of(shop)
                        .credit("Kim Seoyeon", 450_000, exact)
                        .credit("Lee Doyun", 400_000, tooLittle)
                        .credit("Aunt Park", 449_000, "wine")
                        .credit("Card settlement", 7_000, "batch 17")
                        .reversal("Choi Minjun", 3_000);
        openAs("SUPPORT", "/console/bank-statements");

        choose("statement.xml", statement.camt());
        assertThat(page.locator(".file-values tr").last()).containsText("-3000KRWChoi Minjun");
        saveScreenshot("import-camt");
        button("Match orders").click();
        assertThat(page.getByText("The file has 5 new transfers.")).isVisible();
        assertThat(row("Choi Minjun")).containsText("The bank reversed a transfer.");
        assertThat(row("Lee Doyun")).containsText("Underpaid by 50,000 won");
        assertThat(button("Record 1 transfer (450,000 won)")).isVisible();
        var paths = List.of("/console/bank-statements");
        assertThat(Accessibility.violations(page, address, paths, "en", ColorScheme.LIGHT))
                .isEmpty();

        page.setViewportSize(1280, 800);
        open("/console");
        task("from a bank statement").click();
        page.getByLabel("Lee Doyun").check();
        button("Record 2 transfers (850,000 won)").click();
        assertThat(page.getByText("2 transfers recorded.")).isVisible();
        exact.awaitStatus("PREPARING");

        row("Aunt Park").locator(".action > button").click();
        var form = page.locator("dialog[open] form");
        form.getByLabel("Reference or email address").fill(numberOf(unnamed));
        form.getByLabel(numberOf(unnamed)).check();
        form.locator("button").click();
        assertThat(form).containsText("Underpaid by 1,000 won");
        form.getByLabel("Record anyway").check();
        form.locator("button").click();
        assertThat(row("Aunt Park").last()).containsText("matched by staff");
        for (var payer : List.of("Card settlement", "Choi Minjun")) {
            row(payer).getByText("Dismiss", new Locator.GetByTextOptions().setExact(true)).click();
            assertThat(page.getByLabel("Recorded or dismissed").first()).containsText(payer);
        }

        choose("statement.csv", statement.spreadsheet());
        page.getByLabel("Positive amounts").waitFor();
        button("Match orders").click();
        assertThat(page.getByText("no new transfers. 5 transfers were already uploaded"))
                .isVisible();
        choose("cut.xml", statement.camt().substring(0, 400));
        assertThat(page.getByText("This statement is incomplete or damaged.")).isVisible();
        assertThat(Stream.of(tooLittle, unnamed))
                .extracting(it -> it.read().at("/offlinePayment/missing").asLong())
                .containsExactly(50_000L, 1_000L);
        record(tooLittle, "RECEIVED", 50_000);
        record(unnamed, "RECEIVED", 1_000);
    }

    @Test
    void staff_confirm_what_the_rows_of_a_spreadsheet_mean_and_decide_about_a_reversal() {
        var order = unpaid("TRANSFER");
        var file =
                """
                Date,Description,Amount,Af Bij,Status
                %1$s,Jung %2$s,450000,Bij,settled
                %1$s,Han,70000,Bij,processing
                %1$s,Rent,90000,Af,settled
                """
                        .formatted(
                                LocalDate.ofInstant(shop.now(), ZoneOffset.UTC), numberOf(order));
        openAs("SUPPORT", "/console/bank-statements");

        choose("statement.csv", file);
        page.getByLabel("“Bij”").selectOption("Money received");
        page.getByLabel("“Af”").selectOption("Money paid out");
        page.getByLabel("“settled”").selectOption("Booked transaction");
        page.getByLabel("“processing”").selectOption("Pending");
        assertThat(page.locator(".file-values td:nth-child(3)"))
                .hasText(new String[] {"450000", "70000 (not used)", "-90000"});
        saveScreenshot("import-statement");
        button("Match orders").click();
        assertThat(page.getByText("1 new transfer. 1 transfer is not booked yet")).isVisible();
        button("Record 1 transfer (450,000 won)").click();
        order.awaitStatus("PREPARING");
        record(order, "RECEIVED", 1_000);

        choose("reversal.csv", file.replace("450000,Bij,settled", "450000,Af,undone"));
        assertThat(page.getByLabel("“processing”")).hasValue("PENDING");
        page.getByLabel("“undone”").selectOption("Reversal");
        button("Match orders").click();
        assertThat(page.getByText("1 order is on hold")).isVisible();
        page.getByLabel("Excluded transactions")
                .getByText("Dismiss", new Locator.GetByTextOptions().setExact(true))
                .click();
        assertThat(page.getByText("1 transfer dismissed.")).isVisible();

        open("/console" + pageOf(order));
        assertThat(page.getByText("Disputed: do not ship")).isVisible();
        Console.action(page, "Record manual refund").click();
        assertThat(page.getByText("Do not refund yet")).isVisible();
        assertThat(page.locator("dialog[open] form")).hasCount(0);
        page.reload();
        button("Release hold").click();
        button("Confirm and release").click();
        assertThat(page.getByText("Disputed: do not ship")).isHidden();
        record(order, "REPAID", 1_000);
    }

    @Test
    void a_debit_that_names_an_order_is_listed_and_its_hold_outlasts_the_dismissal() {
        var order = unpaid("TRANSFER");
        record(order, "RECEIVED", 450_000);
        order.awaitStatus("PREPARING");
        merchant.afterTest(
                () -> merchant.login().delete(order.path() + "/reversal-hold").expect(200));
        var statement = BankStatement.of(shop).debit(450_000, order).camt();
        var debit = row(numberOf(order));
        openAs("SUPPORT", "/console/bank-statements");

        choose("debit.xml", statement);
        button("Match orders").click();
        assertThat(page.getByText("1 order is on hold")).isVisible();
        assertThat(debit).containsText("This debit names an order");
        debit.getByText("Dismiss", new Locator.GetByTextOptions().setExact(true)).click();
        assertThat(page.getByText("1 transfer dismissed.")).containsText("does not release");

        choose("again.xml", statement);
        button("Match orders").click();
        assertThat(page.getByText("1 transfer was already uploaded")).isVisible();
        assertThat(debit).containsText("Dismissed by");

        open("/console" + pageOf(order));
        assertThat(page.getByText("Disputed: do not ship")).isVisible();
        assertThat(button("Release hold")).isVisible();

        logIn(order.customer().login());
        open(order);
        assertThat(heading("Your order is under review")).isVisible();
    }

    @Test
    void the_instructions_and_the_forms_are_accessible() {
        var order = unpaid("TRANSFER");
        record(order, "RECEIVED", 1_000);
        merchant.afterTest(() -> record(order, "RECEIVED", 449_000));
        logInWithForm(order.customer().login());
        assertThat(
                        Accessibility.violations(
                                page, address, List.of(pageOf(order)), "ko", ColorScheme.LIGHT))
                .isEmpty();

        logInAs("SUPPORT");
        var paths = List.of("/console" + pageOf(order), "/console/transfers");
        assertThat(Accessibility.violations(page, address, paths, "ko", ColorScheme.LIGHT))
                .isEmpty();
    }

    private void offer(String... methods) {
        merchant.changeSettings(
                "paymentMethods",
                section -> {
                    var offered = section.putArray("offered");
                    Stream.of(methods).forEach(method -> offered.addObject().put("method", method));
                    section.putObject("account")
                            .put("bank", "Hana Bank")
                            .put("number", "123-456789-01")
                            .put("holder", "WineMall Ltd");
                });
    }

    /// Returns an order for 450,000 won whose customer has chosen this payment method.
    private Order unpaid(String method) {
        var order = unpaidOrder(shop.newShopper());
        order.customer()
                .login()
                .put(
                        order.path() + "/payment-method",
                        Map.of("method", method, "fulfilment", PICKUP))
                .expect(200);
        return order;
    }

    private void record(Order order, String kind, long amount) {
        merchant.post(
                order.path() + "/money-entries",
                Map.of(
                        "id",
                        UUID.randomUUID(),
                        "kind",
                        kind,
                        "means",
                        "TRANSFER",
                        "amount",
                        amount,
                        "acceptDifference",
                        true));
    }

    private void choose(String name, String statement) {
        page.locator("input[type=file]")
                .setInputFiles(new FilePayload(name, "text/plain", statement.getBytes(UTF_8)));
    }

    /// Finds a task on the console's first page, which also counts the orders of other tests.
    private Locator task(String words) {
        return page.getByRole(
                AriaRole.LINK, new Page.GetByRoleOptions().setName(Pattern.compile(words)));
    }

    /// Opens the dialog of an action in the row of an order, and returns its form.
    private Locator openAction(Order order, String title) {
        var button = row(numberOf(order)).locator(".action > button").getByText(title);
        button.click();
        return button.locator("xpath=../dialog/form");
    }

    private Locator enterInList(Order order, String amount) {
        var form = openAction(order, "Record payment");
        form.getByLabel("Amount received").fill(amount);
        return form;
    }

    private Locator enter(String amount) {
        var form = Console.openAction(page, "Record payment");
        form.getByLabel("Amount received").fill(amount);
        return form;
    }

    private static void confirm(Locator form, String warning) {
        assertThat(form).containsText(warning);
        form.getByLabel("I confirm this amount was received").check();
        submit(form);
    }

    private static void submit(Locator form) {
        form.locator("button").click();
        assertThat(form).isHidden();
    }

    private void takeCashAndHandOver(Order order) {
        openAs("CELLAR", "/console/pickup");
        page.getByLabel("Pick-up code").fill(order.read().get("pickupCode").asString());
        button("Search").click();
        assertThat(page.getByText("Collect 450,000 won from the customer.")).isVisible();
        page.getByLabel("Cash").check();
        page.getByLabel("I have checked the ID").check();
        button("Record payment and hand over").click();
    }

    private void assertHandedOverAndPaidOnce(Order order) {
        assertThat(page.getByText("Handed over.")).isVisible();
        assertThat(order.status()).isEqualTo("COLLECTED");
        assertThat(merchant.read(order.path()).at("/offlinePayment/entries").values())
                .extracting(it -> it.get("means").asString() + " " + it.get("amount"))
                .containsExactly("CASH 450000");
    }
}
