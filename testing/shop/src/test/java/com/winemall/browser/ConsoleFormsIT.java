package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.browser.Console.action;
import static com.winemall.browser.Console.openAction;
import static com.winemall.browser.Console.tab;
import static com.winemall.shop.Stock.available;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.winemall.shop.Wine;
import java.io.IOException;
import java.nio.file.Files;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/// What the console's forms say before and after they are sent.
@Tag("slow")
class ConsoleFormsIT extends ConsoleTest {

    @BeforeEach
    void log_in() {
        logIn(merchant.login());
    }

    @Test
    void the_report_of_sales_takes_a_period_and_leads_to_what_a_release_earned() {
        var wines = addWines(12, 1);
        var name = unique("Spring");
        var terms = items(wines, _ -> 1);
        terms.put("name", name);
        var release = merchant.openSale(wines.getFirst(), 1, terms);
        var buyer = shop.newShopper();
        var entry = Map.of("items", wines.stream().map(wine -> wine.line(1)).toList());
        ship(buyer.orderOf(buyer.login().post(release.path() + "/entries", entry)).pay());
        buyer.login()
                .delete("/api/users/me", Map.of("password", buyer.login().password()))
                .expect(204);
        var today = LocalDate.ofInstant(shop.now(), SHOP_ZONE);
        // The report lists the releases of other tests, too.
        alter(
                "/api/reports/sales\\?from=.*",
                report ->
                        ((ArrayNode) report.get("sales"))
                                .removeIf(it -> !it.at("/sale/name").asString().equals(name)));
        openAs("SUPPORT", "/console/reports/sales");

        page.getByLabel("Start date").fill(today.minusDays(1).toString());
        page.getByLabel("End date").fill(today.toString());
        page.waitForResponse(
                "**/api/reports/sales?from=%s&until=%s".formatted(today.minusDays(1), today),
                page.locator(".period .primary")::click);
        link(name).click();

        assertThat(page.locator("h1")).hasText("Sales for “" + name + "”");
        var rows = page.getByLabel("By wine").locator("tbody tr");
        assertThat(rows).hasCount(10);
        assertThat(page.getByText("Former customer")).isVisible();
        button("Show 2 more rows").click();
        assertThat(rows).hasCount(12);
    }

    @Test
    void a_new_wine_is_shown_as_in_the_shop_while_it_is_typed() {
        open("/console/stock");
        link("Add wine").click();
        assertThat(tab(page, "Inventory")).hasAttribute("aria-current", "true");
        var card = page.locator(".product-card");
        var blank = card.locator("img").getAttribute("src");
        assertThat(page.getByLabel("LWIN")).isHidden();
        assertThat(page.locator("datalist option[value=Chile]")).isAttached();

        fill(
                page.locator("main form"),
                "name=Kabinett",
                "producer=Weingut Test",
                "vintage=2022",
                "country=칠레",
                "region=Maipo",
                "grapes=Riesling, ",
                "abv=9",
                "price=40000",
                "initialStock=12");

        assertThat(card)
                .hasText(
                        Pattern.compile(
                                "12 left\\s*Weingut Test Kabinett 2022\\s*Chile, Maipo\\s*40,000 won"));
        assertThat(card.locator("img")).not().hasAttribute("src", blank);
        button("Add wine").click();
        var added = awaitAddedWine();
        assertThat(page.locator("main .notice"))
                .hasText("“Weingut Test Kabinett 2022” was added to the catalogue.");
        assertThat(valuesOf(added, "/grapes/0", "/vintage", "/bottleMl", "/available"))
                .containsExactly("Riesling", "2022", "750", "12");
        assertThat(added.get("grapes")).hasSize(1);
    }

