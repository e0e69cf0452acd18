package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What customers see of invoices.
@Tag("slow")
class InvoicePagesIT extends ShoppingTest {

    private static final String OTHER_ADDRESS = "Use a different billing address";

    @Test
    void a_company_gives_its_address_in_the_checkout_and_downloads_its_invoice()
            throws IOException {
        merchant.issueInvoices();
        var customer = logIn();
        open(addWine(7));
        checkOut();
        page.getByLabel(OTHER_ADDRESS).check();
        page.getByLabel("Company (optional)").fill("Bistro du Port");
        page.locator("select[name=country]").selectOption("FR");
        page.getByLabel("VAT number").fill("FR 123");
        page.getByLabel("Street and number").fill("1 rue du Port");
        assertThat(page.getByText("This is not a valid VAT number")).isVisible();

        orderAndPay("250,000 won");
        assertThat(page.getByLabel("Town")).isFocused();
        page.getByLabel("Town").fill("Lyon");
        orderAndPay("250,000 won");
        assertThat(page.getByLabel("VAT number")).isFocused();
        page.getByLabel("VAT number").fill("FR 40 303 265 045");
        orderAndPay("250,000 won");
        assertThat(heading("Test payment")).isVisible();
        button("Pay").click();

        // Until then, the address has the provider's parameters after the order's id.
        assertThat(heading("Thank you! Your order is confirmed")).isVisible();
        var number = shownOrder(customer).awaitInvoices(1).at("/0/number").asString();
        page.getByText("Invoices and billing address").click();
        assertThat(page.getByText("Billing address: Bistro du Port"))
                .containsText("France, FR40303265045");
        var file = page.waitForDownload(() -> button("Invoice " + number).click());
        assertThat(file.suggestedFilename()).isEqualTo(number + ".pdf");
        assertThat(Files.readString(file.path(), StandardCharsets.ISO_8859_1)).startsWith("%PDF-");
    }

    @Test
    void a_customer_corrects_the_address_of_an_invoice_on_the_orders_page() {
        merchant.issueInvoices();
        var home = deliveryTo("Kim Seoyeon", "010-1234-5678", "1 Home-ro");
        var order = unpaidOrder(logIn(), Map.of("fulfilment", home)).pay();
        order.awaitInvoices(1);
        open(order);

        page.getByText("Invoices and billing address").click();
        page.getByText("Add billing address").click();
        assertThat(page.getByLabel("Billing name")).hasValue("Kim Seoyeon");
        page.getByLabel("Company (optional)").fill("Seoul Bistro");
        button("Save billing address").click();

        var documents = order.awaitInvoices(3);
        assertThat(documents.at("/2/buyer").asString()).isEqualTo("Seoul Bistro");
        assertThat(button("Credit note " + documents.at("/1/number").asString())).isVisible();
        assertThat(
                        Accessibility.violations(
                                page, address, List.of(pageOf(order)), "ko", ColorScheme.LIGHT))
                .isEmpty();
    }

    @Test
    void the_checkout_of_a_shop_without_invoices_asks_for_no_billing_address() {
        logIn();
        open(addWine(7));
        checkOut();

        assertThat(button("Order and pay 250,000 won")).isVisible();
        assertThat(page.getByLabel(OTHER_ADDRESS)).hasCount(0);
    }
}
