package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.winemall.local.client.MailboxClient;
import com.winemall.shop.Merchant;
import com.winemall.shop.Order;
import com.winemall.shop.Shop;
import com.winemall.shop.Shopper;
import com.winemall.shop.Wine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A return from the customer's request to its refund. A mixed case costs 75,000 won instead of
/// 83,000, and delivery costs 6,900 won below 150,000.
@Tag("slow")
class ReturnPagesIT extends ConsoleTest {

    private static final Path SCREENSHOTS = Path.of("target", "screenshots");

    private final String trio = unique("Trio");
    private Shopper customer;
    private Wine riesling;
    private Wine rioja;
    private Wine chablis;
    private String caseId;

    @BeforeEach
    void offer_a_mixed_case() {
        merchant.changeSettings("delivery", it -> it.put("cost", 6_900).put("freeFrom", 150_000));
        customer = newCustomer("Jeanne");
        riesling = merchant.addWine(9, Map.of("name", "Riesling", "price", 25_000));
        rioja = merchant.addWine(9, Map.of("name", "Rioja", "price", 28_000));
        chablis = merchant.addWine(9, Map.of("name", "Chablis", "price", 30_000));
        var parts = List.of(riesling.line(1), rioja.line(1), chablis.line(1));
        var mixed = Map.of("name", Map.of("en", trio), "price", 75_000, "parts", parts);
        caseId = merchant.post("/api/mixed-cases", mixed).get("id").asString();
        var archived = Merchant.with(mixed, Map.of("archived", true));
        merchant.afterTest(
                () -> merchant.login().put("/api/mixed-cases/" + caseId, archived).expect(200));
    }

    @Test
    void a_case_and_two_bottles_come_back_with_one_refund_one_credit_note_and_one_email()
            throws IOException {
        merchant.issueInvoices();
        var barolo = merchant.addWine(2, Map.of("name", "Barolo", "price", 40_500));
        var order = shippedCase(riesling.line(1), rioja.line(1), chablis.line(1), barolo.line(2));
        order.awaitInvoices(1);
        openAsCustomer(order);

        button("Return all items").click();
        assertThat(dialog()).containsText("1 × " + trio);
        assertThat(dialog()).containsText("we will refund 156,000 won");
        saveScreenshot("return-request");
        confirm();
        assertThat(returnNotice()).containsText("You are returning:1 × " + trio);
        saveScreenshot("return-requested");

        openAs("SUPPORT", "/console/withdrawals");
        var row = row(numberOf(order));
        assertThat(row).hasCount(1);
        saveScreenshot("return-list");
        button(row, "Mark as received").click();
        dialog().getByLabel("Restock bottles").check();
        assertThat(dialog()).containsText("The customer gets 156,000 won");
        saveScreenshot("return-receipt");
        confirm();

        var creditNote = order.awaitInvoices(2).get(1);
        var email = awaitRefundEmail("return-email");
        assertThat(merchant.read(order.path() + "/refunds").valueStream())
                .map(it -> it.get("amount").asLong())
                .containsExactly(156_000L);
        assertThat(creditNote.get("total").asLong()).isEqualTo(156_000);
        assertThat(email.text())
                .contains("156,000", "1 × " + trio)
                .doesNotContain("cost more", "delivery");
        assertThat(email.attachments())
                .extracting(MailboxClient.Attachment::fileName)
                .containsExactly(creditNote.get("number").asString() + ".pdf");
        assertThat(shop.mailbox().to(customer.login().email()))
                .noneMatch(it -> it.subject().contains("Credit note"));

        openAsCustomer(order);
        page.getByText("Invoices and billing address").click();
        page.waitForDownload(
                        () -> button("Credit note " + creditNote.get("number").asString()).click())
                .saveAs(SCREENSHOTS.resolve("return-credit-note.pdf"));
    }

    @Test
    void the_case_is_returned_under_its_name_beside_five_singles_and_arrives_in_part()
            throws IOException {
        var order = shippedCase(riesling.line(6), rioja.line(1), chablis.line(1));
        openAsCustomer(order);

        button("Return items").click();
        dialog().getByLabel("Return only some bottles of this case").check();
        dialog().getByLabel("Rioja").fill("1");
        assertThat(dialog()).containsText("“%s”, which saves you 8,000 won".formatted(trio));
        saveScreenshot("return-from-case");
        dialog().getByLabel("Return only some bottles of this case").uncheck();
        dialog().getByLabel(trio).fill("1");
        dialog().getByLabel("(up to 5)").fill("5");
        assertThat(dialog()).containsText("we will refund 200,000 won");
        confirm();
        assertThat(returnNotice()).containsText("1 × " + trio);
        assertThat(returnNotice()).containsText("5 × Domaine Exemple Riesling");
        assertThat(returnNotice()).not().containsText("6 ×");

        openAs("CELLAR", "/console/orders/" + order.id());
        button("Mark as received").click();
        dialog().getByLabel("Restock bottles").check();
        dialog().getByLabel("Only a part has arrived").check();
        dialog().locator("fieldset:has(legend:has-text('Chablis')) input").fill("0");
        assertThat(dialog()).containsText("you give up 9,792 won");
        dialog().getByLabel("The rest is not coming").check();
        assertThat(dialog()).containsText("The customer gets 163,100 won");
        dialog().getByLabel("The rest is not coming").uncheck();
        assertThat(dialog()).containsText("The customer gets 172,892 won");
        saveScreenshot("return-receipt-in-part");
        confirm();

        assertThat(awaitRefundEmail("return-email-in-part").text())
                .contains("172,892", "Still to be returned")
                .doesNotContain("cost more");
        button("Decline").click();
        dialog().getByLabel("Reason").fill("The bottle has not arrived.");
        confirm();
        assertThat(page.getByText("9,792 won in discounts and delivery given up")).isVisible();
        saveScreenshot("return-closed");
    }

    private Order shippedCase(Object... lines) {
        var cases = List.of(Map.of("caseId", caseId, "quantity", 1));
        var more = Map.of("lines", List.of(lines), "cases", cases, "fulfilment", DELIVERY);
        return ship(customer.order(riesling, 1, more).awaitStatus("NOTPAYED").pay());
    }

    private void openAsCustomer(Order order) {
        logIn(customer.login());
        open("/orders/" + order.id());
    }

    private Locator returnNotice() {
        return page.locator("aside div.notice");
    }

    private MailboxClient.Email awaitRefundEmail(String fileName) throws IOException {
        var emails =
                Shop.eventually()
                        .until(
                                () ->
                                        shop.mailbox().to(customer.login().email()).stream()
                                                .filter(it -> it.subject().contains("refund"))
                                                .toList(),
                                it -> !it.isEmpty());
        assertThat(emails).hasSize(1);
        Files.writeString(SCREENSHOTS.resolve(fileName + ".txt"), emails.getFirst().text());
        return emails.getFirst();
    }
}