    @Test
    void the_next_vintage_is_a_copy_with_its_own_stock_that_need_not_be_on_sale() {
        var wine = merchant.addWine(1, Map.of("nameKo", "메를", "vintage", 2020));
        open("/console/stock/" + wine.id());

        action(page, "Next vintage").click();
        page.getByLabel("Bottles on hand").fill("6");
        page.getByLabel("Publish now").uncheck();
        button("Add wine").click();

        var added = awaitAddedWine();
        assertThat(page.locator("main .notice")).containsText("is not on sale yet");
        assertThat(valuesOf(added, "/producer", "/nameKo", "/vintage", "/status"))
                .containsExactly("Domaine Exemple", "메를", "2021", "DRAFT");
        assertThat(
                        merchant.read(new Wine(added.get("id").asString()).path() + "/stock")
                                .get("onHand")
                                .asInt())
                .isEqualTo(6);
    }

    @Test
    void all_drafts_are_selected_and_published_together() {
        var producer = unique("Maison");
        var draft =
                Map.of(
                        "name",
                        "Merlot",
                        "producer",
                        producer,
                        "type",
                        "RED",
                        "country",
                        "France",
                        "price",
                        Wine.PRICE,
                        "initialStock",
                        0,
                        "status",
                        "DRAFT");
        // The page changes a hundred wines with each request.
        var ids =
                Stream.generate(() -> merchant.post("/api/products", draft).get("id").asString())
                        .limit(101)
                        .toList();
        merchant.afterTest(() ->
                merchant.login()
                        .patch(
                                "/api/products",
                                Map.of("ids", ids, "change", Map.of("status", "ARCHIVED")))
                        .expect(204));
        merchant.addWine(0, Map.of("producer", producer, "status", "ARCHIVED"));
        open("/console/stock?status=DRAFT&producer=" + producer);

        button("Select all on this page").click();
        button("Select all (101)").click();
        assertThat(page.locator(".selection")).containsText("101 wines selected");
        page.getByLabel("Choose an action").selectOption("publish");
        button("Apply").click();

        assertThat(page.locator("main .notice.success")).hasText("101 wines were updated.");
        assertThat(page.locator(".selectable")).hasCount(0);
        assertThat(
                        Stream.of("DRAFT", "PUBLISHED", "ARCHIVED")
                                .map(status ->
                                        merchant.read(
                                                "/api/products?producer="
                                                        + producer
                                                        + "&status="
                                                        + status))
                                .map(found -> found.at("/page/totalElements").asInt()))
                .containsExactly(0, 101, 1);
    }

    @Test
    void a_wine_gets_a_note_foods_and_scores_that_its_page_shows() {
        open("/console/new-wine?copy=" + merchant.addWine(1, Map.of("vintage", 2020)).id());
        page.getByText("Tasting note, food and critics").click();
        fill(
                page.locator("main form"),
                "initialStock=6",
                "tastingNote=Cassis.",
                "pairings=Steak, Lamb",
                "score.0.critic=James Suckling",
                "score.0.points=95",
                "score.1.critic=Jancis Robinson",
                "score.1.outOf=20",
                "score.1.points=17.5");
        button("Add wine").click();
        var added = awaitAddedWine();
        link("View on storefront").click();

        assertThat(page.locator(".facts")).containsText("Cassis.");
        assertThat(page.locator(".facts dd p"))
                .hasText(new String[] {"95/100 James Suckling", "17.5/20 Jancis Robinson"});
        assertThat(added.get("pairings").valueStream().map(JsonNode::asString))
                .containsExactly("Steak", "Lamb");
    }

    @Test
    void a_name_that_is_not_translated_gets_the_merchants_translation() {
        merchant.addWine(1, Map.of("country", "Switzerland", "region", "Bielersee"));
        merchant.afterTest(() ->
                merchant.read("/api/products/terms/own")
                        .findValuesAsString("id")
                        .forEach(id ->
                                merchant.login()
                                        .delete("/api/products/terms/own/" + id)
                                        .expect(204)));
        open("/console/translations");

        var translate = button(row("Bielersee"), "Translate");
        translate.click();
        assertThat(page.getByLabel("In Hangul")).isFocused();
        page.getByLabel("In Hangul").fill("빌 호수");
        button("Save").click();

        assertThat(page.getByText("Saved: Bielersee, 빌 호수")).isVisible();
        assertThat(translate).isHidden();
        link("Your translations").click();
        assertThat(row("Bielersee")).containsText("Bielersee빌 호수Regions");
    }

