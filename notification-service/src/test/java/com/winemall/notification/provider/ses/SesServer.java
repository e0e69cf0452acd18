package com.winemall.notification.provider.ses;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Implements SES v2's `SendEmail` and `GetAccount`. It accepts every email, unless a test plans
/// other responses for an address.
public final class SesServer implements AutoCloseable {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final HttpServer server;
    private final AtomicInteger accepted = new AtomicInteger();
    private final Queue<Request> requests = new ConcurrentLinkedQueue<>();
    private final Map<String, Queue<Response>> plans = new ConcurrentHashMap<>();

    private volatile @Nullable Account account = Account.UNLIMITED;

    public SesServer() {
        try {
            server =
                    HttpServer.create(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/v2/email/outbound-emails", this::handle);
        server.createContext("/v2/email/account", this::describeAccount);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.start();
    }

    public URI uri() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    /// The responses to the next requests for this address. Further requests are accepted.
    public void plan(String address, Response... responses) {
        plans.computeIfAbsent(address, _ -> new ConcurrentLinkedQueue<>())
                .addAll(List.of(responses));
    }

    /// @param other null if the credentials may not read the account
    public void setAccount(@Nullable Account other) {
        account = other;
    }

    /// All requests for this address, whatever the response was.
    public List<Request> requestsTo(String address) {
        return requests.stream().filter(request -> request.to().equals(address)).toList();
    }

    /// The accepted emails.
    public List<Request> emailsTo(String address) {
        return requestsTo(address).stream().filter(Request::accepted).toList();
    }

    @Override
    public void close() {
        server.stop(0);
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            var body = JSON.readTree(exchange.getRequestBody().readAllBytes());
            var to = body.at("/Destination/ToAddresses/0").asString();
            var plan = plans.getOrDefault(to, new ConcurrentLinkedQueue<>()).poll();
            var response = plan == null ? new Response.Accept() : plan;
            requests.add(
                    new Request(
                            to,
                            body,
                            exchange.getRequestHeaders().getFirst("Authorization"),
                            response instanceof Response.Accept));
            switch (response) {
                case Response.Accept _ ->
                        write(
                                exchange,
                                200,
                                "{\"MessageId\":\"ses-%d\"}".formatted(accepted.incrementAndGet()));
                case Response.Fail(var status, var type, var message) -> {
                    exchange.getResponseHeaders().set("x-amzn-ErrorType", type);
                    write(exchange, status, JSON.writeValueAsString(Map.of("message", message)));
                }
                case Response.AcceptOnce(var gate) -> {
                    gate.await();
                    write(exchange, 200, "{\"MessageId\":\"late\"}");
                }
                case Response.Drop _ -> {
                    // Closed without a response.
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void describeAccount(HttpExchange exchange) throws IOException {
        try (exchange) {
            var present = account;
            if (present == null) {
                exchange.getResponseHeaders().set("x-amzn-ErrorType", "AccessDeniedException");
                write(exchange, 403, "{\"message\":\"not authorized: ses:GetAccount\"}");
            } else {
                write(exchange, 200, present.json());
            }
        }
    }

    private static void write(HttpExchange exchange, int status, String json) throws IOException {
        var bytes = json.getBytes(UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
    }

    public record Account(boolean production, double perSecond, double dailyQuota, double sent) {

        public static final Account UNLIMITED = new Account(true, 10_000, -1, 0);
        public static final Account SANDBOX = new Account(false, 1, 200, 3);

        private String json() {
            return """
            {"ProductionAccessEnabled":%s,"SendingEnabled":true,
             "SendQuota":{"MaxSendRate":%s,"Max24HourSend":%s,"SentLast24Hours":%s}}
            """
                    .formatted(production, perSecond, dailyQuota, sent);
        }
    }

    /// What SES does with a request.
    public sealed interface Response {

        Response THROTTLE =
                new Fail(429, "TooManyRequestsException", "Maximum sending rate exceeded.");

        Response BREAK = new Fail(500, "InternalServiceErrorException", "Try again later.");

        static Response reject(String address) {
            return new Fail(400, "MessageRejected", "Email to " + address + " contains a virus");
        }

        record Accept() implements Response {}

        record Fail(int status, String type, String message) implements Response {}

        /// Responds when the gate opens.
        record AcceptOnce(CountDownLatch gate) implements Response {}

        record Drop() implements Response {}
    }

    /// A request to send an email.
    public record Request(String to, JsonNode body, String authorization, boolean accepted) {

        public String from() {
            return body.at("/FromEmailAddress").asString();
        }

        public String subject() {
            return body.at("/Content/Simple/Subject/Data").asString();
        }

        public String text() {
            return body.at("/Content/Simple/Body/Text/Data").asString();
        }

        public JsonNode attachments() {
            return body.at("/Content/Simple/Attachments");
        }

        public String html() {
            return body.at("/Content/Simple/Body/Html/Data").asString();
        }
    }
}
