package com.winemall.pages;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.winemall.pages.Console.action;
import static com.winemall.pages.Console.openAction;
import static com.winemall.pages.Console.tab;
import static com.winemall.pages.StorefrontIT.button;
import static com.winemall.pages.StorefrontIT.heading;
import static com.winemall.pages.StorefrontIT.link;
import static com.winemall.pages.StorefrontIT.logIn;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.web.server.LocalServerPort;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;

/// What the console's forms say before and after they are sent.
@FakeShopTest
@ExtendWith(Chromium.class)
@Tag("slow")
class ConsoleFormsIT {

    private final FakeShop shop;
    private final String address;
    private final List<String> addedWines = new ArrayList<>();

    ConsoleFormsIT(FakeShop shop, @LocalServerPort int port) {
        this.shop = shop;
        this.address = "http://localhost:" + port;
    }

    @BeforeEach
    void open_the_console(Page page) {
        shop.open();
        shop.role = "ADMIN";
        logIn(page, address);
    }

    @AfterEach
    void remove_the_added_wines() {
        addedWines.forEach(shop.wines::remove);
    }

    @AfterEach
    void no_page_asked_for_more_than_its_reader_may_do() {
        assertThat(shop.refused).isEmpty();
    }

    @Test
    void the_report_of_sales_takes_a_period_and_leads_to_what_a_release_earned(Page page) {
        shop.role = "SUPPORT";
        logIn(page, address);
        page.navigate(address + "/console/sales");
        var wines = page.getByLabel("By wine").locator("tbody tr");
        assertThat(wines).hasCount(10);
        assertThat(page.getByText("Former customer")).isVisible();

        button(page, "Show 2 more").click();
        assertThat(wines).hasCount(12);
        page.getByLabel("First day").fill("2026-03-01");
        page.getByLabel("Last day").fill("2026-03-30");
        var asked =
                page.waitForRequest(
                        "**/api/reports/**", () -> page.locator(".period .primary").click());
        link(page, "Spring").click();

        assertThat(asked.url()).endsWith("from=2026-03-01&until=2026-03-30");
        assertThat(page.locator("h1")).hasText("What “Spring” earned");
    }

    @Test
    void a_new_wine_is_shown_as_in_the_shop_while_it_is_typed(Page page) {
        page.navigate(address + "/console/stock");
        link(page, "Add a wine").click();
        assertThat(tab(page, "Stock")).hasAttribute("aria-current", "true");
        var card = page.locator(".product-card");
        var blank = card.locator("img").getAttribute("src");
        assertThat(page.getByLabel("LWIN")).isHidden();
        assertThat(page.locator("datalist option")).hasCount(3);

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
        button(page, "Add wine").click();
        assertThat(page).hasURL(address + "/console/stock/" + FakeCatalogue.ADDED);
        assertThat(page.locator("main .notice"))
                .hasText("“Weingut Test Kabinett 2022” is in the shop.");
        assertThat(shop.catalogue.received.getFirst())
                .containsAllEntriesOf(
                        Map.of(
                                "grapes",
                                List.of("Riesling"),
                                "vintage",
                                2022,
                                "bottleMl",
                                750,
                                "initialStock",
                                12));
    }

    @Test
    void the_next_vintage_is_a_copy_with_its_own_stock_that_need_not_be_on_sale(Page page) {
        page.navigate(address + "/console/stock/" + FakeShop.ALMAVIVA);

        link(page, "Next vintage").click();
        page.getByLabel("Bottles on hand").fill("6");
        page.getByLabel("Publish it at once").uncheck();
        button(page, "Add wine").click();

        assertThat(page.locator("main .notice")).containsText("is not on sale yet");
        assertThat(shop.catalogue.received.getFirst())
                .containsAllEntriesOf(
                        Map.of(
                                "producer",
                                "Viña Almaviva",
                                "nameKo",
                                "알마비바",
                                "vintage",
                                2021,
                                "initialStock",
                                6,
                                "status",
                                "DRAFT"));
    }