    @Test
    void a_sale_at_the_pos_first_shows_the_paid_order_that_it_leaves_short() {
        var wine = merchant.addWine(2);
        shop.newShopper().buy(wine, 1);
        merchant.afterTest(() -> merchant.receive(wine, 1));
        open("/console/pos");
        button("Record in-store sale").click();
        choose(wine);
        page.getByLabel("Quantity sold").fill("2");

        button("Preview changes").click();
        assertThat(page.getByText("1 from a paid order")).isVisible();
        assertThat(merchant.stockOf(wine)).isEqualTo(available(1));
        button("Record sale").click();

        assertThat(page.getByText("Paid orders are missing 1 unit of this wine.")).isVisible();
        assertThat(merchant.stockOf(wine)).isEqualTo(available(0));
        open("/console");
        assertThat(link("Paid orders are short of stock for 1 wine")).isVisible();
    }

    @Test
    void a_count_is_recorded_with_its_time_after_a_preview() {
        var sku = unique("A");
        var wine = merchant.addWine(4, Map.of("sku", sku));
        shop.newShopper().buy(wine, 3);
        merchant.afterTest(() -> merchant.receive(wine, 1));
        var countedAt = shop.now().plusSeconds(60).truncatedTo(ChronoUnit.MINUTES);
        shop.advanceClockTo(countedAt);
        refreshAccessToken(merchant.login());
        open("/console/till-file");
        page.locator("input[type=file]")
                .setInputFiles(csv("SKU,Quantity\n%s,2\nB-2,1".formatted(sku)));
        page.getByLabel("Stock count: everything").check();
        page.getByLabel("Counted at").fill(timeInput(countedAt));

        button("Preview changes").click();
        assertThat(page.getByText("Customers lose bottles of 1 wine.")).isVisible();
        assertThat(page.getByText("No wine matches this SKU or barcode.")).isVisible();
        assertThat(merchant.stockOf(wine)).isEqualTo(available(1));
        button("Update stock").click();

        assertThat(page.getByText("Stock updated.")).isVisible();
        assertThat(merchant.stockOf(wine)).isEqualTo(available(0));
        assertThat(sentChanges().getLast().replace("%3A", ":"))
                .contains("kind=COUNT", "at=" + countedAt.toString().replace("Z", ""));
    }

    @Test
    void the_sales_of_a_day_are_corrected_by_skipping_a_group_of_rows() {
        var sku = unique("A");
        var wine = merchant.addWine(10, Map.of("sku", sku));
        var file = "SKU,Quantity,State\n@,2,Closed\n@,6,Cancelled\n@,1,Training".replace("@", sku);
        var now = timeInput(shop.now());
        open("/console/till-file");
        page.locator("input[type=file]").setInputFiles(csv(file));
        assertThat(page.getByLabel("Cancelled (1 row)")).isChecked();
        page.getByLabel("Sales: 2 means").check();
        page.getByLabel("Time of last sale").fill(now);
        page.getByLabel("Sales day").fill(now.substring(0, 10));
        button("Preview changes").click();
        button("Update stock").click();
        assertThat(page.getByText("Stock updated.")).isVisible();
        assertThat(merchant.stockOf(wine)).isEqualTo(available(7));

        page.getByLabel("Training (1 row)").check();
        button("Preview changes").click();
        page.getByLabel("All sales of the day").check();
        saveScreenshot("pos-question");
        button("Continue").click();
        assertThat(page.getByText("This file replaces an earlier one")).isVisible();
        saveScreenshot("pos-correction");
        button("Update stock").click();

        assertThat(page.getByText("Stock updated.")).isVisible();
        assertThat(merchant.stockOf(wine)).isEqualTo(available(8));
    }

