package com.winemall.order.fulfilment;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.contracts.order.Parcel;
import com.winemall.order.orders.core.fulfilment.Shipment;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.web.util.UriUtils;

/// The carriers whose parcels get a link to their tracking page.
///
/// @param carriers the carriers under arbitrary keys; `application.yaml` configures some
@ConfigurationProperties("winemall.tracking")
record Carriers(@DefaultValue Map<String, Carrier> carriers) {

    private static final String NUMBER = "{number}";

    /// @param carrier the carrier name as entered; unknown carriers get no tracking links
    Shipment shipment(String carrier, List<String> numbers) {
        var match = carriers.values().stream().filter(it -> it.hasName(carrier)).findFirst();
        return new Shipment(
                carrier,
                numbers.stream()
                        .map(number ->
                                new Parcel(number, match.map(it -> it.link(number)).orElse(null)))
                        .toList());
    }

    /// Returns whether both names mean the same carrier.
    boolean areSame(String name, String other) {
        return name.equalsIgnoreCase(other)
                || carriers.values().stream().anyMatch(it -> it.hasName(name) && it.hasName(other));
    }

    List<String> namesIn(String country) {
        return carriers.values().stream()
                .filter(it -> it.country() == null || it.country().equals(country))
                .map(it -> it.names().getFirst())
                .toList();
    }

    /// @param names the accepted names; the console suggests the first
    /// @param country where the console suggests it; everywhere if absent
    /// @param url the tracking URL template, with a `{number}` placeholder
    record Carrier(List<String> names, @Nullable String country, String url) {

        Carrier {
            if (names == null
                    || names.isEmpty()
                    || url == null
                    || !url.startsWith("https://")
                    || !url.contains(NUMBER)) {
                throw new IllegalArgumentException(
                        "each of winemall.tracking.carriers needs names, and an https url with "
                                + NUMBER);
            }
        }

        boolean hasName(String name) {
            return names.stream()
                    .anyMatch(
                            it -> withoutSeparators(it).equalsIgnoreCase(withoutSeparators(name)));
        }

        /// Returns the link to the tracking page. Labels print numbers in groups, but tracking
        /// pages expect them without spaces and hyphens.
        String link(String number) {
            return url.replace(NUMBER, UriUtils.encode(withoutSeparators(number), UTF_8));
        }

        private static String withoutSeparators(String text) {
            return text.replaceAll("[\\s-]", "");
        }
    }
}
