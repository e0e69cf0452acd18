package com.winemall.product.stock.core;

import com.winemall.contracts.SaleId;
import com.winemall.product.stock.core.PosSaleSources.FromOrder;
import com.winemall.product.stock.core.PosSaleSources.FromSale;
import java.util.ArrayList;
import java.util.List;

/// A sale at the point of sale. Takes units that have already left the shop out of those on hand,
/// beginning with the weakest claim. The caller writes the ledger, and fills the backorders.
///
/// The claims are, from the weakest: available stock, earmarks, unpromised units of open sales,
/// unpaid orders, and paid orders that are still in the shop. Within an allocation, shares that are
/// not ordered yet go before its unpaid orders. Any remainder is booked as found stock.
final class PosSale {

    private final Stock stock;
    private final Allotments allotments;
    private final Earmarks earmarks;
    private final OrderHolds holds;
    private final List<FromSale> sales = new ArrayList<>();
    private final List<FromOrder> orders = new ArrayList<>();
    private int needed;

    PosSale(Stock stock, Allotments allotments, Earmarks earmarks, OrderHolds holds) {
        this.stock = stock;
        this.allotments = allotments;
        this.earmarks = earmarks;
        this.holds = holds;
    }

    /// @return the units that were not on hand as `unknown`
    PosSaleSources take(int units) {
        needed = units;
        int free = upTo(stock.free());
        if (free > 0) {
            stock.correct(-free);
        }
        var open = allotments.openSales(stock.productId());
        earmarks.newestFirst(stock.productId()).forEach(this::takeEarmarked);
        open.forEach(sale -> takeAllotted(sale, allotments.unpromised(sale), false));
        holds.unpaidNewestFirst(stock.productId()).forEach(this::takeHeld);
        open.forEach(this::takePromised);
        return new PosSaleSources(free, sales, orders, List.of(), needed);
    }

    private void takeEarmarked(Earmark earmark) {
        int units = upTo(earmark.units());
        if (units > 0) {
            earmarks.take(earmark, units);
            stock.writeOffHeld(units);
            sales.add(new FromSale(earmark.saleId(), units, false));
        }
    }

    private void takePromised(SaleId sale) {
        takeAllotted(sale, allotments.remaining(sale, stock.productId()), true);
    }

    private void takeAllotted(SaleId sale, int max, boolean promised) {
        int units = upTo(max);
        if (units > 0) {
            allotments.take(sale, units);
            stock.writeOffHeld(units);
            sales.add(new FromSale(sale, units, promised));
        }
    }

    /// The whole hold ends, and its other units return to their source. Within an allocation, a
    /// customer who has ordered has a better claim than one who has not.
    private void takeHeld(Hold hold) {
        var sale =
                hold.saleId() != null && allotments.open(hold.saleId()) != null
                        ? hold.saleId()
                        : null;
        if (sale != null) {
            takePromised(sale);
        }
        int units = upTo(hold.quantity());
        if (units == 0) {
            return;
        }
        holds.put(hold.to(new Hold.State.SoldAtPos()));
        stock.writeOffHeld(units);
        if (sale == null) {
            stock.release(hold.quantity() - units);
        } else {
            allotments.returnUnits(sale, hold.quantity());
            allotments.take(sale, units);
        }
        orders.add(new FromOrder(hold.orderId(), units));
    }

    /// Returns how many of these units are needed, and counts them as taken.
    private int upTo(int max) {
        int units = Math.min(needed, max);
        needed -= units;
        return units;
    }
}
