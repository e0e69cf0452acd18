package com.winemall.product.stock;

import com.winemall.contracts.CommandId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.product.StockCommand.ReserveStock;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/// Supplies the automatic discounts and mixed cases of orders, so that the stock module does not
/// depend on the discounts module.
public interface PriceTermsSource {

    /// Returns the terms of each command that has any, with the same few queries for any number of
    /// commands.
    Map<CommandId, PriceTerms> termsOf(List<ReserveStock> commands, Instant now);

    /// Returns the facts about these wines, with one query. Unknown IDs are left out.
    List<PriceTerms.Wine> priceFacts(Collection<ProductId> ids, Instant now);
}
