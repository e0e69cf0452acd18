package com.winemall.gateway;

import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.http.websocket.WebsocketInbound;
import reactor.netty.http.websocket.WebsocketOutbound;
import tools.jackson.databind.json.JsonMapper;

/// order-service's end of the gateways' live feeds.
final class FakeFeed {

    private static final JsonMapper JSON = JsonMapper.shared();

    private final Map<WebsocketOutbound, Set<String>> subscribers = new ConcurrentHashMap<>();
    private final AtomicLong versions = new AtomicLong();

    Mono<Void> serve(WebsocketInbound in, WebsocketOutbound out) {
        Set<String> customers = ConcurrentHashMap.newKeySet();
        subscribers.put(out, customers);
        var heartbeat = Flux.interval(Duration.ofSeconds(5)).subscribe(_ -> send(out, List.of()));
        return in.receive()
                .asString()
                .flatMapIterable(message -> message.lines().toList())
                .map(JSON::readTree)
                .doOnNext(request -> {
                    request.path("subscribe")
                            .stringValueOpt()
                            .map(FakeFeed::subjectOf)
                            .ifPresent(customers::add);
                    request.path("unsubscribe").stringValueOpt().ifPresent(customers::remove);
                })
                .doFinally(_ -> {
                    heartbeat.dispose();
                    subscribers.remove(out);
                })
                .then();
    }

    /// Whether a gateway wants the changes of this customer.
    boolean has(String customer) {
        return subscribers.values().stream().anyMatch(customers -> customers.contains(customer));
    }

    /// Sends a frame as the newest state of its `id`.
    void send(String customer, Map<String, Object> frame) {
        send(customer, versions.incrementAndGet(), frame);
    }

    void send(String customer, long version, Map<String, Object> frame) {
        var update =
                Map.of(
                        "customerId",
                        customer,
                        "subject",
                        frame.get("id"),
                        "version",
                        version,
                        "frames",
                        List.of(JSON.writeValueAsString(frame)));
        subscribers.forEach((out, customers) -> {
            if (customers.contains(customer)) {
                send(out, List.of(update));
            }
        });
    }

    private static void send(WebsocketOutbound out, List<?> updates) {
        out.sendString(Mono.just(JSON.writeValueAsString(updates)))
                .then()
                .onErrorComplete()
                .subscribe();
    }

    private static String subjectOf(String token) {
        return JSON.readTree(Base64.getUrlDecoder().decode(token.split("\\.", -1)[1]))
                .path("sub")
                .asString();
    }
}