    @Test
    void the_merchant_says_whether_a_count_covers_sales_that_have_only_its_date() {
        var sku = unique("A");
        var wine = merchant.addWine(10, Map.of("sku", sku));
        var soldAt = shop.now().plusSeconds(60).truncatedTo(ChronoUnit.MINUTES).plusSeconds(60);
        var count = Map.of("sku", sku, "quantity", 17);
        shop.advanceClockTo(soldAt.plusSeconds(30));
        refreshAccessToken(merchant.login());
        merchant.login()
                .post(
                        "/api/products/stock-updates",
                        Map.of(
                                "kind",
                                "COUNT",
                                "at",
                                soldAt.plusSeconds(1).toString(),
                                "lines",
                                List.of(count)))
                .expect(200);
        var file =
                "Date,Receipt,SKU,Quantity\n%s,7,%s,3"
                        .formatted(timeInput(soldAt).substring(0, 10), sku);
        open("/console/till-file");
        page.locator("input[type=file]").setInputFiles(csv(file));
        page.getByLabel("Sales: 2 means").check();
        page.getByLabel("Time of last sale").fill(timeInput(soldAt.plusSeconds(60)));

        button("Preview changes").click();
        page.getByLabel("After the count").check();
        saveScreenshot("pos-day-of-count");
        button("Continue").click();
        button("Update stock").click();

        assertThat(page.getByText("Stock updated.")).isVisible();
        assertThat(merchant.stockOf(wine)).isEqualTo(available(14));
    }

    @Test
    void a_new_price_leaves_the_rest_of_a_wine_as_it_is() {
        var texts = Map.of("description", "Hand picked\n\nWild yeasts", "allergens", "Milk\nEgg");
        var wine = merchant.addWine(1, texts);
        open("/console/stock/" + wine.id());
        button("Edit wine").click();
        assertThat(page.locator("[name=allergens]")).hasValue("Milk\nEgg");
        merchant.login().patch(wine.path(), Map.of("abv", 14.5)).expect(200);

        page.locator("[name=price]").fill("990000");
        button("Save").click();

        assertThat(page.locator("[name=price]")).isHidden();
        var saved = merchant.read(wine.path());
        assertThat(saved.get("price").asLong()).isEqualTo(990_000);
        assertThat(saved.get("abv").asDouble()).isEqualTo(14.5);
        texts.forEach((name, text) -> assertThat(saved.get(name).asString()).isEqualTo(text));
    }

    @Test
    void a_case_is_delivered_by_its_barcode_once_that_is_confirmed_to_be_on_its_box() {
        var wine = merchant.addWine(1, Map.of("packSize", 6, "barcode", "5901234123457"));
        open("/console/stock/" + wine.id());
        button("Edit wine").click();
        page.getByText("More: size").click();
        page.getByLabel("It is on the box").check();
        saveScreenshot("case-barcode");
        button("Save").click();
        assertThat(page.getByLabel("It is on the box")).isHidden();

        open("/console/till-file");
        page.locator("input[type=file]").setInputFiles(csv("EAN,Quantity\n5901234123457,2"));
        page.getByLabel("Deliveries: 6").check();
        page.getByLabel("Delivered at").fill(timeInput(shop.now()));
        page.getByLabel("Reference").fill("Delivery note 17");
        button("Preview changes").click();
        button("Update stock").click();

        assertThat(page.getByText("Stock updated.")).isVisible();
        saveScreenshot("pos-delivery");
        assertThat(merchant.stockOf(wine)).isEqualTo(available(3));
    }

    @Test
    void an_invalid_field_that_is_collapsed_is_expanded() {
        open("/console/new-wine");
        var more = page.getByText("More: size");
        more.click();
        page.getByLabel("Bottle size (ml)").clear();
        more.click();

        button("Add wine").click();

        assertThat(page.getByLabel("Bottle size (ml)")).isVisible();
        assertThat(sentChanges()).isEmpty();
    }

    @Test
    void a_barcode_with_a_wrong_check_digit_is_called_mistyped() {
        open("/console/new-wine");
        page.getByText("More: size").click();
        var barcode = page.getByLabel("Barcode");

        barcode.fill("4006381333932");
        assertThat(barcode)
                .hasJSProperty(
                        "validationMessage",
                        "This barcode is invalid. Check it against the label.");

        barcode.fill("4006381333931");
        assertThat(barcode).hasJSProperty("validationMessage", "");
    }

