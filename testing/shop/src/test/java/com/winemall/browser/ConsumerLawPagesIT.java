package com.winemall.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import com.winemall.local.client.MailboxClient;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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
        assertThat(warning).containsText("information: allergens. ");
        page.locator("[name=vintage]").fill("2024");
        assertThat(warning).containsText("allergens, ingredients, energy in kJ and kcal");
        page.getByLabel("Publish now").uncheck();
        assertThat(warning).hasCount(0);

        open("/console/stock/" + draft.id());
        button("Publish or archive").click();
        assertThat(dialog()).containsText("allergens, ingredients, energy");

        open("/console/stock?status=DRAFT&producer=" + producer);
        button("Select all on this page").click();
        page.getByLabel("Choose an action").selectOption("publish");
        assertThat(page.locator(".selection")).containsText("1 wine would be published without");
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
