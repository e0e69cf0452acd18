package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.browser.Console.action;
import static com.winemall.browser.Console.mainAction;
import static com.winemall.browser.Console.openAction;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.zxing.BinaryBitmap;
import com.google.zxing.RGBLuminanceSource;
import com.google.zxing.common.HybridBinarizer;
import com.google.zxing.oned.Code128Reader;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.Media;
import com.winemall.shop.Order;
import com.winemall.shop.Shopper;
import com.winemall.shop.Wine;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// Slips, the packing of single orders, files of tracking numbers, and the words of a cancellation.
@Tag("slow")
class PackingPagesIT extends ConsoleTest {

    private static final String EAN = "7804320000008";

    private Shopper customer;
    private Wine merlot;
    private Wine riesling;

    @BeforeEach
    void add_the_wines_and_the_customer() {
        customer = newCustomer("Kim Seoyeon");
        merlot =
                merchant.addWine(
                        6, Map.of("name", "Merlot", "vintage", 2020, "barcode", "0" + EAN));
        riesling =
                merchant.addWine(6, Map.of("name", "Riesling", "vintage", 2023, "bottleMl", 1_500));
        listOnlyOrdersOf(merlot);
    }

    @Test
    void the_packing_list_hands_its_orders_to_the_cellar() {
        var order = paid(DELIVERY);
        openAs("CELLAR", "/console/packing?q=" + order.id());
        assertThat(button("Packing list (Excel)")).isVisible();
        assertThat(order.read().has("sentToCellarAt")).isFalse();

        var file = page.waitForDownload(button("Packing list (Excel)")::click);

        assertThat(file.suggestedFilename()).isEqualTo("packing-list.xlsx");
        assertThat(order.read().has("sentToCellarAt")).isTrue();
    }

