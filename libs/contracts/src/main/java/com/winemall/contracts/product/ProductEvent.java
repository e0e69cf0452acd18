package com.winemall.contracts.product;

import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.Message;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.ReplenishmentId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A product event, published by product-service.
public sealed interface ProductEvent extends Message {

    ProductId productId();

    /// The version of the product's stock after this event. Consumers ignore events that are not
    /// newer.
    long version();

    @Override
    default String key() {
        return productId().toString();
    }

    /// The product's pack size (bottles per unit) changed. A product for which this was never sent
    /// is sold in single bottles.
    ///
    /// @param version the pack size version, independent of the stock version
    record PackSizeChanged(ProductId productId, long version, int packSize)
            implements ProductEvent {}

    /// The product is out of stock.
    record StockDepleted(ProductId productId, long version, String name, Instant at)
            implements ProductEvent {}

    /// The product is for sale again, after its backorders were filled.
    ///
    /// @param available the units that are for sale now
    record StockReplenished(
            ProductId productId, long version, LocalizedText title, int available, Instant at)
            implements ProductEvent {}

    /// The supplier did not accept the request after all attempts. The stock manager has to act.
    record ReplenishmentFailed(
            ProductId productId,
            long version,
            ReplenishmentId replenishmentId,
            LocalizedText title,
            int quantity,
            int attempts,
            String lastError,
            @Nullable String stockManagerEmail,
            Instant at)
            implements ProductEvent {}

    /// An advertised product is out of stock: suspend its advertisement.
    record AdSuspensionRequested(
            ProductId productId,
            long version,
            LocalizedText title,
            String adManagerEmail,
            Instant at)
            implements ProductEvent {}

    /// An advertised product is in stock again: resume its advertisement.
    record AdResumptionRequested(
            ProductId productId,
            long version,
            LocalizedText title,
            String adManagerEmail,
            Instant at)
            implements ProductEvent {}
}
