package com.winemall.product.stock;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.product.AllotmentCommand.AllotStock;
import com.winemall.contracts.product.AllotmentCommand.EarmarkStock;
import com.winemall.contracts.product.AllotmentCommand.ReduceAllotment;
import com.winemall.contracts.product.AllotmentCommand.ReturnAllotment;
import com.winemall.contracts.product.ProductCommand.ExtendHold;
import com.winemall.contracts.product.StockCommand.CommitStock;
import com.winemall.contracts.product.StockCommand.ReleaseStock;
import com.winemall.contracts.product.StockCommand.ReserveStock;
import com.winemall.contracts.product.StockCommand.ReturnStock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Creates the commands of events and their orders. A repeated command has the same id.
public final class Asked {

    public static final Duration HOLD = Duration.ofMinutes(6);
    public static final Duration HOLD_WHEN_SERVED = Duration.ofMinutes(11);

    private static final CustomerId CUSTOMER = new CustomerId(new UUID(5, 5));

    private Asked() {}

    /// @param price absent for the list price
    /// @param attempt number of the event's request
    public static AllotStock allot(
            SaleId event, ProductId wine, int quantity, @Nullable Long price, int attempt) {
        return new AllotStock(
                new CommandId(event + "/allot/" + attempt), event, wine, quantity, price, null);
    }

    public static EarmarkStock earmark(SaleId event, ProductId wine, int quantity, int version) {
        return new EarmarkStock(
                new CommandId(event + "/earmark/" + version), event, version, wine, quantity, null);
    }

    /// The numbers are the totals of the sale.
    public static ReduceAllotment reduce(SaleId event, int givenBack, int writtenOff) {
        return new ReduceAllotment(
                new CommandId(event + "/reduction/" + (givenBack + writtenOff)),
                event,
                givenBack,
                writtenOff,
                "broken");
    }

    public static ReturnAllotment returnAllotment(SaleId event, int writtenOff) {
        return new ReturnAllotment(new CommandId(event + "/return"), event, null, writtenOff);
    }

    public static ReturnAllotment returnAllotment(SaleId event) {
        return new ReturnAllotment(new CommandId(event + "/return"), event, null, null);
    }

    public static ReserveStock reserve(OrderId order, @Nullable SaleId event, OrderLine... lines) {
        return reserve(order, event, HOLD, lines);
    }

    public static ReserveStock reserve(
            OrderId order, @Nullable SaleId event, Duration hold, OrderLine... lines) {
        return reserve(order, event, WhenOutOfStock.CANCEL, hold, Instant.MAX, lines);
    }

    public static ReserveStock reserveOrBackorder(
            OrderId order, @Nullable SaleId event, Instant until, OrderLine... lines) {
        return reserve(order, event, WhenOutOfStock.BACKORDER, HOLD, until, lines);
    }

    private static ReserveStock reserve(
            OrderId order,
            @Nullable SaleId event,
            WhenOutOfStock whenOutOfStock,
            Duration hold,
            Instant waitUntil,
            OrderLine... lines) {
        return new ReserveStock(
                new CommandId(order + "/reserve"),
                order,
                CUSTOMER,
                List.of(lines),
                whenOutOfStock,
                event,
                hold,
                HOLD_WHEN_SERVED,
                waitUntil);
    }

    public static CommitStock commit(OrderId order, OrderLine... lines) {
        return new CommitStock(new CommandId(order + "/commit"), order, List.of(lines));
    }

    public static ExtendHold extend(OrderId order, Instant until, OrderLine... lines) {
        return new ExtendHold(
                new CommandId(order + "/extension"), order, List.of(lines), until, false);
    }

    public static ReleaseStock release(OrderId order, OrderLine... lines) {
        return new ReleaseStock(new CommandId(order + "/release"), order, List.of(lines));
    }

    public static ReturnStock takeBack(OrderId order, OrderLine... lines) {
        return new ReturnStock(new CommandId(order + "/take-back"), order, List.of(lines), null);
    }
}
