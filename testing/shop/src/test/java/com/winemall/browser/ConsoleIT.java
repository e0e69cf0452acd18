package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.browser.Console.action;
import static com.winemall.browser.Console.menu;
import static com.winemall.browser.Console.tab;
import static com.winemall.shop.Shop.eventually;
import static com.winemall.shop.Stock.available;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import com.microsoft.playwright.options.LoadState;
import com.winemall.shop.Order;
import com.winemall.shop.Sale;
import com.winemall.shop.Shopper;
import com.winemall.shop.Wine;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// The operators' console in a real browser.
@Tag("slow")
class ConsoleIT extends ConsoleTest {

    /// [#fillThePages] adds the pages that need an id, and [#showIncidents] those that show
    /// incidents.
    private static final List<String> PAGES =
            List.of(
                    "/console/customers",
                    "/console/customer-groups",
                    "/console/customers?q=Kim",
                    "/console/packing",
                    "/console/deliveries",
                    "/console/pickup",
                    "/console/withdrawals",
                    "/console/payments",
                    "/console/transfers",
                    "/console/bank-statements",
                    "/console/invoices",
                    "/console/orders",
                    "/console/sagas",
                    "/console/sales",
                    "/console/sales/new",
                    "/console/allocations/new",
                    "/console/allocations",
                    "/console/announcements",
                    "/console/stock",
                    "/console/new-wine",
                    "/console/price-changes",
                    "/console/wine-import",
                    "/console/pos",
                    "/console/till-file",
                    "/console/translations",
                    "/console/coupons",
                    "/console/discount-codes",
                    "/console/discount-rules",
                    "/console/mixed-cases",
                    "/console/reports/sales",
                    "/console/vat",
                    "/console/opening",
                    "/console/settings",
                    "/console/settings/delivery",
                    "/console/settings/orders",
                    "/console/settings/invoices",
                    "/console/settings/texts",
                    "/console/settings/pages",
                    "/console/settings/history",
                    "/console/holidays",
                    "/console/emails",
                    "/console/staff",
                    "/console/integrations",
                    "/console/no/such/page");

    /// One pixel.
    private static final byte[] WEBP =
            Base64.getDecoder()
                    .decode("UklGRiQAAABXRUJQVlA4IBgAAAAwAQCdASoBAAEAAwA0JaQAA3AA/vuUAAA=");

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
        var paths = fillThePages();
        logInAfresh();

        var violations = Accessibility.violations(page, address, paths, language, scheme);
        // These come last, because the browser caches nothing once a test stubs its requests.
        var violationsInIncidents =
                Accessibility.violations(page, address, showIncidents(), language, scheme);

