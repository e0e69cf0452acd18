package com.winemall.orchestrator.saga;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.contracts.Bottles;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CommandId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.Shortage;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.order.QuietHours;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.pricing.PromoCodeProblem;
import com.winemall.contracts.pricing.PromoCodeTerms;
import com.winemall.contracts.reply.StockReply.StockReserved;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// An immutable snapshot of one order's saga.
///
/// @param definitionVersion the version of the [SagaDefinition] it started with
/// @param startedSteps steps whose command was sent and that are not compensated yet, oldest first
/// @param pending the command awaiting a reply
/// @param dueAt the time at which [SagaTimeoutJob] fires unless a message arrives first
/// @param lastRepliedCommand the ID of the command whose reply was applied last
/// @param discount the coupon discount, in minor units
/// @param promoCodeMinimum the redeemed coupon's minimum subtotal, in minor units
/// @param paymentDueAt the payment deadline
/// @param paused whether an operator has paused the saga, which then sends no commands
/// @param orderVersion the version of the newest order event applied
/// @param version the saga version, incremented on each change
@RecordBuilder
public record Saga(
        int definitionVersion,
        OrderPlaced order,
        SagaState state,
        List<String> startedSteps,
        @Nullable Pending pending,
        @Nullable Instant dueAt,
        @Nullable CommandId lastRepliedCommand,
        @Nullable Reservation reservation,
        long discount,
        @Nullable Long promoCodeMinimum,
        @Nullable Instant paymentDueAt,
        @Nullable Cancellation cancellation,
        boolean paused,
        long orderVersion,
        long version)
        implements SagaBuilder.With {

    public Saga {
        startedSteps = List.copyOf(startedSteps);
    }

    /// The saga of a new order, before its first step.
    static Saga initial(OrderPlaced order, int definitionVersion) {
        return new Saga(
                definitionVersion,
                order,
                SagaState.ORDER_PENDING,
                /* startedSteps= */ List.of(),
                /* pending= */ null,
                /* dueAt= */ null,
                /* lastRepliedCommand= */ null,
                /* reservation= */ null,
                /* discount= */ 0,
                /* promoCodeMinimum= */ null,
                /* paymentDueAt= */ null,
                /* cancellation= */ null,
                /* paused= */ false,
                order.version(),
                /* version= */ 0);
    }

    /// Pauses the saga with these steps started, and discards its pending command and cancellation.
    Saga resetForRepair(List<String> steps, long newVersion) {
        return with().startedSteps(steps)
                .pending(null)
                .dueAt(null)
                .lastRepliedCommand(null)
                .cancellation(null)
                .paused(true)
                .version(newVersion)
                .build();
    }

    /// Ends a [reset][#resetForRepair] saga as paid. The fallbacks apply if it has no prices yet.
    Saga repairedAsPaid(Reservation fallback, long fallbackDiscount) {
        return with().state(SagaState.ORDER_PAID)
                .reservation(reservation == null ? fallback : reservation)
                .discount(paymentDueAt == null ? fallbackDiscount : discount)
                .paused(false)
                .build();
    }

    public OrderId orderId() {
        return order.orderId();
    }

    public boolean hasCoupon() {
        return order.promoCode() != null;
    }

    /// The price of all lines, in minor units.
    public long subtotal() {
        return reservation == null
                ? 0
                : reservation.lines().stream()
                        .mapToLong(line -> Math.multiplyExact(line.unitPrice(), line.quantity()))
                        .reduce(0, Math::addExact);
    }

    /// The delivery cost in minor units. It depends on prices and pack sizes, so it is 0 until
    /// stock is reserved.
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
    public boolean wasBackorderedOrWaitlisted() {
        return (reservation != null && reservation.fromBackorder())
                || (order.saleId() != null && order.whenOutOfStock() == WhenOutOfStock.BACKORDER);
    }

    /// Whether the customer learns of the order by email.
    boolean isUnattended() {
        return wasBackorderedOrWaitlisted() || order.unattended() != null || order.won() != null;
    }

    public Duration paymentWindow() {
        return wasBackorderedOrWaitlisted()
                ? order.unattendedPaymentWindow()
                : order.paymentWindow();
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
        return state.isEnded();
    }

    /// A saga command that is awaiting its reply.
    ///
    /// @param commandId the command ID
    /// @param step the saga step name
    /// @param direction whether the command executes or compensates the step
    /// @param attempts the number of times sent; 0 if the saga was paused before the first attempt
    /// @param since when the command became pending
    @RecordBuilder
    public record Pending(
            CommandId commandId, String step, Direction direction, int attempts, Instant since)
            implements SagaPendingBuilder.With {}

    /// The units that product-service holds for the order.
    ///
    /// @param fromBackorder whether the order was backordered
    /// @param priceTerms the automatic discounts and mixed cases that apply; null if there are none
    /// @param promoCodeEligibleProductIds the wines that the redeemed promo code discounts; null
    ///   for all
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @RecordBuilder
    public record Reservation(
            List<PricedLine> lines,
            boolean fromBackorder,
            @Nullable PriceTerms priceTerms,
            @Nullable List<ProductId> promoCodeEligibleProductIds)
            implements SagaReservationBuilder.With {

        public Reservation {
            lines = List.copyOf(lines);
        }

        static Reservation of(StockReserved reserved, @Nullable PriceTerms priceTerms) {
            return new Reservation(reserved.lines(), reserved.fromBackorder(), priceTerms, null);
        }

        /// Returns the automatic discounts and the savings of the mixed cases, in minor units.
        public long saving() {
            return PriceTerms.sumOf(terms().savingsOn(lines));
        }

        public PriceTerms terms() {
            return Objects.requireNonNullElse(priceTerms, PriceTerms.NONE);
        }

        Reservation withPromoCode(
                @Nullable List<ProductId> eligible, @Nullable PromoCodeTerms code) {
            return with().promoCodeEligibleProductIds(eligible)
                    .priceTerms(code == null ? priceTerms : terms().withPromoCode(code))
                    .build();
        }
    }

    /// Why the order is cancelled.
    ///
    /// @param note the customer's or operator's note
    /// @param writtenOff the units that are not restocked
    /// @param message the operator's message to the customer
    @RecordBuilder
    public record Cancellation(
            CancelReason reason,
            List<Shortage> shortages,
            @Nullable PromoCodeProblem promoCodeProblem,
            @Nullable String note,
            Instant at,
            @Nullable List<OrderLine> writtenOff,
            @Nullable String message)
            implements SagaCancellationBuilder.With {

        public Cancellation {
            shortages = List.copyOf(shortages);
        }

        static Cancellation of(CancelReason reason, Instant at) {
            return ofRejection(reason, List.of(), null, at);
        }

        static Cancellation ofRejection(
                CancelReason reason,
                List<Shortage> shortages,
                @Nullable PromoCodeProblem promoCodeProblem,
                Instant at) {
            return new Cancellation(reason, shortages, promoCodeProblem, null, at, null, null);
        }

        public static Cancellation of(
                CancelReason reason, @Nullable String note, @Nullable String message, Instant at) {
            return new Cancellation(reason, List.of(), null, note, at, null, message);
        }
    }
}
