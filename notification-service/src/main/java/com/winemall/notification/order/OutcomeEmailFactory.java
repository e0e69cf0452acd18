package com.winemall.notification.order;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.outcome.OrderOutcome;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.notification.content.Amount;
import com.winemall.notification.content.EmailContent;
import com.winemall.notification.content.OfferEmail;
import com.winemall.notification.content.OrderEmail;
import com.winemall.notification.content.OrderEmail.PaymentRequest;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Pure functions from the outcomes of sagas to the content of emails.
final class OutcomeEmailFactory {

    private OutcomeEmailFactory() {}

    /// @param missed the deadline to pay or to collect that the customer was given and missed
    /// @return null if there is no email about this outcome
    static @Nullable EmailContent contentOf(OrderOutcome outcome, @Nullable Instant missed) {
        return switch (outcome) {
            case OrderOutcome.OrderCompleted completed ->
                    // An order with nothing to pay needs no such email, because its order
                    // confirmation
                    // follows.
                    completed.total() == 0 ? null : paymentRequest(completed);
            case OrderOutcome.OrderCanceled canceled -> ended(canceled, missed);
            case OrderOutcome.OrderBackordered waiting ->
                    new OfferEmail.WaitStarted(
                            waiting.title().en(),
                            waiting.position(),
                            "/orders/" + waiting.orderId(),
                            false,
                            waiting.title());
            case OrderOutcome.OrderStockCommitted _, OrderOutcome.OrderStockAdjusted _ -> null;
        };
    }

    static EmailContent reminderOf(OrderOutcome.OrderCompleted completed) {
        return new OrderEmail.PaymentReminder(completed.orderId(), completed.paymentDueAt());
    }

    private static EmailContent paymentRequest(OrderOutcome.OrderCompleted completed) {
        var terms = Objects.requireNonNullElse(completed.priceTerms(), PriceTerms.NONE);
        return new PaymentRequest(
                completed.orderId(),
                OrderEmailFactory.lines(terms.itemsOf(completed.lines())),
                completed.promoCode(),
                new Amount(completed.subtotal()),
                new Amount(completed.discount()),
                new Amount(completed.total()),
                completed.paymentDueAt(),
                completed.reservedAfterWait(),
                completed.won(),
                OrderEmailFactory.savings(terms.savingsByName(completed.lines())));
    }

    private static EmailContent ended(
            OrderOutcome.OrderCanceled canceled, @Nullable Instant missed) {
        if (Boolean.TRUE.equals(canceled.replacement())) {
            return new OrderEmail.ReplacementCanceled(
                    canceled.orderId(),
                    canceled.reason() == CancelReason.STOCK_OUT,
                    missed,
                    canceled.message());
        }
        return switch (canceled.reason()) {
            case STOCK_OUT -> new OrderEmail.OutOfStock(canceled.orderId(), canceled.shortages());
            case PAYMENT_TIMEOUT -> new OrderEmail.OrderTimedOut(canceled.orderId(), missed);
            // An unknown product does not get the out-of-stock email, because it will not come back
            // into stock and has no quantity to report.
            case PRODUCT_NOT_FOUND,
                    PROMO_CODE_REJECTED,
                    CUSTOMER_REQUEST,
                    OPERATOR,
                    INELIGIBLE,
                    OVERDUE,
                    STOCK_LOST,
                    AMOUNT_MISMATCH,
                    SOLD_AT_POS,
                    WAIT_EXPIRED ->
                    new OrderEmail.OrderCanceled(
                            canceled.orderId(),
                            canceled.reason(),
                            canceled.promoCodeProblem(),
                            missed,
                            canceled.message());
        };
    }
}