    @Test
    void a_wine_that_was_ordered_is_not_deleted() {
        var wine = merchant.addWine(1);
        shop.newShopper().order(wine, 1);
        open("/console/stock/" + wine.id());

        delete();

        assertThat(page.getByRole(AriaRole.ALERT)).containsText("Archive it instead");
    }

    @Test
    void a_deleted_release_is_gone_from_the_list_which_says_so_once() {
        var wine = merchant.addWine(2);
        var closed = merchant.openSale(wine, 1, Map.of());
        var buyer = shop.newShopper();
        buyer.orderOf(buyer.enter(closed)).pay();
        merchant.post(closed.path() + "/close", Map.of());
        var name = unique("Mistake");
        planRelease(wine, 1, Map.of("name", name));
        open("/console/sales");
        link(name).click();

        delete();

        assertThat(page.locator("main .notice")).hasText("“" + name + "” was deleted.");
        // The gateway keeps the list for a second, so the row may be there, struck through.
        var other = page.locator("tbody a[href$='%s']".formatted(closed.id()));
        assertThat(other).isVisible();
        assertThat(row(name).and(page.locator(":not(.over)"))).hasCount(0);
        other.click();
        delete();
        assertThat(page.getByRole(AriaRole.ALERT))
                .containsText("Customers have ordered or joined the waitlist");
        page.goBack();
        assertThat(heading("Releases").first()).isVisible();
        assertThat(page.locator("main .notice")).isHidden();
    }

    /// All forms that would count again. The others lead to another page, are gone, or show what is
    /// stored.
    @Test
    void a_form_that_was_sent_is_empty_and_says_what_it_did() {
        var wine = merchant.addWine(24);
        var customer = shop.newShopper();
        var order = buy(customer, wine, 2, DELIVERY);
        var planned = planRelease(wine, 6, Map.of());
        var release = merchant.openSale(wine, 6, Map.of());
        var allocation = merchant.openSale(wine, 6, Map.of("kind", "ALLOCATION"));
        var list = List.of(Map.of("email", customer.login().email(), "quantity", 1));
        merchant.login().put(allocation.path() + "/allocations", list).expect(200);
        var older = unique("April");
        merchant.startCampaign(500, 5_000, Map.of("name", older));
        closeCampaignsAfterTest();

        open("/console/stock/" + wine.id());
        assertEmptied(
                openAction(page, "Receive stock"), "Stock received.", "quantity=6", "reference=a");
        assertEmptied(openAction(page, "Adjust stock"), "Saved.", "quantity=-2", "reason=broken");
        open("/console/sales/" + planned.id());
        assertEmptied(
                openAction(page, "Receive stock for this sale"),
                "Stock received.",
                "received=6",
                "reference=b");
        open("/console/sales/" + release.id());
        assertEmptied(
                openAction(page, "Write off broken bottles"),
                "Bottles written off.",
                "broken=2",
                "reason=dropped");
        open("/console/allocations/" + allocation.id());
        assertEmptied(
                openAction(page, "Assign bottles manually"),
                "Order created.",
                "email=" + customer.login().email(),
                "quantity=1");
        open("/console/orders/" + order.id());
        var refund = openAction(page, "Refund");
        refund.getByLabel("Bottles of").fill("1");
        refund.getByLabel("Restock bottles").check();
        assertEmptied(refund, "won created", "reason=broken", "message=Sorry");
        open("/console/staff");
        var invitation = openAction(page, "Invite staff or change a role");
        invitation.getByRole(AriaRole.RADIO).first().check();
        assertEmptied(invitation, "Done.", "email=" + newColleague());
        open("/console/coupons");
        var campaign = openAction(page, "New campaign");
        assertEmptied(campaign, "Saved.", "name=May", "value=10", "quantity=5", validForAMonth());
        assertThat(campaign.getByLabel("Fixed amount")).isChecked();

        button(row(older), "Issue more").click();
        fill(dialog(), "quantity=100");
        confirm();
        assertThat(row(older)).containsText(" / 600");
        button(row(older), "Issue more").click();
        assertThat(page.locator("dialog[open] [name=quantity]")).isEmpty();
    }

