package com.winemall.product.discounts;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.product.ProductProblem;
import com.winemall.product.catalogue.ProductQueryRepository;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.InvalidField;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.idempotency.SafeToRepeat;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.PermitAll;
import jakarta.validation.Valid;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/// The responses depend on the caller's groups, so the gateway must not cache them.
@RestController
class PriceQuoteController {

    private final PriceTermsService priceTerms;
    private final ProductQueryRepository products;
    private final ChargeProperties charges;
    private final Clock clock;

    PriceQuoteController(
            PriceTermsService priceTerms,
            ProductQueryRepository products,
            ChargeProperties charges,
            Clock clock) {
        this.priceTerms = priceTerms;
        this.products = products;
        this.charges = charges;
        this.clock = clock;
    }

    @Operation(
            summary = "Quote a basket's price",
            description =
                    """
                    Applies the automatic discounts and mixed cases as an order would, including the
                    discounts of a logged-in caller's groups. It does not check or reserve stock.
                    Unknown and archived cases are ignored, and a case counts only as often as `lines`
                    contains all its wines.

                    For a checkout's total, send the `terms` of the caller's coupons and of a quoted
                    discount code as `promoCodes`, and the cost and VAT rate of the delivery quote.
                    An order takes none of these figures from the client.
                    """)
    @PermitAll
    @SafeToRepeat
    @PostMapping("/api/price-quotes")
    PriceQuote quote(@Nullable Caller caller, @Valid @RequestBody PriceQuoteRequest body) {
        var now = clock.instant();
        var lines = body.orderLines();
        var wines =
                ProductsById.load(products, lines.stream().map(OrderLine::productId), now)
                        .withoutDrafts();
        List<InvalidField> violations = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            wines.violation("lines[" + i + "].productId", lines.get(i).productId())
                    .ifPresent(violations::add);
        }
        if (!violations.isEmpty()) {
            throw ProblemException.invalid(violations);
        }
        var terms = priceTerms.termsOf(lines, body.orderedCases(), groupsOf(caller), wines, now);
        return PriceQuote.of(
                body,
                wines.priced(lines),
                body.hasListPrices() ? terms : terms.withoutSavings(),
                charges.chargeMin());
    }

    /// @param id the product ID
    @Operation(
            summary = "List a product's discounts",
            description =
                    """
                    Returns the automatic discounts that the caller can get on this wine, by rising
                    quantity. Group discounts require a login. A rule is left out if another gives at
                    least as much for no more units. The list is empty for a wine that is reduced or not
                    for sale.
                    """)
    @PermitAll
    @ProblemCodes("404 PRODUCT_NOT_FOUND")
    @GetMapping("/api/products/{id}/discounts")
    List<WineDiscount> discounts(@PathVariable UUID id, @Nullable Caller caller) {
        var now = clock.instant();
        var productId = new ProductId(id);
        var wines = ProductsById.load(products, Stream.of(productId), now);
        var product = wines.find(productId).orElseThrow(() -> ProductProblem.notFound(id));
        if (!product.forSale()) {
            return List.of();
        }
        var unit = List.of(new OrderLine(productId, 1));
        var terms = priceTerms.termsOf(unit, List.of(), groupsOf(caller), wines, now);
        return WineDiscount.of(wines.priced(unit).getFirst(), terms);
    }

    private static Set<CustomerGroupId> groupsOf(@Nullable Caller caller) {
        return caller == null ? Set.of() : caller.groups();
    }
}
