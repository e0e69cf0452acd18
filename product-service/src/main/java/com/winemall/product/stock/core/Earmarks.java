package com.winemall.product.stock.core;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.product.EarmarkSwap;
import com.winemall.contracts.reply.AllotmentReply.EarmarkSoldAtPos;
import com.winemall.contracts.reply.AllotmentReply.StockEarmarked;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The earmarks of the products in one batch. Earmarks that lack units compete for them with the
/// product's backorders: first come, first served.
final class Earmarks {

    private final Map<SaleId, Earmark> all = new HashMap<>();
    private final Set<SaleId> changed = new LinkedHashSet<>();
    private final Set<SaleId> grown = new LinkedHashSet<>();
    private final List<EarmarkSoldAtPos> notices = new ArrayList<>();

    Earmarks(Collection<Earmark> existing) {
        existing.forEach(earmark -> all.put(earmark.saleId(), earmark));
    }

    @Nullable Earmark of(SaleId saleId) {
        return all.get(saleId);
    }

    void put(Earmark earmark) {
        all.put(earmark.saleId(), earmark);
        changed.add(earmark.saleId());
    }

    void remove(SaleId saleId) {
        all.remove(saleId);
        changed.add(saleId);
    }

    /// Has no effect the second time, or after a later plan of the first item.
    void swap(EarmarkSwap swap) {
        var first = of(swap.firstItemId());
        var other = of(swap.otherItemId());
        if (first == null
                || first.version() >= swap.version()
                || !first.productId().equals(swap.productId())
                || (other != null && other.productId().equals(swap.productId()))) {
            return;
        }
        other = other == null ? Earmark.empty(swap.otherItemId(), swap.productId()) : other;
        put(first.withUnitsOf(other));
        put(other.withUnitsOf(first));
    }

    /// Adds units that the caller has taken from the stock, and marks the sale for notification.
    void add(Earmark earmark, int units) {
        put(earmark.plus(units));
        grown.add(earmark.saleId());
    }

    List<Earmark> newestFirst(ProductId productId) {
        return all.values().stream()
                .filter(it -> it.productId().equals(productId))
                .sorted(Comparator.comparing(Earmark::saleId).reversed())
                .toList();
    }

    /// Removes units that were sold at the POS, and marks a planned sale for notification.
    void take(Earmark earmark, int units) {
        var reduced = earmark.without(units);
        put(reduced);
        if (reduced.requested() > 0) {
            notices.add(
                    new EarmarkSoldAtPos(
                            reduced.commandId(),
                            reduced.saleId(),
                            reduced.requested(),
                            reduced.units()));
        }
    }

    List<EarmarkSoldAtPos> notices() {
        return notices;
    }

    /// Gives free units to the sales that lack some and came before the backorder with this
    /// sequence.
    void fill(Stock stock, long before) {
        var missing =
                all.values().stream()
                        .filter(it -> it.productId().equals(stock.productId()))
                        .filter(it -> it.missing() > 0 && it.behind() < before)
                        .sorted(
                                Comparator.comparingLong(Earmark::behind)
                                        .thenComparing(Earmark::saleId))
                        .toList();
        for (var earmark : missing) {
            int units = Math.min(earmark.missing(), stock.free());
            if (units > 0) {
                stock.holdForBackorder(units);
                add(earmark, units);
            }
        }
    }

    List<Earmark> changed() {
        return changed.stream().filter(all::containsKey).map(all::get).toList();
    }

    List<SaleId> removed() {
        return changed.stream().filter(saleId -> !all.containsKey(saleId)).toList();
    }

    /// Returns the messages for planned sales that got units outside of a reply to their command.
    List<StockEarmarked> announcements() {
        return changed().stream()
                .filter(it -> grown.contains(it.saleId()) && it.requested() > 0)
                .map(Earmark::reply)
                .toList();
    }
}
