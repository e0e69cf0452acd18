package com.winemall.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.pages.Console.action;
import static com.winemall.pages.Console.menu;
import static com.winemall.pages.Console.tab;
import static com.winemall.pages.StorefrontIT.button;
import static com.winemall.pages.StorefrontIT.heading;
import static com.winemall.pages.StorefrontIT.link;
import static com.winemall.pages.StorefrontIT.logIn;
import static com.winemall.pages.StorefrontIT.press;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import com.microsoft.playwright.options.LoadState;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.web.server.LocalServerPort;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;

import javax.imageio.ImageIO;

/// The operators' console in a real browser.
@FakeShopTest
@ExtendWith(Chromium.class)
@Tag("slow")
class ConsoleIT {

    private static final List<String> PAGES =
            List.of(
                    "/console",
                    "/console/system",
                    "/console/customers",
                    "/console/customer-groups",
                    "/console/customers?q=Kim",
                    "/console/customers/018f0000-0000-7000-8000-0000000000aa",
                    "/console/packing",
                    "/console/packing/PREPARING",
                    "/console/packing/slips",
                    "/console/deliveries",
                    "/console/pickup",
                    "/console/returns",
                    "/console/payments",
                    "/console/transfers",
                    "/console/orders",
                    "/console/sagas",
                    "/console/orders/" + FakeShop.UNPAID,
                    "/console/orders/PREPARING",
                    "/console/events",
                    "/console/events/new",
                    "/console/events/plan/before",
                    "/console/allocations/new",
                    "/console/events/before",
                    "/console/events/open",
                    "/console/events/closed",
                    "/console/allocations",
                    "/console/announcements",
                    "/console/stock",
                    "/console/stock/" + FakeShop.ALMAVIVA,
                    "/console/new-wine",
                    "/console/wine-import",
                    "/console/counter",
                    "/console/till-file",
                    "/console/translations",
                    "/console/coupons",
                    "/console/sales",
                    "/console/opening",
                    "/console/settings",
                    "/console/settings/delivery",
                    "/console/settings/orders",
                    "/console/settings/texts",
                    "/console/settings/history",
                    "/console/holidays",
                    "/console/mails",
                    "/console/dead-letters",
                    "/console/audit",
                    "/console/staff",
                    "/console/integrations",
                    "/console/webhooks/" + FakeWebhooks.ID,
                    "/console/no/such/page");

    /// One pixel.
    private static final byte[] WEBP =
            Base64.getDecoder()
                    .decode("UklGRiQAAABXRUJQVlA4IBgAAAAwAQCdASoBAAEAAwA0JaQAA3AA/vuUAAA=");

    private final FakeShop shop;
    private final String address;

    ConsoleIT(FakeShop shop, @LocalServerPort int port) {
        this.shop = shop;
        this.address = "http://localhost:" + port;
    }

    @BeforeEach
    void open_the_shop() {
        shop.open();
        shop.role = "ADMIN";
    }

    @AfterEach
    void no_page_asked_for_more_than_its_reader_may_do() {
        assertThat(shop.refused).isEmpty();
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
        logIn(page, address);

        var faults = Accessibility.faults(page, address, PAGES, language, scheme);

        assertThat(faults).isEmpty();
    }

    @Test
    void only_staff_can_see_the_console(Page page) {
        shop.role = "CUSTOMER";
        page.navigate(address + "/console/mails");
        page.getByLabel("Email address").fill("kim@example.com");
        page.getByLabel("Password").fill(FakeShop.PASSWORD);
        button(page, "Sign in").click();

        assertThat(heading(page, "This page is for staff")).isVisible();
        assertThat(page).hasURL(address + "/console/mails");
        assertThat(page.locator("nav a")).hasCount(0);
    }

    @Test
    void the_language_changes_at_once(Page page) {
        logIn(page, address);
        page.navigate(address + "/console/stock");

        button(page, "한국어").click();
        assertThat(heading(page, "재고")).isVisible();
        button(page, "English").click();
        assertThat(heading(page, "Stock")).isVisible();
    }

