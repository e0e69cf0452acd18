package com.winemall.order.sales;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.EventId;
import com.winemall.contracts.Topics;
import com.winemall.contracts.product.AllotmentCommand;
import com.winemall.contracts.product.AllotmentCommand.AllotStock;
import com.winemall.contracts.product.AllotmentCommand.EarmarkStock;
import com.winemall.contracts.product.AllotmentCommand.ReturnAllotment;
import com.winemall.contracts.reply.AllotmentReply;
import com.winemall.contracts.reply.AllotmentReply.AllotmentRejected;
import com.winemall.contracts.reply.AllotmentReply.StockAllotted;
import com.winemall.firstcome.Lottery;
import com.winemall.starter.messaging.Outgoing;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A sale event at one moment.
///
/// @param plan its price is absent until the units are allotted, if they have the list price
/// @param opensAt actual start, which an operator may bring forward
/// @param allotments number of requests for its units
/// @param available units that product-service has for it; absent while a request for them is
///   unanswered, and once they are allotted
/// @param dueAt when [EventTimer] handles it next
public record SaleEvent(
        EventId id,
        EventPlan plan,
        EventStatus status,
        Instant opensAt,
        int allotments,
        @Nullable Integer available,
        @Nullable Instant dueAt,
        Instant createdAt) {

    static SaleEvent scheduled(EventId id, EventPlan plan, EventTimes times, Instant now) {
        return new SaleEvent(id, plan, EventStatus.SCHEDULED, plan.startsAt(), 0, null, null, now)
                .replanned(plan, times, now);
    }

    /// Units that it still needs to open; 0 if that is not known.
    public int missing() {
        return available == null || status != EventStatus.SCHEDULED
                ? 0
                : Math.max(0, plan.quantity() - available);
    }

    /// Who can enter when, and have how many units.
    public Waves waves() {
        return new Waves(this);
    }

    /// With another plan, whose units are to be earmarked. Only before they are allotted.
    SaleEvent replanned(EventPlan next, EventTimes times, Instant now) {
        require(EventStatus.SCHEDULED);
        return new SaleEvent(
                        id, next, status, next.startsAt(), allotments + 1, null, null, createdAt)
                .earmarking(times, now);
    }

    /// Due when the earmark is to be requested again, or the allotment.
    SaleEvent earmarking(EventTimes times, Instant now) {
        var due = earlier(now.plus(times.answerTimeout()), allotsAt(times));
        return new SaleEvent(
                id, plan, status, opensAt, Math.max(1, allotments), available, due, createdAt);
    }

    /// product-service has set these units aside. An older answer has fewer. While units are
    /// missing it asks again now and then, in case the news of more is lost.
    SaleEvent earmarked(int units, EventTimes times, Instant now) {
        require(EventStatus.SCHEDULED);
        int has = available == null ? units : Math.max(available, units);
        var due = has >= plan.quantity() ? allotsAt(times) : retryAt(times, now);
        return new SaleEvent(id, plan, status, opensAt, allotments, has, due, createdAt);
    }

    /// When its earmarked units become its allotment, so that its pool is ready for the lottery.
    public Instant allotsAt(EventTimes times) {
        var widening = plan.safeguards().lottery().minus(Lottery.WINDOW_MIN);
        return plan.startsAt().minus(widening).minus(times.allotmentLead());
    }

    private Instant retryAt(EventTimes times, Instant now) {
        var limit = now.isBefore(allotsAt(times)) ? allotsAt(times) : plan.endsAt();
        return earlier(now.plus(times.allotmentRetryDelay()), limit);
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }

    /// With another end or payment window.
    SaleEvent adjustedTo(EventPlan next) {
        var due = status == EventStatus.OPEN ? next.endsAt() : dueAt;
        return new SaleEvent(
                id, plan.adjustedTo(next), status, opensAt, allotments, available, due, createdAt);
    }

    /// The command that it waits for, to be sent again or for the first time.
    Outgoing command() {
        return outgoing(Objects.requireNonNull(awaited()));
    }

    /// The request of an event that is [#growing].
    Outgoing commandToGrow(int quantity) {
        return outgoing(allotStock(quantity));
    }

    private static Outgoing outgoing(AllotmentCommand command) {
        return Outgoing.to(Topics.PRODUCT_COMMANDS, command.commandId().value(), command);
    }

    /// Whether this answers the command that it waits for.
    boolean awaits(AllotmentReply reply) {
        if (status == EventStatus.OPEN) {
            // An allotment only grows, so any answer with more units is true.
            return reply instanceof StockAllotted allotted
                    ? allotted.quantity() > plan.quantity()
                    : reply instanceof AllotmentRejected
                            && reply.commandId().equals(allotStock().commandId());
        }
        var command = awaited();
        return command != null && reply.commandId().equals(command.commandId());
    }

    private @Nullable AllotmentCommand awaited() {
        return switch (status) {
            case SCHEDULED -> earmarkStock();
            case ALLOTTING -> allotStock();
            case RETURNING -> returnAllotment();
            case OPEN, CLOSING, SETTLED, CLOSED -> null;
        };
    }

    // A repeated command has the same id.
    EarmarkStock earmarkStock() {
        return new EarmarkStock(
                new CommandId(id + "/earmark/" + allotments),
                id,
                allotments,
                plan.productId(),
                plan.quantity());
    }

    AllotStock allotStock() {
        return allotStock(plan.quantity());
    }

    private AllotStock allotStock(int quantity) {
        return new AllotStock(
                new CommandId(id + "/allotment/" + allotments),
                id,
                plan.productId(),
                quantity,
                plan.price());
    }

    ReturnAllotment returnAllotment() {
        return new ReturnAllotment(new CommandId(id + "/return"), id);
    }

    SaleEvent allotting(EventTimes times, Instant now) {
        require(EventStatus.SCHEDULED);
        var due = now.plus(times.answerTimeout());
        return new SaleEvent(
                id, plan, EventStatus.ALLOTTING, opensAt, allotments + 1, null, due, createdAt);
    }

    /// Opens as soon as it has its units.
    SaleEvent openingNow(Instant now) {
        return now.isBefore(opensAt)
                ? new SaleEvent(id, plan, status, now, allotments, available, dueAt, createdAt)
                : this;
    }

    SaleEvent allotted(long unitPrice) {
        require(EventStatus.ALLOTTING);
        return new SaleEvent(
                id,
                plan.pricedAt(unitPrice),
                EventStatus.OPEN,
                opensAt,
                allotments,
                null,
                plan.endsAt(),
                createdAt);
    }

    /// Open, and asking for more units. Its plan changes when it has them.
    SaleEvent growing() {
        require(EventStatus.OPEN);
        return new SaleEvent(id, plan, status, opensAt, allotments + 1, null, dueAt, createdAt);
    }

    SaleEvent grown(int quantity) {
        require(EventStatus.OPEN);
        return new SaleEvent(
                id,
                plan.withQuantity(quantity),
                status,
                opensAt,
                allotments,
                available,
                dueAt,
                createdAt);
    }

    /// @param possible units that it could have in all
    SaleEvent notGrown(int possible) {
        require(EventStatus.OPEN);
        return new SaleEvent(id, plan, status, opensAt, allotments, possible, dueAt, createdAt);
    }

    /// There are too few units. It asks again after a delay, or when it is told of more.
    SaleEvent notAllotted(int found, EventTimes times, Instant now) {
        require(EventStatus.ALLOTTING);

        return new SaleEvent(
                id,
                plan,
                EventStatus.SCHEDULED,
                plan.startsAt(),
                allotments,
                found,
                retryAt(times, now),
                createdAt);
    }

    SaleEvent closed(EventTimes times, Instant now) {
        return switch (status) {
            case SCHEDULED, ALLOTTING -> returning(times, now);
            case OPEN -> with(EventStatus.CLOSING, null);
            case CLOSING, SETTLED, RETURNING, CLOSED -> this;
        };
    }

    /// Every admission has its order. The pool closes by itself at the end, perhaps before this
    /// event does.
    SaleEvent settled(Instant now) {
        return switch (status) {
            case OPEN, CLOSING -> with(EventStatus.SETTLED, now);
            case SCHEDULED, ALLOTTING, SETTLED, RETURNING, CLOSED -> this;
        };
    }

    SaleEvent returning(EventTimes times, Instant now) {
        return with(EventStatus.RETURNING, now.plus(times.answerTimeout()));
    }

    SaleEvent returned() {
        require(EventStatus.RETURNING);
        return with(EventStatus.CLOSED, null);
    }

    /// Unchanged, and due again later.
    SaleEvent postponed(Duration after, Instant now) {
        return with(status, now.plus(after));
    }

    private void require(EventStatus expected) {
        if (status != expected) {
            throw new IllegalStateException(id + " is " + status + ", not " + expected);
        }
    }

    private SaleEvent with(EventStatus next, @Nullable Instant due) {
        return new SaleEvent(id, plan, next, opensAt, allotments, available, due, createdAt);
    }
}
