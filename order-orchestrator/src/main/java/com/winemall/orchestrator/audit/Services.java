package com.winemall.orchestrator.audit;

import com.winemall.starter.calls.Instances;
import com.winemall.starter.web.HttpTimeouts;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;

/// HTTP calls to the other services, with the access token of the operator who asks.
@Component
public class Services {

    private final Map<String, Instances> addresses;
    private final RestClient http;

    Services(AuditSettings settings, RestClient.Builder builder) {
        this.addresses =
                Map.of(
                        "user-service",
                        settings.users(),
                        "product-service",
                        settings.products(),
                        "order-service",
                        settings.orders(),
                        "coupon-service",
                        settings.coupons(),
                        "notification-service",
                        settings.notifications());
        var timeouts = new HttpTimeouts(Duration.ofSeconds(1), Duration.ofSeconds(45));
        this.http = builder.requestFactory(timeouts.requests()).build();
    }

    /// @param target path and query
    /// @param authorization the header's value
    /// @throws org.springframework.web.client.RestClientException if the service does not answer or
    ///   answers with an error
    public <T> T get(String service, String target, String authorization, Class<T> type) {
        var body =
                Objects.requireNonNull(addresses.get(service), service)
                        .ask(address ->
                                http.get()
                                        .uri(URI.create(address + target))
                                        .header(HttpHeaders.AUTHORIZATION, authorization)
                                        .retrieve()
                                        .body(type));
        return Objects.requireNonNull(body, "empty response");
    }

    /// Sends a request with a JSON body. It may reach several instances, so it must be idempotent.
    ///
    /// @throws org.springframework.web.client.RestClientException as [#get] does
    public <T> ResponseEntity<T> send(
            HttpMethod method,
            String service,
            String target,
            String authorization,
            Object body,
            Class<T> type) {
        return Objects.requireNonNull(addresses.get(service), service)
                .ask(address ->
                        http.method(method)
                                .uri(URI.create(address + target))
                                .header(HttpHeaders.AUTHORIZATION, authorization)
                                .contentType(MediaType.APPLICATION_JSON)
                                .body(body)
                                .retrieve()
                                .toEntity(type));
    }
}
