package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import com.winemall.local.country.Country;
import com.winemall.local.wines.SampleShop;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

@Tag("slow")
class SettingsPagesIT extends ConsoleTest {

    private static final String SAVED = "Last changed by " + ADMINISTRATOR;

    @Test
    void an_editor_cannot_overwrite_a_colleagues_change_and_the_history_has_both() {
        restoreAfterTest("delivery", "pickup", "region");
        var lee = newCustomer("Lee");
        var staffPath = "/api/staff/" + lee.id();
        merchant.afterTest(() -> merchant.login().delete(staffPath).expect(204));
        var colleague = giveRole(lee.login(), "ADMIN");
        openAsAdministrator("/console/settings/delivery");
        var delivery = section("Delivery");
        delivery.getByLabel("Delivery cost").fill("4000");
        var concurrentChange = ((ObjectNode) settings().get("delivery")).put("cost", 2_500);
        colleague
                .put(
                        "/api/settings/delivery",
                        Map.of("basedOn", settings().get("version"), "value", concurrentChange))
                .expect(200);

        button(delivery, "Save").click();
        assertThat(delivery.getByRole(AriaRole.ALERT)).containsText("Lee changed these settings");
        assertThat(delivery.getByLabel("Delivery cost")).hasValue("4000");
        button(delivery, "Discard changes").click();
        assertThat(delivery.getByLabel("Delivery cost")).hasValue("2500");
        delivery.getByLabel("Free delivery threshold").fill("50000");
        delivery.getByLabel("Countries you deliver to").selectOption("KR");
        save(delivery);

        var pickup = section("Pick-up");
        button(pickup, "Add store").click();
        pickup.getByLabel("Name (English)").last().fill("Cellar door");
        pickup.getByLabel("Address (English)").last().fill("1 Vine Road");
        pickup.getByLabel("Opening hours (English)").last().fill("10-18");
        save(pickup);
        assertThat(settings().at("/pickup/stores/2/name/en").asString()).isEqualTo("Cellar door");

        open("/console/settings");
        var region = section("Country and currency");
        region.getByLabel("Return window (days)").fill("30");
        assertThat(region.getByLabel("Currency")).isDisabled();
        save(region);
        assertThat(settings().at("/region/currency").asString()).isEqualTo("KRW");

        open("/console/settings/history");
        assertThat(page.locator("tbody tr:nth-child(-n+4)"))
                .containsText(
                        new String[] {
                            "Return window (days): 7 → 30",
                            "Cellar door",
                            "all countries → South Korea",
                            "Delivery cost: 0 won → 2,500 won"
                        });
    }

    /// The first order fixes the currency for all other tests, so the shop does not get this
    /// change.
    @Test
    void choosing_france_proposes_its_rules_and_has_each_amount_confirmed_in_euros() {
        var wine = merchant.addWine(1, Map.of("price", 19_000));
        var code = merchant.addDiscountCode(7_700, Map.of("minimumSubtotal", 88_800));
        var sale = planRelease(wine, 1, Map.of("price", 17_000, "name", unique("Primeur")));
        alter("/api/settings", view -> ((ObjectNode) view).put("regionFixed", false));
        stubResponse("/api/settings/region", () -> merchant.read("/api/settings"));
        openAsAdministrator("/console/settings");
        var region = section("Country and currency");

        region.locator("[name=country]").selectOption("FR");
        assertThat(region.getByLabel("Return window (days)")).hasValue("14");
        assertThat(row(titleOf(wine))).containsText("19,000 won€190.00");
        assertThat(row(code)).containsText(new String[] {"7,700 won€77.00", "88,800 won€888.00"});
        assertThat(row(merchant.read(sale.path()).get("name").asString()))
                .containsText("17,000 won€170.00");
        button(region, "Save").click();
        assertThat(sentChanges()).isEmpty();
        region.getByLabel("I confirm these amounts in EUR").check();
        saveScreenshot("currency-change");
        var request = page.waitForRequest("**/api/settings/region", button(region, "Save")::click);

        assertThat(request.postData())
                .contains(
                        "\"FR\"",
                        "\"EUR\"",
                        "Europe/Paris",
                        merchant.read("/api/settings/currency-preview?currency=EUR")
                                .get("confirmation")
                                .asString(),
                        "\"withdrawalDays\":14",
                        "\"vatPercent\":20");
    }

