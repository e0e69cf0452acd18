package com.winemall.shop.growth;

import static java.util.Comparator.comparingLong;

import com.winemall.shop.Login;
import com.winemall.shop.Shop;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/// Measures a request through the gateway. The JVM runs all services and Kafka. Its CPU time and
/// the counts of PostgreSQL depend less on a busy machine than the elapsed time does.
final class RequestTimer implements AutoCloseable {

    /// A request in this range is sent three times, because loading its classes may have been most
    /// of the first.
    private static final long REPEATED_MILLIS_MIN = 100;

    private static final long REPEATED_MILLIS_MAX = 2_000;

    private final Shop shop;
    private final BufferMeter meter = new BufferMeter();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    RequestTimer(Shop shop) {
        this.shop = shop;
    }

    Timing time(Request request) {
        var first = once(request);
        if (first.millis() < REPEATED_MILLIS_MIN || first.millis() > REPEATED_MILLIS_MAX) {
            return first;
        }
        return Stream.of(first, once(request), once(request))
                .sorted(comparingLong(Timing::millis))
                .toList()
                .get(1);
    }

    private Timing once(Request request) {
        var get =
                HttpRequest.newBuilder(shop.url().resolve(request.target()))
                        .header("Authorization", "Bearer " + request.login().token())
                        .header("Accept", request.accept())
                        .build();
        shop.caches().refreshGateway();
        var sent = new AtomicReference<Exchange>();
        var postgres = meter.postgresCpuMillisFromNow();
        var reading = meter.measure(() -> sent.set(send(get)));
        var exchange = sent.get();
        return new Timing(
                exchange.response().statusCode(),
                exchange.elapsed().toMillis(),
                exchange.cpu().toMillis(),
                postgres.getAsLong(),
                reading,
                exchange.response().body().length);
    }

    private Exchange send(HttpRequest request) {
        var cpu = cpuTime();
        long start = System.nanoTime();
        var response = http.sendAsync(request, BodyHandlers.ofByteArray()).join();
        return new Exchange(
                response, Duration.ofNanos(System.nanoTime() - start), cpuTime().minus(cpu));
    }

    private static Duration cpuTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }

    @Override
    public void close() {
        http.close();
        meter.close();
    }

    /// @param name the request without its IDs, which is the same in every run
    record Request(String name, String target, String accept, Login login) {

        /// An operation that only returns a file gets that.
        static Request json(String name, String target, Login login) {
            return new Request(name, target, "application/json, */*;q=0.1", login);
        }
    }

    record Timing(
            int status,
            long millis,
            long cpuMillis,
            long postgresCpuMillis,
            BufferMeter.Reading database,
            long bytes) {

        long buffers() {
            return database.buffers();
        }
    }

    private record Exchange(HttpResponse<byte[]> response, Duration elapsed, Duration cpu) {}
}
