package com.winemall.local.bench;

import com.winemall.local.client.Customer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Places orders, pays them and waits for the outcome. Does as little work as possible, because it
/// runs on the machine that it measures.
final class OrderClient implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    private static final int NO_RESPONSE = 0;
    private static final int OK = 200;
    private static final int ACCEPTED = 202;

    /// The first characters of an order in a response.
    private static final String ID = "{\"id\":\"";

    private static final int ID_LENGTH = 36;

    private static final String PAYMENT = "{\"method\":\"CARD\",\"token\":\"tok_ok\"}";

    private final URI orders;
    private final HttpClient http;
    private final Map<String, Integer> errors = new ConcurrentHashMap<>();

    OrderClient(URI gateway) {
        this.orders = gateway.resolve("/api/orders");
        this.http =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .executor(Executors.newVirtualThreadPerTaskExecutor())
                        .build();
    }

    /// Orders one bottle.
    ///
    /// @return the order's id, if it was accepted
    Optional<String> place(Customer customer, String product, @Nullable String coupon) {
        var body =
                "{\"lines\":[{\"productId\":\""
                        + product
                        + "\",\"quantity\":1}]"
                        + (coupon == null ? "" : ",\"promoCode\":\"" + coupon + "\"")
                        + "}";
        var response = send(post(orders, customer, body).header("Prefer", "wait=30").build());
        if (response.status() != ACCEPTED || !response.is("NOTPAYED") || !response.isOrder()) {
            recordError("an order", response);
            return Optional.empty();
        }
        return Optional.of(response.body().substring(ID.length(), ID.length() + ID_LENGTH));
    }

    /// Pays an order.
    ///
    /// @return whether its stock was committed and the money captured
    boolean pay(Customer customer, String order) {
        var one = URI.create(orders + "/" + order);
        var response = send(post(URI.create(one + "/payment"), customer, PAYMENT).build());
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (response.isPaying() && System.nanoTime() < deadline) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            response = send(request(one, customer).GET().build());
        }
        if (response.status() != OK || !response.is("PREPARING")) {
            recordError("a payment", response);
            return false;
        }
        return true;
    }

    /// Unexpected responses since the last call, with the number of each.
    Map<String, Integer> drainErrors() {
        Map<String, Integer> counts = new TreeMap<>(errors);
        errors.clear();
        return counts;
    }

    @Override
    public void close() {
        http.close();
    }

    private void recordError(String operation, Response response) {
        errors.merge(operation + " returned " + response.summary(), 1, Integer::sum);
    }

    private static HttpRequest.Builder post(URI uri, Customer customer, String body) {
        return request(uri, customer)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(body));
    }

    private static HttpRequest.Builder request(URI uri, Customer customer) {
        return HttpRequest.newBuilder(uri)
                .timeout(TIMEOUT)
                .header("Authorization", "Bearer " + customer.accessToken());
    }

    private Response send(HttpRequest request) {
        try {
            var response = http.send(request, BodyHandlers.ofString());
            return new Response(response.statusCode(), response.body());
        } catch (IOException e) {
            return new Response(NO_RESPONSE, e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Response(NO_RESPONSE, e.toString());
        }
    }

    /// @param body the error, if there was no response
    private record Response(int status, String body) {

        private static final Pattern CODES =
                Pattern.compile("\"(?:status|code|orderStatus)\":\"([A-Z_]+)\"");

        boolean isOrder() {
            return body.startsWith(ID);
        }

        boolean isPaying() {
            return (status == OK || status == ACCEPTED) && is("PAYING");
        }

        boolean is(String orderStatus) {
            return body.contains("\"status\":\"" + orderStatus + "\"");
        }

        /// The status and the codes in the response, without ids, so that equal responses are
        /// counted together.
        String summary() {
            if (status == NO_RESPONSE) {
                return "no response: " + body;
            }
            var summary = new StringBuilder().append(status);
            CODES.matcher(body)
                    .results()
                    .forEach(word -> summary.append(' ').append(word.group(1)));
            return summary.toString();
        }
    }
}