    @Test
    void a_bottle_that_came_back_is_refunded_and_not_sold_again(Page page) {
        logIn(page, address);
        page.navigate(address + "/console/returns");

        button(page, "Mark as received").click();
        page.getByLabel("Do not sell them").check();
        page.getByRole(AriaRole.DIALOG)
                .getByRole(
                        AriaRole.BUTTON, new Locator.GetByRoleOptions().setName("Mark as received"))
                .click();

        assertThat(page.getByText("refunded", new Page.GetByTextOptions().setExact(true)))
                .isVisible();
        assertThat(shop.console.actions)
                .containsExactly(
                        "/api/withdrawals/018f0000-0000-7000-8000-0000b37a66d0/receipt"
                                + " {restock=false}");
    }

    @Test
    @Tag("smoke")
    void a_stuck_order_is_found_explained_and_cancelled_with_the_keyboard_alone(Page page) {
        logIn(page, address);
        page.navigate(address + "/console");
        press(page.getByText("System: 3 orders stuck"), "Enter");
        assertThat(
                        heading(
                                page,
                                "3 orders stuck, 2 messages failed, 1 email not delivered."
                                        + " Everything else is fine"))
                .isVisible();
        press(link(page, "7F50 D1A6"), "Enter");
        assertThat(heading(page, "Order 7F50 D1A6 is waiting for coupon-service")).isFocused();

        press(page.getByRole(AriaRole.RADIO).first(), "ArrowRight");
        assertThat(page.getByText("The customer is told")).isVisible();
        assertThat(page.getByText("Bottles that were set aside go to the queue")).isVisible();
        assertThat(page.getByText("ReleaseStock").first()).isHidden();
        page.getByRole(AriaRole.TEXTBOX, new Page.GetByRoleOptions().setName("Reason")).focus();
        page.keyboard().type("coupon-service is down");
        page.keyboard().press("Enter");

        assertThat(page.getByText("Done: Cancel. The order is now: releasing stock.")).isVisible();
        assertThat(shop.console.actions)
                .containsExactly(
                        "/api/sagas/%s/cancel {reason=coupon-service is down}"
                                .formatted(FakeShop.UNPAID));
    }

    @Test
    @Tag("nightly")
    void the_tab_key_reaches_every_control_of_every_page(Page page) {
        logIn(page, address);
        Map<String, List<?>> unreached = new HashMap<>();

        for (var path : PAGES) {
            page.navigate(address + path);
            assertThat(page.locator("h1")).isVisible();
            page.waitForLoadState(LoadState.NETWORKIDLE);
            unreached.put(path, new Keys(page).unreached());
        }

        unreached.values().removeIf(List::isEmpty);
        assertThat(unreached).isEmpty();
    }

