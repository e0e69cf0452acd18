package com.winemall.local.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.local.client.Customer;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.io.entity.EntityUtils;
import org.apache.hc.core5.http.io.entity.StringEntity;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.io.CloseMode;

/// Enters a sale event. The JDK's HTTP client would take more CPU than the mall does for a refusal,
/// on the machine that is measured.
final class EntryClient implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Duration BETWEEN_ATTEMPTS = Duration.ofMillis(250);
    private static final String NOT_NOW = "SERVICE_UNAVAILABLE";
    private static final String BODY = "{}";
    private static final Pattern OUTCOME = Pattern.compile("\"(?:outcome|code)\":\"([A-Z_]+)\"");

    private final URI gateway;
    private final String event;
    private final Deque<DefaultBHttpClientConnection> idle = new ConcurrentLinkedDeque<>();

    EntryClient(URI gateway, String event) {
        this.gateway = gateway;
        this.event = event;
    }

    /// Opens connections beforehand, as browsers have that show the event's page.
    void connect(int connections) throws IOException {
        for (int i = 0; i < connections; i++) {
            idle.push(connection());
        }
    }

    /// The request of each page that reaches order-service. It and the gateway then know the token.
    ///
    /// @return whether it was answered
    boolean openPage(Customer customer) {
        return send(request("GET", "/api/closure", customer)).equals("status 200");
    }

    /// Repeats the request while the answer is 503.
    ///
    /// @return the outcome, the code of the problem, or what went wrong
    String enter(Customer customer) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        var outcome = send(entry(customer));
        while (outcome.equals(NOT_NOW) && System.nanoTime() < deadline) {
            LockSupport.parkNanos(BETWEEN_ATTEMPTS.toNanos());
            outcome = send(entry(customer));
        }
        return outcome;
    }

    @Override
    public void close() {
        idle.forEach(connection -> connection.close(CloseMode.GRACEFUL));
    }

    private ClassicHttpRequest request(String method, String path, Customer customer) {
        var request = new BasicClassicHttpRequest(method, path);
        request.addHeader("Host", gateway.getAuthority());
        request.addHeader("Authorization", "Bearer " + customer.accessToken());
        return request;
    }

    private ClassicHttpRequest entry(Customer customer) {
        var request = request("POST", "/api/events/" + event + "/entries", customer);
        request.addHeader("Idempotency-Key", event);
        request.addHeader("Content-Type", "application/json");
        request.addHeader("Content-Length", BODY.length());
        request.setEntity(new StringEntity(BODY, ContentType.APPLICATION_JSON));
        return request;
    }

    private String send(ClassicHttpRequest request) {
        var connection = idle.poll();
        try {
            connection = connection == null ? connection() : connection;
            connection.sendRequestHeader(request);
            connection.sendRequestEntity(request);
            connection.flush();
            var response = connection.receiveResponseHeader();
            connection.receiveResponseEntity(response);
            var outcome = OUTCOME.matcher(EntityUtils.toString(response.getEntity(), UTF_8));
            idle.add(connection);
            return outcome.find() ? outcome.group(1) : "status " + response.getCode();
        } catch (IOException | HttpException e) {
            if (connection != null) {
                connection.close(CloseMode.IMMEDIATE);
            }
            return e.toString();
        }
    }

    private DefaultBHttpClientConnection connection() throws IOException {
        var socket = new Socket(gateway.getHost(), gateway.getPort());
        socket.setTcpNoDelay(true);
        socket.setSoTimeout((int) TIMEOUT.toMillis());
        var connection =
                new DefaultBHttpClientConnection(Http1Config.custom().setBufferSize(2048).build());
        connection.bind(socket);
        return connection;
    }
}
