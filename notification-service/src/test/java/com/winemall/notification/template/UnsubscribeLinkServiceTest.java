package com.winemall.notification.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.ProductId;
import com.winemall.notification.email.EmailSettings;
import com.winemall.notification.email.TestSettings;
import com.winemall.settings.installation.InvalidSettingException;
import com.winemall.starter.secret.Secret;
import java.io.IOException;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.io.ClassPathResource;
import org.springframework.mock.env.MockEnvironment;

class UnsubscribeLinkServiceTest {

    private static final String BASE =
            "https://shop.winemall.test/api/restock-subscriptions/unsubscribe?token=";
    private static final EmailSettings SETTINGS = TestSettings.with(Map.of());

    private final CustomerId customer = new CustomerId(UUID.randomUUID());
    private final ProductId product = new ProductId(UUID.randomUUID());
    private final UnsubscribeLinkService links = TestLinks.of(SETTINGS);

    @Test
    void a_link_names_the_customer_and_the_product_and_is_always_the_same() {
        var link = links.to(customer, product).toString();

        assertThat(link).startsWith(BASE).isEqualTo(links.to(customer, product).toString());
        assertThat(links.read(link.substring(BASE.length())))
                .contains(new UnsubscribeLinkService.Subscription(customer, product));
    }

    @Test
    void a_token_with_any_changed_character_is_invalid() {
        var token = token(links);

        for (int i = 0; i < token.length(); i++) {
            for (char other : new char[] {'A', 'B', 'Q', 'g', 'w', '-', '_', '0', '='}) {
                if (token.charAt(i) != other) {
                    var forged = token.substring(0, i) + other + token.substring(i + 1);
                    assertThat(links.read(forged)).as(forged).isEmpty();
                }
            }
        }
    }

    @Test
    void a_token_is_invalid_for_another_customer() {
        var bytes = Base64.getUrlDecoder().decode(token(links));
        bytes[3] ^= 1;

        assertThat(links.read(Base64.getUrlEncoder().withoutPadding().encodeToString(bytes)))
                .isEmpty();
    }

    @Test
    void a_token_signed_with_another_secret_is_invalid() {
        var others =
                TestLinks.of(
                        TestSettings.with(
                                Map.of(
                                        "unsubscribe.secret",
                                        "another secret that is long enough, too")));

        assertThat(links.read(token(others))).isEmpty();
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = {"", " ", "x", "%", "a b", "ＡＢＣ", "null", "AAAA"})
    void other_text_is_an_invalid_token(String token) {
        assertThat(links.read(token)).isEmpty();
    }

    @Test
    void a_token_with_another_length_is_invalid() {
        var token = token(links);

        assertThat(links.read(token + "AAAA")).isEmpty();
        assertThat(links.read(token + "=")).isEmpty();
        assertThat(links.read(token + "," + token)).isEmpty();
        assertThat(links.read(token.substring(0, token.length() - 4))).isEmpty();
        assertThat(links.read("A".repeat(1_000_000))).isEmpty();
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(
            strings = {
                "",
                "                                    ",
                "only 31 characters, one missing"
            })
    void the_service_does_not_start_without_a_valid_secret(String value) {
        var settings = withSecret(value);

        assertThatThrownBy(() ->
                        new UnsubscribeLinkService(
                                settings, TestSettings.SHOP, new MockEnvironment()))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageStartingWith("winemall.email.unsubscribe.secret");
    }

    @Test
    void the_local_malls_secret_is_rejected_elsewhere() throws IOException {
        var secret = secretOfTheLocalMall();
        var settings = withSecret(secret);
        var local = new MockEnvironment();
        local.setActiveProfiles("local");

        assertThatCode(() -> new UnsubscribeLinkService(settings, TestSettings.SHOP, local))
                .doesNotThrowAnyException();
        assertThatThrownBy(() ->
                        new UnsubscribeLinkService(
                                settings, TestSettings.SHOP, new MockEnvironment()))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContaining("local mall")
                .hasMessageNotContaining(secret);
        assertThat(settings.toString()).doesNotContain(secret);
    }

    private String token(UnsubscribeLinkService signer) {
        return signer.to(customer, product).toString().substring(BASE.length());
    }

    private static EmailSettings withSecret(String secret) {
        return new EmailSettings(
                SETTINGS.from(),
                SETTINGS.staffLanguage(),
                SETTINGS.pickupReminderLead(),
                SETTINGS.perSecond(),
                SETTINGS.beyondShareMax(),
                SETTINGS.lease(),
                SETTINGS.sendTimeout(),
                new EmailSettings.Unsubscribe(secret == null ? null : new Secret(secret)));
    }

    private static String secretOfTheLocalMall() throws IOException {
        var settings =
                new YamlPropertySourceLoader()
                        .load("local", new ClassPathResource("application-local.yaml"))
                        .getFirst();
        return Objects.toString(settings.getProperty("winemall.email.unsubscribe.secret"));
    }
}