    @Test
    void a_days_work_is_done_with_the_keyboard_alone(Page page) {
        logIn(page, address);
        page.navigate(address + "/console");
        var keys = new Keys(page);

        keys.enter(menu(page, "Wines"));
        keys.enter(link(page, "Add a wine"));
        keys.type(field(page, "Name"), "Kabinett");
        keys.type(field(page, "Producer"), "Weingut Test");
        keys.type(field(page, "Type"), "White");
        keys.press(page.getByLabel("Non-vintage"), "Space");
        keys.type(field(page, "Country"), "Chile");
        keys.type(field(page, "Region"), "Maipo");
        keys.type(field(page, "Grapes"), "Riesling");
        keys.type(page.getByLabel("Alcohol"), "9");
        keys.type(page.getByLabel("Price"), "40000");
        keys.type(field(page, "Bottles on hand"), "12");
        keys.send();
        assertThat(page.locator("main .notice")).containsText("is in the shop");
        assertThat(shop.catalogue.received.getFirst())
                .containsEntry("type", "WHITE")
                .containsEntry("nonVintage", true);
        keys.enter(button(page, "Delete"));
        keys.enter(dialog(page).locator("button.danger"));
        assertThat(page.locator("main .notice")).containsText("was deleted");

        keys.enter(link(page, "Viña Almaviva 2020").first());
        keys.enter(action(page, "Receive bottles"));
        keys.type(dialog(page).getByLabel("Bottles"), "60");
        keys.type(dialog(page).getByLabel("Reference"), "delivery note 7");
        keys.send();
        assertThat(page.getByText("The bottles are in stock.")).isVisible();

        keys.enter(menu(page, "Orders"));
        keys.enter(tab(page, "Packing"));
        assertThat(page.locator("h1")).hasText("Packing");
        keys.enter(page.locator("main a[href='/console/orders/PREPARING']"));
        keys.enter(action(page, "Refund"));
        keys.press(page.getByLabel("Bottles of Viña Almaviva 2020"), "ArrowUp");
        keys.press(dialog(page).getByLabel("Put the bottles back on sale"), "Space");
        keys.type(dialog(page).getByLabel("Reason"), "broken");
        keys.send();
        assertThat(page.getByText("225,000 won: under way")).isVisible();

        keys.enter(tab(page, "Packing"));
        keys.type(page.getByLabel("Tracking number"), "6811");
        keys.type(page.getByLabel("Carrier"), "CJ");
        keys.enter(button(page, "Ship 1 order"));
        assertThat(page.getByText("CJ 6811")).isVisible();

        keys.enter(tab(page, "Pick-up"));
        keys.type(page.getByLabel("The customer's code"), "012345");
        keys.send();
        keys.press(page.getByLabel("I have checked the ID"), "Space");
        keys.enter(button(page, "Mark as picked up"));
        assertThat(page.getByText("Handed over.")).isVisible();

        keys.enter(tab(page, "Returns"));
        keys.enter(button(page, "Mark as received"));
        keys.press(page.getByLabel("Put the bottles back on sale"), "Space");
        keys.enter(dialog(page).locator("button.danger"));
        assertThat(page.getByText("refunded", exactly())).isVisible();

        keys.enter(menu(page, "Settings"));
        keys.enter(tab(page, "Staff"));
        keys.enter(action(page, "Invite, or change a role"));
        keys.type(dialog(page).getByLabel("Email address"), "jiwoo@example.com");
        keys.press(page.getByRole(AriaRole.RADIO).first(), "ArrowDown");
        keys.enter(button(page, "Assign role"));
        assertThat(page.getByText("Done.")).isVisible();

        assertThat(String.join("\n", shop.console.actions))
                .containsSubsequence("quantity=60", "quantity=1}", "restock=true", "role=SUPPORT");
    }

    @Test
    void enter_in_the_search_for_a_wine_does_not_plan_the_release(Page page) {
        logIn(page, address);
        page.navigate(address + "/console/events");
        page.getByText("Plan a release").click();
        Map.of("Bottles", "6", "Opens", "2099-12-04T14:00", "Closes", "2099-12-04T20:00")
                .forEach((label, value) -> field(page, label).fill(value));
        assertThat(page.locator("#productId option").nth(1)).isAttached();

        page.getByLabel("Find a wine").fill("Viña Almaviva");
        assertThat(page.locator("#productId option")).hasCount(2);
        page.keyboard().press("Enter");
        button(page, "Plan release").click();

        assertThat(page.locator("#productId")).hasValue("");
        assertThat(shop.console.actions).isEmpty();
    }

    private static Locator field(Page page, String label) {
        return page.locator("main form")
                .getByLabel(label, new Locator.GetByLabelOptions().setExact(true));
    }

    @Test
    void a_rewind_and_a_differing_clock_are_shown_until_the_rewind_is_resolved(Page page) {
        var id = "018f0000-0000-7000-8000-0000000000bb";
        var rewind =
                Map.of(
                        "id",
                        id,
                        "lostAfter",
                        "2026-12-04T03:00:01Z",
                        "noticedAt",
                        "2026-12-04T03:00:34Z");
        var clock = Map.of("server", "Redis", "aheadMillis", -180_000);
        var state =
                Map.of(
                        "service",
                        "order-service",
                        "rewind",
                        rewind,
                        "differingClocks",
                        List.of(clock));
        shop.console.setResponse(
                "/api/databases", Map.of("databases", List.of(state), "unavailable", List.of()));
        logIn(page, address);
        page.navigate(address + "/console/system");

        assertThat(page.locator("h1")).containsText("1 database went back in time");
        assertThat(page.getByText("Orders, entries and payments are stopped.")).isVisible();
        assertThat(page.getByText("The clock of Redis is 3 minutes behind")).isVisible();

        button(page, "Mark as repaired").first().click();
        var dialog = page.getByRole(AriaRole.DIALOG);
        dialog.locator("[name=reason]").fill("The audit holds");
        dialog.locator("button.danger").click();

        assertThat(page.locator("h1")).not().containsText("went back in time");
        assertThat(shop.console.actions)
                .containsExactly(
                        "/api/databases/order-service/rewinds/%s/resolution {reason=The audit holds}"
                                .formatted(id));
    }

