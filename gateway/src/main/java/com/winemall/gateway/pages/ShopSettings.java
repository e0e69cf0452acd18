package com.winemall.gateway.pages;

import com.winemall.tokens.AdultsOnly;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// @param zone the time zone in which the pages show times
/// @param vatPercent the VAT rate, as a percentage of the net price. Prices include VAT. With 0,
///   orders show no VAT.
/// @param vatSince orders that were placed before this time show no VAT
/// @param texts directory with the merchant's [LegalText]s; templates if not set
@ConfigurationProperties("winemall.shop")
record ShopSettings(
        @DefaultValue("Asia/Seoul") ZoneId zone,
        @DefaultValue("0") BigDecimal vatPercent,
        @DefaultValue("1970-01-01T00:00:00Z") Instant vatSince,
        @DefaultValue("OFF") AdultsOnly adultCheck,
        @Nullable Path texts) {

    /// Returns the HTML attributes from which the pages read these settings.
    String attributes() {
        return "data-zone=\"%s\" data-vat=\"%s\" data-vat-since=\"%s\""
                .formatted(zone, vatPercent.toPlainString(), vatSince);
    }
}
