package com.winemall.orchestrator.saga;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.pricing.DeliveryRate;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.pricing.PromoCode;
import com.winemall.contracts.reply.StockReply.StockReserved;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

public final class SagaFixtures {

    public static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");
    static final Duration PAYMENT_WINDOW = Duration.ofMinutes(5);
    static final ProductId WINE = new ProductId(new UUID(0, 7));
    static final long PRICE = 30_000;

    public static final SagaTimes TIMES =
            new SagaTimes(
                    Duration.ofSeconds(15),
                    Duration.ofSeconds(5),
                    Duration.ofSeconds(60),
                    Duration.ofMinutes(10));

    private SagaFixtures() {}

    static OrderPlaced anOrder() {
        return order(null, WhenOutOfStock.CANCEL, null);
    }

    public static OrderPlaced anOrderWithCoupon() {
        return order(new PromoCode("SPRING"), WhenOutOfStock.CANCEL, null);
    }

    static OrderPlaced anOrderThatWaits() {
        return order(null, WhenOutOfStock.BACKORDER, null);
    }

    static OrderPlaced anOrderThatWaitsWithCoupon() {
        return order(new PromoCode("SPRING"), WhenOutOfStock.BACKORDER, null);
    }

    static OrderPlaced anOrderOf(SaleId saleId) {
        return order(null, WhenOutOfStock.CANCEL, saleId);
    }

    static OrderPlaced anOrderFromTheLineOfASale() {
        var order = anOrderThatWaits();
        return new OrderPlaced(
                order.orderId(),
                order.version(),
                order.customerId(),
                order.lines(),
                null,
                null,
                order.whenOutOfStock(),
                new SaleId(new UUID(0, 9)),
                order.unattendedPaymentWindow(),
                order.unattendedPaymentWindow(),
                order.waitUntil(),
                order.placedAt(),
                null,
                "Asia/Seoul",
                null,
                null,
                null,
                null);
    }

    /// In Seoul, once its backorder is filled.
    static OrderPlaced withADayToPay(OrderPlaced order) {
        return new OrderPlaced(
                order.orderId(),
                order.version(),
                order.customerId(),
                order.lines(),
                order.promoCode(),
                null,
                order.whenOutOfStock(),
                order.saleId(),
                order.paymentWindow(),
                Duration.ofHours(24),
                order.waitUntil(),
                order.placedAt(),
                null,
                "Asia/Seoul",
                null,
                null,
                null,
                null);
    }

    /// With a delivery cost of 3,000 won.
    static OrderPlaced sent(OrderPlaced order, @Nullable Long freeFrom) {
        return sentAt(order, DeliveryRate.flat(3_000, freeFrom));
    }

    static OrderPlaced sentAt(OrderPlaced order, DeliveryRate rate) {
        return new OrderPlaced(
                order.orderId(),
                order.version(),
                order.customerId(),
                order.lines(),
                order.promoCode(),
                null,
                order.whenOutOfStock(),
                order.saleId(),
                order.paymentWindow(),
                order.unattendedPaymentWindow(),
                order.waitUntil(),
                order.placedAt(),
                rate,
                "Asia/Seoul",
                null,
                null,
                null,
                null);
    }

    private static OrderPlaced order(
            @Nullable PromoCode coupon, WhenOutOfStock whenOutOfStock, @Nullable SaleId saleId) {
        return new OrderPlaced(
                new OrderId(new UUID(0, 1)),
                1,
                new CustomerId(new UUID(0, 2)),
                List.of(new OrderLine(WINE, 2)),
                coupon,
                null,
                whenOutOfStock,
                saleId,
                PAYMENT_WINDOW,
                Duration.ofMinutes(10),
                NOON.plus(Duration.ofDays(7)),
                NOON,
                null,
                "Asia/Seoul",
                null,
                null,
                null,
                null);
    }

    static CommandId command(OrderPlaced order, String step, String direction) {
        return new CommandId(order.orderId() + "/" + step + "/" + direction);
    }

    public static StockReserved reserved(OrderPlaced order) {
        return new StockReserved(
                command(order, "check-stock", "forward"),
                order.orderId(),
                List.of(new PricedLine(WINE, LocalizedText.of("Almaviva"), PRICE, 2)),
                false,
                null);
    }
}
