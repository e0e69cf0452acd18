package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import com.winemall.local.client.MailboxClient;
import com.winemall.shop.Shop;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Prescribed notices and food information, from the console to the customer.
@Tag("slow")
class ConsumerLawPagesIT extends ConsoleTest {

    @Test
    void a_french_shop_is_asked_for_its_artwork_and_customers_get_it() throws IOException {
        moveToFrance();
        restoreNoticesAfterTest();
        var wine = merchant.addWine(1);
        openAsAdministrator("/console/opening");
        assertThat(noticesStep())
                .containsText("EU legal guarantee notice, Banner on sales to minors");

        link("Add notices").click();
        upload("EU legal guarantee notice", 420, 594);
        upload("Banner on sales to minors", 1000, 90);
        assertThat(send(button(noticesForm(), "Save")).ok()).isTrue();
        open("/console/opening");
        assertThat(noticesStep()).containsText("Done");

        open("/products/" + wine.id());
        var banner = page.getByAltText("alcohol is not sold to minors");
        assertThat(banner.boundingBox().width)
                .isEqualTo(page.locator("footer").boundingBox().width);
        var guarantee = page.locator("main details.legal-notice");
        guarantee.getByText("Your legal guarantee rights").click();
        assertThat(guarantee.locator("img")).hasJSProperty("naturalWidth", 420);
        assertThat(guarantee.locator("a"))
                .hasAttribute("href", "https://europa.eu/youreurope/guarantees");
        var pages = List.of("/products/" + wine.id(), "/console/settings/texts");
        assertThat(Accessibility.violations(page, address, pages, "en", ColorScheme.LIGHT))
                .isEmpty();

        shop.caches().awaitSettings();
        var customer = newCustomer("Jeanne");
        customer.buy(wine, 1);
        customer.awaitEmails("ORDER_PAID");
        assertThat(shop.mailbox().to(customer.login().email()))
                .flatExtracting(MailboxClient.Email::attachments)
                .extracting(MailboxClient.Attachment::fileName)
                .contains(
                        "terms-of-sale-template.txt", "withdrawal-form.txt", "legal-guarantee.jpg");
    }

    @Test
    void a_korean_shop_shows_the_warning_that_its_merchant_has_entered() {
        restoreNoticesAfterTest();
        openAsAdministrator("/console/settings/texts");

        noticesForm().getByLabel("Official text (Korean)").fill("고시된 경고 문구");
        assertThat(send(button(noticesForm(), "Save")).ok()).isTrue();

        open("/");
        assertThat(page.locator("footer .legal-notice")).hasText("고시된 경고 문구");
    }

    @Test
    void staff_in_the_eu_are_warned_before_they_publish_a_wine_without_food_information() {
        moveToFrance();
        var producer = unique("Domaine");
        var draft =
                merchant.addWine(
                        1, Map.of("producer", producer, "vintage", 2024, "status", "DRAFT"));
        var warning = page.getByText("Missing food information");

        openAsAdministrator("/console/new-wine");
        assertThat(warning)
                .containsText("information: allergens, alcohol content, responsible business. ");
        page.locator("[name=vintage]").fill("2024");
        assertThat(warning)
                .containsText("ingredients, energy in kJ and kcal, carbohydrate and sugars");
        page.getByLabel("Publish now").uncheck();
        assertThat(warning).hasCount(0);

        open("/console/stock/" + draft.id());
        button("Publish or archive").click();
        assertThat(dialog()).containsText("responsible business, ingredients, energy");

        open("/console/stock?status=DRAFT&producer=" + producer);
        button("Select all on this page").click();
        page.getByLabel("Choose an action").selectOption("publish");
        assertThat(page.locator(".selection")).containsText("1 wine would be published without");
    }

