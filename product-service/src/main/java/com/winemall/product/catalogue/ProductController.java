package com.winemall.product.catalogue;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.product.ProductProblem;
import com.winemall.product.stock.OpenOrders;
import com.winemall.product.stock.ReviewStockHandler;
import com.winemall.starter.FreshIds;
import com.winemall.starter.idempotency.Idempotency;
import com.winemall.starter.idempotency.TakesIdempotencyKey;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.InvalidField;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.security.SecurityRequirements;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import java.net.URI;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PatchMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/api/products")
class ProductController {

    private final Products products;
    private final ProductQueries queries;
    private final ReviewStockHandler reviewing;
    private final DeleteProductHandler deleting;
    private final OpenOrders openOrders;
    private final Idempotency idempotency;
    private final TransactionOperations transaction;
    private final FreshIds ids;
    private final Clock clock;

    ProductController(
            Products products,
            ProductQueries queries,
            ReviewStockHandler reviewing,
            DeleteProductHandler deleting,
            OpenOrders openOrders,
            Idempotency idempotency,
            TransactionOperations transaction,
            FreshIds ids,
            Clock clock) {
        this.products = products;
        this.queries = queries;
        this.reviewing = reviewing;
        this.deleting = deleting;
        this.openOrders = openOrders;
        this.idempotency = idempotency;
        this.transaction = transaction;
        this.ids = ids;
        this.clock = clock;
    }

    @Operation(summary = "Search the wines")
    @SecurityRequirements
    @GetMapping(produces = MediaType.APPLICATION_JSON_VALUE)
    FoundProducts search(
            @Nullable Caller caller, @Valid ProductSearch search, @Valid Paging paging) {
        if (!ProductQueries.canSortBy(search.sort())) {
            throw ProblemException.invalid(
                    "sort",
                    "must be name, nameKo, price, vintage, newest or available, perhaps with - before it");
        }
        if (paging.after() != null && !queries.exists(paging.after())) {
            throw Paging.unknownAfter();
        }
        return queries.find(search, caller != null && caller.isStaff(), paging, clock.instant());
    }

    @Operation(summary = "Get a wine")
    @SecurityRequirements
    @GetMapping("/{id}")
    Product one(@PathVariable UUID id) {
        return found(new ProductId(id));
    }

    @Operation(summary = "Add a wine")
    @PostMapping
    @TakesIdempotencyKey
    @ApiResponse(
            responseCode = "201",
            content = @Content(schema = @Schema(implementation = Product.class)))
    ResponseEntity<?> add(
            Caller caller, HttpServletRequest request, @Valid @RequestBody NewProduct body) {
        return idempotency.once(caller, request, body, () -> add(body));
    }

    private ResponseEntity<Product> add(NewProduct body) {
        refuse(body.bottling().contradictions());
        var id = new ProductId(ids.next());
        products.add(id, body, clock.instant(), SearchTexts.Terms.NOW);
        reviewing.handle(id, null);
        return ResponseEntity.created(URI.create("/api/products/" + id)).body(found(id));
    }

    @Operation(summary = "Change a wine")
    @PatchMapping("/{id}")
    ChangedProduct change(@PathVariable UUID id, @Valid @RequestBody ProductChange body) {
        var productId = new ProductId(id);
        if (Boolean.TRUE.equals(body.nonVintage())
                && body.vintage() != null
                && body.vintage().isPresent()) {
            throw ProblemException.invalid("nonVintage", "must be false for a wine with a vintage");
        }
        transaction.executeWithoutResult(_ -> {
            if (products.change(productId, body, clock.instant(), SearchTexts.Terms.NOW)) {
                refuse(found(productId).bottling().contradictions());
                reviewing.handle(productId, body.forSale());
            }
        });
        return new ChangedProduct(
                found(productId),
                Boolean.FALSE.equals(body.forSale()) ? openOrders.all(productId) : null);
    }

    @Operation(summary = "Delete a wine that was never ordered")
    @DeleteMapping("/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void delete(@PathVariable UUID id) {
        switch (deleting.handle(new ProductId(id))) {
            case DELETED -> {}
            case UNKNOWN_PRODUCT -> throw ProductProblem.notFound(id);
            case ORDERED ->
                    throw new ProblemException(
                            ProductProblem.PRODUCT_ORDERED, "Take it off sale instead");
            case IN_EVENT ->
                    throw new ProblemException(
                            ProductProblem.PRODUCT_IN_EVENT, "Delete the sale event first");
            case AT_FACTORY ->
                    throw new ProblemException(
                            ProductProblem.PRODUCT_AT_FACTORY, "Take it off sale instead");
        }
    }

    private static void refuse(List<InvalidField> wrong) {
        if (!wrong.isEmpty()) {
            throw ProblemException.invalid(wrong);
        }
    }

    private Product found(ProductId id) {
        return queries.find(id, clock.instant()).orElseThrow(() -> ProductProblem.notFound(id));
    }

    /// @param openOrders only for a product that was taken off sale: its orders that are unpaid,
    ///   queued, or paid and not sent yet, at most the oldest thousand. They are not cancelled
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record ChangedProduct(@JsonUnwrapped Product product, @Nullable List<OrderId> openOrders) {}
}