    @Test
    void new_rows_wait_until_they_are_asked_for(Page page) {
        logIn(page, address);
        page.navigate(address + "/console/dead-letters");
        var rows = page.locator("tbody tr");
        assertThat(rows).hasCount(2);

        var letters = shop.console.list("/api/dead-letters");
        Map<String, Object> another = new HashMap<>(letters.getFirst());
        another.putAll(Map.of("id", "another", "error", "Out of paper"));
        letters.addFirst(another);
        var more = page.getByText("+1");

        assertThat(more).isVisible();
        assertThat(rows).hasCount(2);
        more.click();
        assertThat(rows.first()).containsText("Out of paper");
    }

    @Test
    void a_list_that_is_refused_says_so(Page page) {
        var refusal =
                new Route.FulfillOptions()
                        .setStatus(403)
                        .setContentType("application/problem+json")
                        .setBody("{\"status\":403,\"code\":\"FORBIDDEN\"}");
        logIn(page, address);
        page.route(Pattern.compile("/api/staff/changes"), route -> route.fulfill(refusal));

        page.navigate(address + "/console/staff");

        assertThat(page.getByRole(AriaRole.ALERT)).containsText("(FORBIDDEN)");
    }

    @Test
    void all_dead_letters_that_match_are_tried_again(Page page) {
        logIn(page, address);
        page.navigate(address + "/console/dead-letters");
        page.getByLabel("Find").fill("database");
        assertThat(page).hasURL(Pattern.compile("q=database"));
        assertThat(page.locator("tbody tr")).hasCount(1);

        button(page, "Retry all").click();
        page.getByRole(AriaRole.DIALOG).locator("button.danger").click();

        var result = new Locator.FilterOptions().setHasText("1 done, 0 failed, of 1");
        assertThat(page.getByRole(AriaRole.STATUS).filter(result)).isVisible();
        assertThat(shop.console.actions).singleElement().asString().endsWith("02/redrive {}");
    }

    @ParameterizedTest
    @CsvSource({
        "CELLAR, Today; Orders: Orders Packing Deliveries Pick-up Returns Counter; Wines: Stock Till_file",
        "SUPPORT, Today; Orders: Orders Packing Returns Counter; Customers: Customers Emails; Finances: Sales Payments Transfers"
    })
    void staff_see_the_pages_of_their_role(String role, String menu, Page page) {
        shop.role = role;
        logIn(page, address);
        page.navigate(address + "/console/staff");
        assertThat(heading(page, "Page not found")).isVisible();

        var entries = menu.split("; ", -1);
        assertThat(page.locator(".menu a")).hasCount(entries.length);
        for (var entry : entries) {
            var names = List.of(entry.split(":? ", -1));
            var tabs = names.stream().skip(1).map(it -> it.replace('_', ' ')).toList();
            menu(page, names.getFirst()).click();
            assertThat(page.locator(".menu [aria-current]")).hasText(names.getFirst());
            assertThat(page.locator("h1")).not().hasText("Page not found");
            assertThat(page.locator(".tabs a")).hasCount(tabs.size());
            for (var name : tabs) {
                tab(page, name).click();
                assertThat(page.locator("h1")).hasText(name);
            }
        }
        page.waitForLoadState(LoadState.NETWORKIDLE);
    }

    @Test
    void a_release_names_its_buyers_and_leaves_its_counters_to_the_audit(Page page) {
        logIn(page, address);
        page.navigate(address + "/console/events/open");

        assertThat(page.locator("td a[href^='/console/customers/']").first())
                .hasText("Kim Seoyeon");
        assertThat(page.locator("main")).not().containsText(Pattern.compile("Redis|PostgreSQL"));
        assertThat(page.locator(".menu a")).hasCount(8);

        menu(page, "System").click();
        tab(page, "Audit").click();
        assertThat(page.getByText("Admission (Redis)").first()).isVisible();
    }

