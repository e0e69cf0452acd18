package com.winemall.shop.journeys;

import static com.winemall.shop.Wine.PRICE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("Invoicing")
class InvoicingIT extends Journey {

    @Test
    @Tag("slow")
    void a_customer_gets_an_invoice_a_credit_note_and_both_again_for_a_new_address() {
        merchant.issueInvoices();
        var wine = merchant.addWine(3);
        var order = shop.newShopper("Jane Roe", "en").buy(wine, 3);
        order.awaitInvoices(1);

        var refund = Map.of("lines", List.of(wine.line(1)), "reason", "Broken", "restock", false);
        merchant.post(order.path() + "/refunds", refund);
        order.awaitInvoices(2);
        var bistro = Map.of("name", "Jane", "company", "Bistro", "line1", "Seoul", "country", "KR");
        order.customer().login().put(order.path() + "/billing-address", bistro).expect(200);

        var documents = order.awaitInvoices(4);
        assertThat(documents.findValuesAsString("kind"))
                .containsExactly("INVOICE", "CREDIT_NOTE", "CREDIT_NOTE", "INVOICE");
        assertThat(documents.findValues("total"))
                .map(it -> it.asLong())
                .containsExactly(3 * PRICE, PRICE, 2 * PRICE, 2 * PRICE);
        assertThat(documents.findValuesAsString("buyer"))
                .containsExactly("Jane Roe", "Jane Roe", "Jane Roe", "Bistro");
        assertThat(merchant.read("/api/invoices").findValuesAsString("number"))
                .containsAll(documents.findValuesAsString("number"));
    }

    @Test
    void a_purchase_causes_one_email_which_has_the_invoice() {
        merchant.issueInvoices();
        var wine = merchant.addWine(2);
        // The first invoice may be late: it loads the renderer, and waits for earlier load to end.
        shop.newShopper().buy(wine, 1).awaitInvoices(1);
        var jane = shop.newShopper("Jane Roe", "en");

        var number = jane.buy(wine, 1).awaitInvoices(1).findValuesAsString("number").getFirst();

        jane.awaitEmails("ORDER_PAID");
        assertThat(jane.emails()).containsExactly("ORDER_PAID");
        assertThat(shop.mailbox().to(jane.login().email()).getFirst().text())
                .contains("Your invoice " + number + " is attached");
    }
}
