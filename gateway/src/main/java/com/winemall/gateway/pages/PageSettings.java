package com.winemall.gateway.pages;

import com.winemall.settings.Providers;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// @param directory the directory to reload the pages from on every request, for development; if
///   unset, the bundled pages are served
/// @param paymentOrigins the origins whose scripts and windows the pages `/pay/{id}` and
///   `/identify` may load, besides those of PortOne or Stripe themselves
/// @param localBar the script of the local mall's navigation bar; unset in production
@ConfigurationProperties("winemall.pages")
record PageSettings(
        @Nullable Path directory,
        @DefaultValue List<String> paymentOrigins,
        @Nullable Path localBar) {

    static final String LOCAL_BAR = "/local-bar.js";

    private static final List<String> PORTONE =
            List.of("https://cdn.portone.io", "https://checkout-service.prod.iamport.co");
    private static final List<String> STRIPE =
            List.of(
                    "https://js.stripe.com",
                    "https://*.js.stripe.com",
                    "https://api.stripe.com",
                    "https://hooks.stripe.com");

    /// Returns the origins of these providers, followed by those of the setting.
    Set<String> originsOf(Providers providers) {
        Set<String> origins = new LinkedHashSet<>();
        if (providers.payments() == Providers.Payments.PORTONE
                || providers.identification() == Providers.Identification.PORTONE) {
            origins.addAll(PORTONE);
        }
        if (providers.payments() == Providers.Payments.STRIPE) {
            origins.addAll(STRIPE);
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
