package com.winemall.firstcome.pool;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/// The answer to a request for units. Sales respond differently to nearly every case. Coupon
/// campaigns have no waiting room and no quantity, so some of the cases cannot occur for them.
public sealed interface AdmissionResult {

    /// The person has the units.
    ///
    /// @param lines one for each item that the person got
    /// @param positions on the waitlists of other items, by the item
    /// @param again whether the request was repeated
    record Admitted(List<Admission> lines, Map<Integer, Long> positions, boolean again)
            implements AdmissionResult, AdmissionStatus {

        public Admitted(Admission only, boolean again) {
            this(List.of(only), Map.of(), again);
        }

        /// Returns the first line, which has the reference, the number and the times of all.
        public Admission admission() {
            return lines.getFirst();
        }
    }

    /// The person is on the waitlist of at least one item.
    ///
    /// @param positions from 1, by the item
    record Waiting(Map<Integer, Long> positions, boolean again)
            implements AdmissionResult, AdmissionStatus {

        /// Returns the best of the positions.
        public long position() {
            return Collections.min(positions.values());
        }
    }

    /// More people arrive than the pool's rate allows. The person has to come back.
    ///
    /// @param position in the waiting room, from 1
    /// @param ticket to come back with
    /// @param retryAfter in whole seconds
    record InWaitingRoom(long position, String ticket, Duration retryAfter)
            implements AdmissionResult, AdmissionStatus {}

    /// The person came before the opening, and takes part in its [Lottery]. The same request gets
    /// the result after the draw.
    record InLottery(Lot lot) implements AdmissionResult, AdmissionStatus {}

    /// The person already has as many units as one may have.
    record AlreadyIn(Admission admission) implements AdmissionResult {}

    record SoldOut() implements AdmissionResult {}

    record NotOpen() implements AdmissionResult {}

    record Paused() implements AdmissionResult {}

    record Closed() implements AdmissionResult {}

    /// The request is for more units than one person may have.
    record TooMany(int perPerson) implements AdmissionResult {}

    /// @param minimum that of the [Arrival], or less if the person cannot get as much
    record BelowMinimum(int minimum) implements AdmissionResult {}

    /// An earlier request with the same key was for another quantity.
    record KeyReused() implements AdmissionResult {}

    /// The waiting room has not issued this ticket.
    record UnknownTicket() implements AdmissionResult {}

    /// The result is not known yet: Redis is being rebuilt, or a write is in progress. Try again.
    record NotReady() implements AdmissionResult, AdmissionStatus {}

    /// PostgreSQL or the pool's owner refused the admission. The units are free again.
    record Refused(String reason) implements AdmissionResult {}
}
