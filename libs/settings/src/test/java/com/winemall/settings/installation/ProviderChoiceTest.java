package com.winemall.settings.installation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.mock.env.MockEnvironment;

class ProviderChoiceTest {

    private final MockEnvironment environment = new MockEnvironment();

    @Test
    void a_new_shop_has_no_provider_and_no_simulator() {
        assertThat(chosen()).isEqualTo("NONE NONE NONE");
        assertThat(isTrial()).isFalse();
    }

    @Test
    void the_local_mall_has_the_simulators_and_is_no_trial() {
        environment.setActiveProfiles(LocalMall.PROFILE);

        assertThat(chosen("email.from=shop@winemall.local"))
                .isEqualTo("SIMULATOR SIMULATOR SIMULATOR");
        assertThat(isTrial()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "payments.portone.store-id=store-1,          PORTONE NONE NONE",
        "payments.stripe.publishable-key=pk_live_1,  STRIPE NONE NONE",
        "identification.portone.channel-key=channel, NONE PORTONE NONE",
        "email.from=shop@example.com,                 NONE NONE SES",
        "email.smtp.host=smtp.example.com,            NONE NONE SMTP",
        "payments.provider.kind=stripe,              STRIPE NONE NONE",
        "payments.provider.kind=,                    NONE NONE NONE",
        "email.smtp.host=,                            NONE NONE NONE"
    })
    void a_provider_is_chosen_by_its_name_or_by_its_account(String setting, String providers) {
        assertThat(chosen(setting)).isEqualTo(providers);
        assertThat(isTrial()).isFalse();
    }

    @Test
    void with_the_accounts_of_two_payment_providers_one_has_to_be_named() {
        assertThatThrownBy(() ->
                        chosen(
                                "payments.portone.store-id=store-1",
                                "payments.stripe.publishable-key=pk_live_1"))
                .isInstanceOf(InvalidSettingException.class);

        assertThat(chosen("payments.provider.kind=PORTONE")).isEqualTo("PORTONE NONE NONE");
    }

    @Test
    void a_misspelled_provider_stops_the_start() {
        assertThatThrownBy(() -> chosen("payments.provider.kind=PORTON"))
                .hasMessageContaining(Providers.PAYMENTS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"payments.provider.kind", "identification.agency", "email.provider"})
    void any_simulator_makes_the_shop_a_trial(String setting) {
        assertThat(chosen(setting + "=SIMULATOR")).containsOnlyOnce("SIMULATOR");
        assertThat(isTrial()).isTrue();
    }

    @Test
    void a_shop_with_a_simulator_cannot_deny_that_it_is_a_trial() {
        assertThatThrownBy(() -> chosen("email.provider=SIMULATOR", "shop.trial=false"))
                .hasMessageStartingWith("winemall.shop.trial is false");
    }

    /// Returns the providers of payments, identification and email, as the adapters read them.
    private String chosen(String... settings) {
        for (var setting : settings) {
            var parts = setting.split("=", 2);
            environment.setProperty("winemall." + parts[0], parts[1]);
        }
        new ProviderChoice().postProcessEnvironment(environment, new SpringApplication());
        return String.join(
                " ",
                environment.getProperty(Providers.PAYMENTS),
                environment.getProperty(Providers.IDENTIFICATION),
                environment.getProperty(Providers.EMAIL));
    }

    private boolean isTrial() {
        return environment.getProperty("winemall.shop.trial", Boolean.class, false);
    }
}
