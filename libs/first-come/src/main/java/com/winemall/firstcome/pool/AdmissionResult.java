package com.winemall.firstcome.pool;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/// The result of a request for units. Sales respond differently to nearly every case. Coupon
/// campaigns have no entry queue and no quantity, so some of the cases cannot occur for them.
public sealed interface AdmissionResult {

    /// The person has the units.
    ///
    /// @param lines one admission per item that the person got
    /// @param positions the waitlist positions for other items, by item
    /// @param replayed whether the request was retried
    record Admitted(List<Admission> lines, Map<Integer, Long> positions, boolean replayed)
            implements AdmissionResult, AdmissionStatus {

        public Admitted(Admission only, boolean replayed) {
            this(List.of(only), Map.of(), replayed);
        }

        /// Returns the first line, which has the reference, the number and the times of all.
        public Admission admission() {
            return lines.getFirst();
        }
    }

    /// The person is on the waitlist of at least one item.
    ///
    /// @param positions the 1-based waitlist positions, by item
    record Waitlisted(Map<Integer, Long> positions, boolean replayed)
            implements AdmissionResult, AdmissionStatus {

        /// Returns the best of the positions.
        public long position() {
            return Collections.min(positions.values());
        }
    }

    /// The arrival rate exceeds the pool's limit, so the person is in the entry queue and must
    /// retry.
    ///
    /// @param position the 1-based position in the entry queue
    /// @param ticket the ticket to send with the retry
    /// @param retryAfter the retry delay, in whole seconds
    record Queued(long position, String ticket, Duration retryAfter)
            implements AdmissionResult, AdmissionStatus {}

    /// The person came before the opening, and takes part in its [Lottery]. The same request gets
    /// the result after the draw.
    record InLottery(Lot lot) implements AdmissionResult, AdmissionStatus {}

    /// The person has reached the purchase limit.
    record AlreadyIn(Admission admission) implements AdmissionResult {}

    record SoldOut() implements AdmissionResult {}

    record NotOpen() implements AdmissionResult {}

    record Paused() implements AdmissionResult {}

    record Closed() implements AdmissionResult {}

    /// The request exceeds the per-person purchase limit.
    record TooMany(int perPerson) implements AdmissionResult {}

    /// @param minimum the minimum of the [Arrival], or less if the person cannot get that much
    record BelowMinimum(int minimum) implements AdmissionResult {}

    /// The idempotency key was already used for a different quantity.
    record KeyReused() implements AdmissionResult {}

    /// The entry queue has not issued this ticket.
    record UnknownTicket() implements AdmissionResult {}

    /// The result is not known yet: Redis is being rebuilt, or a write is in progress. The caller
    /// should retry.
    record NotReady() implements AdmissionResult, AdmissionStatus {}

    /// PostgreSQL or the pool's owner rejected the admission. The units are free again.
    record Rejected(String reason) implements AdmissionResult {}
}