        assertThat(violations).isEmpty();
        assertThat(violationsInIncidents).isEmpty();
    }

    /// Gives the lists of the console rows with a wine whose title has a hundred letters, and
    /// returns the paths of all pages.
    private List<String> fillThePages() {
        var wine = addWineWithLongTitle(24);
        var customer = newCustomer("Kim Seoyeon");
        var paid = buy(customer, wine, 2, DELIVERY);
        ship(buy(customer, wine, 1, DELIVERY));
        merchant.post(buy(customer, wine, 1, PICKUP).path() + "/readiness", Map.of());
        newWithdrawal(customer, wine);
        var closed = closedReleaseWithRequest(wine, customer);
        var release = merchant.openSale(wine, 6, Map.of("name", titleOf(wine)));
        var unpaid = customer.orderOf(customer.enter(release));
        var planned = planRelease(wine, 6, Map.of());
        merchant.openSale(wine, 1, Map.of("kind", "ALLOCATION"));
        customer.claim(merchant.startCampaign(6, 5_000, Map.of())).expect(201);
        var words = Map.of("en", "New on the shelf");
        create(
                "/api/announcements",
                Map.of("subject", words, "message", words, "productIds", List.of(wine.id())));
        create("/api/customer-groups", Map.of("name", unique("Club")));
        create("/api/keys", Map.of("name", "Till 1", "roles", List.of("CELLAR")));
        var webhook =
                create(
                        "/api/webhooks",
                        Map.of(
                                "name",
                                "Books",
                                "url",
                                "http://127.0.0.1:9",
                                "topics",
                                List.of("ORDERS"),
                                "active",
                                true));
        merchant.post("/api/webhooks/" + webhook + "/tests", Map.of());
        merchant.post("/api/staff", Map.of("email", newColleague(), "role", "CELLAR"));
        var increase = Map.of("ids", List.of(wine.id()), "rule", Map.of("percent", 5));
        var priceChange = merchant.post("/api/price-changes", increase).get("id").asString();
        merchant.post("/api/price-changes/" + priceChange + "/application", Map.of());
        merchant.read("/api/audit?onlyChanges=true");
        var withIds =
                Stream.of(
                        "/console/orders/" + unpaid.id(),
                        "/console/orders/" + paid.id(),
                        "/console/packing/" + paid.id(),
                        "/console/packing/slips?q=" + wine.id(),
                        "/console/customers/" + customer.id(),
                        "/console/sales/plan/" + planned.id(),
                        "/console/sales/" + planned.id(),
                        "/console/sales/" + release.id(),
                        "/console/sales/" + closed.id(),
                        "/console/stock/" + wine.id(),
                        "/console/price-changes/" + priceChange,
                        "/console/webhooks/" + webhook);
        return Stream.concat(withIds, PAGES.stream()).toList();
    }

    /// Returns the paths of the pages that show incidents, and stubs such incidents.
    private List<String> showIncidents() {
        var incidents = new IncidentStubs(this);
        var stuck = incidents.stuckOrder(shop.newShopper(), addWineWithLongTitle(0));
        incidents.deadLetters();
        incidents.failedEmail();
        incidents.finding();
        return List.of(
                "/console",
                "/console/system",
                "/console/orders/" + stuck.id(),
                "/console/emails?status=FAILED",
                "/console/dead-letters",
                "/console/audit");
    }

    private Wine addWineWithLongTitle(int bottles) {
        return merchant.addWine(
                bottles,
                Map.of(
                        "producer", "Wwe. Dr. H. Thanisch Erben Müller-Burggraef",
                        "name", "Berncasteler Doctor Riesling Trockenbeerenauslese",
                        "producerKo", "닥터 타니쉬 에르벤 뮐러 부르크그라프",
                        "nameKo", "베른카스텔러 독토어 리슬링 트로켄베렌아우스레제",
                        "vintage", 2017));
    }

    /// Creates something that is deleted after the test, and returns its id.
    private String create(String path, Map<String, ?> body) {
        var id = merchant.post(path, body).get("id").asString();
        merchant.afterTest(() -> merchant.login().delete(path + "/" + id).expect(204));
        return id;
    }

    /// Returns a release of one bottle, whose buyer has requested three more after its end.
    private Sale closedReleaseWithRequest(Wine wine, Shopper buyer) {
        var release = merchant.openSale(wine, 1, Map.of());
        buyer.orderOf(buyer.enter(release)).pay();
        merchant.post(release.path() + "/close", Map.of());
        // The log of admissions is published when the release has returned its bottles.
        eventually()
                .until(() -> merchant.login().get(release.path() + "/admissions").status() == 200);
        buyer.login()
                .put(release.path() + "/allocation-requests/me", Map.of("quantity", 3))
                .expect(200);
        return release;
    }

    @Test
    void only_staff_can_see_the_console() {
        var customer = newCustomer("Kim Seoyeon").login();
        open("/console/emails");
        page.getByLabel("Email address").fill(customer.email());
        page.getByLabel("Password").fill(customer.password());
        button("Log in").click();

        assertThat(heading("Staff access required")).isVisible();
        assertThat(page).hasURL(address + "/console/emails");
        assertThat(page.locator("nav a")).hasCount(0);
    }

    @Test
    void the_language_changes_at_once() {
        openAsAdministrator("/console/stock");

        button("한국어").click();
        assertThat(heading("재고")).isVisible();
        button("English").click();
        assertThat(heading("Inventory")).isVisible();
    }

    @Test
    void a_returned_bottle_is_refunded_and_not_sold_again() {
        var wine = merchant.addWine(1);
        var row = row(numberOf(newWithdrawal(shop.newShopper(), wine)));
        openAsAdministrator("/console/withdrawals");

        button(row, "Mark as received").click();
        dialog().getByLabel("Write off as broken").check();
        button(dialog(), "Mark as received").click();

        assertThat(row.locator(":text-is('refunded')")).isVisible();
        assertThat(sentChanges().getLast()).contains("/receipt", "\"restock\":false");
    }

    @Test
    void a_stuck_order_is_found_explained_and_cancelled_with_the_keyboard_alone() {
        var incidents = new IncidentStubs(this);
        var order = incidents.stuckOrder(shop.newShopper(), merchant.addWine(0));
        incidents.deadLetters();
        incidents.failedEmail();
        openAsAdministrator("/console");
        press(page.getByText("1 order stuck"), "Enter");
        assertThat(page.locator("h1"))
                .hasText(
                        Pattern.compile(
                                "Needs attention: .*1 order stuck, 2 messages failed, 1 email not delivered"));
        press(link(numberOf(order)), "Enter");
        assertThat(heading("Order " + numberOf(order) + " is waiting for product-service"))
                .isFocused();

        press(page.getByRole(AriaRole.RADIO).first(), "ArrowRight");
        assertThat(page.getByText("The customer sees “")).isVisible();
        assertThat(page.getByText("Reserved bottles go to backorders or the waitlist")).isVisible();
        assertThat(page.getByText("ReleaseStock").first()).isAttached();
        assertThat(page.getByText("ReleaseStock").first()).isHidden();
        byRole(AriaRole.TEXTBOX, "Reason").focus();
        page.keyboard().type("product-service is down");
        page.keyboard().press("Enter");

        assertThat(page.getByText("Done: Cancel. The order is now: releasing stock.")).isVisible();
        order.awaitStatus("CANCELLED");
        assertThat(merchant.read("/api/sagas/" + order.id()).findValuesAsString("note"))
                .anyMatch(note -> note.contains("product-service is down"));
    }

    @Test
    @Tag("nightly")
    void the_tab_key_reaches_every_control_of_every_page() {
        List<String> paths = new ArrayList<>(fillThePages());
        paths.addAll(showIncidents());
        Map<String, List<?>> unreached = new HashMap<>();

        for (var path : paths) {
            logIn(merchant.login());
            open(path);
            assertThat(page.locator("h1")).isVisible();
            page.waitForLoadState(LoadState.NETWORKIDLE);
            unreached.put(path, new Keys(page).unreached());
        }

        unreached.values().removeIf(List::isEmpty);
        assertThat(unreached).isEmpty();
    }

    @Test
    void a_days_work_is_done_with_the_keyboard_alone() {
        // The list of wines begins with those that have run out.
        var wine = merchant.addWine(4);
        var customer = shop.newShopper();
        var paid = buy(customer, wine, 2, DELIVERY);
        var ready = buy(customer, wine, 1, PICKUP);
        merchant.post(ready.path() + "/readiness", Map.of());
        var returned = row(numberOf(newWithdrawal(customer, wine)));
        listOnlyOrdersOf(wine);
        openAsAdministrator("/console");
        var keys = new Keys(page);

        keys.enter(menu(page, "Wines"));
        keys.enter(link("Add wine"));
        keys.type(field("Name"), "Kabinett");
        keys.type(field("Producer"), "Weingut Test");
        keys.type(field("Type"), "White");
        keys.press(page.getByLabel("Non-vintage"), "Space");
        keys.type(field("Country"), "Chile");
        keys.type(field("Region"), "Maipo");
        keys.type(field("Grapes"), "Riesling");
        keys.type(page.getByLabel("Alcohol"), "9");
        keys.type(page.getByLabel("Price"), "40000");
        keys.type(field("Bottles on hand"), "12");
        keys.send();
        assertThat(page.locator("main .notice")).containsText("was added to the catalogue");
        var added = awaitAddedWine();
        assertThat(added.get("type").asString()).isEqualTo("WHITE");
        assertThat(added.get("nonVintage").asBoolean()).isTrue();
        keys.choose("Delete");
        keys.enter(dialog().locator("button.danger"));
        assertThat(page.locator("main .notice")).containsText("was deleted");

        keys.enter(page.locator("main a[href$='%s']".formatted(wine.id())));
        keys.choose("Receive stock");
        keys.type(dialog().getByLabel("Bottles"), "60");
        keys.type(dialog().getByLabel("Reference"), "delivery note 7");
        keys.send();
        assertThat(page.getByText("Stock received.")).isVisible();

        keys.enter(menu(page, "Orders"));
        keys.enter(tab(page, "Packing"));
        assertThat(page.locator("h1")).hasText("Packing");
        keys.enter(link(numberOf(paid)));
        keys.choose("Refund");
        keys.press(page.getByLabel("Bottles of " + titleOf(wine)), "ArrowUp");
        keys.press(dialog().getByLabel("Restock bottles"), "Space");
        keys.type(dialog().getByLabel("Reason"), "broken");
        keys.send();
        assertThat(page.getByText("Refund of 39,000 won created")).isVisible();

        keys.enter(tab(page, "Packing"));
        // The refund has changed what belongs in the box.
        keys.enter(link("Check items"));
        keys.press(page.getByLabel(titleOf(wine)), "Space");
        assertThat(page.getByText("Packed. Scan or type")).isVisible();
        keys.enter(link("All done"));
        assertThat(page.locator("h1")).hasText("Packing");
        var number = newTrackingNumber();
        keys.type(page.getByLabel("Tracking number"), number);
        keys.type(page.getByLabel("Carrier"), "CJ");
        keys.enter(button("Ship 1 order"));
        assertThat(page.getByText("CJ " + number)).isVisible();

        keys.enter(tab(page, "Pick-up"));
        keys.type(page.getByLabel("Pick-up code"), ready.read().get("pickupCode").asString());
        keys.send();
        keys.press(page.getByLabel("I have checked the ID"), "Space");
        keys.enter(button("Mark as picked up"));
        assertThat(page.getByText("Handed over.")).isVisible();

        keys.enter(tab(page, "Returns"));
        keys.enter(button(returned, "Mark as received"));
        keys.press(dialog().getByLabel("Restock bottles"), "Space");
        keys.enter(dialog().locator("button.danger"));
        assertThat(returned.locator(":text-is('refunded')")).isVisible();

        keys.enter(menu(page, "Settings"));
        keys.enter(tab(page, "Staff"));
        keys.enter(action(page, "Invite staff or change a role"));
        keys.type(dialog().getByLabel("Email address"), newColleague());
        keys.press(page.getByRole(AriaRole.RADIO).first(), "ArrowDown");
        keys.enter(button("Assign role"));
        assertThat(page.getByText("Done.")).isVisible();

        assertThat(String.join("\n", sentChanges()).replace("\"", ""))
                .containsSubsequence("quantity:60", "quantity:1}", "restock:true", "role:SUPPORT");
    }

    @Test
    void enter_in_the_search_for_a_wine_does_not_plan_the_release() {
        openAsAdministrator("/console/sales");
        page.getByText("Create release").click();
        Map.of(
                        "Bottles",
                        "6",
                        "Opens",
                        timeInput(atHour(30, 14)),
                        "Closes",
                        timeInput(atHour(30, 20)))
                .forEach((label, value) -> field(label).fill(value));
        assertThat(page.locator("#productId option").nth(1)).isAttached();

        page.getByLabel("Find a wine").fill("Viña Almaviva");
        assertThat(page.locator("#productId option")).hasCount(2);
        page.keyboard().press("Enter");
        // Submitting the form would move the focus to the wine that is not chosen yet.
        assertThat(page.getByLabel("Find a wine")).isFocused();
        button("Schedule release").click();

        assertThat(page.locator("#productId")).hasValue("");
        assertThat(sentChanges()).isEmpty();
    }

    @Test
    void a_data_loss_and_a_differing_clock_are_shown_until_the_data_loss_is_resolved() {
        var id = "018f0000-0000-7000-8000-0000000000bb";
        var loss =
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
                        "dataLoss",
                        loss,
                        "differingClocks",
                        List.of(clock));
        var resolution = "/api/databases/order-service/data-losses/%s/resolution".formatted(id);
        var resolved = Map.of("service", "order-service", "differingClocks", List.of());
        stubResponse(resolution, () -> resolved);
        stubResponse(
                "/api/databases",
                () ->
                        Map.of(
                                "databases",
                                List.of(sentChanges().isEmpty() ? state : resolved),
                                "unavailable",
                                List.of()));
        openAsAdministrator("/console/system");

        assertThat(page.locator("h1")).containsText("1 database has lost data");
        assertThat(page.getByText("Orders, entries and payments are stopped.")).isVisible();
        assertThat(page.getByText("The clock on Redis is 3 minutes behind")).isVisible();

        button("Mark as repaired").first().click();
        var dialog = page.getByRole(AriaRole.DIALOG);
        dialog.locator("[name=reason]").fill("The audit holds");
        dialog.locator("button.danger").click();

        assertThat(page.locator("h1")).not().containsText("lost data");
        assertThat(sentChanges()).containsExactly(resolution + " {\"reason\":\"The audit holds\"}");
    }

    @Test
    void the_system_page_shows_the_firing_alerts_and_calls_no_backup_on_the_server_good() {
        var at = "2026-12-04T03:00:00Z";
        var summary = "Backups are out of date";
        var alert =
                Map.of(
                        "name",
                        "BackupStale",
                        "summary",
                        Map.of("en", summary),
                        "critical",
                        true,
                        "services",
                        List.of("order-orchestrator"),
                        "since",
                        at);
        stubResponse(
                "/api/alerts",
                () ->
                        Map.of(
                                "evaluatedAt",
                                at,
                                "stalled",
                                false,
                                "emailFailing",
                                true,
                                "alerts",
                                List.of(alert)));
        stubResponse(
                "/api/databases/backup",
                () ->
                        Map.of(
                                "monitored",
                                true,
                                "stale",
                                true,
                                "lastBackupAt",
                                at,
                                "diskUsedPercent",
                                42,
                                "offSite",
                                "MISSING"));

        openAsAdministrator("/console/system");

        assertThat(page.locator("h1")).containsText("1 alert firing, emails cannot be delivered");
        assertThat(page.getByText(summary)).isVisible();
        assertThat(page.getByText("BackupStale in order-orchestrator, since"))
                .containsText("December");
        assertThat(page.locator("dt:text('on this server only') + dd")).containsText("December");
        assertThat(page.getByText("Last good backup")).hasCount(0);
        assertThat(page.getByText("would be lost with it")).isVisible();
        assertThat(page.locator("dt:text('Disk usage') + dd")).hasText("42%");
    }

    @Test
    void new_rows_appear_unless_the_user_is_working_in_the_list() {
        var incidents = new IncidentStubs(this);
        var letters = incidents.deadLetters();
        page.clock().install();
        openAsAdministrator("/console/dead-letters");
        var rows = page.locator("tbody tr");
        assertThat(rows).hasCount(2);

        letters.addFirst(incidents.deadLetter("Out of ink", "WAITING"));
        skipToNextPoll();
        assertThat(rows.first()).containsText("Out of ink");

        rows.first().getByRole(AriaRole.BUTTON).first().focus();
        letters.addFirst(incidents.deadLetter("Out of paper", "WAITING"));
        skipToNextPoll();

        assertThat(button("1 new entry")).isVisible();
        assertThat(rows).hasCount(3);
        button("1 new entry").click();
        assertThat(rows.first()).containsText("Out of paper");
    }

    @Test
    void a_list_that_is_rejected_says_so() {
        var rejection =
                new Route.FulfillOptions()
                        .setStatus(403)
                        .setContentType("application/problem+json")
                        .setBody("{\"status\":403,\"code\":\"FORBIDDEN\"}");
        page.route(Pattern.compile("/api/staff/changes"), route -> route.fulfill(rejection));

        openAsAdministrator("/console/staff");

        assertThat(page.getByRole(AriaRole.ALERT)).containsText("(FORBIDDEN)");
        assertThat(forbidden).allMatch(url -> url.contains("/api/staff/changes"));
        forbidden.clear();
    }

    @Test
    void all_dead_letters_that_match_are_tried_again() {
        var incidents = new IncidentStubs(this);
        var match = incidents.deadLetters().getLast();
        var redrive = "/api/dead-letters/%s/redrive".formatted(match.get("id"));
        stubResponse(
                "/api/dead-letters\\?.*q=database.*", () -> IncidentStubs.pageOf(List.of(match)));
        stubResponse(
                redrive, () -> incidents.deadLetter(match.get("error").toString(), "REDRIVEN"));
        openAsAdministrator("/console/dead-letters");
        page.getByLabel("Search").fill("database");
        assertThat(page).hasURL(Pattern.compile("q=database"));
        assertThat(page.locator("tbody tr")).hasCount(1);

        button("Retry all").click();
        page.getByRole(AriaRole.DIALOG).locator("button.danger").click();

        var result =
                new Locator.FilterOptions().setHasText("1 done and 0 failed, out of 1 message");
        assertThat(page.getByRole(AriaRole.STATUS).filter(result)).isVisible();
        assertThat(sentChanges()).singleElement().asString().startsWith(redrive);
    }

    @ParameterizedTest
    @CsvSource({
        "CELLAR, Today; Orders: Orders Packing Deliveries Pick-up Returns Point_of_sale; Wines: Inventory POS_import",
        "SUPPORT, Today; Orders: Orders Packing Returns Point_of_sale; Customers: Customers Emails; Finances: Sales VAT Payments Transfers Bank_statements Invoices"
    })
    void staff_see_the_pages_of_their_role(String role, String menu) {
        openAs(role, "/console/staff");
        assertThat(heading("Page not found")).isVisible();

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
    void a_release_names_its_buyers_and_leaves_its_counters_to_the_audit() {
        var release = merchant.openSale(merchant.addWine(6), 6, Map.of());
        newCustomer("Kim Seoyeon").enter(release).expect(201);
        openAsAdministrator("/console/sales/" + release.id());

        assertThat(page.locator("td a[href^='/console/customers/']").first())
                .hasText("Kim Seoyeon");
        assertThat(page.locator("main")).not().containsText(Pattern.compile("Redis|PostgreSQL"));
        assertThat(page.locator(".menu a")).hasCount(8);

        menu(page, "System").click();
        tab(page, "Audit").click();
        assertThat(page.getByText("Admission (Redis)").first()).isVisible();
    }

    @Test
    void a_phone_folds_the_menu_behind_a_button() {
        openAsAdministrator("/console");
        assertThat(menu(page, "Wines")).isVisible();
        page.setViewportSize(390, 800);
        assertThat(menu(page, "Wines")).isHidden();

        button("Menu").click();

        menu(page, "Wines").click();

        assertThat(heading("Inventory").first()).isVisible();
        assertThat(menu(page, "Wines")).isHidden();
    }

    @Test
    void a_stuck_order_is_retried_paused_and_resumed() {
        var order = new IncidentStubs(this).stuckOrder(shop.newShopper(), merchant.addWine(0));
        openAsAdministrator("/console/orders/" + order.id());
        var reason = Map.of("Reason", "restart");

        page.getByLabel("Retry", new Page.GetByLabelOptions().setExact(true)).check();
        sendForm("Retry", "Retry now", reason);
        assertThat(page.getByText("Done: Retry.")).isVisible();
        page.getByLabel("Pause", new Page.GetByLabelOptions().setExact(true)).check();
        sendForm("Pause", "Pause order", reason);
        assertThat(page.getByText("Done: Pause.")).isVisible();
        page.getByLabel("Resume", new Page.GetByLabelOptions().setExact(true)).check();
        sendForm("Resume", "Resume order", reason);
        assertThat(page.getByText("Done: Resume.")).isVisible();

        var saga = "/api/sagas/" + order.id();
        assertThat(sentChanges())
                .containsExactly(
                        saga + "/retry {\"reason\":\"restart\"}",
                        saga + "/pause {\"reason\":\"restart\"}",
                        saga + "/resume {\"reason\":\"restart\"}");
    }

    @Test
    void the_first_photo_takes_the_place_of_the_drawn_bottle_until_all_are_removed()
            throws IOException {
        var wine = merchant.addWine(6);

        var photo = page.getByAltText("Photo of " + titleOf(wine)).first();
        var file = page.getByLabel("Upload photo");
        openAsAdministrator("/console/stock/" + wine.id());

        file.setInputFiles(new FilePayload("a.png", "image/png", "no photo".getBytes(UTF_8)));
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("This file cannot be read");
        file.setInputFiles(
                new FilePayload[] {
                    new FilePayload("a.webp", "image/webp", WEBP),
                    new FilePayload("b.png", "image/png", largePhoto())
                });
        var first = awaitPhoto(wine, 0);
        var second = awaitPhoto(wine, 1);
        assertThat(photo).hasAttribute("src", first);
        button("Set as main photo").click();
        assertThat(photo).hasAttribute("src", second);

        // The shop rejects bodies of more than 256 KB, so the page converts each file.
        assertThat(List.of(first, second))
                .map(path -> page.request().get(address + path).body())
                .allSatisfy(sent -> assertThat(sent).startsWith(0xFF, 0xD8));
        page.setViewportSize(390, 844);
        open("/products/" + wine.id());
        assertThat(photo).hasAttribute("src", second);
        assertThat(photo).not().hasJSProperty("naturalWidth", 0);
        assertThat(photo).hasCSS("object-fit", "contain");
        page.locator(".gallery li button").first().click();
        button("Next").click();
        assertThat(dialog().locator("img")).hasAttribute("src", first);
        button("Close").click();
        assertThat(dialog()).isHidden();
        assertThat(photo.boundingBox().width).isGreaterThan(350);
        assertThat(photo).hasJSProperty("currentSrc", address + second + "?size=MEDIUM");

        open("/console/stock/" + wine.id());
        page.locator(".wine-photos li > button.push").first().click();
        confirm();
        assertThat(photo).hasAttribute("src", first);
        button("Remove photo").click();
        confirm();
        assertThat(photo).isHidden();
    }

    /// Waits until a wine has a photo at an index, and returns its address.
    private String awaitPhoto(Wine wine, int index) {
        return eventually()
                .until(() -> merchant.read(wine.path()).get("photos"), photos -> photos.has(index))
                .get(index)
                .asString();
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
    void a_wine_taken_off_sale_shows_its_open_orders() {
        var wine = merchant.addWine(2);
        var order = shop.newShopper().order(wine, 1);
        openAsAdministrator("/console/stock/" + wine.id());

        action(page, "Take off sale").click();
        confirm();

        assertThat(page.locator(".notice a[href='/console/orders/%s']".formatted(order.id())))
                .isVisible();
    }

    @Test
    void bottles_that_wait_for_a_large_backorder_are_not_shown_as_available() {
        var wine = merchant.addWine(1);
        shop.newShopper().buy(wine, 1);
        var backorder =
                newCustomer("Han Seo-yeon")
                        .order(wine, 5, Map.of("whenOutOfStock", "BACKORDER"))
                        .awaitStatus("BACKORDERED");
        merchant.afterTest(backorder::cancel);
        merchant.receive(wine, 2);

        openAs("CELLAR", "/console/stock/" + wine.id());

        assertThat(page.locator(".legend li"))
                .hasText(
                        new String[] {
                            "available 0",
                            "reserved for orders 0",
                            "allotted to releases 0",
                            "kept for backorders 2"
                        });
        assertThat(page.locator(".notice:has(a[href$='%s'])".formatted(backorder.id())))
                .hasText(
                        "The first backorder needs 5 units. 2 units wait for this order, and are not for sale: %s · Han Seo-yeon"
                                .formatted(numberOf(backorder)));
    }

    @Test
    void the_cellar_receives_bottles_and_ships_parcels() {
        var wine = merchant.addWine(1);
        var order = buy(shop.newShopper(), wine, 1, DELIVERY);
        openAs("CELLAR", "/console/stock/" + wine.id());
        sendForm(
                "Receive stock",
                "Add to stock",
                Map.of("Bottles", "60", "Reference", "delivery note 7"));
        assertThat(page.getByText("Stock received.")).isVisible();
        assertThat(merchant.stockOf(wine)).isEqualTo(available(60));
        assertThat(merchant.read(wine.path() + "/movements").toString())
                .contains("delivery note 7");
        open("/console/packing?q=" + wine.id());

        var number = newTrackingNumber();
        page.getByLabel("Tracking number").fill(number);
        page.getByLabel("Carrier").fill("CJ");
        button("Ship 1 order").click();

        assertThat(page.getByText("CJ " + number)).isVisible();
        assertThat(order.status()).isEqualTo("SHIPPING");
    }

    @Test
    void support_refunds_one_bottle_of_two() {
        var wine = merchant.addWine(2);
        var order = buy(shop.newShopper(), wine, 2, DELIVERY);
        var bottles = page.getByLabel("Bottles of " + titleOf(wine) + " (out of 2)");
        page.setViewportSize(390, 800);
        openAs("SUPPORT", "/console/orders/" + order.id());

        action(page, "Refund").click();
        bottles.fill("1");
        assertThat(page.getByText("The customer gets 39,000 won")).isVisible();
        button("All bottles").click();
        assertThat(page.getByText("The order will be closed")).isVisible();
        bottles.fill("1");
        page.getByLabel("Restock bottles").check();
        assertThat(button("Refund 39,000 won")).isVisible();
        sendForm("Refund", "Refund 39,000 won", Map.of("Reason", "broken"));

        assertThat(page.getByText("Refund of 39,000 won created")).isVisible();
        assertThat(heading("Refunds")).isVisible();
        merchant.awaitStock(wine, available(1));
        assertThat(sentChanges())
                .filteredOn(it -> it.contains("/refunds"))
                .singleElement()
                .asString()
                .contains("\"reason\":\"broken\"")
                .doesNotContain("amount");
    }

    @Test
    void a_shipped_order_is_listed_as_shipped_and_its_page_leads_with_the_money() {
        var wine = merchant.addWine(3, Map.of("price", 250_000));
        var customer = shop.newShopper();
        var shipped = ship(buy(customer, wine, 1, DELIVERY));
        var coupon = customer.claim(merchant.startCampaign(1, 50_000, Map.of())).expect(201).body();
        var discounted = customer.order(wine, 2, Map.of("promoCode", coupon.get("couponCode")));
        openAsAdministrator("/console/orders?q=" + wine.id());
        assertThat(row(numberOf(shipped)).locator(".badge")).hasText("shipped");

        open("/console/orders/" + discounted.id());

        assertThat(page.locator("main section").first())
                .containsText(
                        Pattern.compile("Cuvée.*2.*250,000 won.*500,000 won.*Total450,000 won"));
        page.getByText("Saga: ").click();
        assertThat(page.locator(".saga-sequence").getByText("CouponRedeemed")).isVisible();
    }

    @Test
    void a_new_key_is_shown_once_and_another_one_is_revoked() {
        var old = unique("Till");
        var name = unique("Till");
        create("/api/keys", Map.of("name", old, "roles", List.of("CELLAR")));
        openAsAdministrator("/console/integrations");

        action(page, "Create API key").click();
        page.getByLabel("Cellar and Support").check();
        dialog().locator("[name=name]").fill(name);
        button("Generate key").click();

        assertThat(page.getByLabel("New key")).hasValue(Pattern.compile("^wmk_.+"));
        assertThat(sentChanges().getLast()).contains(name, "[\"CELLAR\",\"SUPPORT\"]");
        page.reload();
        button(row(old), "Revoke").click();
        confirm();
        assertThat(row(old)).containsText("Revoked by " + ADMINISTRATOR);
        assertThat(button(row(name), "Revoke")).isVisible();
        assertThat(page.getByLabel("New key")).hasCount(0);
    }

    @Test
    void the_key_of_a_former_administrator_is_adopted() {
        var name = unique("Till");
        create("/api/keys", Map.of("name", name, "roles", List.of("CELLAR")));
        var tomorrow = shop.now().plus(Duration.ofDays(1));
        alter(
                "/api/keys\\?.*",
                keys ->
                        ((ObjectNode) keys.at("/content/0"))
                                .put("orphanedAt", shop.now().toString())
                                .put("expiresAt", tomorrow.toString()));
        logInAfresh();
        open("/console/integrations");
        assertThat(row(name)).containsText("Its administrator has left");
        saveScreenshot("orphaned-key");

        button(row(name), "Adopt").click();
        confirm();

        assertThat(sentChanges().getLast()).contains("/adoption");
        assertThat(row(name)).containsText("No expiry");
    }

    @Test
    void the_last_administrator_stays() {
        var leaving = newColleague();
        merchant.post("/api/staff", Map.of("email", leaving, "role", "CELLAR"));
        var invited = newColleague();
        openAsAdministrator("/console/staff");

        button(row(merchant.login().email()), "Remove").click();
        dialog().locator("button.danger").click();
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("You are the last administrator");
        page.keyboard().press("Escape");
        var remove = button(row(leaving), "Remove");
        remove.click();
        confirm();
        assertThat(remove).hasCount(0);
        action(page, "Invite staff or change a role").click();
        dialog().locator(":text-is('Support')").click();
        sendForm("", "Assign role", Map.of("Email address", invited));

        assertThat(page.getByText("Done.")).isVisible();
        assertThat(
                        merchant.read("/api/staff?size=100")
                                .get("content")
                                .valueStream()
                                .map(it ->
                                        it.get("email").asString()
                                                + " "
                                                + it.get("role").asString()))
                .contains(invited + " SUPPORT")
                .doesNotContain(leaving + " CELLAR");
    }

    @Test
    void a_release_is_planned_changed_run_and_closed() {
        var wine = merchant.addWine(60);
        openAsAdministrator("/console/sales");
        page.getByText("Create release").click();
        choose(wine);
        field("Bottles").fill("60");
        var start = atHour(30, 14);
        field("Opens").fill(timeInput(start));
        button("Schedule release").click();
        var release = awaitPlannedSale();
        action(page, "Edit release").click();
        field("Bottles").fill("48");
        button("Save").click();
        assertThat(page.locator("main").getByText("Saved.")).isVisible();

        action(page, "Open now").click();
        assertThat(page.getByText("Reserved, awaiting payment")).isVisible();
        action(page, "Pause").click();
        confirm();
        button("Resume").click();
        action(page, "Close").click();
        confirm();

        assertThat(Console.moreActions(page).getByText("Close")).hasCount(0);
        assertThat(release.get("startsAt").asString()).isEqualTo(start.toString());
        var path = "/api/sales/" + release.get("id").asString();
        assertThat(sentChanges().stream().skip(1).distinct())
                .containsExactly(
                        path + " {\"quantity\":48}",
                        path + "/open",
                        path + "/pause",
                        path + "/resume",
                        path + "/close");
    }

    @Test
    void a_release_gets_its_missing_bottles_and_an_open_one_more() {
        var planned = planRelease(merchant.addWine(0), 6, Map.of());
        var release = merchant.openSale(merchant.addWine(72), 60, Map.of());
        openAsAdministrator("/console/sales/" + planned.id());
        assertThat(page.getByText("6 units are missing.")).isVisible();

        sendForm(
                "Receive stock for this sale",
                "Add to stock",
                Map.of("Quantity received", "6", "Reference", "pallet"));
        assertThat(page.getByText("Stock received.")).isVisible();
        open("/console/sales/" + release.id());
        action(page, "Edit release").click();
        page.getByLabel("Waitlist payment window").selectOption("PT30M");
        field("Bottles").fill("72");
        button("Save").click();

        assertThat(page.locator("main").getByText("Saved.")).isVisible();
        assertThat(sentChanges().getFirst()).contains("/receipts", planned.id());
        assertThat(sentChanges().getLast())
                .isEqualTo(release.path() + " {\"quantity\":72,\"paymentWindow\":\"PT30M\"}");
    }

    @Test
    void a_release_is_cancelled_with_the_merchants_words() {
        var release = merchant.openSale(merchant.addWine(1), 1, Map.of("hasWaitlist", true));
        var customers = shop.newShoppers(2);
        customers.getFirst().orderOf(customers.getFirst().enter(release)).pay();
        customers.getLast().enter(release).expect(202);
        openAsAdministrator("/console/sales/" + release.id());

        action(page, "Cancel sale").click();
        dialog().getByLabel("Message to customers").fill("Corked.");
        confirm();

        assertThat(page.getByText("1 order cancelled, 2 customers notified.")).isVisible();
        assertThat(merchant.read(release.path()).get("cancellationMessage").asString())
                .isEqualTo("Corked.");
    }

    @Test
    void one_of_two_related_orders_is_approved_and_the_other_is_rejected() {
        var release =
                merchant.openSale(
                        merchant.addWine(2), 2, Map.of("safeguards", Map.of("reviewed", true)));
        var kept = winAndSendTo(release, "Lee Minjun", "1 Test Street");
        var rejected = winAndSendTo(release, "Park Jiho", "2 Other Road");
        eventually()
                .until(() ->
                        Stream.of(kept, rejected)
                                .allMatch(it -> merchant.read(it.path()).has("hold")));
        openAsAdministrator("/console/sales/" + release.id());
        var rows = page.getByLabel("In common: phone number").locator("tbody tr");
        assertThat(rows).containsText(new String[] {"Lee Minjun", "Park Jiho"});
        assertThat(rows.first()).containsText("Kim, 010-1234-5678, 1 Test Street");

        button("Approve").first().click();
        confirm();
        assertThat(rows.first()).containsText("Approved by " + ADMINISTRATOR);
        button("Reject").click();
        dialog().getByLabel("Message to customer").fill("One for each household.");
        confirm();

        assertThat(rows.last().locator("td").last()).hasText("cancelled");
        assertThat(rows.locator("button")).hasCount(0);
        assertThat(kept.status()).isEqualTo("PREPARING");
        assertThat(
                        Stream.of("status", "cancellationNote", "cancellationMessage")
                                .map(merchant.read(rejected.path())::get)
                                .map(JsonNode::asString))
                .containsExactly("CANCELLED", "Related orders", "One for each household.");
    }

    private Order winAndSendTo(Sale release, String name, String street) {
        var customer = newCustomer(name);
        var order = customer.orderOf(customer.enter(release)).awaitStatus("NOTPAYED");
        customer.login()
                .put(order.path() + "/fulfilment", deliveryTo("Kim", "010-1234-5678", street))
                .expect(200);
        return order.pay();
    }

    @Test
    void a_request_for_more_is_granted_in_part() {
        var customer = shop.newShopper();
        var release = closedReleaseWithRequest(merchant.addWine(6), customer);
        openAsAdministrator("/console/sales/" + release.id());

        button("Grant").click();
        assertThat(dialog().getByLabel("Bottles")).hasValue("3");
        dialog().getByLabel("Bottles").fill("2");
        confirm();

        var request =
                customer.login().get(release.path() + "/allocation-requests/me").expect(200).body();
        assertThat(request.get("granted").asInt()).isEqualTo(2);
        assertThat(link(numberOf(new Order(customer, request.get("orderId").asString()))).first())
                .isVisible();
    }

    @Test
    void a_campaign_starts_and_another_is_closed_and_its_coupons_end() {
        var end = atHour(30, 23);
        var name = unique("Autumn");
        var path =
                "/api/coupon-campaigns/" + merchant.startCampaign(12, 5_000, Map.of("name", name));
        closeCampaignsAfterTest();
        openAsAdministrator("/console/coupons");
        action(page, "New campaign").click();
        page.getByText("Percentage", exactly()).click();
        sendForm(
                "",
                "Start campaign",
                Map.of(
                        "Name", "New year",
                        "Discount value (%)", "10",
                        "Coupons", "500",
                        "Valid until", timeInput(end)));
        assertThat(page.getByText("Saved.")).isVisible();
        button(row(name), "Issue more").click();
        dialog().getByLabel("Coupons").fill("100");
        confirm();
        button(row(name), "Close").click();
        assertThat(dialog()).containsText(Pattern.compile("(12|112) are left"));
        dialog().getByText("Also revoke the unused coupons").click();
        dialog().getByLabel("Reason").fill("100 % by mistake");
        confirm();

        assertThat(row(name).locator(":text-is('closed')")).isVisible();
        assertThat(sentChanges())
                .map(it -> it.replace("\"", ""))
                .containsExactly(
                        "/api/coupon-campaigns {name:New year,discount:{type:PERCENT,value:10},quantity:500,minimumSubtotal:0,validUntil:"
                                + end.toString().replace("Z", ".000Z}"),
                        path + "/issues {quantity:100}",
                        path + "/close {reason:100 % by mistake,revoke:true}");
    }

    @Test
    void an_email_is_read_and_sent_again() {
        var customer = newCustomer("Kim Seoyeon");
        var order = customer.order(merchant.addWine(1), 1);
        order.pay();
        customer.awaitEmails("ORDER_PAID");
        var bouncing = unique("bounce+kim") + "@simulator.amazonses.com";
        var account = Map.of("email", bouncing, "name", "Kim", "password", unique("cellar door"));
        shop.gateway().post("/api/users", null, account).expect(201);
        eventually()
                .until(() ->
                        merchant.read("/api/notifications/suppressions")
                                .toString()
                                .contains(bouncing));
        openAsAdministrator("/console/emails?orderId=" + order.id());

        var subject = "payment received";
        page.locator("summary").getByText(subject).click();
        assertThat(page.locator("td pre")).containsText("Kim Seoyeon");
        button("Resend").click();
        button(row(bouncing), "Resume sending").click();
        dialog().getByLabel("Reason").fill("it works again");
        confirm();

        assertThat(row(bouncing)).containsText("lifted");
        eventually()
                .untilAsserted(() ->
                        assertThat(shop.mailbox().to(customer.login().email()))
                                .filteredOn(email -> email.subject().contains(subject))
                                .hasSize(2));
    }

    @Test
    void an_audit_shows_its_progress_also_after_a_reload() {
        // The audit of a small shop ends before the page can show its progress.
        var isRunning = new AtomicBoolean(true);
        alter(
                "/api/audit/latest",
                latest -> {
                    if (isRunning.get() && !sentChanges().isEmpty()) {
                        ((ObjectNode) latest).put("percentDone", 40);
                    }
                });
        openAsAdministrator("/console/audit");

        button("Check now").click();
        assertThat(page.locator("progress")).hasAttribute("value", "40");
        page.reload();
        assertThat(page.getByText("40% checked")).isVisible();
        isRunning.set(false);

        assertThat(page.locator("progress")).isHidden();
        assertThat(row("no ended order holds stock")).containsText("passed");
    }

    /// Opens a form by its title, fills it in and sends it.
    private void sendForm(String title, String button, Map<String, String> fields) {
        if (button(button).isHidden()) {
            Console.revealed(page.getByText(title, exactly()).first()).click();
        }
        var form = page.locator("form").filter(new Locator.FilterOptions().setHas(button(button)));
        fields.forEach((label, value) ->
                form.getByLabel(label, new Locator.GetByLabelOptions().setExact(true)).fill(value));
        button(button).click();
    }

    private static Page.GetByTextOptions exactly() {
        return new Page.GetByTextOptions().setExact(true);
    }
}
