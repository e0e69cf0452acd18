package com.winemall.settings.http;

import java.util.Map;

/// The response header that marks a 503 as a deliberate rejection by the gateway or a service. The
/// gateway's metrics count these responses separately from failures (ADR 12).
public final class Backpressure {

    public static final String HEADER = "X-Backpressure";

    public static final Map<String, String> HEADERS = Map.of(HEADER, "true");

    private Backpressure() {}
}
