package com.winemall.gateway.pages;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// What the pages need for orders and texts from before the settings were kept in the console.
///
/// @param vatPercent the VAT rate that is shown for orders without a rate of their own. With 0,
///   they show no VAT.
/// @param vatSince such orders show no VAT if they were placed before this time
/// @param texts directory with the merchant's [LegalFiles]; templates if not set
@ConfigurationProperties("winemall.shop")
record ShopProperties(
        @DefaultValue("0") BigDecimal vatPercent,
        @DefaultValue("1970-01-01T00:00:00Z") Instant vatSince,
        @Nullable Path texts) {

    /// Returns the HTML attributes from which the pages read these properties.
    String attributes() {
        return "data-vat=\"%s\" data-vat-since=\"%s\""
                .formatted(vatPercent.toPlainString(), vatSince);
    }
}
