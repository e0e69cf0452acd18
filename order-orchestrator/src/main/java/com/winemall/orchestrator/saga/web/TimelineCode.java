package com.winemall.orchestrator.saga.web;

import static com.winemall.orchestrator.saga.web.TimelineEntry.Outcome.DONE;
import static com.winemall.orchestrator.saga.web.TimelineEntry.Outcome.ENDED;
import static com.winemall.orchestrator.saga.web.TimelineEntry.Outcome.REJECTED;
import static com.winemall.orchestrator.saga.web.TimelineEntry.Outcome.WAITING;

import com.winemall.orchestrator.saga.web.TimelineEntry.Outcome;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The type of a [TimelineEntry]. Each code has its step, its outcome and the fields of its data.
/// All of these are part of the API.
///
/// A code is also the key of its sentence in `messages/timeline.properties`, whose placeholders
/// count the fields from 0. Amounts are in minor units.
enum TimelineCode {
    ORDER_PLACED("ORDER", DONE),
    ORDER_OVERDUE("ORDER", REJECTED),
    CANCELLATION_REQUESTED("ORDER", REJECTED),
    SOLD_AT_POS("ORDER", REJECTED),
    ORDER_CANCELLED("ORDER", ENDED),
    /// Each line has `title` and `quantity`.
    ORDER_PARTIALLY_CANCELLED("CANCELLATION", DONE, "lines", "total", "surcharge"),
    ORDER_IS_REPLACEMENT("REPLACEMENT", DONE),

    STOCK_RESERVED("CHECK_STOCK", DONE, "bottles"),
    BACKORDERED("CHECK_STOCK", WAITING, "title", "position", "waitUntil"),
    BACKORDER_FILLED("CHECK_STOCK", DONE, "bottles"),
    /// Each shortage has `productId`, `requested` and `available`.
    STOCK_REJECTED("CHECK_STOCK", REJECTED, "shortages"),
    STOCK_RELEASED("CHECK_STOCK", ENDED),
    STOCK_COMMITTED("PAYMENT", DONE),
    STOCK_LOST("PAYMENT", REJECTED),

    COUPON_REDEEMED("APPLY_COUPON", DONE, "amount"),
    /// The order goes on at the full price, unless the entry has a `reason`.
    PROMO_CODE_REJECTED("APPLY_COUPON", REJECTED, "problem"),
    COUPON_RETURNED("APPLY_COUPON", ENDED),

    PAYMENT_REQUESTED("PAYMENT", WAITING, "amount"),
    PAYMENT_EXTENDED("PAYMENT", WAITING, "dueAt"),
    PAYMENT_TIMED_OUT("PAYMENT", REJECTED, "dueAt"),
    PAYMENT_AUTHORIZED("PAYMENT", DONE),
    PAYMENT_CAPTURED("PAYMENT", DONE, "amount"),
    NOTHING_TO_PAY("PAYMENT", DONE),
    PAYMENT_REFUNDED("PAYMENT", ENDED, "amount"),
    PAYMENT_CHARGED_BACK("REFUND", ENDED, "amount"),
    REFUND_FAILED("REFUND", WAITING, "refund"),

    PAY_AT_PICKUP_CHOSEN("PAY_AT_PICKUP", WAITING, "due", "dueAt"),
    PAY_BY_TRANSFER_CHOSEN("PAY_BY_TRANSFER", WAITING, "due", "dueAt"),
    MONEY_RECEIVED("MONEY", DONE, "amount", "missing", "surplus", "movedTo"),
    MONEY_REPAID("MONEY", ENDED, "amount", "missing", "surplus", "movedTo"),
    MONEY_CORRECTED("MONEY_CORRECTION", DONE, "amount", "missing", "surplus", "movedTo"),
    OFFLINE_PAYMENT_ACCEPTED("PAYMENT", DONE),
    OFFLINE_PAYMENT_COMPLETED("PAYMENT", DONE, "amount"),
    OFFLINE_PAYMENT_REFUNDED("PAYMENT", ENDED, "amount"),

    ADDRESS_CHANGED("ADDRESS", DONE),
    ADDRESS_CHANGED_BY_STAFF("ADDRESS", DONE),
    ADDED_TO_BOX("BOX", DONE, "orderNumber"),
    SHIPPED("SHIPMENT", DONE, "carrier", "trackingNumbers"),
    SHIPMENT_CORRECTED("SHIPMENT", DONE, "carrier", "trackingNumbers"),
    SHIPMENT_UNDONE("SHIPMENT", ENDED),
    DELIVERED("SHIPMENT", DONE),
    DELIVERY_UNDONE("DELIVERY", ENDED),

    PICKUP_READY("PICKUP", WAITING, "store", "collectBy"),
    PICKUP_EXTENDED("PICKUP", WAITING, "store", "collectBy"),
    PICKUP_WITHDRAWN("PICKUP", ENDED),
    PICKUP_STORE_RELOCATED("STORE", DONE, "address"),
    COLLECTED("PICKUP", DONE),

    WITHDRAWAL_REQUESTED("WITHDRAWAL", WAITING, "quantity", "title"),
    WITHDRAWAL_REJECTED("WITHDRAWAL", REJECTED, "quantity", "title", "message"),
    WITHDRAWAL_NOT_REFUNDED("WITHDRAWAL", DONE, "quantity", "title", "message"),
    WITHDRAWAL_CANCELLED("WITHDRAWAL", ENDED, "quantity", "title");

    final String step;
    final Outcome outcome;

    @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
    private final List<String> fields;

    TimelineCode(String step, Outcome outcome, String... fields) {
        this.step = step;
        this.outcome = outcome;
        this.fields = List.of(fields);
    }

    /// Maps field names to values, omitting nulls.
    ///
    /// @param values one value per field. Nullable fields follow those that the sentence uses
    Map<String, Object> data(@Nullable Object... values) {
        if (values.length != fields.size()) {
            throw new IllegalArgumentException(this + " takes the values " + fields);
        }
        Map<String, Object> data = new LinkedHashMap<>();
        for (int i = 0; i < values.length; i++) {
            var value = values[i];
            if (value != null) {
                data.put(fields.get(i), value);
            }
        }
        return data;
    }
}