    @Test
    void a_phone_folds_the_menu_behind_a_button(Page page) {
        logIn(page, address);
        page.navigate(address + "/console");
        assertThat(menu(page, "Wines")).isVisible();
        page.setViewportSize(390, 800);
        assertThat(menu(page, "Wines")).isHidden();

        button(page, "Menu").click();

        menu(page, "Wines").click();

        assertThat(heading(page, "Stock").first()).isVisible();
        assertThat(menu(page, "Wines")).isHidden();
    }

    @Test
    void a_stuck_order_is_asked_again_paused_and_resumed(Page page) {
        logIn(page, address);
        page.navigate(address + "/console/orders/" + FakeShop.UNPAID);
        var reason = Map.of("Reason", "coupon-service restarts");

        send(page, "Ask again", "Ask again now", reason);
        assertThat(page.getByText("Done: Ask again.")).isVisible();
        send(page, "Pause", "Pause order", reason);
        assertThat(page.getByText("Done: Pause.")).isVisible();
        send(page, "Resume", "Resume order", reason);
        assertThat(page.getByText("Done: Resume.")).isVisible();

        var saga = "/api/sagas/" + FakeShop.UNPAID;
        assertThat(shop.console.actions)
                .containsExactly(
                        saga + "/retry {reason=coupon-service restarts}",
                        saga + "/pause {reason=coupon-service restarts}",
                        saga + "/resume {reason=coupon-service restarts}");
        menu(page, "System").click();
        assertThat(link(page, "Faults")).hasAttribute("href", "http://localhost:8092");
    }

    @Test
    void the_first_photo_takes_the_place_of_the_drawn_bottle_until_all_are_removed(Page page)
            throws IOException {
        logIn(page, address);
        page.navigate(address + "/products/" + FakeShop.ALMAVIVA);
        var drawn = page.locator(".bottle img").boundingBox();
        var photo = page.getByAltText("Photo of Viña Almaviva 2020").first();
        var file = page.getByLabel("Upload a photo");
        page.navigate(address + "/console/stock/" + FakeShop.ALMAVIVA);

        file.setInputFiles(new FilePayload("a.png", "image/png", "no photo".getBytes(UTF_8)));
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("The shop cannot read this file");
        file.setInputFiles(new FilePayload("a.webp", "image/webp", WEBP));
        assertThat(photo).hasAttribute("src", Pattern.compile("/photo/1$"));
        file.setInputFiles(new FilePayload("b.png", "image/png", largePhoto()));
        button(page, "Show it first").click();
        assertThat(photo).hasAttribute("src", Pattern.compile("/photo/2$"));

        assertThat(shop.photos.received)
                .hasSize(2)
                .allSatisfy(sent -> assertThat(sent).startsWith(0xFF, 0xD8))
                .allSatisfy(sent -> assertThat(sent).hasSizeLessThanOrEqualTo(256 * 1024));
        page.navigate(address + "/products/" + FakeShop.ALMAVIVA);
        assertThat(photo).not().hasJSProperty("naturalWidth", 0);
        assertThat(photo.boundingBox()).usingRecursiveComparison().isEqualTo(drawn);
        button(page, "Photo of Viña Almaviva 2020 (2)").click();
        assertThat(page.locator(":popover-open img"))
                .hasAttribute("src", Pattern.compile("/photo/1$"));

        page.navigate(address + "/console/stock/" + FakeShop.ALMAVIVA);
        page.locator(".wine-photos li > button.push").first().click();
        confirm(page);
        assertThat(photo).hasAttribute("src", Pattern.compile("/photo/1$"));
        button(page, "Remove the photo").click();
        confirm(page);
        assertThat(photo).isHidden();
    }

    /// Noise, which hardly gets smaller as a JPEG.
    private static byte[] largePhoto() throws IOException {
        var photo = new BufferedImage(1000, 1500, BufferedImage.TYPE_INT_RGB);
        var random = new Random(1);
        photo.setRGB(0, 0, 1000, 1500, random.ints(1_500_000).toArray(), 0, 1000);
        var file = new ByteArrayOutputStream();
        ImageIO.write(photo, "png", file);
        return file.toByteArray();
    }

    @Test
    void a_wine_taken_off_sale_shows_its_open_orders(Page page) {
        logIn(page, address);
        page.navigate(address + "/console/stock/" + FakeShop.ALMAVIVA);

        action(page, "Take off sale").click();
        confirm(page);

        assertThat(page.locator(".notice a[href='/console/orders/%s']".formatted(FakeShop.UNPAID)))
                .isVisible();
    }

