package com.winemall.order.providers.portone;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.contracts.OrderId;
import com.winemall.order.providers.client.ProviderClient;
import com.winemall.order.providers.client.ProviderClient.Response;
import com.winemall.order.providers.client.ProviderGuard;
import java.io.IOException;
import java.util.Map;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.HttpServerErrorException;
import org.springframework.web.client.RestClient;
import tools.jackson.databind.json.JsonMapper;

/// The REST interface of PortOne, version 2, and what its responses mean.
final class PortOneClient {

    private final ProviderClient providerClient;
    private final String storeId;
    private final JsonMapper json = JsonMapper.builder().build();

    PortOneClient(
            RestClient.Builder builder,
            PortOneSettings settings,
            ProviderGuard guard,
            String storeId,
            String apiSecret) {
        this.storeId = storeId;
        this.providerClient =
                new ProviderClient(
                        builder.defaultHeader(HttpHeaders.AUTHORIZATION, "PortOne " + apiSecret)
                                .defaultStatusHandler(
                                        HttpStatus.BAD_GATEWAY::isSameCodeAs,
                                        (_, response) -> readBankError(response)),
                        settings.url(),
                        guard);
    }

    /// PortOne returns 502 if the bank rejects a request, for example when a card is declined. This
    /// turns such a response into a 402, so that the circuit breaker does not count it as a
    /// failure.
    private static void readBankError(ClientHttpResponse response) throws IOException {
        var body = response.getBody().readAllBytes();
        var headers = response.getHeaders();
        throw new String(body, UTF_8).contains("PG_PROVIDER")
                ? HttpClientErrorException.create(
                        HttpStatus.PAYMENT_REQUIRED, "rejected by the bank", headers, body, UTF_8)
                : HttpServerErrorException.create(
                        HttpStatus.BAD_GATEWAY, "bad gateway", headers, body, UTF_8);
    }

    /// Returns the order's id without hyphens, because some payment companies accept only letters
    /// and digits, and at most 32 of them.
    static String paymentId(OrderId order) {
        return order.toString().replace("-", "");
    }

    Response payment(OrderId order) {
        var id = paymentId(order);
        return providerClient.send(
                it -> it.get().uri("/payments/{id}?storeId={storeId}", id, storeId));
    }

    /// @param key the idempotency key, unique within the payment and reused on retries
    Response post(String id, String operation, String key, Object body) {
        return providerClient.send(it ->
                it.post()
                        .uri("/payments/{id}/{operation}", id, operation)
                        .header("Idempotency-Key", "\"" + id + "-" + key + "\"")
                        .contentType(MediaType.APPLICATION_JSON)
                        .body(body));
    }

    /// Returns one page of the payments and refunds of a period.
    Response events(Map<String, Object> query) {
        return providerClient.send(it ->
                it.get()
                        .uri(
                                "/payment-events-by-cursor?requestBody={query}",
                                json.writeValueAsString(query)));
    }

    static boolean isUnknownPayment(Response response) {
        return type(response).equals("PAYMENT_NOT_FOUND");
    }

    /// Returns whether PortOne is still processing a request with the same idempotency key.
    static boolean isInProgress(Response response) {
        return type(response).equals("IDEMPOTENCY_OUTSTANDING_REQUEST");
    }

    static String type(Response response) {
        return response.body().path("type").asString("");
    }

    /// Returns the bank's message for the customer if the bank rejected the request, and otherwise
    /// PortOne's error type or status.
    static String reason(Response response) {
        var body = response.body();
        return body.path("pgMessage")
                .asString(
                        body.path("type").asString(body.path("status").asString(response.code())));
    }
}
