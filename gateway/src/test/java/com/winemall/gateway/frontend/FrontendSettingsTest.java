package com.winemall.gateway.frontend;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.settings.installation.Providers;
import com.winemall.settings.installation.Providers.Email;
import com.winemall.settings.installation.Providers.Identification;
import com.winemall.settings.installation.Providers.Payments;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FrontendSettingsTest {

    @Test
    void the_payment_pages_may_load_the_chosen_provider_and_no_other() {
        assertThat(origins(Payments.STRIPE, Identification.NONE))
                .containsExactly(
                        "https://js.stripe.com",
                        "https://*.js.stripe.com",
                        "https://api.stripe.com",
                        "https://hooks.stripe.com",
                        "https://link.com",
                        "https://*.link.com");
        assertThat(origins(Payments.NONE, Identification.PORTONE))
                .containsExactly(
                        "https://cdn.portone.io",
                        "https://checkout-service.prod.iamport.co",
                        "https://service.iamport.kr",
                        "https://tx-gateway-service.prod.iamport.co",
                        "https://payment-bridge.prod.iamport.co",
                        "https://coretelemetry.prod.iamport.co");
        assertThat(origins(Payments.SIMULATOR, Identification.SIMULATOR)).isEmpty();
    }

    @Test
    void the_origins_of_a_payment_company_are_added_to_those_of_portone() {
        assertThat(origins(Payments.PORTONE, Identification.NONE, "https://pay.example"))
                .contains("https://cdn.portone.io", "https://pay.example");
    }

    @Test
    void origins_that_serve_only_requests_and_frames_may_not_run_scripts() {
        var settings = new FrontendSettings(null, List.of("https://pay.example"), null);
        var stripe = new Providers(Payments.STRIPE, Identification.NONE, Email.NONE);

        assertThat(settings.scriptOriginsOf(stripe))
                .containsExactly(
                        "https://js.stripe.com", "https://*.js.stripe.com", "https://pay.example");
    }

    @Test
    void documents_load_the_navigation_bar_only_if_the_local_mall_provides_it() {
        assertThat(new FrontendSettings(null, List.of(), null).scripts()).isEmpty();
        assertThat(new FrontendSettings(null, List.of(), Path.of("bar.js")).scripts())
                .contains("/local-bar.js");
    }

    private static Set<String> origins(Payments payments, Identification agency, String... more) {
        return new FrontendSettings(null, List.of(more), null)
                .originsOf(new Providers(payments, agency, Email.NONE));
    }
}