    @Test
    void a_discount_code_is_created_once_and_closed() {
        var code = "MAY-" + UUID.randomUUID().toString().substring(0, 8);
        open("/console/discount-codes");

        assertEmptied(
                openAction(page, "New discount code"),
                "Saved.",
                "code=" + code,
                "value=5000",
                "usesMax=100",
                validForAMonth());
        var duplicate = openAction(page, "New discount code");
        fill(duplicate, "code=" + code, "value=1000");
        button(duplicate, "Create code").click();
        assertThat(duplicate).containsText("This code already exists");
        page.reload();
        assertThat(row(code)).containsText("0 / 100");
        button(row(code), "Close").click();
        confirm();

        assertThat(row(code).locator(":text-is('closed')")).isVisible();
    }

    @Test
    void a_shop_in_euros_takes_amounts_as_people_write_them() {
        var order = shop.newShopper().buy(merchant.addWine(2), 2);
        closeCampaignsAfterTest();
        page.route(address + "/console/**", ConsoleFormsIT::sellFromFrance);
        open("/console/new-wine");
        page.getByLabel("Price (EUR)").fill("19.99");
        assertThat(page.locator(".product-card")).containsText("€19.99");

        open("/console/coupons");
        var campaign = openAction(page, "New campaign");
        campaign.getByText("Percentage").click();
        assertEmptied(campaign, "Saved.", "name=May", "value=10", "quantity=5", validForAMonth());
        action(page, "New campaign").click();
        campaign.getByLabel("Discount value (EUR)").fill("4.35");
        campaign.getByLabel("Minimum order (EUR)").fill("50");
        assertEmptied(campaign, "Saved.", "name=June", "quantity=5", validForAMonth());

        open("/console/orders/" + order.id());
        openAction(page, "Refund").getByLabel("Custom amount (EUR)").fill("12.5");
        assertThat(page.getByText("The customer gets €12.50")).isVisible();

        var campaigns =
                sentChanges().stream()
                        .filter(it -> it.startsWith("/api/coupon-campaigns"))
                        .toList();
        assertThat(campaigns).hasSize(2);
        assertThat(campaigns.getFirst()).contains("\"value\":10}");
        assertThat(campaigns.getLast()).contains("\"value\":435}", "\"minimumSubtotal\":5000,");
    }

    @Test
    void a_shipped_order_is_marked_as_delivered() {
        var order = ship(buy(shop.newShopper(), merchant.addWine(1), 1, DELIVERY));
        open("/console/orders/" + order.id());

        openAction(page, "Mark as delivered").getByRole(AriaRole.BUTTON).click();

        order.awaitStatus("DELIVERED");
    }

    @Test
    void a_form_that_is_gone_after_it_was_sent_leaves_a_confirmation() {
        var order = buy(shop.newShopper(), merchant.addWine(1), 1, PICKUP);
        open("/console/orders/" + order.id());

        openAction(page, "Mark as ready").getByRole(AriaRole.BUTTON).click();

        assertThat(heading("ready for pick-up")).isVisible();
        assertThat(page.getByText("Saved.")).isVisible();
    }

    @Test
    void staff_have_to_choose_whether_refunded_bottles_are_sold_again() {
        var wine = merchant.addWine(2);
        open("/console/orders/" + shop.newShopper().buy(wine, 2).id());
        var refund = openAction(page, "Refund");

        refund.getByLabel("Bottles of " + titleOf(wine)).fill("1");
        assertThat(refund.locator("[name=restock]:invalid")).hasCount(2);
        refund.getByLabel("Write off as broken").check();

        assertEmptied(refund, "won created", "reason=broken");
        assertThat(sentChanges().getLast()).contains("/refunds", "\"restock\":false");
    }

    @Test
    void pausing_a_healthy_order_is_behind_a_button() {
        open("/console/orders/" + shop.newShopper().order(merchant.addWine(1), 1).id());
        var opener = action(page, "Troubleshoot order");

        assertThat(opener).isVisible();
        assertThat(button("Pause order")).isHidden();
        opener.click();
        assertThat(button("Pause order")).isVisible();
    }

