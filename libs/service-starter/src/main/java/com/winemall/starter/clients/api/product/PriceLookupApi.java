package com.winemall.starter.clients.api.product;

import com.winemall.contracts.OrderLine;
import com.winemall.contracts.pricing.PriceRequest;
import com.winemall.contracts.pricing.PriceTerms;
import com.winemall.contracts.pricing.PricedLine;
import java.util.List;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.service.annotation.PostExchange;

/// Internal product-service API for the quote of an order that staff place.
public interface PriceLookupApi {

    /// Returns the prices and terms that a reservation would get now. Unknown wines are omitted.
    @PostExchange("/lookups/prices")
    PricedBasket prices(@RequestBody PriceLookup basket);

    /// @param backorder whether the order waits for its stock, and so gets no automatic discount
    record PriceLookup(List<OrderLine> lines, PriceRequest request, boolean backorder) {}

    /// @param lines one line for each wine
    record PricedBasket(List<PricedLine> lines, PriceTerms terms) {}
}
