package com.winemall.product.discounts;

import com.winemall.contracts.OrderLine;
import com.winemall.product.catalogue.ProductQueryRepository;
import com.winemall.starter.clients.api.product.PriceLookupApi;
import com.winemall.starter.security.AccessRules;
import jakarta.annotation.security.RolesAllowed;
import java.time.Clock;
import org.springframework.web.bind.annotation.RestController;

/// Prices a basket for order-service. The path has no route from outside.
@RestController
class PriceLookupController implements PriceLookupApi {

    private final PriceTermsService priceTerms;
    private final ProductQueryRepository products;
    private final Clock clock;

    PriceLookupController(
            PriceTermsService priceTerms, ProductQueryRepository products, Clock clock) {
        this.priceTerms = priceTerms;
        this.products = products;
        this.clock = clock;
    }

    @RolesAllowed(AccessRules.SERVICE)
    @Override
    public PricedBasket prices(PriceLookup basket) {
        var now = clock.instant();
        var wines =
                ProductsById.load(products, basket.lines().stream().map(OrderLine::productId), now);
        var request = basket.request();
        var terms =
                priceTerms.termsOf(basket.lines(), request.cases(), request.groups(), wines, now);
        return new PricedBasket(
                wines.priced(basket.lines()), basket.backorder() ? terms.withoutSavings() : terms);
    }
}
