package com.winemall.order.sales.web;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.order.sales.SaleCache;
import com.winemall.order.sales.SaleRepository;
import com.winemall.order.sales.core.sale.Leftover;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.core.sale.SalePlan;
import com.winemall.starter.web.ProblemException;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Finds the sales that requests name. Each method throws a [ProblemException] if there is none.
@Component
public class SaleFinder {

    private final SaleCache cache;
    private final SaleRepository sales;

    SaleFinder(SaleCache cache, SaleRepository sales) {
        this.cache = cache;
        this.sales = sales;
    }

    /// Needs no database while the sale is cached.
    public Sale get(UUID id) {
        return cache.find(new SaleId(id)).orElseThrow(() -> SaleProblem.notFound(id));
    }

    /// Needs no database while the offer is cached.
    public Offer offer(UUID id) {
        return cache.findOffer(new SaleId(id)).orElseThrow(() -> SaleProblem.notFound(id));
    }

    /// Finds a release or a ballot. It needs no database while the sale is cached.
    public Sale release(UUID id) {
        return cache.find(new SaleId(id))
                .filter(sale -> !sale.isAllocation())
                .orElseThrow(() -> SaleProblem.notFound(id));
    }

    /// Reads the offer from the database, so that it agrees with its list and its orders.
    public Offer storedOffer(UUID id) {
        return sales.findOffer(new SaleId(id))
                .filter(offer -> offer.first().deletedAt() == null)
                .orElseThrow(() -> SaleProblem.notFound(id));
    }

    /// Reads an item from the database.
    ///
    /// @param productId the product ID, or null for the first item
    public Sale item(UUID id, @Nullable UUID productId) {
        return itemOf(storedOffer(id), productId);
    }

    /// @param productId the product ID, or null for the first item
    public static Sale itemOf(Offer offer, @Nullable UUID productId) {
        if (productId == null) {
            return offer.first();
        }
        return offer.item(new ProductId(productId))
                .orElseThrow(() ->
                        new ProblemException(
                                SaleProblem.SALE_NOT_FOUND,
                                "The sale does not sell the wine " + productId));
    }

    /// @param productId the product ID, or null for the first item
    public static int indexOf(Offer offer, @Nullable UUID productId) {
        return offer.items().indexOf(itemOf(offer, productId));
    }

    public Offer allocation(UUID id) {
        var offer = storedOffer(id);
        if (!offer.first().isAllocation()) {
            throw SaleProblem.notFound(id);
        }
        return offer;
    }

    /// Checks that the leftover units of an allocation can go where the merchant wants it to.
    ///
    /// @param path the leftover's field path in the request body
    /// @return the leftover with the item of the release that sells this wine
    public Leftover requireValid(Leftover leftover, SalePlan plan, String path) {
        var targetRelease = leftover.targetReleaseId();
        if ((leftover.to() == Leftover.Destination.RELEASE) != (targetRelease != null)) {
            throw ProblemException.invalid(
                    path + "targetReleaseId", "is for RELEASE, which requires it");
        }
        if (targetRelease == null) {
            return leftover;
        }
        return sales.findOffer(targetRelease)
                .flatMap(it -> it.item(plan.productId()))
                .filter(it -> it.isRelease() && !it.status().isOver())
                .map(it -> new Leftover(leftover.to(), targetRelease, it.id()))
                .orElseThrow(() ->
                        ProblemException.invalid(
                                path + "targetReleaseId",
                                "must be a release of the same wine that has not ended"));
    }
}
