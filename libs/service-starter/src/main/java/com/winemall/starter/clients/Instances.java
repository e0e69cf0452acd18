package com.winemall.starter.clients;

import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpConnectTimeoutException;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.web.client.HttpServerErrorException.ServiceUnavailable;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClientException;

/// The addresses of one service's instances. All share a database, so any of them can serve a
/// request. In a setting, the addresses are separated by commas. On Kubernetes the only address is
/// that of the Service.
///
/// @param addresses the instance addresses in failover order; at least one
public record Instances(List<URI> addresses) {

    public Instances {
        addresses = List.copyOf(addresses);
        if (addresses.isEmpty()) {
            throw new IllegalArgumentException("no address given");
        }
    }

    /// Used by Spring to convert the setting.
    public static Instances valueOf(String setting) {
        return new Instances(
                Stream.of(setting.split(",")).map(String::strip).map(URI::create).toList());
    }

    /// Sends a request to the first instance that is reachable and does not return 503.
    ///
    /// @param request the request, which may be sent to several instances, so it must be idempotent
    /// @throws RestClientException the failure of the last instance tried
    public <T extends @Nullable Object> T send(Function<URI, T> request) {
        for (var address : addresses.subList(0, addresses.size() - 1)) {
            try {
                return request.apply(address);
            } catch (RestClientException e) {
                if (!shouldFailOver(e)) {
                    throw e;
                }
            }
        }
        return request.apply(addresses.getLast());
    }

    private static boolean shouldFailOver(RestClientException failure) {
        return switch (failure) {
            case ServiceUnavailable _ -> true;
            case ResourceAccessException e ->
                    e.getCause() instanceof ConnectException
                            || e.getCause() instanceof HttpConnectTimeoutException;
            default -> false;
        };
    }
}