    @Test
    void a_guest_sees_what_prices_include_and_withdraws_on_a_phone_without_logging_in()
            throws IOException {
        moveToFrance();
        var prices = List.of(Map.of("upTo", 6, "cost", 3_000), Map.of("upTo", 12, "cost", 5_000));
        var france =
                Map.of(
                        "name",
                        "France",
                        "countries",
                        List.of("FR"),
                        "postalCodes",
                        List.of(),
                        "prices",
                        prices,
                        "freeFrom",
                        900_000,
                        "vat",
                        Map.of("kind", "OWN_RATE", "percent", 25));
        var corsica =
                Map.of(
                        "name",
                        "Corsica",
                        "countries",
                        List.of("FR"),
                        "postalCodes",
                        List.of("20"),
                        "prices",
                        List.of(Map.of("cost", 9_000)));
        var imprint =
                Map.of(
                        "slug",
                        "imprint",
                        "title",
                        Map.of("en", "Imprint"),
                        "text",
                        Map.of("en", "Cave"),
                        "inFooter",
                        true);
        merchant.changeSettings("delivery", it -> it.set("zones", json(List.of(france, corsica))));
        merchant.changeSettings("invoices", it -> it.put("vatNumber", "FR40303265045"));
        merchant.changeAccess("content", it -> it.set("pages", json(List.of(imprint))));
        var wine = merchant.addWine(2, Map.of("price", 97_000));
        var email = unique("jeanne").toLowerCase(Locale.ROOT) + "@example.test";
        page.setViewportSize(390, 844);

        open("/?sort=newest");
        assertThat(page.locator("footer")).containsText("VAT no. FR40303265045");
        assertThat(page.locator("footer nav")).containsText("Imprint");
        assertThat(page.locator(".nav")).not().containsText("Imprint");
        assertThat(page.locator(".price-note").first()).containsText("plus delivery");
        saveScreenshot("law-shelf");
        page.locator(".product-card .price-note a").first().click();
        assertThat(row("Up to 6 bottles")).containsText("Up to 12 bottles: 5,000 won");
        assertThat(row("Postal codes: 20")).containsText("9,000 won");
        saveScreenshot("law-delivery");

        open("/products/" + wine.id());
        checkOut();
        page.locator("[name=name]").fill("Jeanne Moreau");
        page.locator("[name=email]").fill(email);
        page.locator("[name=place][value=DELIVERY]").check();
        page.locator("[name=phone]").fill("06 12 34 56 78");
        page.locator("[name=postalCode]").fill("75001");
        page.locator("[name=line1]").fill("1 rue de Rivoli");
        page.locator("[name=town]").fill("Paris");
        assertThat(page.locator(".sum")).containsText("VAT included (25%)20,000 won");
        saveScreenshot("law-basket");
        page.getByLabel("old enough to buy alcohol").check();
        button("Order and pay 100,000 won").click();
        assertThat(heading("Test payment")).isVisible();
        button("Pay").click();
        assertThat(page.getByText("You paid 100,000 won.")).isVisible();
        var id = idInAddress();
        merchant.afterTest(() -> merchant.post("/api/orders/" + id + "/cancellation", Map.of()));
        var number = id.substring(id.length() - 8);

        page.context().clearCookies();
        page.evaluate("localStorage.clear(); sessionStorage.clear()");
        open("/terms");
        link("Withdraw from contract here").click();
        submitStatement(number, "jeanne@example");
        assertThat(page.locator("main [name=email]")).isFocused();
        assertThat(field("Order number")).hasValue(number);
        saveScreenshot("law-form");
        submitStatement(number, email);
        assertThat(heading("We have received your withdrawal")).isVisible();
        saveScreenshot("law-receipt");

        assertThat(awaitEmail(email, "Receipt for your withdrawal statement"))
                .contains("Name: Jeanne Moreau", "Order number: " + number, "Received at: ");
        assertThat(awaitEmail(email, "We have received your withdrawal")).contains("100,000");
        // The merchant of a French shop is written to in French.
        assertThat(
                        awaitEmail(
                                merchant.read("/api/shop").get("email").asString(),
                                "pour la commande "
                                        + number.substring(0, 4).toUpperCase(Locale.ROOT)))
                .contains("/console/orders/" + id);
        assertThat(merchant.read("/api/orders/" + id).get("hold").asString())
                .isEqualTo("WITHDRAWAL");
        var pages = List.of("/withdrawal", "/delivery", "/?sort=newest", "/products/" + wine.id());
        assertThat(Accessibility.violations(page, address, pages, "en", ColorScheme.LIGHT))
                .isEmpty();
    }

