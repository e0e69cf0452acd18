package com.winemall.order.sales.core.ballot;

import com.winemall.order.sales.core.sale.Shrinkage;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/// The write position in the file of a ballot's outcomes. `BallotOutcomePublisher` adds to it.
///
/// @param lastHash the hash of the last line; empty for an empty file
/// @param wines what the file has said about each item so far
public record OutcomeFile(int lines, String lastHash, List<Wine> wines) {

    /// @param units the units that are free, held by lots, or written off by their orders
    /// @param writtenOff the total of the wine's [Shrinkage]
    /// @param soldAtPos the total of the wine's [Shrinkage]
    @RecordBuilder
    public record Wine(int units, int writtenOff, int soldAtPos, boolean closed)
            implements OutcomeFileWineBuilder.With {

        public static Wine of(Shrinkage lost, int units, boolean closed) {
            return new Wine(units, lost.writtenOff(), lost.taken() + lost.shortfall(), closed);
        }

        public Wine without(int shelved) {
            return withUnits(units - shelved);
        }
    }
}
