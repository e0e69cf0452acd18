package com.winemall.firstcome.pool;

import java.util.List;
import java.util.UUID;

/// An entry in a pool's Redis stream: a decision that must be persisted in PostgreSQL.
public sealed interface StreamEntry {

    UUID poolId();

    /// The ID in the stream.
    String id();

    /// The pool's epoch at the time of the decision, used as a fencing token.
    int epoch();

    /// Returns its changes of admissions.
    default List<Changed> changes() {
        return List.of();
    }

    /// Changes that are stored together or not at all: one decision about several items of one
    /// person, or a range of positions on one waitlist.
    ///
    /// @param changes the changes, whose IDs are not in the stream and only identify their
    ///   rejections
    record Together(UUID poolId, String id, int epoch, List<Changed> changes)
            implements StreamEntry {}

    /// @param position the position on the waitlist, if the person joined it
    /// @param unserved whether the person left because the units will not suffice
    record Changed(
            UUID poolId,
            String id,
            int epoch,
            Change change,
            Admission admission,
            long position,
            boolean unserved)
            implements StreamEntry {

        @Override
        public List<Changed> changes() {
            return List.of(this);
        }

        /// Units that Redis counts as unwritten until the entry is stored.
        public int units() {
            return change == Change.ADMITTED ? admission.quantity() : 0;
        }
    }

    /// A lot was entered, drawn or withdrawn.
    ///
    /// @param version the sequence number that orders the changes of lots within an epoch
    record OfLot(String id, int epoch, long version, Lot lot) implements StreamEntry {

        @Override
        public UUID poolId() {
            return lot.poolId();
        }
    }

    /// The pool closed. Admissions before this entry still count.
    record Closing(UUID poolId, String id, int epoch) implements StreamEntry {}

    enum Change {
        ADMITTED,
        JOINED,
        LEFT
    }
}
