package com.winemall.gateway.crowd;

/// A visitor's place in the [WaitingRoom]. Tickets are ordered by arrival.
///
/// @param arrivedAtMicros since the epoch
/// @param nonce tells simultaneous arrivals apart
/// @param aheadOnArrival the length of the progress bar
public record Ticket(long arrivedAtMicros, int nonce, int aheadOnArrival)
        implements Comparable<Ticket> {

    @Override
    public int compareTo(Ticket other) {
        int order = Long.compare(arrivedAtMicros, other.arrivedAtMicros);
        return order == 0 ? Integer.compare(nonce, other.nonce) : order;
    }
}
