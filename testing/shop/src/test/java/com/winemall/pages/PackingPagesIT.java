package com.winemall.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.pages.Console.action;
import static com.winemall.pages.Console.mainAction;
import static com.winemall.pages.Console.openAction;
import static com.winemall.pages.StorefrontIT.button;
import static com.winemall.pages.StorefrontIT.heading;
import static com.winemall.pages.StorefrontIT.link;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.zxing.BinaryBitmap;
import com.google.zxing.RGBLuminanceSource;
import com.google.zxing.common.HybridBinarizer;
import com.google.zxing.oned.Code128Reader;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import com.microsoft.playwright.options.LoadState;
import com.microsoft.playwright.options.Media;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.web.server.LocalServerPort;

import java.io.ByteArrayInputStream;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import javax.imageio.ImageIO;

/// Slips, the packing of single orders, files of tracking numbers, and the words of a cancellation.
@FakeShopTest
@ExtendWith(Chromium.class)
@Tag("slow")
class PackingPagesIT {

    private static final String SENT = "018f0000-0000-7000-8000-00000a1b2c3d";
    private static final String COLLECTED = "018f0000-0000-7000-8000-0000fffffffe";
    private static final String CLOUDY_BAY = "018f0000-0000-7000-8000-000000000002";
    private static final String EAN = "7804320000001";

    private final FakeShop shop;
    private final String address;

    PackingPagesIT(FakeShop shop, @LocalServerPort int port) {
        this.shop = shop;
        this.address = "http://localhost:" + port;
    }

    @BeforeEach
    void open_the_shop() {
        shop.open();
        shop.role = "CELLAR";
        shop.orders.remove("PREPARING");
        shop.wines.get(FakeShop.ALMAVIVA).put("barcode", "0" + EAN);
        var home = FakeDeliveries.address("Lee Jun", "1 Home-ro");
        paid(SENT, Map.of("type", "DELIVERY", "address", home, "note", "Ring twice"));
        paid(COLLECTED, Map.of("type", "PICKUP", "storeId", "s1"));
    }

    @AfterEach
    void no_page_asked_for_more_than_its_reader_may_do() {
        assertThat(shop.refused).isEmpty();
    }

