package com.winemall.settings.http;

import java.time.Duration;

/// The request with which a gateway tells notification-service that its error rate is high (ADR
/// 27). It is a `POST` without a body, and needs one of the `ServiceKeys`.
public final class GatewayErrorsReport {

    public static final String PATH = "/alerts/gateway-errors";

    /// A gateway repeats the report at this interval while the rate stays high.
    public static final Duration INTERVAL = Duration.ofSeconds(15);

    private GatewayErrorsReport() {}
}
