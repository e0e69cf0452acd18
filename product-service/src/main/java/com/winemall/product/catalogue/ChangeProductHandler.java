package com.winemall.product.catalogue;

import static com.winemall.product.wine.ProductFieldBinder.rejectIfAny;
import static com.winemall.product.wine.ProductFieldBinder.rejectMistyped;

import com.winemall.contracts.ProductId;
import com.winemall.product.ProductProblem;
import com.winemall.product.catalogue.ProductsStored.Indexing;
import com.winemall.product.stock.ReviewStockHandler;
import com.winemall.product.wine.NewProduct;
import com.winemall.product.wine.ProductFieldBinder;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Applies one change to one or more products, atomically.
@Component
class ChangeProductHandler {

    private final ProductRowRepository rows;
    private final ProductWriter products;
    private final ProductUsageRepository usage;
    private final FormerPriceRepository formerPrices;
    private final ReviewStockHandler reviewing;
    private final ProductFieldBinder fields;
    private final Clock clock;

    ChangeProductHandler(
            ProductRowRepository rows,
            ProductWriter products,
            ProductUsageRepository usage,
            FormerPriceRepository formerPrices,
            ReviewStockHandler reviewing,
            ProductFieldBinder fields,
            Clock clock) {
        this.rows = rows;
        this.products = products;
        this.usage = usage;
        this.formerPrices = formerPrices;
        this.reviewing = reviewing;
        this.fields = fields.strict();
        this.clock = clock;
    }

    @Transactional
    void handle(List<ProductId> productIds, ProductChange change, Indexing indexing) {
        rejectIfAny(change.violations());
        var stored = rows.lock(productIds);
        Map<ProductId, NewProduct> changed = new HashMap<>();
        Map<ProductId, Boolean> takingOrders = new HashMap<>();
        for (var id : productIds) {
            var before = stored.get(id);
            if (before == null) {
                throw ProductProblem.notFound(id);
            }
            var product = fields.ofRequest(change.applyTo(before));
            rejectMistyped(product.wine().barcode(), before.wine().barcode());
            changed.put(id, product);
            takingOrders.put(id, product.takesOrders());
        }
        // Each step below locks the stock of only some wines, which could deadlock with orders.
        if (changed.size() > 1) {
            usage.lock(productIds);
        }
        products.changeAll(changed, clock.instant(), indexing);
        changed.values()
                .forEach(product -> rejectIfAny(product.wine().bottling().contradictions()));
        if (change.endsPriceCut()) {
            productIds.forEach(formerPrices::markNotEstablished);
        }
        reviewing.handleAll(takingOrders);
    }
}
