package com.winemall.notification.order;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.outcome.OrderOutcome;
import com.winemall.notification.content.Amount;
import com.winemall.notification.content.MailContent;
import com.winemall.notification.content.OfferMail;
import com.winemall.notification.content.OrderMail;
import com.winemall.notification.content.OrderMail.PaymentRequest;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Pure functions from the outcomes of sagas to the content of mails.
final class OutcomeMailFactory {

    private OutcomeMailFactory() {}

    /// @param missed the deadline to pay or to collect that the customer was told and missed
    /// @return null if there is no mail about this outcome
    static @Nullable MailContent contentOf(OrderOutcome outcome, @Nullable Instant missed) {
        return switch (outcome) {
            case OrderOutcome.OrderCompleted completed ->
                    // An order with nothing to pay needs no such mail, because the mail that it is
                    // paid follows.
                    completed.total() == 0 ? null : paymentRequest(completed);
            case OrderOutcome.OrderCanceled canceled -> ended(canceled, missed);
            case OrderOutcome.OrderBackordered waiting ->
                    new OfferMail.WaitStarted(
                            waiting.title().en(),
                            waiting.position(),
                            "/orders/" + waiting.orderId(),
                            false,
                            waiting.title());
            case OrderOutcome.OrderStockCommitted _, OrderOutcome.OrderStockAdjusted _ -> null;
        };
    }

    static MailContent reminderOf(OrderOutcome.OrderCompleted completed) {
        return new OrderMail.PaymentReminder(completed.orderId(), completed.paymentDueAt());
    }

    private static MailContent paymentRequest(OrderOutcome.OrderCompleted completed) {
        return new PaymentRequest(
                completed.orderId(),
                OrderMailFactory.lines(completed.lines()),
                completed.promoCode(),
                new Amount(completed.subtotal()),
                new Amount(completed.discount()),
                new Amount(completed.total()),
                completed.paymentDueAt(),
                completed.reservedAfterWait(),
                null,
                completed.won());
    }

    private static MailContent ended(
            OrderOutcome.OrderCanceled canceled, @Nullable Instant missed) {
        if (Boolean.TRUE.equals(canceled.replacement())) {
            return new OrderMail.ReplacementCanceled(
                    canceled.orderId(),
                    canceled.reason() == CancelReason.STOCK_OUT,
                    missed,
                    canceled.message());
        }
        return switch (canceled.reason()) {
            case STOCK_OUT -> new OrderMail.OutOfStock(canceled.orderId(), canceled.shortages());
            case PAYMENT_TIMEOUT -> new OrderMail.OrderTimedOut(canceled.orderId(), missed);
            // An unknown product does not get the out-of-stock mail, because it will not come back
            // into stock and has no quantity to report.
            case PRODUCT_NOT_FOUND,
                    PROMO_CODE_REJECTED,
                    CUSTOMER_REQUEST,
                    OPERATOR,
                    INELIGIBLE,
                    OVERDUE,
                    STOCK_LOST,
                    SOLD_AT_POS,
                    WAIT_EXPIRED ->
                    new OrderMail.OrderCanceled(
                            canceled.orderId(),
                            canceled.reason(),
                            canceled.promoCodeProblem(),
                            missed,
                            canceled.message());
        };
    }
}
