package com.winemall.notification.sending;

import com.winemall.notification.provider.EmailGateway;
import com.winemall.notification.provider.RenderedEmail;
import com.winemall.notification.provider.SendResult;
import java.util.List;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;

/// Accepts every email and records it, unless another result is set.
final class TestEmailGateway implements EmailGateway {

    static final int DAILY_QUOTA = 20;

    private final Queue<Received> received = new ConcurrentLinkedQueue<>();
    private volatile Function<RenderedEmail, SendResult> results =
            email -> new SendResult.Sent("message-of-" + email.id());

    void respondWith(Function<RenderedEmail, SendResult> other) {
        results = other;
    }

    @Override
    public SendResult send(RenderedEmail email) {
        received.add(new Received(email, System.nanoTime()));
        return results.apply(email);
    }

    @Override
    public OptionalLong dailyQuota() {
        return OptionalLong.of(DAILY_QUOTA);
    }

    List<Received> received() {
        return List.copyOf(received);
    }

    record Received(RenderedEmail email, long nanoTime) {}
}
