package com.winemall.order.sales;

import com.winemall.firstcome.pool.Lottery;
import com.winemall.order.sales.core.sale.Beacon;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/// A beacon that has a round only when a test has published it.
public final class HeldBeacon implements Beacon {

    private static final String SIGNATURE = "signature";

    private final AtomicInteger rounds = new AtomicInteger();
    private volatile long published;
    volatile boolean isBroken;

    void publish() {
        published = rounds.get();
    }

    @Override
    public Optional<Round> roundAt(Instant time) {
        return Optional.of(
                new Round(
                        "c4".repeat(32),
                        "ab",
                        "test",
                        time.getEpochSecond(),
                        3,
                        rounds.incrementAndGet()));
    }

    @Override
    public boolean canVerify() {
        return !isBroken;
    }

    @Override
    public Optional<Value> find(Round round) {
        var signature = HexFormat.of().formatHex(SIGNATURE.getBytes(StandardCharsets.UTF_8));
        return Optional.of(new Value(round.round(), Lottery.hash(SIGNATURE), signature))
                .filter(it -> it.round() <= published);
    }
}
