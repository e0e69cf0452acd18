package com.winemall.product.stock;

import com.winemall.contracts.ProductId;

/// Records in the ledger which member of staff or API key has entered a movement.
public interface MovementAuthorRepository {

    /// Call it in the transaction that has stored the movement.
    void recordAuthor(ProductId productId, StockMovement.Kind kind, String reference, String name);
}