    @Test
    void all_drafts_are_selected_and_published_together(Page page) {
        for (int i = 0; i < 120; i++) {
            var draft = new HashMap<>(shop.wines.get(FakeShop.ALMAVIVA));
            var id = new UUID(1, i).toString();
            draft.putAll(Map.of("id", id, "status", "DRAFT", "forSale", false));
            shop.wines.put(id, draft);
            addedWines.add(id);
        }
        shop.wines.get(FakeShop.ALMAVIVA).put("status", "ARCHIVED");
        page.navigate(address + "/console/stock?status=DRAFT");

        button(page, "Select all on this page").click();
        button(page, "Select all 120").click();
        assertThat(page.locator(".selection")).containsText("120 wines selected");
        page.getByLabel("Choose a change").selectOption("publish");
        button(page, "Apply").click();

        assertThat(page.locator("main .notice.success")).hasText("120 wines were changed.");
        assertThat(page.locator(".selectable")).hasCount(0);
        assertThat(shop.wines.values())
                .extracting(wine -> wine.get("status"))
                .containsOnlyOnce("ARCHIVED")
                .doesNotContain("DRAFT");
    }

    @Test
    void a_wine_gets_a_note_foods_and_scores_that_its_page_shows(Page page) {
        page.navigate(address + "/console/new-wine?copy=" + FakeShop.ALMAVIVA);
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
        button(page, "Add wine").click();
        link(page, "What customers see").click();

        assertThat(page.locator(".facts")).containsText("Cassis.");
        assertThat(page.locator(".facts dd p"))
                .hasText(new String[] {"95/100 James Suckling", "17.5/20 Jancis Robinson"});
        assertThat(shop.catalogue.received.getFirst())
                .containsEntry("pairings", List.of("Steak", "Lamb"));
    }

    @Test
    void a_name_that_is_not_translated_gets_the_merchants_translation(Page page) {
        page.navigate(address + "/console/translations");

        button(page, "Translate").click();
        assertThat(page.getByLabel("In Hangul")).isFocused();
        page.getByLabel("In Hangul").fill("빌 호수");
        button(page, "Save").click();

        assertThat(page.getByText("of your wines are translated")).isVisible();
        link(page, "Your translations").click();
        assertThat(page.locator("tbody tr")).containsText("Bielersee빌 호수Regions");
    }

    @Test
    void a_sale_at_the_counter_first_shows_the_paid_order_that_it_leaves_short(Page page) {
        page.navigate(address + "/console/counter");
        button(page, "Record a sale at the counter").click();
        page.locator("#productId").selectOption(FakeShop.ALMAVIVA);
        page.getByLabel("Quantity sold").fill("2");

        button(page, "Show what changes").click();
        assertThat(page.getByText("1 from a paid order")).isVisible();
        assertThat(shop.till.recorded).isEmpty();
        button(page, "Record the sale").click();

        assertThat(page.getByText("Paid orders lack 1 of this wine.")).isVisible();
        assertThat(shop.till.recorded).singleElement().asString().contains("\"quantity\":-2");
        page.navigate(address + "/console");
        assertThat(link(page, "Paid orders lack bottles of 1 wine")).isVisible();
    }

    @Test
    void a_count_is_recorded_with_its_time_after_a_preview(Page page) {
        page.navigate(address + "/console/till-file");
        page.locator("input[type=file]")
                .setInputFiles(
                        new FilePayload(
                                "count.csv", "text/csv", "A-1,2".getBytes(StandardCharsets.UTF_8)));
        page.getByLabel("A count of all").check();
        page.getByLabel("Counted at").fill("2025-03-01T10:00");

        button(page, "Show what changes").click();
        assertThat(page.getByText("Customers lose bottles of 1 wine.")).isVisible();
        assertThat(page.getByText("No wine has this number.")).isVisible();
        assertThat(shop.till.recorded).isEmpty();
        button(page, "Update the stock").click();

        assertThat(page.getByText("The stock is updated.")).isVisible();
        assertThat(shop.till.recorded)
                .singleElement()
                .asString()
                .contains("kind=COUNT", "at=2025-03-01T01:00", "A-1,2");
    }

    @Test
    void a_wrong_field_that_is_folded_away_is_unfolded(Page page) {
        page.navigate(address + "/console/new-wine");
        var more = page.getByText("More: size");
        more.click();
        page.getByLabel("Bottle, in ml").clear();
        more.click();

        button(page, "Add wine").click();

        assertThat(page.getByLabel("Bottle, in ml")).isVisible();
        assertThat(shop.catalogue.received).isEmpty();
    }

