package com.winemall.order.sales.core.ballot;

import com.winemall.order.sales.core.sale.BallotTerms;
import com.winemall.order.sales.core.sale.Beacon;
import com.winemall.order.sales.core.sale.Offer;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The stored progress of a ballot. `LockedBallot` has the rules that change it.
///
/// @param dueAt when the next step is due; null means the list's closing time
/// @param list the entry list; null until published
/// @param beacon the beacon value; null until the round arrives, or if the ballot uses no beacon
/// @param resultHash the hash of the result's last line; null until published
/// @param unallocatable the free unit count, per item, that was too small for every waiting lot
public record Ballot(
        Step step,
        @Nullable Instant dueAt,
        Cursor cursor,
        @Nullable ClosedList list,
        Beacon.@Nullable Value beacon,
        @Nullable String resultHash,
        List<Integer> unallocatable) {

    public static final Ballot NEW =
            new Ballot(
                    Step.ENTERING,
                    null,
                    new Cursor(0, "", 0, 0, 0, ""),
                    null,
                    null,
                    null,
                    List.of());

    /// Returns whether the result is published, and the winners have their orders.
    public boolean hasBeenDrawn() {
        return resultHash != null && step != Step.ORDERING;
    }

    public BallotStage stage(Offer offer, Instant now) {
        var terms = BallotTerms.of(offer);
        if (list == null) {
            if (!now.isBefore(terms.entriesUntil())) {
                return BallotStage.REVIEW;
            }
            return offer.items().stream().anyMatch(it -> it.isOpen(now))
                    ? BallotStage.ENTERING
                    : BallotStage.PLANNED;
        }
        if (hasBeenDrawn()) {
            return BallotStage.DRAWN;
        }
        if (now.isBefore(terms.drawAt())) {
            return BallotStage.LISTED;
        }
        return terms.beacon() != null && beacon == null
                ? BallotStage.AWAITING_BEACON
                : BallotStage.DRAWING;
    }

    public enum Step {
        ENTERING,
        /// The entries can no longer change, and are being written to the list.
        LISTING,
        /// The entrants get the list's hash, and the draw waits for its time and for the beacon.
        LISTED,
        /// Each entry gets a lot with a score and a place for each of its wines.
        SCORING,
        /// The lots win units in the order of their places, wine by wine.
        RANKING,
        /// The winners get their orders.
        ORDERING,
        /// The other entrants are notified. From now on, units that come back go to the next lots.
        NOTIFYING,
        SERVING,
        DONE
    }

    /// Where the next transaction goes on with the step.
    ///
    /// @param item the index of the wine that is being scored or ranked
    /// @param after the last person or score that was handled; empty at the start
    /// @param place the draw position of that wine's last scored lot
    /// @param won the units of that wine that earlier lots have won
    /// @param lines the line count of the file being written
    /// @param previous the hash of the last of these lines
    public record Cursor(int item, String after, int place, int won, int lines, String previous) {}

    /// @param hash the hash of the list's last line
    /// @param quantities the units of each item that are drawn
    /// @param receipt the signed hash, which only a finished ballot may lack
    public record ClosedList(
            String hash,
            Instant closedAt,
            int lots,
            List<Integer> quantities,
            @Nullable String receipt) {}
}
