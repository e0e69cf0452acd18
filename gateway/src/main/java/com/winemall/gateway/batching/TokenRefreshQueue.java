package com.winemall.gateway.batching;

import com.winemall.gateway.client.Quota;
import com.winemall.gateway.routing.ServiceClient;
import com.winemall.gateway.routing.TimeoutProfile;
import com.winemall.gateway.routing.Upstream;
import com.winemall.gateway.routing.UpstreamService;
import com.winemall.settings.installation.Watchdog;
import io.github.resilience4j.circuitbreaker.CallNotPermittedException;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

/// Batches token refreshes and sends them to user-service in FIFO order.
@Component
class TokenRefreshQueue {

    private static final Logger log = LoggerFactory.getLogger(TokenRefreshQueue.class);

    private static final Upstream USERS =
            new Upstream(UpstreamService.USER_SERVICE, TimeoutProfile.TOKEN_REFRESH);

    /// One thread of user-service signs the tokens of a batch, which takes about a millisecond for
    /// each.
    private static final int BATCH_MAX = 100;

    /// This leaves half of an instance's database connections to other requests.
    private static final int CONCURRENT_BATCHES_MAX = 4;

    /// A round trip and its commit cost as much as several refreshes, so a partial batch lingers
    /// until this long after the previous one. Under light load, a refresh is sent immediately.
    private static final Duration BATCH_INTERVAL = Duration.ofMillis(200);

    /// With the batch timeout, this stays below the page's 40 s timeout. A refresh token must not
    /// be rotated once the page can no longer receive its successor.
    private static final Duration WAIT_MAX = Duration.ofSeconds(20);

    private final BlockingQueue<Waiting> queue = new LinkedBlockingQueue<>();
    private final Semaphore permits = new Semaphore(CONCURRENT_BATCHES_MAX);
    private final Thread sender =
            Thread.ofPlatform()
                    .name("token-refreshes")
                    .daemon()
                    .uncaughtExceptionHandler(Watchdog::onThreadDeath)
                    .unstarted(this::sendAll);
    private final ServiceClient serviceClient;
    private final JsonMapper json;

    TokenRefreshQueue(ServiceClient serviceClient, JsonMapper json) {
        this.serviceClient = serviceClient;
        this.json = json;
    }

    /// Queues a refresh. Cancelling the result while it is queued leaves the refresh token unused.
    ///
    /// @param key the request's idempotency key
    /// @param place the quota lease, released when the queue finishes the refresh, even if the
    ///   client disconnects earlier
    /// @return the reply; empty if user-service times out
    CompletableFuture<Optional<Reply>> add(
            String token, @Nullable String key, boolean https, Quota.Lease place) {
        var waiting =
                new Waiting(token, key, https, System.nanoTime(), place, new CompletableFuture<>());
        queue.add(waiting);
        if (queue.size() >= BATCH_MAX) {
            LockSupport.unpark(sender);
        }
        return waiting.reply();
    }

    @PostConstruct
    void start() {
        sender.start();
    }

    @PreDestroy
    void stop() {
        sender.interrupt();
    }

    private void sendAll() {
        try {
            while (true) {
                permits.acquire();
                send(nextBatch());
                if (queue.size() < BATCH_MAX) {
                    LockSupport.parkNanos(BATCH_INTERVAL.toNanos());
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private List<Waiting> nextBatch() throws InterruptedException {
        List<Waiting> batch = new ArrayList<>();
        while (batch.isEmpty() || (batch.size() < BATCH_MAX && !queue.isEmpty())) {
            var next = queue.take();
            if (next.reply().isCancelled() || next.waited().compareTo(WAIT_MAX) > 0) {
                next.finish(null);
            } else {
                batch.add(next);
            }
        }
        return batch;
    }

    private void send(List<Waiting> batch) {
        Mono.fromCallable(
                        () -> json.writeValueAsBytes(batch.stream().map(Waiting::refresh).toList()))
                .flatMap(body ->
                        serviceClient.post(USERS, "/batches/token-refreshes", Map.of(), body))
                .single()
                .doOnNext(response -> complete(batch, response))
                .doFinally(_ -> permits.release())
                .subscribe(null, failure -> fail(batch, failure));
    }

    private void complete(List<Waiting> batch, ServiceClient.Response response) {
        if (!response.isOk()) {
            throw new IllegalStateException(USERS + " returned status " + response.status());
        }
        var replies = json.readValue(response.body(), Reply[].class);
        if (replies.length != batch.size()) {
            throw new IllegalStateException(USERS + " sent " + replies.length + " replies");
        }
        for (int i = 0; i < replies.length; i++) {
            batch.get(i).finish(replies[i]);
        }
    }

    private static void fail(List<Waiting> batch, Throwable failure) {
        if (!(failure instanceof CallNotPermittedException)) {
            log.atWarn()
                    .addKeyValue("refreshes", batch.size())
                    .addKeyValue("reason", failure.toString())
                    .log("token refresh batch failed");
        }
        batch.forEach(waiting -> waiting.finish(null));
    }

    private record Waiting(
            String token,
            @Nullable String key,
            boolean https,
            long sinceNanos,
            Quota.Lease place,
            CompletableFuture<Optional<Reply>> reply) {

        Duration waited() {
            return Duration.ofNanos(System.nanoTime() - sinceNanos);
        }

        Refresh refresh() {
            return new Refresh(token, key, https, waited().toMillis());
        }

        void finish(@Nullable Reply result) {
            place.close();
            reply.complete(Optional.ofNullable(result));
        }
    }

    private record Refresh(String token, @Nullable String key, boolean https, long waitedMillis) {}

    /// The response that user-service has made for a browser.
    ///
    /// @param cookies the values of `Set-Cookie`
    /// @param body a problem document, or empty
    record Reply(int status, List<String> cookies, String body) {}
}
