package com.winemall.order.backoffice.diagnostics;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// @param viewerUrl the URL of a trace in a viewer such as Jaeger, with `{traceId}` as a
///   placeholder
@ConfigurationProperties("winemall.tracing")
record TraceSettings(@DefaultValue("") String viewerUrl) {

    @Nullable String urlOf(String traceId) {
        return viewerUrl.isBlank() ? null : viewerUrl.replace("{traceId}", traceId);
    }
}
