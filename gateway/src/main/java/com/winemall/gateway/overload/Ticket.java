package com.winemall.gateway.overload;

/// A visitor's place in the [WaitingRoom]. Tickets are ordered by arrival.
///
/// @param arrivedAtMicros the arrival time, in microseconds since the epoch
/// @param nonce the tie-breaker for simultaneous arrivals
/// @param aheadOnArrival the length of the progress bar
public record Ticket(long arrivedAtMicros, int nonce, int aheadOnArrival)
        implements Comparable<Ticket> {

    @Override
    public int compareTo(Ticket other) {
        int order = Long.compare(arrivedAtMicros, other.arrivedAtMicros);
        return order == 0 ? Integer.compare(nonce, other.nonce) : order;
    }
}
