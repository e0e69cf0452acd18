package com.winemall.simulators.payments;

import com.winemall.simulators.web.ConnectionValve;
import com.winemall.simulators.web.FaultInjector;
import com.winemall.simulators.web.IdempotencyKeys;
import com.winemall.simulators.web.InvalidParameterException;
import com.winemall.simulators.web.Problems;
import com.winemall.simulators.web.SimulatedFailureException;
import com.winemall.simulators.web.Sleeper;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// The behaviour applies to requests about one intent. The list and the ledger always respond.
@RestController
class PaymentIntentController {

    private static final Duration SLOW = Duration.ofSeconds(3);
    private static final int PAGE_MAX = 1000;

    private final PaymentIntentRepository payments;
    private final FaultInjector faultInjector;
    private final Sleeper sleeper;

    PaymentIntentController(
            PaymentIntentRepository payments, FaultInjector faultInjector, Sleeper sleeper) {
        this.payments = payments;
        this.faultInjector = faultInjector;
        this.sleeper = sleeper;
    }

    /// Returns null if the response is lost on purpose.
    @PostMapping("/payment-intents/{id}/authorization")
    @Nullable PaymentIntent authorize(
            @PathVariable String id,
            @RequestHeader(IdempotencyKeys.HEADER) String key,
            @RequestBody MoneyMovement.Authorize movement,
            HttpServletRequest request) {
        faultInjector.apply();
        var card = Card.of(movement.token());
        if (card == Card.UNAVAILABLE && !payments.hasResult(key)) {
            throw new SimulatedFailureException(HttpStatus.SERVICE_UNAVAILABLE);
        }
        if (card == Card.SLOW && !payments.hasResult(key)) {
            sleeper.await(SLOW);
        }
        var result = move(id, key, movement);
        if (card == Card.LOST_REPLY && !result.replayed()) {
            ConnectionValve.dropResponse(request);
            return null;
        }
        return result.call().intent();
    }

    @PostMapping("/payment-intents/{id}/capture")
    @Nullable PaymentIntent capture(
            @PathVariable String id,
            @RequestHeader(IdempotencyKeys.HEADER) String key,
            @RequestBody MoneyMovement.Capture movement) {
        faultInjector.apply();
        return move(id, key, movement).call().intent();
    }

    @PostMapping("/payment-intents/{id}/void")
    @Nullable PaymentIntent release(
            @PathVariable String id,
            @RequestHeader(IdempotencyKeys.HEADER) String key,
            @RequestBody MoneyMovement.Release movement) {
        faultInjector.apply();
        return move(id, key, movement).call().intent();
    }

    @PostMapping("/payment-intents/{id}/refund")
    @Nullable PaymentIntent refund(
            @PathVariable String id,
            @RequestHeader(IdempotencyKeys.HEADER) String key,
            @RequestBody MoneyMovement.Refund movement) {
        faultInjector.apply();
        return move(id, key, movement).call().intent();
    }

    @GetMapping("/payment-intents/{id}")
    PaymentIntent intent(@PathVariable String id) {
        faultInjector.apply();
        return payments.intent(id)
                .orElseThrow(() -> Problems.notFound("There is no such payment intent"));
    }

    @GetMapping("/payment-intents")
    List<PaymentIntent> intents(
            @RequestParam(defaultValue = "") String after,
            @RequestParam(defaultValue = "" + PAGE_MAX) int limit) {
        InvalidParameterException.unless(
                limit >= 1 && limit <= PAGE_MAX, "limit", "must be from 1 to " + PAGE_MAX);
        return payments.intents(after, limit);
    }

    @GetMapping("/payment-changes")
    PaymentIntentRepository.Changes changes(
            @RequestParam Instant from,
            @RequestParam Instant until,
            @RequestParam(defaultValue = "") String cursor) {
        return payments.changes(from, until, cursor);
    }

    @GetMapping("/ledger")
    PaymentIntentRepository.Totals ledger() {
        return payments.totals();
    }

    private PaymentIntentRepository.Result move(String id, String key, MoneyMovement movement) {
        PaymentIntent.checkId("id", id);
        IdempotencyKeys.checkKey(key);
        var result = payments.move(key, id, movement);
        if (result.call().rejection() != null) {
            throw result.call().rejection().problem();
        }
        return result;
    }
}