    @Test
    void each_slip_is_a_sheet_and_its_barcode_opens_its_order() throws Exception {
        Map<String, Object> withNote = new HashMap<>(DELIVERY);
        withNote.put("note", "Ring twice");
        var sent = paid(withNote);
        var collected = paid(PICKUP);
        openAs("CELLAR", "/console/packing");
        link("Packing slips").click();
        assertThat(button("Print 2 slips")).isVisible();
        page.waitForFunction("[...document.images].every(it => it.naturalWidth > 0)");
        assertThat(slip(sent))
                .containsText(
                        Pattern.compile(
                                "Kim Seoyeon.*Lee Jun.*1 Home-ro.*Ring twice.*2.*Merlot 2020"));
        assertThat(slip(collected)).containsText("WineMall Gwanghwamun");

        page.emulateMedia(
                new Page.EmulateMediaOptions()
                        .setMedia(Media.PRINT)
                        .setColorScheme(ColorScheme.DARK));
        assertThat(page.getByRole(AriaRole.NAVIGATION)).isHidden();
        assertThat(new String(page.pdf(), ISO_8859_1)).contains("/Count 2");
        var codes = Map.of(sent, barcodeOf(slip(sent)), collected, barcodeOf(slip(collected)));

        page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.SCREEN));
        codes.forEach((order, code) -> {
            open("/console/packing");
            page.getByLabel("scan a slip").focus();
            scan(code);
            assertThat(page).hasURL(address + benchOf(order));
        });
    }

    @Test
    void support_switches_a_paid_order_to_pickup_with_a_credit_note_and_back_for_free() {
        merchant.issueInvoices();
        merchant.changeSettings("delivery", delivery -> delivery.put("cost", 3_000));
        var order = paid(DELIVERY);
        var path = "/api/orders/" + order.id();
        long total = merchant.read(path).get("total").asLong();
        openAs("SUPPORT", "/console/orders/" + order.id());

        button("More actions").first().click();
        button("Change delivery method").click();
        assertThat(dialog()).containsText("3,000 won will be refunded");
        button("Switch to pick-up").click();
        assertThat(page.locator(".destination")).containsText("Pick-up at WineMall");
        await().until(() -> merchant.read(path + "/invoices").toString().contains("CREDIT_NOTE"));

        button("More actions").first().click();
        button("Change delivery method").click();
        Map.of(
                        "recipient",
                        "Lee",
                        "phone",
                        "010-1234-5678",
                        "postalCode",
                        "04524",
                        "line1",
                        "2 Vine-ro")
                .forEach((name, value) -> dialog().locator("[name=" + name + "]").fill(value));
        button("Switch to delivery").click();
        assertThat(page.locator(".destination")).containsText("2 Vine-ro");
        assertThat(merchant.read(path).get("total").asLong()).isEqualTo(total - 3_000);
    }

    @Test
    void an_order_that_its_customer_adds_to_another_is_on_the_same_slip_and_the_same_bench() {
        merchant.changeSettings("delivery", delivery -> delivery.put("cost", 3_000));
        var first = paid(DELIVERY);
        var added = place(DELIVERY);
        logIn(customer.login());
        open("/orders/" + added.id());

        button("Add to order " + numberOf(first)).click();
        assertThat(page.getByText("This order ships in the same box as: " + numberOf(first)))
                .isVisible();

        added.pay();
        openAs("CELLAR", "/console/packing/slips");
        assertThat(button("Print slip")).isVisible();
        assertThat(slip(added)).containsText(Pattern.compile(numberOf(first) + ".*4.*Merlot 2020"));
        open(benchOf(first));
        assertThat(page.getByText("0 / 4")).isVisible();
        assertThat(page.getByText("In the same box: " + numberOf(added))).isVisible();
    }

    @Test
    void an_order_whose_slip_is_open_can_no_longer_be_cancelled_by_its_customer() {
        var order = paid(DELIVERY);
        openAs("CELLAR", "/console/packing/slips");
        assertThat(slip(order)).isVisible();

        openAsCustomer(order);

        assertThat(page.getByText("We are packing your order")).isVisible();
        assertThat(button("Withdraw from purchase")).isVisible();
        assertThat(button("Cancel and get a refund")).hasCount(0);
        assertThat(page.getByText("Change address")).hasCount(0);
        saveScreenshot("order-in-cellar");
    }

    @Test
    void bottles_are_scanned_or_ticked_and_leave_in_two_parcels() {
        var sent = paid(DELIVERY);
        var collected = paid(PICKUP);
        // The page knows the barcodes when it has loaded both wines.
        Set<String> loaded = ConcurrentHashMap.newKeySet();
        page.onRequestFinished(request -> loaded.add(request.url()));
        openAs("CELLAR", benchOf(sent));
        assertThat(page.getByLabel("Scan each bottle")).isFocused();
        page.waitForCondition(() ->
                loaded.containsAll(List.of(address + merlot.path(), address + riesling.path())));

        scan("8800000000000");
        assertThat(page.getByText("does not match any wine in this order")).isVisible();
        scan(EAN);
        assertThat(page.getByText("1 / 2")).isVisible();
        scan("https://example.com/01/0" + EAN + "/10/L42");
        assertThat(page.getByText("2 / 2")).isVisible();
        scan("(01)0" + EAN + "(10)L42");
        assertThat(page.getByText("One too many of Domaine Exemple Merlot 2020")).isVisible();
        assertThat(sent.read().propertyNames()).doesNotContain("packedAt");
        page.getByLabel("Riesling").check();

        assertThat(page.getByLabel("Tracking number")).isFocused();
        scan(newTrackingNumber());
        assertThat(page.getByLabel("Parcel 2")).isFocused();
        scan(newTrackingNumber());
        assertThat(page.getByLabel("Parcel 3")).isFocused();
        page.getByLabel("Carrier").fill("CJ");
        button("Ship 2 parcels").click();
        assertThat(link("Track parcel")).hasCount(2);

        link("Next order").click();
        page.getByLabel("Merlot").check();
        page.getByLabel("Riesling").check();
        button("Mark as ready").click();
        assertThat(link("All done")).isVisible();
        assertThat(collected.status()).isEqualTo("READY");
    }

    @Test
    void an_order_is_packed_and_shipped_with_the_keyboard_alone() {
        var order = paid(DELIVERY);
        openAs("CELLAR", "/console/packing");
        var keys = new Keys(page);

        keys.type(page.getByLabel("scan a slip"), numberOf(order).replace(" ", ""));
        keys.send();
        keys.press(page.getByLabel("Merlot"), "Space");
        keys.press(page.getByLabel("Riesling"), "Space");
        keys.type(page.getByLabel("Tracking number"), newTrackingNumber());
        keys.type(page.getByLabel("Carrier"), "CJ");
        keys.enter(page.locator("main button:has-text('Ship')"));

        assertThat(link("Track parcel")).hasCount(1);
    }

    @Test
    void an_order_that_is_cancelled_while_it_is_packed_says_so() {
        var order = paid(DELIVERY);
        var next = paid(PICKUP);
        page.clock().install();
        openAs("CELLAR", benchOf(order));
        page.getByLabel("Merlot").check();

        cancel(order);
        skipToNextPoll();

        assertThat(page.getByRole(AriaRole.ALERT)).containsText("Put its bottles back");
        assertThat(page.getByRole(AriaRole.CHECKBOX)).hasCount(0);
        link("Next order").click();
        assertThat(heading("Pack order " + numberOf(next))).isVisible();
    }

    @Test
    void an_order_that_is_cancelled_before_its_turn_is_named() {
        var order = cancel(paid(DELIVERY));
        var next = paid(PICKUP);
        openAs("CELLAR", benchOf(order));
        link("Next order").click();
        assertThat(heading("Pack order " + numberOf(next))).isVisible();
        cancel(next);

        page.goBack();

        assertThat(
                        page.getByText(
                                "Order " + numberOf(next) + " has been cancelled and was skipped"))
                .isVisible();
    }

    @Test
    void the_list_says_what_has_become_of_an_order_that_has_left_it() {
        var order = paid(DELIVERY);
        page.clock().install();
        openAs("CELLAR", "/console/packing");
        assertThat(page.getByLabel("Tracking number")).isVisible();

        cancel(order);
        skipToNextPoll();

        assertThat(page.locator("td .badge.danger")).hasText("cancelled");
        assertThat(page.getByLabel("Tracking number")).hasCount(0);
    }

    @Test
    void deliveries_are_recorded_together_and_a_rejected_one_does_not_stop_the_others() {
        var first = ship(paid(DELIVERY));
        var rejected = ship(paid(DELIVERY));
        var last = ship(paid(DELIVERY));
        // A colleague withdraws the shipment at the last moment, so that no poll shows it before.
        page.route(
                "**" + rejected.path() + "/delivery?*",
                route -> {
                    merchant.login().delete(rejected.path() + "/shipment").expect(200);
                    route.resume();
                });
        openAs("CELLAR", "/console/deliveries");
        assertThat(page.getByLabel("has arrived")).hasCount(3);
        page.getByLabel("Select all on this page").check();

        button("Mark 3 orders as delivered").click();

        assertThat(page.getByText("2 orders marked as delivered.")).isVisible();
        assertThat(row(numberOf(rejected)).getByRole(AriaRole.ALERT)).isVisible();
        assertThat(List.of(first.status(), last.status())).containsOnly("DELIVERED");
    }

    @Test
    void deliveries_are_recorded_for_an_earlier_day_unless_it_precedes_their_order() {
        var arrived = ship(paid(DELIVERY));
        var yesterday = LocalDate.ofInstant(shop.now(), SHOP_ZONE);
        shop.advanceClock(Duration.ofDays(1));
        var tooNew = ship(paid(DELIVERY));
        var today = LocalDate.ofInstant(shop.now(), SHOP_ZONE).toString();
        openAs("CELLAR", "/console/deliveries");
        assertThat(page.getByLabel("has arrived")).hasCount(2);
        assertThat(field("Delivery date")).hasValue(today);
        assertThat(field("Delivery date")).hasAttribute("max", today);

        page.getByLabel("Select all on this page").check();
        field("Delivery date").fill(yesterday.toString());
        button("Mark 2 orders as delivered").click();

        assertThat(page.getByText("1 order marked as delivered.")).isVisible();
        assertThat(row(numberOf(tooNew))).containsText("between the day of the order and today");
        assertThat(sentChanges())
                .anyMatch(
                        it -> it.startsWith(arrived.path() + "/delivery?deliveredOn=" + yesterday));
        assertThat(List.of(arrived.status(), tooNew.status()))
                .containsExactly("DELIVERED", "SHIPPING");
    }

    @Test
    void a_customer_returns_a_whole_order_in_one_dialog() {
        var order = paid(DELIVERY);
        merchant.post(order.path() + "/packing", Map.of());
        merchant.post(
                order.path() + "/shipment",
                Map.of("carrier", "CJ", "trackingNumber", "600000000077"));
        merchant.post(
                order.path() + "/refunds",
                Map.of("amount", 1_000, "reason", "Late", "restock", false));
        openAsCustomer(order);

        button("Return all items").click();
        assertThat(dialog()).containsText("we will refund %,d won".formatted(order.total()));
        confirm();

        assertThat(returnNotice()).containsText("You are returning:2 × ");
        assertThat(button("Return all items")).hasCount(0);
        assertThat(linesReturnedOf(order).findValuesAsString("quantity")).containsExactly("2", "1");
        customer.awaitEmails("WITHDRAWAL_CONFIRMED");

        openAs("SUPPORT", "/console/orders/" + order.id());
        assertThat(page.getByText("packed the order")).isVisible();
        assertThat(page.getByText("handled a refund of 1,000 won").first()).isVisible();
    }

    @Test
    void a_withdrawal_holds_a_packed_order_until_staff_refund_its_bottles() {
        var order = paid(DELIVERY);
        merchant.post(order.path() + "/packing", Map.of());
        openAsCustomer(order);

        button("Withdraw from purchase").click();
        dialog().getByLabel("Merlot").fill("2");
        assertThat(dialog()).containsText("We will hold your order and refund");
        confirm();
        assertThat(heading("We have received your withdrawal")).isVisible();
        assertThat(returnNotice()).containsText("will review it:2 × ");
        customer.awaitEmails("WITHDRAWAL_CONFIRMED");

        openAs("SUPPORT", "/console/withdrawals");
        assertThat(row(numberOf(order))).containsText("This order has not left the shop.");
        assertThat(button(row(numberOf(order)), "Mark as received")).hasCount(0);

        open("/console/orders/" + order.id());
        var hold = page.getByText("Customer has withdrawn");
        assertThat(hold).isVisible();
        assertThat(page.getByText("This order has not left the shop.")).isVisible();
        assertThat(button("Mark as received")).hasCount(0);
        button("Refund these bottles").click();
        dialog().getByLabel("Write off as broken").check();
        assertThat(dialog()).containsText("The customer gets");
        confirm();

        assertThat(hold).isHidden();
        assertThat(order.status()).isEqualTo("PREPARING");
        assertThat(linesReturnedOf(order).findValuesAsString("status")).containsExactly("REFUNDED");
    }

    @Test
    void a_withdrawn_order_says_so_and_is_no_parcel_to_come() {
        var inShop = paid(DELIVERY);
        var delivered = paid(DELIVERY);
        merchant.post(
                delivered.path() + "/shipment",
                Map.of("carrier", "Vine Post", "trackingNumber", unique("parcel")));
        merchant.post(delivered.path() + "/delivery", Map.of());
        for (var order : List.of(inShop, delivered)) {
            customer.login().post(order.path() + "/withdrawals/all", Map.of()).expect(201);
        }

        logIn(customer.login());
        open("/orders/" + delivered.id());
        assertThat(heading("We have received your withdrawal")).isVisible();
        assertThat(page.getByText("enjoy your wine")).hasCount(0);
        saveScreenshot("withdrawn-order");
        open("/orders");
        assertThat(page.locator(".lines .badge")).hasText(new String[] {"Withdrawn", "Withdrawn"});
        var kept = paid(DELIVERY);
        open("/account");
        page.getByText("Delete account").first().click();
        assertThat(page.locator("main li a[href^='/orders/']"))
                .hasAttribute("href", "/orders/" + kept.id());
    }

    @Test
    void adding_wines_to_a_postponed_box_names_the_one_obstacle() {
        var order = paid(DELIVERY);
        merchant.post(order.path() + "/packing", Map.of());
        var day = LocalDate.ofInstant(shop.now(), ZoneOffset.UTC).plusDays(20);
        merchant.login()
                .put(order.path() + "/postponement", Map.of("shipNotBefore", day.toString()))
                .expect(200);

        openAs("SUPPORT", "/console/orders/" + order.id());
        action(page, "Add wines").click();

        assertThat(dialog()).containsText("This box is already with the cellar.");
        saveScreenshot("add-wines-blocked");
    }

    @Test
    void a_late_withdrawal_is_promised_no_refund_and_staff_decide() {
        var order = ship(paid(DELIVERY));
        merchant.post(order.path() + "/delivery", Map.of());
        var until = merchant.read(order.path() + "/withdrawals").get("until").asString();
        shop.advanceClockTo(Instant.parse(until).plusSeconds(60));
        openAsCustomer(order);

        button("Return items").click();
        dialog().getByLabel("Merlot").fill("2");
        assertThat(dialog()).containsText("You can still send your request");
        assertThat(dialog()).not().containsText("we will refund");
        confirm();
        assertThat(returnNotice()).containsText("will review it:2 × ");

        openAs("SUPPORT", "/console/withdrawals");
        var request = row(numberOf(order));
        assertThat(request).containsText("Requested after the deadline.");
        button(request, "Decline").click();
        dialog().getByLabel("Reason").fill("The return window has ended.");
        confirm();

        assertThat(request).containsText("not refunded");
        customer.awaitEmails("WITHDRAWAL_ENDED");
    }

    @Test
    void a_pick_up_is_listed_with_its_customer_and_its_store() {
        var row = row(numberOf(paid(PICKUP)));
        openAs("CELLAR", "/console/packing");
        assertThat(row).containsText(Pattern.compile("Kim Seoyeon.*Gwanghwamun"));

        button("Mark as ready").click();
        assertThat(row).containsText("ready for pick-up");
        link("Pick-up").click();

        assertThat(heading("Awaiting pick-up")).isVisible();
        assertThat(row).containsText(Pattern.compile("Kim Seoyeon.*Gwanghwamun"));
    }

    @Test
    void a_file_ships_its_good_rows_and_names_the_others() {
        var good = paid(DELIVERY);
        var cancelled = cancel(paid(DELIVERY));
        var number = newTrackingNumber();
        // The shop remembers the columns of a file with the same titles.
        var file =
                """
                order,trackingNumber,%s
                %s,1,%s
                %s,2,%s
                0000 0404,3,%s
                """
                        .formatted(
                                unique("Note"),
                                numberOf(good),
                                number,
                                numberOf(cancelled),
                                newTrackingNumber(),
                                newTrackingNumber());
        openAs("CELLAR", "/console/packing");
        action(page, "Import tracking").click();
        page.getByLabel("File (Excel or CSV)").setInputFiles(csv(file));
        assertThat(page.getByLabel("C: Note")).hasValue("");
        page.getByLabel("C: Note").selectOption("Tracking number");
        assertThat(page.getByLabel("B: trackingNumber")).hasValue("");
        assertThat(page.locator(".file-values tr").first()).containsText(number);
        saveScreenshot("import-tracking");
        page.getByLabel("Shipped with").fill("CJ");

        button("Ship orders and notify").click();

        assertThat(page.getByText("1 order shipped. 2 rows skipped")).isVisible();
        assertThat(page.locator("dialog tbody tr"))
                .containsText(
                        new String[] {
                            numberOf(cancelled) + "This order was cancelled",
                            "0000 0404Order not found"
                        });
        assertThat(good.read().get("shipment").toString()).contains("CJ", number);
    }

    @Test
    void the_main_button_of_an_order_is_its_next_step() {
        openAs("CELLAR", "/console/orders/" + paid(DELIVERY).id());
        assertThat(mainAction(page)).hasText("Pack");

        mainAction(page).click();
        button("Mark as packed").click();

        assertThat(mainAction(page)).hasText("Ship");
        assertThat(page.getByText("Saved.")).isFocused();
    }

    @Test
    void the_customer_reads_the_words_that_staff_wrote_for_a_cancellation() {
        var order = paid(DELIVERY);
        openAs("SUPPORT", "/console/orders/" + order.id());
        var form = openAction(page, "Cancel order");
        form.getByLabel("Reason").fill("fraud?");
        form.getByLabel("Message to customer").fill("Please call us.");

        button("Cancel order").click();

        assertThat(page.locator(".facts")).containsText(Pattern.compile("fraud.*Please call us"));
        logIn(customer.login());
        open("/orders/" + order.id());
        assertThat(page.getByText("Please call us.").first()).isVisible();
    }

    @Test
    void the_pages_are_accessible_and_fit_a_phone() {
        var packed = paid(DELIVERY);
        merchant.post(packed.path() + "/packing", Map.of());
        paid(PICKUP);
        var paths =
                List.of(benchOf(packed), benchOf(cancel(paid(DELIVERY))), "/console/packing/slips");
        logInAs("CELLAR");

        assertThat(Accessibility.violations(page, address, paths, "ko", ColorScheme.DARK))
                .isEmpty();
    }

    private Order place(Map<String, ?> fulfilment) {
        var lines = List.of(merlot.line(2), riesling.line(1));
        return customer.order(merlot, 2, Map.of("lines", lines, "fulfilment", fulfilment));
    }

    private Order paid(Map<String, ?> fulfilment) {
        return place(fulfilment).pay();
    }

    /// Opens an order as its customer, and returns its line of Merlot.
    private void openAsCustomer(Order order) {
        logIn(customer.login());
        open("/orders/" + order.id());
    }

    private Locator returnNotice() {
        return page.locator("aside div.notice");
    }

    private JsonNode linesReturnedOf(Order order) {
        return merchant.read(order.path() + "/withdrawals").get("withdrawals");
    }

    private static Order cancel(Order order) {
        order.cancel();
        return order.awaitStatus("CANCELLED");
    }

    private static String benchOf(Order order) {
        return "/console/packing/" + order.id();
    }

    /// As a handheld scanner types.
    private void scan(String code) {
        page.keyboard().type(code);
        page.keyboard().press("Enter");
    }

    private Locator slip(Order order) {
        return page.locator("article:has-text('" + numberOf(order) + "')");
    }

    private static String barcodeOf(Locator slip) throws Exception {
        var image = ImageIO.read(new ByteArrayInputStream(slip.locator("img").screenshot()));
        int width = image.getWidth();
        int height = image.getHeight();
        var pixels =
                new RGBLuminanceSource(
                        width, height, image.getRGB(0, 0, width, height, null, 0, width));
        return new Code128Reader().decode(new BinaryBitmap(new HybridBinarizer(pixels))).getText();
    }
}
