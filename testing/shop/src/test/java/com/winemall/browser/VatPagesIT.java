package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.winemall.shop.Shop;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/// Wine for a zone with a rate of VAT of its own, and for an export. No other test sends wine to
/// these countries.
@Tag("slow")
class VatPagesIT extends ConsoleTest {

    @BeforeEach
    void add_zones() {
        var zones =
                List.of(
                        zone("KR", Map.of("kind", "SHOP_RATE")),
                        zone("DK", Map.of("kind", "OWN_RATE", "percent", 25)),
                        zone("NO", Map.of("kind", "EXPORT")));
        merchant.changeSettings(
                "delivery", it -> it.set("zones", JsonMapper.shared().valueToTree(zones)));
    }

    @Test
    void the_report_has_the_vat_and_the_litres_of_each_country_that_an_order_went_to() {
        var magnums =
                merchant.addWine(4, Map.of("price", 100_000, "bottleMl", 1_500, "packSize", 3));
        var customer = shop.newShopper();
        ship(buy(customer, magnums, 2, to("DK")));
        var redirected = buy(customer, magnums, 1, to("DK"));
        merchant.login()
                .put(redirected.path() + "/address", Map.of("address", addressIn("NO")))
                .expect(200);

        openAs("SUPPORT", "/console/vat");

        assertThat(cells("By country and rate", "Denmark"))
                .hasText(new String[] {"25%", "160,000", "40,000", "200,000"});
        assertThat(cells("By country and rate", "Norway"))
                .hasText(new String[] {"Export", "100,000", "0", "100,000"});
        assertThat(cells("Litres shipped by country", "Denmark"))
                .hasText(new String[] {"6", "9", "0"});
        assertThat(page.waitForDownload(button("Export to Excel")::click).suggestedFilename())
                .startsWith("vat-");
        button("Last quarter").click();
        assertThat(page.getByLabel("Start date"))
                .hasValue(Pattern.compile("\\d{4}-(01|04|07|10)-01"));
        assertThat(page.getByText("or declare excise duty")).isVisible();
        assertThat(cells("By country and rate", "Denmark")).hasCount(0);
        shop.assertAuditHolds();
    }

    @Test
    void a_customer_reads_the_rate_of_the_destination_or_that_duties_may_be_due() {
        var wine = merchant.addWine(2, Map.of("price", 100_000));
        var customer = shop.newShopper("Kim", "en");
        var order = customer.order(wine, 1, Map.of("fulfilment", to("DK"))).awaitStatus("NOTPAYED");
        logIn(customer.login());

        open("/orders/" + order.id());
        assertThat(page.locator(".sum")).containsText("VAT included (25%)20,000");
        customer.login().put(order.path() + "/fulfilment", to("NO")).expect(200);
        page.reload();

        assertThat(page.getByText("Export prices exclude VAT")).isVisible();
        assertThat(page.locator(".sum")).not().containsText("VAT");
        var place = Map.of("country", "NO", "postalCode", "1010", "orderId", order.id());
        assertThat(customer.login().post("/api/addresses/quotes", place).body().has("export"))
                .isTrue();
        order.pay().cancel();
        Shop.eventually()
                .untilAsserted(() ->
                        assertThat(shop.mailbox().to(customer.login().email()))
                                .anyMatch(email -> email.text().contains("Export without VAT")));
    }

    /// A saved rate cannot be unset again, so the request does not reach the shared shop.
    @Test
    void the_merchant_gives_a_new_rate_its_start_date() {
        var settings = merchant.read("/api/settings");
        stubResponse("/api/settings/vat", () -> settings);
        openAsAdministrator("/console/settings/orders");
        var form = page.locator("form:has([name=changes])");

        form.getByLabel("VAT rate").fill("19");
        form.getByText("Add rate change").click();
        form.getByLabel("Start date").fill("2099-01-01");
        form.getByLabel("New rate").fill("21");

        assertThat(send(form.locator("button:text-is('Save')")).request().postData())
                .contains(
                        "{\"changes\":[{\"from\":\"2099-01-01\",\"percent\":21}],\"percent\":19}");
    }

    private Locator cells(String table, String country) {
        return page.locator(
                "[role=group][aria-label='%s'] tr:has-text('%s') td".formatted(table, country));
    }

    private static Map<String, ?> zone(String country, Map<String, ?> vat) {
        return Map.of(
                "name", country,
                "countries", List.of(country),
                "postalCodes", List.of(),
                "prices", List.of(Map.of("cost", 0)),
                "vat", vat);
    }

    private static Map<String, ?> to(String country) {
        return Map.of("type", "DELIVERY", "address", addressIn(country));
    }

    private static Map<String, ?> addressIn(String country) {
        return Map.of(
                "recipient", "Kim",
                "phone", "010-1234-5678",
                "postalCode", "1010",
                "line1", "1 Strand",
                "town", "Harbour",
                "country", country);
    }
}
