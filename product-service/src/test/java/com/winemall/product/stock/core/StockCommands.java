package com.winemall.product.stock.core;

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
import com.winemall.contracts.product.StockCommand.CommitStock;
import com.winemall.contracts.product.StockCommand.ReleaseStock;
import com.winemall.contracts.product.StockCommand.ReserveStock;
import com.winemall.contracts.product.StockCommand.ReturnStock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Creates the commands of sales and their orders. A duplicate command has the same id.
public final class StockCommands {

    private static final CustomerId CUSTOMER = new CustomerId(new UUID(5, 5));

    private StockCommands() {}

    /// @param price absent for the list price
    /// @param attempt number of the sale's request
    public static AllotStock allot(
            SaleId sale, ProductId wine, int quantity, @Nullable Long price, int attempt) {
        return new AllotStock(
                new CommandId(sale + "/allot/" + attempt), sale, wine, quantity, price, null);
    }

    public static EarmarkStock earmark(SaleId sale, ProductId wine, int quantity, int version) {
        return new EarmarkStock(
                new CommandId(sale + "/earmark/" + version),
                sale,
                version,
                wine,
                quantity,
                null,
                null);
    }

    /// The numbers are the totals of the sale.
    public static ReduceAllotment reduce(SaleId sale, int returned, int writtenOff) {
        return new ReduceAllotment(
                new CommandId(sale + "/reduction/" + (returned + writtenOff)),
                sale,
                returned,
                writtenOff,
                "broken");
    }

    public static ReturnAllotment returnAllotment(SaleId sale, int writtenOff) {
        return new ReturnAllotment(new CommandId(sale + "/return"), sale, null, writtenOff, null);
    }

    public static ReturnAllotment returnAllotment(SaleId sale) {
        return new ReturnAllotment(new CommandId(sale + "/return"), sale, null, null, null);
    }

    public static ReserveStock reserve(OrderId order, @Nullable SaleId sale, OrderLine... lines) {
        return reserve(order, sale, WhenOutOfStock.CANCEL, Instant.MAX, lines);
    }

    public static ReserveStock reserveOrBackorder(
            OrderId order, @Nullable SaleId sale, Instant until, OrderLine... lines) {
        return reserve(order, sale, WhenOutOfStock.BACKORDER, until, lines);
    }

    private static ReserveStock reserve(
            OrderId order,
            @Nullable SaleId sale,
            WhenOutOfStock whenOutOfStock,
            Instant waitUntil,
            OrderLine... lines) {
        return new ReserveStock(
                new CommandId(order + "/reserve"),
                order,
                CUSTOMER,
                List.of(lines),
                whenOutOfStock,
                sale,
                waitUntil,
                null);
    }

    public static CommitStock commit(OrderId order, OrderLine... lines) {
        return new CommitStock(new CommandId(order + "/commit"), order, List.of(lines));
    }

    public static ReleaseStock release(OrderId order, OrderLine... lines) {
        return new ReleaseStock(new CommandId(order + "/release"), order, List.of(lines));
    }

    public static ReturnStock returnStock(OrderId order, OrderLine... lines) {
        return new ReturnStock(new CommandId(order + "/take-back"), order, List.of(lines), null);
    }
}