    @Test
    void each_slip_is_a_sheet_and_its_barcode_opens_its_order(Page page) throws Exception {
        open(page, "/console/packing");
        link(page, "Packing slips").click();
        assertThat(button(page, "Print 2 slips")).isVisible();
        page.waitForFunction("[...document.images].every(it => it.naturalWidth > 0)");
        var sent = slip(page, "0A1B 2C3D");
        assertThat(sent)
                .containsText(
                        Pattern.compile(
                                "Kim Seoyeon.*Lee Jun.*1 Home-ro.*Ring twice.*2.*Viña Almaviva 2020"));
        assertThat(slip(page, "FFFF FFFE")).containsText("WineMall Gwanghwamun");

        page.emulateMedia(
                new Page.EmulateMediaOptions()
                        .setMedia(Media.PRINT)
                        .setColorScheme(ColorScheme.DARK));
        assertThat(page.getByRole(AriaRole.NAVIGATION)).isHidden();
        assertThat(new String(page.pdf(), ISO_8859_1)).contains("/Count 2");
        var codes = Map.of(SENT, barcodeOf(sent), COLLECTED, barcodeOf(slip(page, "FFFF FFFE")));

        page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.SCREEN));
        codes.forEach((id, code) -> {
            page.navigate(address + "/console/packing");
            page.getByLabel("scan a slip").focus();
            scan(page, code);
            assertThat(page).hasURL(address + "/console/packing/" + id);
        });
    }

    @Test
    void an_order_that_its_customer_adds_to_another_is_on_the_same_slip_and_the_same_bench(
            Page page) {
        var added = shop.orders.get(COLLECTED);
        added.putAll(
                Map.of(
                        "status",
                        "NOTPAYED",
                        "fulfilment",
                        shop.orders.get(SENT).get("fulfilment"),
                        "deliveryCost",
                        3_000,
                        "total",
                        ((Number) added.get("subtotal")).longValue() + 3_000,
                        "paymentDueAt",
                        Instant.now().plusSeconds(300).toString()));
        open(page, "/orders/" + COLLECTED);

        button(page, "Add to order 0A1B 2C3D").click();
        assertThat(page.getByText("This order ships in the same box as: 0A1B 2C3D")).isVisible();

        added.put("status", "PREPARING");
        page.navigate(address + "/console/packing/slips");
        assertThat(button(page, "Print the slip")).isVisible();
        assertThat(slip(page, "FFFF FFFE"))
                .containsText(Pattern.compile("0A1B 2C3D.*4.*Viña Almaviva 2020"));
        page.navigate(address + "/console/packing/" + SENT);
        assertThat(page.getByText("0 / 4")).isVisible();
        assertThat(page.getByText("In the same box: FFFF FFFE")).isVisible();
    }

    @Test
    void bottles_are_scanned_or_ticked_and_leave_in_two_parcels(Page page) {
        open(page, "/console/packing/" + SENT);
        assertThat(page.getByLabel("Scan each bottle")).isFocused();
        page.waitForLoadState(LoadState.NETWORKIDLE);

        scan(page, "8800000000000");
        assertThat(page.getByText("does not match any wine in this order")).isVisible();
        scan(page, EAN);
        assertThat(page.getByText("1 / 2")).isVisible();
        scan(page, EAN);
        assertThat(page.getByText("2 / 2")).isVisible();
        scan(page, EAN);
        assertThat(page.getByText("One too many of Viña Almaviva 2020")).isVisible();
        assertThat(shop.orders.get(SENT)).doesNotContainKey("packedAt");
        page.getByLabel("Cloudy Bay").check();

        assertThat(page.getByLabel("Tracking number")).isFocused();
        scan(page, "7001");
        assertThat(page.getByLabel("Parcel 2")).isFocused();
        scan(page, "7002");
        assertThat(page.getByLabel("Parcel 3")).isFocused();
        page.getByLabel("Carrier").fill("CJ");
        button(page, "Ship 2 parcels").click();
        assertThat(link(page, "Track the parcel")).hasCount(2);

        link(page, "Next order").click();
        page.getByLabel("Almaviva").check();
        page.getByLabel("Cloudy Bay").check();
        button(page, "Mark as ready").click();
        assertThat(link(page, "That was the last one")).isVisible();
        assertThat(shop.orders.get(COLLECTED)).containsEntry("status", "READY");
    }

    @Test
    void an_order_is_packed_and_shipped_with_the_keyboard_alone(Page page) {
        open(page, "/console/packing");
        var keys = new Keys(page);

        keys.type(page.getByLabel("scan a slip"), "0A1B2C3D");
        keys.send();
        keys.press(page.getByLabel("Almaviva"), "Space");
        keys.press(page.getByLabel("Cloudy Bay"), "Space");
        keys.type(page.getByLabel("Tracking number"), "7001");
        keys.type(page.getByLabel("Carrier"), "CJ");
        keys.enter(page.locator("main button:has-text('Ship')"));

        assertThat(link(page, "Track the parcel")).hasCount(1);
    }

    @Test
    void an_order_that_is_cancelled_while_it_is_packed_says_so(Page page) {
        open(page, "/console/packing/" + SENT);
        page.getByLabel("Almaviva").check();

        shop.change(shop.orders.get(SENT), "CANCELLED", "CUSTOMER_REQUEST");

        assertThat(page.getByRole(AriaRole.ALERT)).containsText("put its bottles back");
        assertThat(page.getByRole(AriaRole.CHECKBOX)).hasCount(0);
        link(page, "Next order").click();
        assertThat(heading(page, "Pack order FFFF FFFE")).isVisible();
    }

    @Test
    void an_order_that_is_cancelled_before_its_turn_is_named(Page page) {
        shop.change(shop.orders.get(SENT), "CANCELLED", "CUSTOMER_REQUEST");
        open(page, "/console/packing/" + SENT);
        link(page, "Next order").click();
        assertThat(heading(page, "Pack order FFFF FFFE")).isVisible();
        shop.change(shop.orders.get(COLLECTED), "CANCELLED", "CUSTOMER_REQUEST");

        page.goBack();

        assertThat(page.getByText("Order FFFF FFFE was cancelled in the meantime")).isVisible();
    }

    @Test
    void the_list_says_what_has_become_of_an_order_that_has_left_it(Page page) {
        open(page, "/console/packing");
        assertThat(page.getByLabel("Tracking number")).isVisible();

        shop.change(shop.orders.get(SENT), "CANCELLED", "CUSTOMER_REQUEST");

        assertThat(page.locator("td .badge.danger")).hasText("cancelled");
        assertThat(page.getByLabel("Tracking number")).hasCount(0);
    }

    @Test
    void deliveries_are_recorded_together_and_a_refused_one_does_not_stop_the_others(Page page) {
        var home = FakeDeliveries.address("Lee Jun", "1 Home-ro");
        paid(COLLECTED, Map.of("type", "DELIVERY", "address", home));
        for (var id : List.of(SENT, COLLECTED)) {
            shop.orders
                    .get(id)
                    .putAll(
                            Map.of(
                                    "status",
                                    "SHIPPING",
                                    "shipment",
                                    FakeDeliveries.shipment("CJ", List.of("7001"))));
        }
        open(page, "/console/deliveries");
        assertThat(page.getByLabel("has arrived")).hasCount(3);
        page.getByLabel("Select all on this page").check();
        shop.change(shop.orders.get(COLLECTED), "PREPARING", null);

        button(page, "Mark 3 orders as delivered").click();

        assertThat(page.getByText("2 orders marked as delivered.")).isVisible();
        assertThat(page.locator("tr:has-text('FFFF FFFE') [role=alert]")).isVisible();
        assertThat(shop.orders.get(SENT)).containsEntry("status", "DELIVERED");
    }

    @Test
    void a_pick_up_is_listed_with_its_customer_and_its_store(Page page) {
        open(page, "/console/packing");
        var row = page.locator("tr:has-text('FFFF FFFE')");
        assertThat(row).containsText(Pattern.compile("Kim Seoyeon.*Gwanghwamun"));

        button(page, "Mark as ready").click();
        assertThat(row).containsText("ready for pick-up");
        link(page, "Pick-up").click();

        assertThat(heading(page, "Waiting to be picked up")).isVisible();
        assertThat(row).containsText(Pattern.compile("Kim Seoyeon.*Gwanghwamun"));
    }

    @Test
    void a_file_ships_its_good_rows_and_names_the_others(Page page) {
        open(page, "/console/packing");
        action(page, "Ship from a file").click();
        page.getByLabel("File (Excel or CSV)")
                .setInputFiles(
                        new FilePayload("cj.csv", "text/csv", "order,tracking".getBytes(UTF_8)));
        assertThat(page.getByText("These columns are left out: Note")).isVisible();
        page.locator(".file-import").getByLabel("Tracking number").selectOption("3");
        assertThat(page.getByText("These columns are left out: trackingNumber")).isVisible();
        page.getByLabel("Sent with").fill("CJ");

        button(page, "Ship these orders").click();

        assertThat(page.getByText("1 order shipped. 2 rows left out")).isVisible();
        assertThat(page.locator("dialog tbody tr"))
                .containsText(
                        new String[] {
                            "7F50 D1A6This order was cancelled", "0000 0404There is no such order"
                        });
        assertThat(shop.office.files).containsExactly("CJ order:1,trackingNumber:3 order,tracking");
    }

    @Test
    void the_main_button_of_an_order_is_its_next_step(Page page) {
        open(page, "/console/orders/" + SENT);
        assertThat(mainAction(page)).hasText("Pack");

        mainAction(page).click();
        button(page, "Mark as packed").click();

        assertThat(mainAction(page)).hasText("Ship");
        assertThat(page.getByText("Saved.")).isFocused();
    }

    @Test
    void the_customer_reads_the_words_that_staff_wrote_for_a_cancellation(Page page) {
        shop.role = "SUPPORT";
        open(page, "/console/orders/" + SENT);
        var form = openAction(page, "Cancel the order");
        form.getByLabel("Reason").fill("fraud?");
        form.getByLabel("Message to the customer").fill("Please call us.");

        button(page, "Cancel order").click();

        assertThat(page.locator(".facts")).containsText(Pattern.compile("fraud.*Please call us"));
        page.navigate(address + "/orders/" + SENT);
        assertThat(page.getByText("Please call us.")).isVisible();
    }

    @Test
    void the_pages_are_accessible_and_fit_a_phone(Page page) {
        shop.orders.get(SENT).put("packedAt", "2026-01-01T00:00:00Z");
        StorefrontIT.logIn(page, address);
        var paths =
                List.of(
                        "/console/packing/" + SENT,
                        "/console/packing/CANCELLED",
                        "/console/packing/slips");

        assertThat(Accessibility.faults(page, address, paths, "ko", ColorScheme.DARK)).isEmpty();
    }

    private void paid(String id, Map<String, Object> fulfilment) {
        var lines =
                List.of(
                        line(FakeShop.ALMAVIVA, "Viña Almaviva 2020", 2),
                        line(CLOUDY_BAY, "Cloudy Bay Sauvignon Blanc 2023, 1.5 l", 1));
        var order = shop.order(id, lines, 30_000, 0);
        order.putAll(Map.of("status", "PREPARING", "fulfilment", fulfilment, "customerId", "kim"));
    }

    private static Map<String, Object> line(String wine, String name, int quantity) {
        return Map.of(
                "productId",
                wine,
                "name",
                name,
                "unitPrice",
                10_000,
                "quantity",
                quantity,
                "amount",
                10_000 * quantity,
                "discount",
                0);
    }

    private void open(Page page, String path) {
        StorefrontIT.logIn(page, address);
        page.navigate(address + path);
    }

    /// As a handheld scanner types.
    private static void scan(Page page, String code) {
        page.keyboard().type(code);
        page.keyboard().press("Enter");
    }

    private static Locator slip(Page page, String number) {
        return page.locator("article:has-text('" + number + "')");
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
