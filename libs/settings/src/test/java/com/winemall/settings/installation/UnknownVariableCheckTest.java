package com.winemall.settings.installation;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.core.env.StandardEnvironment;

class UnknownVariableCheckTest {

    private static final KnownSettings KNOWN = new KnownSettings();

    @Test
    void unknown_variables_stop_the_start_and_all_are_named() {
        var application = new SpringApplication(UnknownVariableCheckTest.class);
        application.setWebApplicationType(WebApplicationType.NONE);
        application.setEnvironment(
                new StandardEnvironment() {
                    @Override
                    public Map<String, Object> getSystemEnvironment() {
                        return Map.of(
                                "WINEMALL_SHOP_ZONNE", "UTC", "WINEMALL_EMAIL_FORM", "secret");
                    }
                });

        assertThatThrownBy(application::run)
                .isInstanceOf(InvalidSettingException.class)
                .hasMessage(
                        """
                        WINEMALL_EMAIL_FORM is not a setting. Did you mean WINEMALL_EMAIL_FROM?
                        WINEMALL_SHOP_ZONNE is not a setting. Did you mean WINEMALL_SHOP_ZONE?\
                        """);
    }

    @ParameterizedTest
    @CsvSource({
        "WINEMALL_ORDERS_PAYMENTWINDWO,        WINEMALL_ORDERS_PAYMENTWINDOW",
        "WINEMALL_SHOP_ADULT_CHECK,            WINEMALL_SHOP_ADULTCHECK",
        "WINEMALL_STRIPE_SECRET_KEY,           WINEMALL_PAYMENTS_STRIPE_SECRETKEY",
        "WINEMALL_CURRENCY,                    WINEMALL_SHOP_CURRENCY",
        "WINEMALL_SMTP_HOST,                   WINEMALL_EMAIL_SMTP_HOST",
        "WINEMALL_FULFILLMENT_PICKUP,          WINEMALL_FULFILMENT_PICKUP",
        "WINEMALL_FULFILMENT_STORES_1_LICENSE, WINEMALL_FULFILMENT_STORES_0_LICENCE",
        "WINEMALL_LOGIN_PROVIDERS_KAKAO_CLIENT_ID, WINEMALL_LOGIN_PROVIDERS_KEY_CLIENTID",
        "WINEMALL_GATEWAY_MEMROY,              WINEMALL_GATEWAY_MEMORY",
        "WINEMALL_SMTP_PORT,                   WINEMALL_EMAIL_SMTP_PORT"
    })
    void the_nearest_name_is_suggested(String configured, String intended) {
        assertThatThrownBy(() -> check(configured))
                .hasMessage(configured + " is not a setting. Did you mean " + intended + "?");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "WINEMALL_PAYMENTS_PROVIDER_KIND",
                "WINEMALL_LIMITS_TRUSTEDPROXIES",
                "WINEMALL_LIMITS_TRUSTEDPROXIES_1",
                "WINEMALL_FULFILMENT_STORES_12_NAME_KO",
                "WINEMALL_LOGIN_PROVIDERS_GOOGLE_CLIENTSECRET",
                "WINEMALL_TRACKING_CARRIERS_DHL_NAMES_0",
                "WINEMALL_REQUESTSATONCEMAX_PAYMENT",
                "WINEMALL_TAG",
                "SPRING_ANYTHING"
            })
    void settings_lists_maps_and_the_variables_of_scripts_are_accepted(String variable) {
        assertThatNoException().isThrownBy(() -> check(variable));
    }

    @ParameterizedTest
    @ValueSource(strings = {"WINEMALL", "WINEMALL_KAFKA_BOOTSTRAP", "WINEMALL_ORDER_SERVICE"})
    void the_variables_that_kubernetes_adds_for_a_service_are_accepted(String service) {
        var links =
                Stream.of(
                                "_SERVICE_HOST",
                                "_SERVICE_PORT",
                                "_SERVICE_PORT_TCP_CLIENTS",
                                "_PORT",
                                "_PORT_9092_TCP",
                                "_PORT_9092_TCP_ADDR",
                                "_PORT_9092_TCP_PORT",
                                "_PORT_9092_TCP_PROTO")
                        .map(suffix -> service + suffix)
                        .toList();

        assertThatNoException().isThrownBy(() -> KNOWN.requireKnown(links));
        assertThatThrownBy(() -> check(service + "_SERVICE_HOST", service + "_PORTS"))
                .hasMessageStartingWith(service + "_PORTS is not a setting");
    }

    private static void check(String... variables) {
        KNOWN.requireKnown(List.of(variables));
    }
}
