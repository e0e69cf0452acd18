package com.winemall.order.sales.allocation;

import com.winemall.order.sales.web.EventProblem;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemException;
import java.util.Map;
import java.util.Optional;

/// The answers to what the rules of an allocation refuse. They have the codes of other sale events.
final class AllocationProblem {

    private static final Problem OVER_ALLOCATED =
            new Problem("OVER_ALLOCATED", 409, "The allocation has too few units for this");

    private AllocationProblem() {}

    static void requireNone(Optional<Refusal> refusal) {
        if (refusal.isPresent()) {
            throw of(refusal.get());
        }
    }

    static Draw placed(LockedAllocation.Placing result) {
        return switch (result) {
            case LockedAllocation.Placing.Placed(var draw) -> draw;
            case LockedAllocation.Placing.Refused(var why) -> throw of(why);
        };
    }

    static ProblemException of(Refusal refusal) {
        return switch (refusal) {
            case Refusal.NotOpen(var startsAt) ->
                    new ProblemException(
                            EventProblem.EVENT_NOT_OPEN,
                            "The offers have not been sent yet",
                            Map.of("startsAt", startsAt));
            case Refusal.Ended(var endsAt) ->
                    new ProblemException(
                            EventProblem.EVENT_CLOSED, "The time to decide ended at " + endsAt);
            case Refusal.WrongStatus(var status, var what) ->
                    new ProblemException(
                            EventProblem.WRONG_STATUS, what, Map.of("allocationStatus", status));
            case Refusal.NoShare _ ->
                    new ProblemException(
                            EventProblem.INELIGIBLE, "No units of this allocation are yours");
            case Refusal.TakenBefore(var orderId) ->
                    new ProblemException(
                            EventProblem.ALREADY_ENTERED,
                            "You have taken your whole share, or have an unpaid order of it",
                            Map.of("orderId", orderId));
            case Refusal.MoreThanTheShare(var left) ->
                    ProblemException.invalid("quantity", "must be at most " + left);
            case Refusal.NotBackYet _ ->
                    new ProblemException(
                            CommonProblem.SERVICE_UNAVAILABLE,
                            "Your last order is still being cancelled; try again in a moment");
            case Refusal.KeyReused _ ->
                    new ProblemException(
                            CommonProblem.IDEMPOTENCY_KEY_REUSED,
                            "Use a new key for another request");
            case Refusal.TooFewUnits(var wanted, var available) ->
                    new ProblemException(
                            OVER_ALLOCATED,
                            "This needs %d units, and %d are available"
                                    .formatted(wanted, available),
                            Map.of("available", available));
            case Refusal.LessThanTaken(_, var taken) ->
                    ProblemException.invalid("quantity", "must be at least " + taken);
            case Refusal.HasOrders _ ->
                    new ProblemException(
                            EventProblem.EVENT_HAS_CUSTOMERS, "Close the allocation instead");
            case Refusal.WishGranted _ ->
                    new ProblemException(EventProblem.WISH_GRANTED, "Cancel the order instead");
        };
    }
}