    @Test
    void zones_are_saved_with_their_postal_codes_and_their_prices_by_bottles() {
        restoreAfterTest("delivery");
        openAsAdministrator("/console/settings/delivery");
        var delivery = section("Delivery");

        button(delivery, "Add zone").click();
        delivery.getByLabel("Zone name").fill("World");
        delivery.getByLabel("Delivery cost").fill("40000");
        button(delivery, "Add zone").click();
        var islands = delivery.locator("fieldset").nth(1);
        islands.getByLabel("Zone name").fill("Islands");
        islands.getByLabel("Countries").selectOption("KR");
        islands.getByLabel("Postal codes").fill("63, 40200..40240,");
        islands.getByLabel("Maximum bottles").fill("6");
        islands.getByLabel("Delivery cost").fill("6000");
        button(islands, "Add rate").click();
        islands.getByLabel("Delivery cost").nth(1).fill("9000");
        save(delivery);

        assertThat(islands.getByLabel("Postal codes")).hasValue("63, 40200..40240");
        open("/console/settings/history");
        assertThat(page.locator("tbody tr").first())
                .containsText(
                        "World (all other countries; 40,000 won), Islands (South Korea, 63, 40200..40240; 6,000 won for up to 6 bottles; 9,000 won)");
    }

    @Test
    void saved_zones_are_folded_until_one_is_edited_or_invalid() {
        restoreAfterTest("delivery");
        openAsAdministrator("/console/settings/delivery");
        var delivery = section("Delivery");
        addZone(delivery, "Mainland", "");
        addZone(delivery, "Jeju", "63");
        var name = addZone(delivery, "Ulleung", "402").getByLabel("Zone name");
        save(delivery);

        var summary = delivery.locator("summary").last();
        assertThat(summary).hasText("Zone 3 Ulleung (South Korea, 402; 6,000 won)");
        assertThat(name).isHidden();
        assertThat(delivery.boundingBox().height).isLessThan(900);

        summary.click();
        name.clear();
        summary.click();
        assertThat(summary).hasText("Zone 3");
        button(delivery, "Save").click();
        assertThat(name).isFocused();
    }

    @Test
    void a_zone_gets_a_rate_of_vat_or_is_an_export_unless_it_has_the_own_country() {
        restoreAfterTest("delivery");
        openAsAdministrator("/console/settings/delivery");
        var delivery = section("Delivery");
        var home = addZone(delivery, "Home", "");
        home.getByLabel("VAT in this zone").selectOption("EXPORT");
        button(delivery, "Save").click();
        assertThat(delivery.getByRole(AriaRole.ALERT)).containsText("Zone 1: Check the VAT");

        home.getByLabel("VAT in this zone").selectOption("OWN_RATE");
        home.getByLabel("VAT rate").fill("5.5");
        button(home, "Add rate change").click();
        home.getByLabel("Start date").fill("2099-01-01");
        home.getByLabel("New rate").fill("7");
        var jeju = addZone(delivery, "Jeju", "63");
        jeju.getByLabel("VAT in this zone").selectOption("EXPORT");
        assertThat(jeju.getByText("never exports")).containsText("all or part of: South Korea.");
        save(delivery);

        assertThat(home.getByLabel("VAT rate")).hasValue("5.5");
        assertThat(home.getByLabel("Start date")).hasValue("2099-01-01");
        open("/console/settings/history");
        assertThat(page.locator("tbody tr").first())
                .containsText(
                        "5.5% VAT; 7% from 1 January 2099), Jeju (South Korea, 63; 6,000 won; Export without VAT)");
    }

    @Test
    void the_form_says_how_it_understands_postal_codes_and_finds_the_zone_of_one() {
        restoreAfterTest("delivery");
        openAsAdministrator("/console/settings/delivery");
        var delivery = section("Delivery");
        var jeju = addZone(delivery, "Jeju", "62-63, 40 41");
        assertThat(jeju).containsText("This zone covers codes starting with 62 to 63.");
        assertThat(jeju).containsText("“40 41” is not valid");

        var udo = addZone(delivery, "Udo", "63..64");
        assertThat(udo).containsText("This zone overlaps “Jeju”");
        jeju.getByLabel("Postal codes").fill("62-63");
        button(delivery, "Save").click();
        assertThat(delivery.getByRole(AriaRole.ALERT))
                .containsText("Zone 2: Check the postal codes");

        udo.getByLabel("Postal codes").fill("63365");
        var tried = delivery.getByLabel("Test a postal code");
        tried.fill("63365");
        assertThat(delivery).containsText("Rates for “Udo” apply");
        tried.fill("04524");
        assertThat(delivery).containsText("This destination is outside your zones");
        tried.fill("045");
        assertThat(delivery).containsText("Enter a complete postal code");
        save(delivery);
        assertThat(jeju.getByLabel("Postal codes")).hasValue("62..63");
    }

    @Test
    void a_wrong_iban_is_marked_at_its_field() {
        openAsAdministrator("/console/settings/orders");
        var methods = section("Payment methods");
        methods.getByLabel("transfer").first().check();
        methods.locator("[name=bank]").fill("Vine Bank");
        methods.getByLabel("IBAN").fill("DE89 3704 0044 0532 0130 01");
        methods.getByLabel("Account holder").fill("Cave");

        button(methods, "Save").click();

        assertThat(methods.getByLabel("IBAN"))
                .hasAccessibleDescription(Pattern.compile("IBAN is not valid"));
        assertThat(settings().toString()).doesNotContain("DE89");
    }

