package com.winemall.notification.template;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.notification.content.AccountEmail;
import com.winemall.notification.email.SomeEmails;
import com.winemall.notification.email.TestSettings;
import com.winemall.notification.provider.RenderedEmail;
import com.winemall.notification.sending.Recipient;
import com.winemall.settings.ShopSettings;
import com.winemall.settings.law.PrescribedNotice;
import com.winemall.settings.sections.Branding;
import com.winemall.settings.sections.LegalNotices;
import com.winemall.settings.sections.LegalNotices.LegalNotice;
import com.winemall.test.TestClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Emails have the merchant's name, logo and colour.
class EmailBrandingTest {

    private ShopSettings settings = TestSettings.KOREAN_SHOP;

    private final MustacheEmailRenderer renderer =
            new MustacheEmailRenderer(
                    TestSettings.SHOP,
                    () -> settings,
                    TestLinks.of(TestSettings.with(Map.of())),
                    TestClock.RUNNING);

    @ParameterizedTest
    @ValueSource(strings = {"en", "ko"})
    void the_next_email_has_the_new_branding(Language language) {
        assertThat(write(language).html()).contains("#0f4a37").doesNotContain("<img");

        settings = settings.with(new Branding("Léon & Fils", "a.png", "#7b1e3a", null, null));
        var email = write(language);

        assertThat(email.subject()).startsWith("[Léon & Fils] ");
        assertThat(email.html())
                .contains(
                        "Léon &amp; Fils</td>",
                        "background-color:#7b1e3a",
                        "src=\"https://shop.winemall.test/api/shop/pictures/a.png\"")
                .doesNotContain("#0f4a37", "WineMall");
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "de", "fr", "ko"})
    void each_email_ends_with_the_health_warning_that_the_merchant_has_supplied(Language language) {
        var warning = LocalizedText.of("Drink <less>", "경고 문구");
        settings =
                settings.with(
                        new LegalNotices(
                                List.of(
                                        new LegalNotice(
                                                PrescribedNotice.HEALTH_WARNING, warning))));

        var email = write(language);

        assertThat(email.text()).endsWith("\n\n" + warning.in(language) + "\n");
        assertThat(email.html()).doesNotContain("<less>");
    }

    @ParameterizedTest
    @ValueSource(strings = {"email", "messages", "pages"})
    void no_template_has_a_name_or_an_accent_of_its_own_and_any_name_fits_its_korean(
            String directory) throws IOException {
        try (var files = Files.walk(Path.of("src/main/resources", directory))) {
            assertThat(files.filter(Files::isRegularFile))
                    .isNotEmpty()
                    .allSatisfy(file ->
                            assertThat(Files.readString(file))
                                    .as("%s", file)
                                    .doesNotContainIgnoringCase("WineMall")
                                    .doesNotContain("와인몰", "#0f4a37", "#dfe9e2")
                                    .doesNotContainPattern("shopName}}(?!의|에)[가-힣]"));
        }
    }

    private RenderedEmail write(Language language) {
        return renderer.render(
                SomeEmails.claimed(
                        new AccountEmail.PasswordReset("a-token", false),
                        new Recipient("jane@example.com", "Jane", language)));
    }
}