    @Test
    void staff_start_the_return_for_a_statement_with_a_wrong_number() throws IOException {
        var customer = newCustomer("Jeanne");
        var order = buy(customer, merchant.addWine(1), 1, DELIVERY);
        merchant.afterTest(order::cancel);
        var email = customer.login().email();
        open("/withdrawal");
        submitStatement("last Monday", email);
        assertThat(heading("We have received your withdrawal")).isVisible();
        saveScreenshot("law-receipt-desktop");
        assertThat(awaitEmail(email, "Receipt for your withdrawal statement"))
                .contains("Order number: last Monday");

        openAs("SUPPORT", "/console");
        link("1 withdrawal statement to review").click();
        assertThat(row(email)).containsText("No order has this number and email address");
        saveScreenshot("law-console");
        assertThat(
                        Accessibility.violations(
                                page,
                                address,
                                List.of("/console/withdrawals"),
                                "en",
                                ColorScheme.LIGHT))
                .isEmpty();
        open("/console/withdrawals");
        button(row(email), "Start return").click();
        button(dialog(), "Start return").click();
        assertThat(dialog().getByRole(AriaRole.ALERT)).containsText("Order number");
        dialog().getByLabel("Order number").fill(numberOf(order));
        button(dialog(), "Start return").click();

        assertThat(awaitEmail(email, "We have received your withdrawal")).contains(numberOf(order));
    }

    private void submitStatement(String number, String email) {
        page.locator("main [name=name]").fill("Jeanne Moreau");
        page.locator("main [name=orderNumber]").fill(number);
        page.locator("main [name=email]").fill(email);
        button("Confirm withdrawal").click();
    }

    /// Returns the text of the newest email with this subject, and saves it beside the screenshots.
    private String awaitEmail(String to, String subject) throws IOException {
        var email =
                Shop.eventually()
                        .until(
                                () ->
                                        shop.mailbox().to(to).stream()
                                                .filter(it -> it.subject().contains(subject))
                                                .findFirst(),
                                Optional::isPresent)
                        .orElseThrow();
        Files.writeString(
                Path.of("target", "screenshots", "law-" + subject.replace(' ', '-') + ".txt"),
                email.subject() + "\n" + email.text());
        return email.text();
    }

    private static JsonNode json(Object value) {
        return JsonMapper.shared().valueToTree(value);
    }

    private void moveToFrance() {
        merchant.changeAccess("region", it -> it.put("country", "FR").put("withdrawalDays", 14));
    }

    private void restoreNoticesAfterTest() {
        merchant.changeAccess("notices", it -> it.putArray("supplied"));
    }

    private void upload(String notice, int width, int height) throws IOException {
        var png = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB), "png", png);
        var fields = page.locator("fieldset:has(legend:text-is('" + notice + "'))");
        fields.getByLabel("Official artwork (English)")
                .setInputFiles(new FilePayload("notice.png", "image/png", png.toByteArray()));
        assertThat(fields.locator("img")).isVisible();
        assertThat(fields.locator("[aria-busy=true]")).hasCount(0);
    }

    private Locator noticesForm() {
        return page.locator("form:has(legend)");
    }

    private Locator noticesStep() {
        return page.locator(".opening li:has(h2:text-is('Legal notices'))");
    }
}