    @Test
    void the_cellar_receives_bottles_and_ships_parcels(Page page) {
        shop.role = "CELLAR";
        logIn(page, address);
        page.navigate(address + "/console/stock/" + FakeShop.ALMAVIVA);
        send(
                page,
                "Receive bottles",
                "Add to stock",
                Map.of("Bottles", "60", "Reference", "delivery note 7"));
        assertThat(page.getByText("The bottles are in stock.")).isVisible();
        assertThat(shop.console.actions)
                .containsExactly(
                        "/api/products/%s/receipts {quantity=60, reference=delivery note 7}"
                                .formatted(FakeShop.ALMAVIVA));
        page.navigate(address + "/console/packing");

        page.getByLabel("Tracking number").fill("6811");
        page.getByLabel("Carrier").fill("CJ");
        button(page, "Ship 1 order").click();

        assertThat(page.getByText("CJ 6811")).isVisible();
        assertThat(shop.orders.get("PREPARING")).containsEntry("status", "SHIPPING");
    }

    @Test
    void support_refunds_one_bottle_of_two(Page page) {
        shop.role = "SUPPORT";
        logIn(page, address);
        page.setViewportSize(390, 800);
        page.navigate(address + "/console/orders/PREPARING");

        action(page, "Refund").click();
        page.getByLabel("Bottles of Viña Almaviva 2020 (out of 2)").fill("1");
        assertThat(page.getByText("The customer gets 225,000 won")).isVisible();
        button(page, "All bottles").click();
        assertThat(page.getByText("The order ends")).isVisible();
        page.getByLabel("Bottles of Viña Almaviva 2020 (out of 2)").fill("1");
        page.getByLabel("Put the bottles back on sale").check();
        assertThat(button(page, "Refund 225,000 won")).isVisible();
        send(page, "Refund", "Refund 225,000 won", Map.of("Reason", "broken"));

        assertThat(page.getByText("225,000 won: under way")).isVisible();
        assertThat(heading(page, "Refunds")).isVisible();
        assertThat(shop.console.actions).hasSize(1);
        assertThat(shop.console.actions.getFirst())
                .startsWith("/api/orders/PREPARING/refunds")
                .contains("quantity=1", "reason=broken", "restock=true")
                .doesNotContain("amount");
    }

    @Test
    void a_shipped_order_is_listed_as_shipped_and_its_page_leads_with_the_money(Page page) {
        logIn(page, address);
        page.navigate(address + "/console/orders");
        assertThat(page.locator("tr:has(a[href$=SHIPPING]) .badge")).hasText("shipped");

        page.navigate(address + "/console/orders/" + FakeShop.UNPAID);

        assertThat(page.locator("main section").first())
                .containsText(
                        Pattern.compile("Almaviva.*2.*250,000 won.*500,000 won.*Total450,000 won"));
        var messages = page.locator(".technical td code");
        assertThat(messages.first()).isHidden();
        page.getByText("Technical history").click();
        assertThat(messages.first()).isVisible();
    }

    @Test
    void a_new_key_is_shown_once_and_another_one_is_revoked(Page page) {
        logIn(page, address);
        page.navigate(address + "/console/integrations");

        action(page, "Create a key").click();
        page.getByLabel("Both roles").check();
        dialog(page).locator("[name=name]").fill("Till 2");
        button(page, "Create the key").click();

        assertThat(page.getByLabel("New key")).hasValue("wmk_example");
        assertThat(shop.console.actions.getLast()).contains("Till 2", "[CELLAR, SUPPORT]");
        page.reload();
        button(page, "Revoke").click();
        confirm(page);
        assertThat(page.getByText("Revoked by")).hasCount(2);
        assertThat(page.getByLabel("New key")).hasCount(0);
    }