    private Locator addZone(Locator delivery, String name, String postalCodes) {
        var zone = delivery.locator("fieldset").nth(delivery.locator("fieldset").count());
        button(delivery, "Add zone").click();
        zone.getByLabel("Zone name").fill(name);
        zone.getByLabel("Countries").selectOption("KR");
        zone.getByLabel("Postal codes").fill(postalCodes);
        zone.getByLabel("Delivery cost").fill("6000");
        return zone;
    }

    /// The shop has an order in these tests, so that its currency is fixed.
    @BeforeEach
    void place_an_order_unless_there_is_one() {
        if (!merchant.read("/api/settings").get("regionFixed").asBoolean()) {
            shop.newShopper().order(merchant.addWine(1), 1).cancel();
        }
    }

    @Test
    void a_content_page_keeps_pictures_and_line_breaks_and_an_empty_language_follows_each_edit()
            throws IOException {
        restoreAfterTest("content");
        var picture = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(30, 20, BufferedImage.TYPE_INT_RGB), "png", picture);
        openAsAdministrator("/console/settings/pages");
        var content = section("Content pages");
        var english = content.getByLabel("Text (English)").last();
        button(content, "Add page").click();
        content.getByLabel("Title (English)").last().fill("Hours");
        content.getByLabel("URL slug").last().fill("hours");
        english.fill("Closed");
        save(content);

        page.reload();
        english.fill("Monday\nFriday");
        content.getByLabel("Insert a picture")
                .last()
                .setInputFiles(new FilePayload("a.png", "image/png", picture.toByteArray()));
        content.getByText("Preview").last().click();
        assertThat(content.locator(".content-preview img")).hasJSProperty("naturalWidth", 30);
        save(content);

        await().pollInSameThread()
                .until(() -> fetch("/api/shop/pages/hours").text().contains("Friday"));
        page.evaluate("localStorage.setItem('language', 'ko')");
        open("/pages/hours");
        assertThat(page.locator(".prose")).hasText("MondayFriday");
        assertThat(page.locator(".prose br")).hasCount(1);
        assertThat(page.locator(".prose img")).hasJSProperty("naturalWidth", 30);
    }

    @Test
    void a_content_page_is_published_in_the_menu_and_the_sitemap() {
        restoreAfterTest("content");
        new SampleShop(
                        shop.gateway(),
                        merchant.login().token(),
                        Country.KOREA,
                        Clock.systemUTC(),
                        new PrintWriter(Writer.nullWriter()))
                .addAboutPage();
        openAsAdministrator("/console/settings/pages");
        var content = section("Content pages");

        button(content, "Add page").click();
        content.getByLabel("Title (English)").last().fill("Shipping");
        content.getByLabel("Text (English)").last().fill("# Rates\n\n|To|Days|\n|-|-|\n|Jeju|3|");
        content.getByLabel("URL slug").last().fill("about");
        button(content, "Save").click();
        assertThat(content.getByRole(AriaRole.ALERT)).containsText("unique URL slug");
        content.getByLabel("URL slug").last().fill("shipping");
        button(content, "Move to top").click();
        save(content);

        await().pollInSameThread()
                .until(() -> fetch("/sitemap.xml").text().contains("/pages/shipping<"));
        assertThat(fetch("/pages/about?lang=ko").text()).contains("<title>소개");
        assertThat(fetch("/pages/missing").status()).isEqualTo(404);
        open("/pages/about");
        assertThat(heading("How to buy")).isVisible();
        assertThat(page.locator(".nav")).containsText("ShippingAbout");
        link("Shipping").click();
        assertThat(page.getByRole(AriaRole.CELL)).hasText(new String[] {"Jeju", "3"});
        assertThat(
                        Accessibility.violations(
                                page, address, List.of("/pages/about"), "en", ColorScheme.LIGHT))
                .isEmpty();
    }

    private APIResponse fetch(String path) {
        return page.request().get(address + path);
    }

    private void restoreAfterTest(String... sections) {
        for (var section : sections) {
            merchant.changeSettings(section, _ -> {});
        }
    }

    private JsonNode settings() {
        return merchant.read("/api/settings").get("settings");
    }

    private void save(Locator section) {
        assertThat(send(button(section, "Save")).ok()).isTrue();
        assertThat(section).containsText(SAVED);
    }

    private Locator section(String name) {
        return page.getByRole(
                AriaRole.REGION, new Page.GetByRoleOptions().setName(name).setExact(true));
    }
}
