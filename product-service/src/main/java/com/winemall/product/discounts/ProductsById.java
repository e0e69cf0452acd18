package com.winemall.product.discounts;

import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.product.catalogue.ProductQueryRepository;
import com.winemall.product.wine.Product;
import com.winemall.product.wine.WineStatus;
import com.winemall.starter.web.InvalidField;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The products that a request or mixed cases refer to. Unknown IDs are omitted.
record ProductsById(Map<ProductId, Product> found) {

    static ProductsById load(ProductQueryRepository products, Stream<ProductId> ids, Instant now) {
        var distinct = ids.map(ProductId::value).distinct().toList();
        return new ProductsById(
                distinct.isEmpty()
                        ? Map.of()
                        : products.find(distinct, now).stream()
                                .collect(Collectors.toMap(Product::id, it -> it)));
    }

    Optional<Product> find(ProductId id) {
        return Optional.ofNullable(found.get(id));
    }

    /// Returns one line for each known wine, at its agreed price or else its list price.
    List<PricedLine> priced(List<OrderLine> lines) {
        Map<ProductId, PricedLine> priced = new LinkedHashMap<>();
        for (var line : lines) {
            var product = found.get(line.productId());
            if (product != null) {
                priced.merge(
                        product.id(),
                        new PricedLine(
                                product.id(),
                                product.titles(),
                                Objects.requireNonNullElse(
                                        line.unitPrice(), product.wine().price()),
                                line.quantity(),
                                product.wine().packSize()),
                        (first, more) -> first.withQuantity(first.quantity() + more.quantity()));
            }
        }
        return List.copyOf(priced.values());
    }

    ProductsById withoutDrafts() {
        var visible = new HashMap<>(found);
        visible.values().removeIf(it -> it.wine().status() == WineStatus.DRAFT);
        return new ProductsById(visible);
    }

    /// Returns why a request field must not name this product.
    Optional<InvalidField> violation(String field, ProductId id) {
        var product = found.get(id);
        if (product == null) {
            return Optional.of(new InvalidField(field, "must be the ID of an existing wine"));
        }
        return product.wine().status() == WineStatus.ARCHIVED
                ? Optional.of(new InvalidField(field, "must not be an archived wine"))
                : Optional.empty();
    }
}