    @Test
    void the_last_administrator_stays(Page page) {
        logIn(page, address);
        page.navigate(address + "/console/staff");

        button(page, "Remove").first().click();
        dialog(page).locator("button.danger").click();
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("You are the last administrator");
        page.keyboard().press("Escape");
        button(page, "Remove").last().click();
        confirm(page);
        assertThat(button(page, "Remove")).hasCount(1);
        action(page, "Invite, or change a role").click();
        page.getByText("Support", exactly()).click();
        send(page, "", "Assign role", Map.of("Email address", "jiwoo@example.com"));

        assertThat(page.getByText("Done.")).isVisible();
        assertThat(shop.console.actions.getLast())
                .startsWith("/api/staff {")
                .contains("email=jiwoo@example.com", "role=SUPPORT");
    }

    @Test
    void a_release_is_planned_changed_run_and_closed(Page page) {
        logIn(page, address);
        page.navigate(address + "/console/events");
        page.getByText("Plan a release").click();
        page.locator("#productId").selectOption(FakeShop.ALMAVIVA);
        field(page, "Bottles").fill("60");
        field(page, "Opens").fill("2099-12-04T14:00");
        button(page, "Plan release").click();
        assertThat(page).hasURL(address + "/console/events/before");
        page.getByText("Change the release").click();
        field(page, "Bottles").fill("48");
        button(page, "Save").click();
        assertThat(page.locator("main").getByText("Saved.")).isVisible();

        button(page, "Open now").click();
        assertThat(page.getByText("Set aside, not paid yet")).isVisible();
        button(page, "Pause").click();
        confirm(page);
        button(page, "Resume").click();
        button(page, "Close").click();
        confirm(page);

        assertThat(button(page, "Close")).isHidden();
        assertThat(shop.console.actions.getFirst()).contains("startsAt=2099-12-04T05:00:00.000Z");
        assertThat(shop.console.actions.subList(1, 6))
                .containsExactly(
                        "/api/events/before {quantity=48}",
                        "/api/events/before/open {}",
                        "/api/events/before/pause {}",
                        "/api/events/before/resume {}",
                        "/api/events/before/close {}");
    }

    @Test
    void a_release_gets_its_missing_bottles_and_an_open_one_more(Page page) {
        logIn(page, address);
        shop.releases
                .events
                .get("before")
                .putAll(Map.of("missing", 6, "productId", FakeShop.ALMAVIVA));
        page.navigate(address + "/console/events/before");
        assertThat(page.getByText("6 units missing.")).isVisible();

        send(
                page,
                "A delivery for this sale",
                "Add to stock",
                Map.of("Delivered", "6", "Reference", "pallet"));
        assertThat(page.getByText("The bottles are in stock.")).isVisible();
        page.navigate(address + "/console/events/open");
        page.getByText("Change the release").click();
        page.getByLabel("Time to pay after waiting").selectOption("PT30M");
        field(page, "Bottles").fill("72");
        button(page, "Save").click();

        assertThat(page.locator("main").getByText("Saved.")).isVisible();
        assertThat(shop.console.actions.getFirst()).contains("/receipts", "eventId=before");
        assertThat(shop.console.actions.getLast())
                .isEqualTo("/api/events/open {quantity=72, paymentWindow=PT30M}");
    }

    @Test
    void a_release_is_called_off_with_the_merchants_words(Page page) {
        logIn(page, address);
        page.navigate(address + "/console/events/open");

        button(page, "Call off").click();
        dialog(page).getByLabel("Your message to the customers").fill("Corked.");
        confirm(page);

        assertThat(page.getByText("17 orders cancelled, 24 customers told.")).isVisible();
        assertThat(shop.console.actions)
                .containsExactly("/api/events/open/cancellation {message=Corked.}");
    }

    @Test
    void one_of_two_related_orders_is_let_go_and_the_other_is_taken_back(Page page) {
        shop.releases.events.get("open").put("safeguards", Map.of("reviewed", true));
        shop.releases.hold("PREPARING", "Lee Minjun");
        shop.releases.hold("READY", "Park Jiho");
        logIn(page, address);
        page.navigate(address + "/console/events/open");
        var rows = page.getByLabel("In common: phone number").locator("tbody tr");
        assertThat(rows).containsText(new String[] {"Lee Minjun", "Park Jiho"});
        assertThat(rows.first()).containsText("Kim, 010-1234-5678, 1 Test Street");

        button(page, "Approve").first().click();
        confirm(page);
        assertThat(rows.first()).containsText("Approved by Kim Seoyeon");
        button(page, "Reject").click();
        dialog(page).getByLabel("Message to the customer").fill("One for each household.");
        confirm(page);

        assertThat(rows.last().locator("td").last()).hasText("cancelled");
        assertThat(rows.locator("button")).hasCount(0);
        assertThat(shop.orders.get("PREPARING")).containsEntry("status", "PREPARING");
        assertThat(shop.orders.get("READY"))
                .containsEntry("status", "CANCELLED")
                .containsEntry("cancellationNote", "Related orders")
                .containsEntry("cancellationMessage", "One for each household.");
    }

