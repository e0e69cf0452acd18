package com.winemall.notification.template;

import static com.winemall.notification.email.SomeEmails.claimed;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.notification.content.EmailContent;
import com.winemall.notification.content.EmailKind;
import com.winemall.notification.content.OrderEmail;
import com.winemall.notification.email.TestSettings;
import com.winemall.notification.provider.RenderedEmail;
import com.winemall.notification.sending.Recipient;
import com.winemall.settings.ShopSettings;
import com.winemall.settings.language.Languages;
import com.winemall.settings.sections.DeliveryOffer;
import com.winemall.settings.sections.Merchant;
import com.winemall.settings.sections.ShopRegion;
import com.winemall.settings.sections.Vat;
import com.winemall.test.TestClock;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The emails of a shop in France.
@Tag("slow")
class EmailsAbroadTest {

    /// Money, places, law and payment providers of Korea.
    private static final Pattern KOREAN =
            Pattern.compile(
                    "(?i)korea|seoul|\\bwon\\b|₩|krw|kakao|naver|a minor|3 business days|mail-order"
                            + "|\\d원|대한민국|한국|법정대리인|미성년|3영업일|사업자|통신판매|카카오|네이버");

    private static final SampleEmails SAMPLES = new SampleEmails(3, 1, true, true);

    private static final ShopSettings FRENCH_SHOP =
            TestSettings.KOREAN_SHOP
                    .with(
                            new Merchant(
                                    "Cave",
                                    null,
                                    "1 rue X, Paris",
                                    "01",
                                    "a@b.example",
                                    null,
                                    null))
                    .with(
                            new ShopRegion(
                                    "FR",
                                    ZoneId.of("Europe/Paris"),
                                    Currency.getInstance("EUR"),
                                    14))
                    .with(new Vat(BigDecimal.valueOf(20)))
                    .with(new DeliveryOffer(true, 690, null, null, false, List.of(), List.of()));

    private static final MustacheEmailRenderer RENDERER =
            new MustacheEmailRenderer(
                    TestSettings.SHOP,
                    () -> FRENCH_SHOP,
                    TestLinks.of(TestSettings.with(Map.of())),
                    TestClock.RUNNING);

    @ParameterizedTest
    @EnumSource
    void no_email_speaks_of_korean_rules(EmailKind kind) throws ReflectiveOperationException {
        var content = SAMPLES.of(kind.contentType());

        for (var language : Languages.all()) {
            var email = write(kind, content, language);
            assertThat(email.subject()).startsWith("[Test Cellar] ").doesNotContainPattern(KOREAN);
            assertThat(email.text()).doesNotContainPattern(KOREAN);
            assertThat(email.html()).doesNotContainPattern(KOREAN);
        }
    }

    @Test
    void the_contract_has_the_money_and_the_time_of_the_country()
            throws ReflectiveOperationException {
        var paid = SAMPLES.of(OrderEmail.OrderPaid.class);

        assertThat(write(EmailKind.ORDER_PAID, paid, Language.ENGLISH).text())
                .contains("Amount paid: €12.50", "06:05 (Central European")
                .contains("Delivery method: delivery to ");
    }

    @Test
    void the_contract_has_the_days_for_a_withdrawal_of_its_order_and_not_those_of_today()
            throws ReflectiveOperationException {
        var paid = SAMPLES.of(OrderEmail.OrderPaid.class);

        assertThat(write(EmailKind.ORDER_PAID, paid, Language.ENGLISH).text())
                .contains("within 3 days");
        assertThat(write(EmailKind.ORDER_PAID, paid, Language.KOREAN).text()).contains("날부터 3일 이내");
    }

    @Test
    void the_right_of_withdrawal_is_not_limited_to_unopened_wine()
            throws ReflectiveOperationException {
        var paid = SAMPLES.of(OrderEmail.OrderPaid.class);

        for (var language : Languages.all()) {
            assertThat(write(EmailKind.ORDER_PAID, paid, language).text())
                    .doesNotContain("unopened", "non ouvertes", "ungeöffnet", "개봉");
        }
    }

    @ParameterizedTest
    @EnumSource(
            names = {
                "ANNOUNCEMENT",
                "RELEASE_REMINDER",
                "ALLOCATION_OFFERED",
                "ALLOCATION_REMINDER"
            })
    void an_offer_says_what_its_price_includes(EmailKind kind) throws ReflectiveOperationException {
        var offer = SAMPLES.of(kind.contentType());
        var rates = "https://shop.winemall.test/delivery";

        assertThat(write(kind, offer, Language.ENGLISH).text())
                .contains("Incl. VAT,\nplus delivery: " + rates);
        for (var language : Languages.all()) {
            assertThat(write(kind, offer, language).html()).contains(rates);
        }
    }

    @Test
    void french_has_its_own_first_of_the_month_and_a_decimal_comma() {
        var french = Language.of("fr");
        var values = new ValueFormatter(french, FRENCH_SHOP.zone(), FRENCH_SHOP.currency());

        assertThat(values.format(Instant.parse("2027-02-01T10:00:00Z")))
                .startsWith("lundi 1er février 2027 à 11:00");
        assertThat(values.format(Instant.parse("2027-02-21T10:00:00Z")))
                .startsWith("dimanche 21 février");
        assertThat(values.format(LocalizedText.of("Cuvée 2.0, 6 × 1.5 L")))
                .isEqualTo("Cuvée 2.0, 6 × 1,5 L");
    }

    private RenderedEmail write(EmailKind kind, EmailContent content, Language language) {
        return RENDERER.render(
                claimed(kind, content, new Recipient("ada@b.example", "Ada", language)));
    }
}
