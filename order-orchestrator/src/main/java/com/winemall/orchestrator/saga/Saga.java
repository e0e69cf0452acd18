package com.winemall.orchestrator.saga;

import com.winemall.contracts.Bottles;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CommandId;
import com.winemall.contracts.CouponProblem;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.PricedLine;
import com.winemall.contracts.QuietHours;
import com.winemall.contracts.Shortage;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The saga of one order.
///
/// @param definitionVersion of the [SagaDefinition] it was started with
/// @param startedSteps steps whose command was sent and that are not compensated yet, oldest first
/// @param pending the command that waits for its reply
/// @param dueAt when [SagaTimer] acts if no message arrives before
/// @param answered the command whose reply was used last
/// @param discount in minor units
/// @param couponMinimum the subtotal that the redeemed coupon demands, in minor units
/// @param paymentDueAt the customer's deadline
/// @param paused whether an operator has paused the saga, which then sends no commands
/// @param orderVersion of the newest order event that was used
/// @param version incremented with each change
public record Saga(
        int definitionVersion,
        OrderPlaced order,
        SagaState state,
        List<String> startedSteps,
        @Nullable Pending pending,
        @Nullable Instant dueAt,
        @Nullable CommandId answered,
        @Nullable Reservation reservation,
        long discount,
        @Nullable Long couponMinimum,
        @Nullable Instant paymentDueAt,
        @Nullable Cancellation cancellation,
        boolean paused,
        long orderVersion,
        long version) {

    public Saga {
        startedSteps = List.copyOf(startedSteps);
    }

    public OrderId orderId() {
        return order.orderId();
    }

    public boolean hasCoupon() {
        return order.couponCode() != null;
    }

    /// The price of all lines, in minor units.
    public long subtotal() {
        return reservation == null
                ? 0
                : reservation.lines().stream()
                        .mapToLong(line -> Math.multiplyExact(line.unitPrice(), line.quantity()))
                        .reduce(0, Math::addExact);
    }

    /// In minor units. Known once stock is reserved, because it depends on prices and pack sizes.
    public long deliveryCost() {
        var rate = order.delivery();
        return rate == null || reservation == null
                ? 0
                : rate.costOf(Bottles.sum(reservation.lines(), PricedLine::bottles), subtotal());
    }

    /// The amount to pay, in minor units.
    public long total() {
        return subtotal() - discount + deliveryCost();
    }

    /// Whether the customer had to wait for the units, either as a backorder or on the waitlist of
    /// a sale. The wait on a waitlist ends before the order is placed.
    public boolean hasWaitedForUnits() {
        return (reservation != null && reservation.fromQueue())
                || (order.saleId() != null && order.whenOutOfStock() == WhenOutOfStock.BACKORDER);
    }

    public Duration paymentWindow() {
        return hasWaitedForUnits() ? order.reservationWindow() : order.paymentWindow();
    }

    /// The payment deadline if the window begins now.
    Instant paymentDeadline(Instant now) {
        return QuietHours.deadline(now, paymentWindow(), ZoneId.of(order.zone()));
    }

    /// Why the order is cancelled; null if it is not.
    public @Nullable CancelReason cancelReason() {
        return cancellation == null ? null : cancellation.reason();
    }

    public boolean isEnded() {
        return state == SagaState.ORDER_CANCELED || state == SagaState.ORDER_PAID;
    }

    /// A command that was sent.
    ///
    /// @param attempts how often it was sent; 0 if the saga was paused before the first time
    /// @param since when it became pending
    public record Pending(
            CommandId commandId, String step, Direction direction, int attempts, Instant since) {

        Pending with(int newAttempts, Instant newSince) {
            return new Pending(commandId, step, direction, newAttempts, newSince);
        }
    }

    /// The units that product-service holds for the order.
    ///
    /// @param heldUntil when the hold expires
    /// @param fromQueue whether the order was backordered
    public record Reservation(List<PricedLine> lines, Instant heldUntil, boolean fromQueue) {

        public Reservation {
            lines = List.copyOf(lines);
        }
    }

    /// Why the order is cancelled.
    ///
    /// @param note written by the customer or an operator
    /// @param writtenOff units of the order that do not come back
    /// @param message what an operator wrote for the customer
    public record Cancellation(
            CancelReason reason,
            List<Shortage> shortages,
            @Nullable CouponProblem couponProblem,
            @Nullable String note,
            Instant at,
            @Nullable List<OrderLine> writtenOff,
            @Nullable String message) {

        public Cancellation {
            shortages = List.copyOf(shortages);
        }

        static Cancellation of(
                CancelReason reason, @Nullable String note, @Nullable String message, Instant at) {
            return new Cancellation(reason, List.of(), null, note, at, null, message);
        }

        Cancellation without(@Nullable List<OrderLine> units) {
            return new Cancellation(reason, shortages, couponProblem, note, at, units, message);
        }
    }
}