    @Test
    void a_downloaded_csv_file_keeps_its_byte_order_mark() throws IOException {
        open("/console/wine-import");

        var file = page.waitForDownload(() -> button("Export all wines").click());

        assertThat(Files.readAllBytes(file.path())).startsWith(0xEF, 0xBB, 0xBF);
        assertThat(Files.readString(file.path())).contains("알마비바");
    }

    @Test
    void each_role_says_what_it_may_do_where_it_is_given() {
        open("/console/staff");

        var roles = openAction(page, "Invite staff or change a role").locator(".option");

        assertThat(roles)
                .containsText(
                        new String[] {
                            "Cellar Packs, ships",
                            "Support Handles customer enquiries",
                            "Administrator Full access"
                        });
        assertThat(roles.first()).containsText("Returns, Point of sale, Inventory, POS import.");
    }

    @Test
    void a_finding_is_repaired_as_its_preview_shows_or_acknowledged_with_a_reason() {
        new IncidentStubs(this).finding();
        open("/console/audit");
        var dialog = dialog();

        button("Repair").click();
        assertThat(dialog).containsText("the customer is notified. 450,000 won");
        dialog.getByText("Cancel and refund the order").click();
        assertThat(dialog).not().containsText("450,000");
        dialog.locator("button.danger").click();
        button("Acknowledge").click();
        dialog.getByLabel("Reason").fill("counted by hand");
        dialog.locator("button.danger").click();

        assertThat(dialog).hasCount(0);
        assertThat(sentChanges()).hasSize(2);
        assertThat(sentChanges().getFirst())
                .contains(IncidentStubs.FINDING + "/repairs", "END_ORDER", "fedcba9876543210");
        assertThat(sentChanges().getLast()).contains("/acknowledgement", "counted by hand");
    }

    @Test
    void the_rules_of_the_audit_are_in_the_readers_language() {
        merchant.read("/api/audit?onlyChanges=true");
        open("/console/audit");

        button("한국어").click();

        assertThat(page.getByText("끝난 주문이 재고를 잡고 있지 않습니다 (유예 10초)")).isVisible();
        assertThat(page.getByText("결제 완료된 주문마다 매입된 결제가 있습니다")).isVisible();
    }

    private String validForAMonth() {
        return "validUntil=" + timeInput(atHour(30, 23));
    }

    private static Stream<String> valuesOf(JsonNode wine, String... pointers) {
        return Stream.of(pointers).map(pointer -> wine.at(pointer).asString());
    }

    /// @param fields the fields, each as `name=value`
    private static void fill(Locator form, String... fields) {
        for (var field : fields) {
            input(form, field).fill(field.substring(field.indexOf('=') + 1));
        }
    }

    private static Locator input(Locator form, String field) {
        return form.locator("[name='%s']".formatted(field.substring(0, field.indexOf('='))));
    }

    private static void assertEmptied(Locator form, String words, String... fields) {
        fill(form, fields);

        form.getByRole(AriaRole.BUTTON).last().click();

        assertThat(form).isHidden();
        assertThat(form.page().locator("main .notice.success")).containsText(words);
        for (var field : fields) {
            assertThat(input(form, field)).isEmpty();
        }
    }

    private void delete() {
        action(page, "Delete").click();
        page.locator("dialog[open] button.danger").click();
    }

    /// Changes what the page reads from its document.
    private static void sellFromFrance(Route route) {
        var document = route.fetch();
        route.fulfill(
                new Route.FulfillOptions()
                        .setResponse(document)
                        .setBody(
                                document.text()
                                        .replace(
                                                "KRW&quot;,&quot;currencyDigits&quot;:0",
                                                "EUR&quot;,&quot;currencyDigits&quot;:2")
                                        .replace(
                                                "&quot;country&quot;:&quot;KR&quot;",
                                                "&quot;country&quot;:&quot;FR&quot;")));
    }
}
