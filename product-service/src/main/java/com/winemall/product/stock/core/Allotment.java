package com.winemall.product.stock.core;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.product.AllotmentCommand.AllotStock;
import com.winemall.contracts.reply.AllotmentReply;
import com.winemall.contracts.reply.AllotmentReply.AllotmentRejected;
import com.winemall.contracts.reply.AllotmentReply.StockAllotted;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The result of a sale's request for units. A sale has at most one allotment, but a rejected
/// request may be followed by another.
///
/// @param commandId the `AllotStock` that created it, or the `ReturnAllotment` if that came first
public record Allotment(SaleId saleId, CommandId commandId, State state) {

    Allotment to(State next) {
        return new Allotment(saleId, commandId, next);
    }

    /// Builds the reply to a command. The command that made this allotment always gets the same
    /// reply, even after the sale has ended. The reply to any other command has the sale's current
    /// units, or is a rejection if the sale has ended.
    ///
    /// @param stock the product's stock, or null if there is no such product
    AllotmentReply replyTo(AllotStock command, @Nullable Stock stock) {
        return switch (state) {
            case State.Open(var units, _) -> allotted(command.commandId(), units, stock);
            case State.Returned(var units, _) ->
                    command.commandId().equals(commandId)
                            ? allotted(command.commandId(), units, stock)
                            : rejected(command, 0);
            case State.Rejected(_, var available) -> rejected(command, available);
            case State.Forgone _ -> rejected(command, 0);
        };
    }

    /// Whether the command requests more units than the open allotment has.
    boolean growsBy(AllotStock command) {
        return state instanceof State.Open(var units, _)
                && units.productId().equals(command.productId())
                && units.granted() < command.quantity();
    }

    StockAllotted allotted(CommandId id, Units units, @Nullable Stock stock) {
        return new StockAllotted(
                id,
                saleId,
                units.granted(),
                units.price(),
                stock == null ? null : stock.title(),
                stock == null ? null : stock.unitMl());
    }

    private static AllotmentRejected rejected(AllotStock command, int available) {
        return new AllotmentRejected(
                command.commandId(), command.saleId(), command.quantity(), available);
    }

    /// The units that customers were offered or have ordered, as an allocation last reported them.
    public record Promise(int units, Instant at) {

        public static final Promise NONE = new Promise(0, Instant.EPOCH);

        boolean replaces(Promise last) {
            return !equals(last) && !at.isBefore(last.at);
        }
    }

    /// @param quantity all units, including those that orders have taken
    /// @param price the unit price, in minor units
    /// @param returned the number of units that the sale has returned to the stock while it was
    ///   open; they are not in `quantity`
    /// @param writtenOff the number of units that were written off while it was open; they are not
    ///   in `quantity`
    /// @param writtenOffElsewhere further units that were written off when the POS had just taken
    ///   the sale's remaining units, and were taken from other claims instead. The sale no longer
    ///   counts on them, so it forfeits as many of the units that are returned to it
    /// @param taken the number of units that were sold at the POS; they are not in `quantity`
    /// @param restored how many of those were returned; they count as newly granted, so that
    ///   `taken` never falls
    @RecordBuilder
    public record Units(
            ProductId productId,
            int quantity,
            long price,
            int returned,
            int writtenOff,
            int writtenOffElsewhere,
            int taken,
            int restored,
            Promise promised)
            implements AllotmentUnitsBuilder.With {

        /// Returns all units that the sale has ever got. Commands and replies count these, because
        /// the number never falls: a late `AllotStock` thus cannot undo a reduction.
        int granted() {
            return quantity + removed() + taken;
        }

        int removed() {
            return returned + writtenOff;
        }

        /// Returns the written-off units that the ledger has.
        int booked() {
            return writtenOff + writtenOffElsewhere;
        }

        Units plus(int more) {
            return withQuantity(quantity + more);
        }

        /// Units that the sale no longer counts on go first, and do not make it smaller again.
        Units soldAtPos(int sold) {
            int spare = Math.min(sold, writtenOffElsewhere);
            return with().quantity(quantity - sold)
                    .writtenOff(writtenOff + spare)
                    .writtenOffElsewhere(writtenOffElsewhere - spare)
                    .taken(taken + sold - spare)
                    .build();
        }

        /// Returns the units that the point of sale has taken and not returned.
        int atPos() {
            return taken - restored;
        }

        Units restoring(int restoredUnits) {
            return with().quantity(quantity + restoredUnits)
                    .restored(restored + restoredUnits)
                    .build();
        }

        /// @param newlyBooked the number of written-off units that enter the ledger now
        Units without(int newlyReturned, int newlyWrittenOff, int newlyBooked) {
            return with().quantity(quantity - newlyReturned - newlyWrittenOff)
                    .returned(returned + newlyReturned)
                    .writtenOff(writtenOff + newlyWrittenOff)
                    .writtenOffElsewhere(writtenOffElsewhere + newlyBooked - newlyWrittenOff)
                    .build();
        }
    }

    public sealed interface State {

        /// The sale's orders take units from the allotment.
        ///
        /// @param remaining the number of units that no order has taken. They are held without an
        ///   expiry, because the sale returns them when it ends
        record Open(Units units, int remaining) implements State {}

        /// The sale has ended.
        ///
        /// @param remaining the number of units that were returned to the stock
        record Returned(Units units, int remaining) implements State {}

        /// There were too few units. The rejection is stored, so that a duplicate command gets the
        /// same reply.
        ///
        /// @param available the number of units that a new order could have had at that moment
        record Rejected(int requested, int available) implements State {}

        /// The sale ended before it requested units. This is stored, so that a late request is
        /// rejected.
        record Forgone() implements State {}
    }
}