    @Test
    void a_wine_that_was_ordered_is_not_deleted(Page page) {
        page.navigate(address + "/console/stock/" + FakeShop.ALMAVIVA);

        delete(page);

        assertThat(page.getByRole(AriaRole.ALERT)).containsText("Archive it instead");
    }

    @Test
    void a_deleted_release_is_gone_from_the_list_which_says_so_once(Page page) {
        var name = FakeShop.text(shop.releases.events.get("before"), "name");
        page.navigate(address + "/console/events");
        link(page, name).click();

        delete(page);

        assertThat(page.locator("main .notice")).hasText("“" + name + "” was deleted.");
        // The gateway keeps the list for a second, so the row may be there, struck through.
        assertThat(page.locator("tbody tr:not(.over)")).hasCount(3);
        page.locator("tbody a[href$=closed]").click();
        delete(page);
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("Customers have ordered or queued");
        page.goBack();
        assertThat(heading(page, "Releases").first()).isVisible();
        assertThat(page.locator("main .notice")).isHidden();
    }

    /// All forms that would count again. The others lead to another page, are gone, or show what is
    /// stored.
    @Test
    void a_form_that_was_sent_is_empty_and_says_what_it_did(Page page) {
        shop.releases.events.get("before").put("productId", FakeShop.ALMAVIVA);

        page.navigate(address + "/console/stock/" + FakeShop.ALMAVIVA);
        assertEmptied(
                openAction(page, "Receive bottles"),
                "The bottles are in stock.",
                "quantity=6",
                "reference=a");
        assertEmptied(
                openAction(page, "Correct the stock"), "Saved.", "quantity=-2", "reason=broken");
        page.navigate(address + "/console/events/before");
        assertEmptied(
                openAction(page, "A delivery for this sale"),
                "The bottles are in stock.",
                "received=6",
                "reference=b");
        page.navigate(address + "/console/events/open");
        assertEmptied(
                openAction(page, "Write off broken bottles"),
                "The bottles have been written off.",
                "broken=2",
                "reason=dropped");
        page.navigate(address + "/console/allocations/" + FakeAllocations.ID);
        assertEmptied(
                openAction(page, "Assign bottles manually"),
                "The order has been placed.",
                "email=lee@example.com",
                "quantity=1");
        page.navigate(address + "/console/orders/PREPARING");
        var refund = openAction(page, "Refund");
        button(page, "All bottles").click();
        refund.getByLabel("Put the bottles back on sale").check();
        assertEmptied(refund, "under way", "reason=broken", "message=Sorry");
        page.navigate(address + "/console/staff");
        var invitation = openAction(page, "Invite, or change a role");
        invitation.getByRole(AriaRole.RADIO).first().check();
        assertEmptied(invitation, "Done.", "email=jiwoo@example.com");
        page.navigate(address + "/console/coupons");
        var campaign = openAction(page, "New campaign");
        assertEmptied(
                campaign,
                "Saved.",
                "name=May",
                "value=10",
                "quantity=5",
                "validUntil=2099-12-31T23:59");
        assertThat(campaign.getByLabel("Amount")).isChecked();

        button(page, "Issue more").first().click();
        fill(page.locator("dialog[open]"), "quantity=100");
        page.locator("dialog[open] .danger").click();
        assertThat(page.getByText("12 / 600")).isVisible();
        button(page, "Issue more").first().click();
        assertThat(page.locator("dialog[open] [name=quantity]")).isEmpty();
    }

    @Test
    void a_shop_in_euros_takes_amounts_as_people_write_them(Page page) {
        page.route(address + "/console/**", PickupPagesIT::sellFromFrance);
        page.navigate(address + "/console/new-wine");
        page.getByLabel("Price (EUR)").fill("19.99");
        assertThat(page.locator(".product-card")).containsText("€19.99");

        page.navigate(address + "/console/coupons");
        var campaign = openAction(page, "New campaign");
        var until = "validUntil=2099-12-31T23:59";
        campaign.getByText("Percent").click();
        assertEmptied(campaign, "Saved.", "name=May", "value=10", "quantity=5", until);
        action(page, "New campaign").click();
        campaign.getByLabel("How much (EUR)").fill("4.35");
        campaign.getByLabel("Minimum order (EUR)").fill("50");
        assertEmptied(campaign, "Saved.", "name=June", "quantity=5", until);

        page.navigate(address + "/console/orders/PREPARING");
        openAction(page, "Refund").getByLabel("A different amount (EUR)").fill("12.5");
        assertThat(page.getByText("The customer gets €12.50")).isVisible();

        assertThat(shop.console.actions).hasSize(2);
        assertThat(shop.console.actions.getFirst()).contains("value=10}");
        assertThat(shop.console.actions.getLast()).contains("value=435", "minimumSubtotal=5000");
    }

