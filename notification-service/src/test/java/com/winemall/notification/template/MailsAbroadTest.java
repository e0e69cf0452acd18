package com.winemall.notification.template;

import static com.winemall.notification.mail.SomeMails.DUE;
import static com.winemall.notification.mail.SomeMails.ORDER;
import static com.winemall.notification.mail.SomeMails.claimed;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.notification.content.MailContent;
import com.winemall.notification.content.MailKind;
import com.winemall.notification.content.OrderMail;
import com.winemall.notification.mail.TestSettings;
import com.winemall.notification.provider.Email;
import com.winemall.notification.sending.Recipient;
import com.winemall.settings.Languages;
import com.winemall.settings.Merchant;
import com.winemall.settings.ShopRegion;
import com.winemall.settings.ShopSettings;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The mails of a shop in France.
@Tag("slow")
class MailsAbroadTest {

    /// Money, places, law and payment providers of Korea.
    private static final Pattern KOREAN =
            Pattern.compile(
                    "(?i)korea|seoul|\\bwon\\b|₩|krw|kakao|naver|a minor|3 business days|mail-order"
                            + "|\\d원|대한민국|한국|법정대리인|미성년|3영업일|사업자|통신판매|카카오|네이버");

    /// For the components of [MailContent].
    private static final Map<Class<?>, Object> VALUES =
            Map.ofEntries(
                    Map.entry(boolean.class, true),
                    Map.entry(Boolean.class, true),
                    Map.entry(int.class, 3),
                    Map.entry(long.class, 1_250L),
                    Map.entry(String.class, "text"),
                    Map.entry(LocalizedText.class, LocalizedText.of("text")),
                    Map.entry(UUID.class, ORDER.value()),
                    Map.entry(Instant.class, DUE),
                    Map.entry(BigDecimal.class, BigDecimal.TEN));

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
                                    14));

    private static final MustacheEmailWriter WRITER =
            new MustacheEmailWriter(
                    TestSettings.SHOP,
                    () -> FRENCH_SHOP,
                    TestLinks.of(TestSettings.with(Map.of())));

    @ParameterizedTest
    @EnumSource
    void no_mail_speaks_of_korean_rules(MailKind kind) throws ReflectiveOperationException {
        var content = (MailContent) sample(kind.contentType());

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
        var paid = (MailContent) sample(OrderMail.OrderPaid.class);

        assertThat(write(MailKind.ORDER_PAID, paid, Language.ENGLISH).text())
                .contains("Amount paid: €12.50", "06:05 (Central European")
                .contains("Delivery method: delivery to ");
    }

    @Test
    void the_contract_has_the_days_for_a_return_of_its_order_and_not_those_of_today()
            throws ReflectiveOperationException {
        var paid = (MailContent) sample(OrderMail.OrderPaid.class);

        assertThat(write(MailKind.ORDER_PAID, paid, Language.ENGLISH).text())
                .contains("within 3 days");
        assertThat(write(MailKind.ORDER_PAID, paid, Language.KOREAN).text()).contains("날부터 3일 이내");
    }

    private Email write(MailKind kind, MailContent content, Language language) {
        return WRITER.write(
                claimed(kind, content, new Recipient("ada@b.example", "Ada", language)));
    }

    /// A value of this type, with a value for each component of a record.
    private static Object sample(Type type) throws ReflectiveOperationException {
        if (type instanceof ParameterizedType list) {
            return List.of(sample(list.getActualTypeArguments()[0]));
        }
        var kind = (Class<?>) type;
        if (kind.isEnum()) {
            return kind.getEnumConstants()[0];
        }
        if (!kind.isRecord()) {
            return VALUES.get(kind);
        }
        var components = kind.getRecordComponents();
        var values = new Object[components.length];
        for (int i = 0; i < values.length; i++) {
            // The mail about a replacement would leave the contract out.
            values[i] =
                    components[i].getName().equals("replaces")
                            ? null
                            : sample(components[i].getGenericType());
        }
        return kind.getDeclaredConstructor(
                        Arrays.stream(components)
                                .map(RecordComponent::getType)
                                .toArray(Class<?>[]::new))
                .newInstance(values);
    }
}
