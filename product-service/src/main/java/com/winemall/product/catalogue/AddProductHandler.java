package com.winemall.product.catalogue;

import static com.winemall.product.wine.ProductFieldBinder.rejectIfAny;
import static com.winemall.product.wine.ProductFieldBinder.rejectMistyped;

import com.winemall.contracts.ProductId;
import com.winemall.product.catalogue.ProductsStored.Indexing;
import com.winemall.product.stock.ReviewStockHandler;
import com.winemall.product.wine.NewProduct;
import com.winemall.product.wine.ProductFieldBinder;
import com.winemall.starter.IdGenerator;
import java.time.Clock;
import java.util.Map;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/// Adds a product that staff have entered, with its initial stock.
@Component
class AddProductHandler {

    private final ProductFieldBinder fields;
    private final ProductWriter products;
    private final ReviewStockHandler reviewing;
    private final IdGenerator ids;
    private final Clock clock;

    AddProductHandler(
            ProductFieldBinder fields,
            ProductWriter products,
            ReviewStockHandler reviewing,
            IdGenerator ids,
            Clock clock) {
        this.fields = fields;
        this.products = products;
        this.reviewing = reviewing;
        this.ids = ids;
        this.clock = clock;
    }

    NewProduct parse(ObjectNode body) {
        return fields.ofRequest(body);
    }

    /// Call it in a transaction.
    ProductId handle(NewProduct product) {
        rejectIfAny(product.wine().bottling().contradictions());
        rejectMistyped(product.wine().barcode(), null);
        var id = new ProductId(ids.next());
        products.addAll(Map.of(id, product), clock.instant(), Indexing.NOW);
        reviewing.handleAll(Map.of(id, product.takesOrders()));
        return id;
    }
}
