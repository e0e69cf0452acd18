package com.winemall.gateway.pages;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// @param directory if set, the pages are read from it at each request, which is meant for
///   development; otherwise the pages that were built into the gateway are served
/// @param paymentOrigins the origins whose scripts and windows the pages `/pay/{id}` and
///   `/identify` may load, such as `https://js.stripe.com`
/// @param faultPanel the address of the page on which administrators inject faults into the local
///   mall; the console links to it
@ConfigurationProperties("winemall.pages")
record PageSettings(
        @Nullable Path directory,
        @DefaultValue List<String> paymentOrigins,
        @Nullable URI faultPanel) {

    /// What the pages read from their document, besides the attributes of [ShopSettings].
    String attributes() {
        return faultPanel == null ? "" : " data-fault-panel=\"%s\"".formatted(faultPanel);
    }
}
