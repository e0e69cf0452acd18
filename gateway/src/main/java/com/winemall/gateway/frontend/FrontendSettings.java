package com.winemall.gateway.frontend;

import com.winemall.settings.installation.Providers;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// @param directory the directory to reload the frontend from on every request, for development; if
///   unset, the bundled frontend is served
/// @param paymentOrigins the origins whose scripts and windows the pages `/pay/{id}` and
///   `/identify` may load, besides those of PortOne or Stripe themselves
/// @param localBar the script of the local mall's navigation bar; unset in production
@ConfigurationProperties("winemall.frontend")
record FrontendSettings(
        @Nullable Path directory,
        @DefaultValue List<String> paymentOrigins,
        @Nullable Path localBar) {

    static final String LOCAL_BAR = "/local-bar.js";

    /// The servers that PortOne's browser SDK names.
    private static final Origins PORTONE =
            new Origins(
                    List.of("https://cdn.portone.io", "https://checkout-service.prod.iamport.co"),
                    List.of(
                            "https://service.iamport.kr",
                            "https://tx-gateway-service.prod.iamport.co",
                            "https://payment-bridge.prod.iamport.co",
                            "https://coretelemetry.prod.iamport.co"));

    /// Stripe.js and Link, see [Stripe's security guide](https://docs.stripe.com/security/guide).
    private static final Origins STRIPE =
            new Origins(
                    List.of("https://js.stripe.com", "https://*.js.stripe.com"),
                    List.of(
                            "https://api.stripe.com",
                            "https://hooks.stripe.com",
                            "https://link.com",
                            "https://*.link.com"));

    /// @param scripts the origins that may also run scripts in the shop's page
    /// @param others the origins that serve only requests, frames, forms and images
    private record Origins(List<String> scripts, List<String> others) {

        List<String> all() {
            return Stream.concat(scripts.stream(), others.stream()).toList();
        }
    }

    /// Returns the origins of these providers, followed by those of the setting.
    Set<String> originsOf(Providers providers) {
        return select(providers, Origins::all);
    }

    /// Returns the subset of [#originsOf] that may run scripts.
    Set<String> scriptOriginsOf(Providers providers) {
        return select(providers, Origins::scripts);
    }

    private Set<String> select(Providers providers, Function<Origins, List<String>> kind) {
        Set<String> origins = new LinkedHashSet<>();
        if (providers.payments() == Providers.Payments.PORTONE
                || providers.identification() == Providers.Identification.PORTONE) {
            origins.addAll(kind.apply(PORTONE));
        }
        if (providers.payments() == Providers.Payments.STRIPE) {
            origins.addAll(kind.apply(STRIPE));
        }
        origins.addAll(paymentOrigins);
        return origins;
    }

    /// Returns the script tags that each document has besides those of its bundle.
    String scripts() {
        return localBar == null
                ? ""
                : "<script type=\"module\" src=\"%s\"></script>".formatted(LOCAL_BAR);
    }
}