    @Test
    void a_wish_for_more_is_granted_in_part(Page page) {
        logIn(page, address);
        page.navigate(address + "/console/events/closed");

        button(page, "Grant").click();
        assertThat(dialog(page).getByLabel("Bottles")).hasValue("3");
        dialog(page).getByLabel("Bottles").fill("2");
        confirm(page);

        assertThat(link(page, "7F50 D1A6")).isVisible();
        assertThat(shop.console.actions)
                .containsExactly("/api/events/closed/wishes/w1/grant {quantity=2}");
    }

    @Test
    void a_campaign_starts_and_another_is_closed_and_its_coupons_end(Page page) {
        logIn(page, address);
        page.navigate(address + "/console/coupons");
        action(page, "New campaign").click();
        page.getByText("Percent", exactly()).click();
        send(
                page,
                "",
                "Start campaign",
                Map.of(
                        "Name", "New year",
                        "How much (%)", "10",
                        "Coupons", "500",
                        "Valid until", "2099-12-31T23:59"));
        assertThat(page.getByText("Saved.")).isVisible();
        button(page, "Issue more").first().click();
        dialog(page).getByLabel("Coupons").fill("100");
        confirm(page);
        button(page, "Close").first().click();
        assertThat(dialog(page)).containsText("12 are left");
        dialog(page).getByText("Also revoke the unused coupons").click();
        dialog(page).getByLabel("Reason").fill("100 % by mistake");
        confirm(page);

        assertThat(page.getByText("closed", exactly())).isVisible();
        assertThat(shop.console.actions)
                .containsExactly(
                        "/api/coupon-campaigns {name=New year, discount={type=PERCENT, value=10},"
                                + " quantity=500, minimumSubtotal=0,"
                                + " validUntil=2099-12-31T14:59:00.000Z}",
                        "/api/coupon-campaigns/c1/issues {quantity=100}",
                        "/api/coupon-campaigns/c1/close {reason=100 % by mistake, revoke=true}");
    }

    @Test
    void a_mail_is_read_and_sent_again(Page page) {
        logIn(page, address);
        page.navigate(address + "/console/mails");
        page.getByText("Your order 7F50 D1A6").click();
        assertThat(page.getByText("Please pay by 14:09.")).isVisible();
        button(page, "Send again").first().click();
        button(page, "Resume sending").click();
        dialog(page).getByLabel("Reason").fill("it works again");
        confirm(page);

        assertThat(page.getByText("lifted", exactly())).isVisible();
        assertThat(shop.console.actions).hasSize(2);
        page.navigate(address + "/console/audit");
        button(page, "Check now").click();
        assertThat(page.locator("progress")).hasAttribute("value", "40");
        page.reload();
        assertThat(page.getByText("40% checked")).isVisible();
        shop.console.finishAudit();
        assertThat(page.getByText("1,203 in the ledger")).isVisible();
        assertThat(page.locator("progress")).isHidden();
    }

    /// Opens a form by its title, fills it in and sends it.
    private static void send(Page page, String title, String button, Map<String, String> fields) {
        if (button(page, button).isHidden()) {
            page.getByText(title, exactly()).first().click();
        }
        var form =
                page.locator("form")
                        .filter(new Locator.FilterOptions().setHas(button(page, button)));
        fields.forEach((label, value) ->
                form.getByLabel(label, new Locator.GetByLabelOptions().setExact(true)).fill(value));
        button(page, button).click();
    }

    private static void confirm(Page page) {
        dialog(page).locator("button.danger").click();
        assertThat(dialog(page)).isHidden();
    }

    private static Locator dialog(Page page) {
        return page.getByRole(AriaRole.DIALOG);
    }

    private static Page.GetByTextOptions exactly() {
        return new Page.GetByTextOptions().setExact(true);
    }
}
