package com.winemall.simulation;

import com.winemall.contracts.Message;
import java.util.ArrayList;
import java.util.List;

/// A simulated service. Each method is one transaction.
interface SimulatedService {

    String name();

    /// @return what to send after the commit
    Following handle(Message message);

    /// To be done after the commit.
    final class Following {

        private final List<Sending> offline = new ArrayList<>();
        private final List<Sending> outbox = new ArrayList<>();
        private final List<Runnable> calls = new ArrayList<>();

        static Following nothing() {
            return new Following();
        }

        /// Replies; redelivery makes them again.
        Following then(SimulatedService to, Message message) {
            offline.add(new Sending(to, message));
            return this;
        }

        /// Messages that redelivery would not make again.
        Following throughOutbox(SimulatedService to, Message message) {
            outbox.add(new Sending(to, message));
            return this;
        }

        /// HTTP calls that only a sweeper retries.
        Following calling(Runnable call) {
            calls.add(call);
            return this;
        }

        /// Of another part of the same transaction.
        Following and(Following other) {
            offline.addAll(other.offline);
            outbox.addAll(other.outbox);
            calls.addAll(other.calls);
            return this;
        }

        void send(Network network, boolean diedBeforeSending) {
            if (!diedBeforeSending) {
                offline.forEach(sending -> network.send(sending.to, sending.message));
                calls.forEach(Runnable::run);
            }
            outbox.forEach(sending -> network.sendFromOutbox(sending.to, List.of(sending.message)));
        }

        private record Sending(SimulatedService to, Message message) {}
    }
}
