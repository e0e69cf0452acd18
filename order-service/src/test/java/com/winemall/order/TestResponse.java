package com.winemall.order;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// An HTTP response of the service. A `field` is a name, or a JSON pointer such as `/lines/0/name`.
///
/// @param caller who sent the request
public record TestResponse(CustomerId caller, HttpResponse<byte[]> response) {

    public int status() {
        return response.statusCode();
    }

    /// Fails the test if the status is another one.
    public TestResponse expect(int status) {
        assertThat(status()).as(this::content).isEqualTo(status);
        return this;
    }

    public void assertProblem(int status, String code) {
        assertThat(expect(status).code()).isEqualTo(code);
    }

    /// Empty if there is none.
    public String header(String name) {
        return response.headers().firstValue(name).orElse("");
    }

    public String content() {
        return new String(response.body(), UTF_8);
    }

    public JsonNode body() {
        return JsonMapper.shared().readTree(response.body());
    }

    public JsonNode at(String field) {
        return field.startsWith("/") ? body().at(field) : body().path(field);
    }

    public boolean has(String field) {
        return !at(field).isMissingNode();
    }

    /// Empty if there is none.
    public String text(String field) {
        return at(field).asString("");
    }

    /// -1 if there is none.
    public long number(String field) {
        return at(field).asLong(-1);
    }

    public Instant time(String field) {
        return Instant.parse(text(field));
    }

    /// Of all fields with this name, at any depth.
    public List<String> values(String name) {
        return body().findValuesAsString(name);
    }

    /// Of a problem.
    public String code() {
        return text("code");
    }

    /// The first field that a problem names.
    public String invalidField() {
        return text("/errors/0/field");
    }

    /// The order that the response names, or else the one that it shows.
    public OrderId orderId() {
        return new OrderId(UUID.fromString(text(has("orderId") ? "orderId" : "id")));
    }
}