    @Test
    void a_form_that_is_gone_after_it_was_sent_leaves_a_word(Page page) {
        shop.orders.get("PREPARING").put("fulfilment", Map.of("type", "PICKUP", "storeId", "s1"));
        page.navigate(address + "/console/orders/PREPARING");

        openAction(page, "Ready for pick-up").getByRole(AriaRole.BUTTON).click();

        assertThat(heading(page, "ready for pick-up")).isVisible();
        assertThat(page.getByText("Saved.")).isVisible();
    }

    @Test
    void staff_have_to_choose_whether_refunded_bottles_are_sold_again(Page page) {
        page.navigate(address + "/console/orders/PREPARING");
        var refund = openAction(page, "Refund");

        refund.getByLabel("Bottles of Viña Almaviva 2020").fill("1");
        assertThat(refund.locator("[name=restock]:invalid")).hasCount(2);
        refund.getByLabel("Do not sell them").check();

        assertEmptied(refund, "under way", "reason=broken");
        assertThat(shop.console.actions.getFirst()).contains("restock=false");
    }

    @Test
    void pausing_a_healthy_order_is_behind_a_button(Page page) {
        var saga = shop.console.list("/api/sagas").getFirst();
        saga.keySet().removeAll(List.of("stuckReason", "pendingCommand"));
        saga.put("state", "ORDER_COMPLETED");
        page.navigate(address + "/console/orders/" + FakeShop.UNPAID);
        var opener = action(page, "If the order is stuck");

        assertThat(opener).isVisible();
        assertThat(button(page, "Pause order")).isHidden();
        opener.click();
        assertThat(button(page, "Pause order")).isVisible();
    }

    @Test
    void a_downloaded_csv_file_keeps_its_byte_order_mark(Page page) throws IOException {
        page.navigate(address + "/console/wine-import");

        var file = page.waitForDownload(() -> button(page, "Download all wines").click());

        assertThat(Files.readAllBytes(file.path()))
                .startsWith(0xEF, 0xBB, 0xBF)
                .isEqualTo(FakeCatalogue.FILE);
    }

    @Test
    void each_role_says_what_it_may_do_where_it_is_given(Page page) {
        page.navigate(address + "/console/staff");

        var roles = openAction(page, "Invite, or change a role").locator(".option");

        assertThat(roles)
                .containsText(
                        new String[] {
                            "Cellar Packs, ships",
                            "Support Answers customers",
                            "Administrator Can do everything"
                        });
        assertThat(roles.first()).containsText("Returns, Counter, Stock, Till file.");
    }

    @Test
    void a_finding_is_repaired_as_its_preview_shows_or_acknowledged_with_a_reason(Page page) {
        page.navigate(address + "/console/audit");
        var dialog = page.locator("dialog[open]");

        button(page, "Repair").click();
        assertThat(dialog).containsText("its customer is told. 450,000 won");
        dialog.getByText("End the order, and return its money").click();
        assertThat(dialog).not().containsText("450,000");
        dialog.locator("button.danger").click();
        button(page, "Acknowledge").click();
        dialog.getByLabel("Reason").fill("counted by hand");
        dialog.locator("button.danger").click();

        assertThat(dialog).hasCount(0);
        assertThat(shop.console.actions).hasSize(2);
        assertThat(shop.console.actions.getFirst())
                .contains("/repairs", "END_ORDER", "fedcba9876543210");
        assertThat(shop.console.actions.getLast()).contains("/acknowledgement", "counted by hand");
    }

    @Test
    void the_rules_of_the_audit_are_in_the_readers_language(Page page) {
        page.navigate(address + "/console/audit");

        button(page, "한국어").click();

        assertThat(page.getByText("끝난 주문이 재고를 잡고 있지 않습니다 (유예 10초)")).isVisible();
        assertThat(page.getByText("매입된 결제마다 주문이 있습니다")).isVisible();
    }

    /// @param fields each `name=value`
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

    private static void delete(Page page) {
        button(page, "Delete").click();
        page.locator("dialog[open] button.danger").click();
    }
}
