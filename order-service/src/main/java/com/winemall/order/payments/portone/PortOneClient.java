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

/// The REST interface of PortOne, version 2, and what its answers mean.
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
                        settings.timeLimit(),
                        guard);
    }

    /// PortOne answers 502 if the bank refuses, a declined card included. For the circuit breaker
    /// that is an answer like any other.
    private static void readBankError(ClientHttpResponse response) throws IOException {
        var body = response.getBody().readAllBytes();
        var headers = response.getHeaders();
        throw new String(body, UTF_8).contains("PG_PROVIDER")
                ? HttpClientErrorException.create(
                        HttpStatus.PAYMENT_REQUIRED, "refused by the bank", headers, body, UTF_8)
                : HttpServerErrorException.create(
                        HttpStatus.BAD_GATEWAY, "bad gateway", headers, body, UTF_8);
    }

    /// Letters and digits, and no more than 32: what all payment companies accept.
    static String paymentId(OrderId order) {
        return order.toString().replace("-", "");
    }

    /// Payments of earlier versions have the order's id with its hyphens.
    Reply payment(OrderId order) {
        var reply = payment(paymentId(order));
        return isUnknownPayment(reply) ? payment(order.toString()) : reply;
    }

    private Reply payment(String id) {
        return http.send(it -> it.get().uri("/payments/{id}?storeId={storeId}", id, storeId));
    }

    /// @param key of this call among those for the payment; a repeated call has the same one
    Reply post(String id, String operation, String key, Object body) {
        return http.send(it ->
                it.post()
                        .uri("/payments/{id}/{operation}", id, operation)
                        .header("Idempotency-Key", "\"" + id + "-" + key + "\"")
                        .contentType(MediaType.APPLICATION_JSON)
                        .body(body));
    }

    /// Payments and refunds of a time, a page after the other.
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

    /// Whether the same call is being made already.
    static boolean isUnderWay(Reply reply) {
        return type(reply).equals("IDEMPOTENCY_OUTSTANDING_REQUEST");
    }

    static String type(Reply reply) {
        return reply.body().path("type").asString("");
    }

    /// What the bank says to the customer, if it was the bank.
    static String reason(Reply reply) {
        var body = reply.body();
        return body.path("pgMessage")
                .asString(body.path("type").asString(body.path("status").asString(reply.code())));
    }
}
