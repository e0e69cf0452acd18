package com.winemall.notification.sending;

import com.winemall.notification.provider.Email;
import com.winemall.notification.provider.EmailGateway;
import com.winemall.notification.provider.SendResult;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;

/// Accepts every mail and records it, unless another answer is set.
final class TestEmailGateway implements EmailGateway {

    private final Queue<Received> received = new ConcurrentLinkedQueue<>();
    private volatile Function<Email, SendResult> answer =
            email -> new SendResult.Sent("message-of-" + email.mail());

    void answer(Function<Email, SendResult> other) {
        answer = other;
    }

    @Override
    public SendResult send(Email email) {
        received.add(new Received(email, System.nanoTime()));
        return answer.apply(email);
    }

    List<Received> received() {
        return List.copyOf(received);
    }

    record Received(Email email, long nanoTime) {}
}
