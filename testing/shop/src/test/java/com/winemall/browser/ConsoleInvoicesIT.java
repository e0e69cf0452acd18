package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What staff do with invoices.
@Tag("slow")
class ConsoleInvoicesIT extends ConsoleTest {

    @Test
    void the_merchant_turns_invoices_on() {
        // This restores the settings after the test.
        merchant.changeAccess("invoices", it -> it.put("retentionYears", 10));
        openAsAdministrator("/console/settings/invoices");
        assertThat(page.getByText("Ask your accountant before you turn invoices on")).isVisible();

        field("Issue invoices and credit notes").check();
        field("Invoice number prefix").fill("web/");
        button("Save").click();
        assertThat(page.getByText("Use only capital letters")).isVisible();
        field("Invoice number prefix").fill("WEB-");
        field("Footer text (English)").fill("Thank you.");

        assertThat(send(button("Save")).status()).isEqualTo(200);
        var saved = merchant.read("/api/settings").at("/settings/invoices");
        assertThat(saved.get("enabled").asBoolean()).isTrue();
        assertThat(saved.at("/closingText/en").asString()).isEqualTo("Thank you.");
    }

    @Test
    void support_corrects_an_address_and_downloads_the_month() throws IOException {
        merchant.issueInvoices();
        var order = buy(newCustomer("Lee Jun"), merchant.addWine(1), 1, DELIVERY);
        order.awaitInvoices(1);
        openAs("SUPPORT", "/console/orders/" + order.id());

        var form = Console.openAction(page, "Edit billing address");
        assertThat(form.getByLabel("Billing name")).hasValue("Lee Jun");
        form.getByLabel("Company (optional)").fill("Seoul Bistro");
        button(form, "Save billing address").click();

        var newest = order.awaitInvoices(3).get(2);
        var number = newest.get("number").asString();
        assertThat(row("Invoice " + number)).containsText("Seoul Bistro");

        open("/console/invoices");
        assertThat(row("Invoice " + number)).containsText(numberOf(order));
        field("Month").fill(newest.get("date").asString().substring(0, 7));
        var file = page.waitForDownload(() -> button("Download ZIP").click());
        try (var zip = new ZipFile(file.path().toFile())) {
            assertThat(zip.stream().map(it -> it.getName())).contains("list.csv", number + ".pdf");
        }
    }

    @Test
    void today_leads_to_the_documents_that_have_failed_or_may_be_lost() {
        var now = shop.now().toString();
        var failure =
                Map.of(
                        "orderId",
                        "0199a0b0-0000-7000-8000-00007f50d1a6",
                        "attempts",
                        3,
                        "error",
                        "user-service did not respond",
                        "nextAttemptAt",
                        now);
        stubResponse(
                "/api/invoices/status",
                () ->
                        Map.of(
                                "enabled", true,
                                "failing", 1,
                                "failures", List.of(failure),
                                "withMissingLetters", List.of(),
                                "dataLoss",
                                        Map.of(
                                                "from",
                                                now,
                                                "until",
                                                now,
                                                "lastNumber",
                                                "2027-000041")));
        openAs("SUPPORT", "/console");

        assertThat(link("Invoices may be missing after a data loss")).isVisible();
        link("1 order is missing an invoice or a credit note").click();

        assertThat(row("7F50 D1A6")).containsText("user-service did not respond");
        assertThat(page.getByText("on record before the loss is 2027-000041")).isVisible();
    }
}
