package com.winemall.order.payments.portone;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.contracts.OrderId;
import com.winemall.order.payments.ProviderGuard;
import com.winemall.order.payments.http.ProviderClient;
import com.winemall.order.payments.http.ProviderClient.Reply;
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

    private final ProviderClient http;
    private final String storeId;
    private final JsonMapper json = JsonMapper.builder().build();

    PortOneClient(
            RestClient.Builder builder,
            PortOneSettings settings,
            ProviderGuard guard,
            String storeId,
            String apiSecret) {
        this.storeId = storeId;
        this.http =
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

    Reply payment(OrderId order) {
        var id = paymentId(order);
        return http.send(it -> it.get().uri("/payments/{id}?storeId={storeId}", id, storeId));
    }

    /// @param key the idempotency key, unique within the payment and reused on retries
    Reply post(String id, String operation, String key, Object body) {
        return http.send(it ->
                it.post()
                        .uri("/payments/{id}/{operation}", id, operation)
                        .header("Idempotency-Key", "\"" + id + "-" + key + "\"")
                        .contentType(MediaType.APPLICATION_JSON)
                        .body(body));
    }

    /// Returns one page of the payments and refunds of a period.
    Reply events(Map<String, Object> query) {
        return http.send(it ->
                it.get()
                        .uri(
                                "/payment-events-by-cursor?requestBody={query}",
                                json.writeValueAsString(query)));
    }

    static boolean isUnknownPayment(Reply reply) {
        return type(reply).equals("PAYMENT_NOT_FOUND");
    }

    /// Returns whether PortOne is still processing a request with the same idempotency key.
    static boolean isUnderWay(Reply reply) {
        return type(reply).equals("IDEMPOTENCY_OUTSTANDING_REQUEST");
    }

    static String type(Reply reply) {
        return reply.body().path("type").asString("");
    }

    /// Returns the bank's message for the customer if the bank rejected the request, and otherwise
    /// PortOne's error type or status.
    static String reason(Reply reply) {
        var body = reply.body();
        return body.path("pgMessage")
                .asString(body.path("type").asString(body.path("status").asString(reply.code())));
    }
}
