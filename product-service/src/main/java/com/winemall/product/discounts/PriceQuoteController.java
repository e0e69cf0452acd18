package com.winemall.product.discounts;

import com.winemall.contracts.CustomerGroupId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.pricing.PriceRequest;
import com.winemall.contracts.pricing.PriceRequest.OrderedCase;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.product.ProductProblem;
import com.winemall.product.catalogue.ProductQueryRepository;
import com.winemall.product.wine.Product;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.InvalidField;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.idempotency.SafeToRepeat;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.PermitAll;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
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
    private final Clock clock;

    PriceQuoteController(
            PriceTermsService priceTerms, ProductQueryRepository products, Clock clock) {
        this.priceTerms = priceTerms;
        this.products = products;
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
        var priced =
                PriceTermsService.unitsOf(lines).entrySet().stream()
                        .map(it -> priced(wines.find(it.getKey()).orElseThrow(), it.getValue()))
                        .toList();
        return PriceQuote.of(
                priced,
                priceTerms.termsOf(lines, body.orderedCases(), groupsOf(caller), wines, now));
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
        var terms =
                priceTerms.termsOf(
                        List.of(new OrderLine(productId, 1)),
                        List.of(),
                        groupsOf(caller),
                        wines,
                        now);
        return WineDiscount.of(priced(product, 1), terms);
    }

    private static Set<CustomerGroupId> groupsOf(@Nullable Caller caller) {
        return caller == null ? Set.of() : caller.groups();
    }

    private static PricedLine priced(Product product, int quantity) {
        return new PricedLine(
                product.id(),
                product.titles(),
                product.wine().price(),
                quantity,
                product.wine().packSize());
    }

    /// A basket to be priced.
    ///
    /// @param lines all units, including those of the mixed cases
    /// @param cases the mixed cases that the lines fill
    record PriceQuoteRequest(
            @NotNull @Size(max = PriceRequest.LINES_MAX)
                    List<@NotNull @Valid PriceQuoteRequestLine> lines,
            @Nullable @Size(max = PriceRequest.CASES_MAX)
                    List<@NotNull @Valid PriceQuoteRequestCase> cases) {

        List<OrderLine> orderLines() {
            return lines.stream()
                    .map(it -> new OrderLine(new ProductId(it.productId()), it.quantity()))
                    .toList();
        }

        List<OrderedCase> orderedCases() {
            return cases == null
                    ? List.of()
                    : cases.stream()
                            .map(it -> new OrderedCase(it.caseId(), it.quantity()))
                            .toList();
        }
    }

    /// A wine in a basket.
    ///
    /// @param productId the product ID
    /// @param quantity the number of units
    record PriceQuoteRequestLine(@NotNull UUID productId, @Min(1) @Max(999) int quantity) {}

    /// A mixed case in a basket.
    ///
    /// @param caseId the mixed case ID
    /// @param quantity the number of cases
    record PriceQuoteRequestCase(@NotNull UUID caseId, @Min(1) @Max(999) int quantity) {}
}
