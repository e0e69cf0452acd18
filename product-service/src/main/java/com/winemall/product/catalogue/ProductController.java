package com.winemall.product.catalogue;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.product.ProductProblem;
import com.winemall.product.catalogue.ProductsStored.Indexing;
import com.winemall.product.stock.OpenOrders;
import com.winemall.product.stock.ReviewStockHandler;
import com.winemall.settings.Gtin;
import com.winemall.settings.SharedRead;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.InvalidField;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.idempotency.Idempotency;
import com.winemall.starter.web.idempotency.TakesIdempotencyKey;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.security.SecurityRequirements;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.Validator;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.net.URI;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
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
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

@RestController
@RequestMapping("/api/products")
class ProductController {

    /// Orders of the wines wait while they are changed together, so their number is limited.
    private static final int CHANGED_TOGETHER_MAX = 200;

    private final Commitments commitments;
    private final ProductRows rows;
    private final FormerPrices formerPrices;
    private final Products products;
    private final ProductQueries queries;
    private final ReviewStockHandler reviewing;
    private final DeleteProductHandler deleting;
    private final OpenOrders openOrders;
    private final Idempotency idempotency;
    private final TransactionOperations transaction;
    private final IdGenerator ids;
    private final Clock clock;
    private final ProductFields fields;
    private final ProductFields changedFields;

    ProductController(
            Commitments commitments,
            ProductRows rows,
            FormerPrices formerPrices,
            Products products,
            ProductQueries queries,
            ReviewStockHandler reviewing,
            DeleteProductHandler deleting,
            OpenOrders openOrders,
            Idempotency idempotency,
            TransactionOperations transaction,
            IdGenerator ids,
            Clock clock,
            JsonMapper json,
            Validator validator) {
        this.commitments = commitments;
        this.rows = rows;
        this.formerPrices = formerPrices;
        this.products = products;
        this.queries = queries;
        this.reviewing = reviewing;
        this.deleting = deleting;
        this.openOrders = openOrders;
        this.idempotency = idempotency;
        this.transaction = transaction;
        this.ids = ids;
        this.clock = clock;
        this.fields = new ProductFields(json, validator);
        this.changedFields = fields.strict();
    }

    @Operation(summary = "Get a wine")
    @SecurityRequirements
    @GetMapping("/{id}")
    Product one(@PathVariable UUID id, @Nullable Caller caller, HttpServletRequest request) {
        var product = found(new ProductId(id));
        boolean isForStaff =
                caller != null && caller.isStaff() && request.getHeader(SharedRead.HEADER) == null;
        if (product.wine().status() == WineStatus.DRAFT
                && !isForStaff
                && !commitments.disclose(product.id())) {
            throw ProductProblem.notFound(id);
        }
        return product;
    }

    @Operation(summary = "Count the free units of wines, also of those that are not for sale")
    @GetMapping("/stock/unclaimed")
    List<ProductQueries.UnclaimedUnits> unclaimed(@Valid CountedWines wines) {
        return queries.unclaimed(wines.ids(), clock.instant());
    }

    @Operation(summary = "Add a wine")
    @PostMapping
    @TakesIdempotencyKey
    @io.swagger.v3.oas.annotations.parameters.RequestBody(
            required = true,
            content = @Content(schema = @Schema(implementation = NewProduct.class)))
    @ApiResponse(
            responseCode = "201",
            content = @Content(schema = @Schema(implementation = Product.class)))
    ResponseEntity<?> add(Caller caller, HttpServletRequest request, @RequestBody ObjectNode body) {
        var product = fields.ofRequest(body);
        return idempotency.once(caller, request, product, () -> add(product));
    }

    private ResponseEntity<Product> add(NewProduct product) {
        refuse(product.wine().bottling().contradictions());
        refuseMistyped(product.wine().barcode(), null);
        var id = new ProductId(ids.next());
        products.addAll(Map.of(id, product), clock.instant(), Indexing.NOW);
        reviewing.handleAll(Map.of(id, product.takesOrders()));
        return ResponseEntity.created(URI.create("/api/products/" + id)).body(found(id));
    }

    @Operation(summary = "Change a wine")
    @PatchMapping("/{id}")
    @io.swagger.v3.oas.annotations.parameters.RequestBody(
            required = true,
            content = @Content(schema = @Schema(ref = ProductSchemas.CHANGE)))
    ChangedProduct change(@PathVariable UUID id, @RequestBody ObjectNode body) {
        var productId = new ProductId(id);
        var change = new ProductChange(body);
        refuse(change.refusals());
        transaction.executeWithoutResult(_ -> apply(List.of(productId), change, Indexing.NOW));
        var product = found(productId);
        return new ChangedProduct(
                product,
                change.concernsOrders() && !product.forSale() ? openOrders.all(productId) : null);
    }

    @Operation(summary = "Make the same change to many wines")
    @PatchMapping
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void changeAll(@Valid @RequestBody ProductsChange body) {
        var productIds = body.ids().stream().map(ProductId::new).toList();
        var change = new ProductChange(JsonMapper.shared().valueToTree(body.change()));
        refuse(change.refusals());
        transaction.executeWithoutResult(_ -> apply(productIds, change, Indexing.BY_TIMER));
    }

    private void apply(List<ProductId> productIds, ProductChange change, Indexing indexing) {
        var stored = rows.lock(productIds);
        Map<ProductId, NewProduct> changed = new HashMap<>();
        Map<ProductId, Boolean> takingOrders = new HashMap<>();
        for (var id : productIds) {
            var before = stored.get(id);
            if (before == null) {
                throw ProductProblem.notFound(id);
            }
            var product = changedFields.ofRequest(change.applyTo(before));
            refuseMistyped(product.wine().barcode(), before.wine().barcode());
            changed.put(id, product);
            takingOrders.put(id, product.takesOrders());
        }
        // Each step below locks the stock of only some wines, which could deadlock with orders.
        if (changed.size() > 1) {
            commitments.lock(productIds);
        }
        products.changeAll(changed, clock.instant(), indexing);
        changed.values().forEach(product -> refuse(product.wine().bottling().contradictions()));
        if (change.endsPriceCut()) {
            productIds.forEach(formerPrices::disown);
        }
        reviewing.handleAll(takingOrders);
    }

    /// A wrong barcode that is already stored does not keep the wine from being changed.
    private static void refuseMistyped(@Nullable String barcode, @Nullable String stored) {
        if (barcode != null && !barcode.equals(stored) && !Gtin.isValid(barcode)) {
            throw ProblemException.invalid("barcode", Barcode.WRONG_CHECK_DIGIT);
        }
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
                            ProductProblem.PRODUCT_ORDERED, "Archive it instead");
            case IN_EVENT ->
                    throw new ProblemException(
                            ProductProblem.PRODUCT_IN_EVENT, "Delete the sale event first");
            case AT_FACTORY ->
                    throw new ProblemException(
                            ProductProblem.PRODUCT_AT_FACTORY, "Archive it instead");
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

    record CountedWines(@NotNull @Size(max = 100) List<@NotNull UUID> ids) {}

    /// @param change the fields of a [ProductChange]
    record ProductsChange(
            @NotNull @Size(min = 1, max = CHANGED_TOGETHER_MAX) List<@NotNull UUID> ids,
            @NotNull Map<String, @Nullable Object> change) {}

    /// @param openOrders only for a product that was taken off sale: its orders that are unpaid,
    ///   queued, or paid and not sent yet, at most the oldest thousand. They are not cancelled
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record ChangedProduct(@JsonUnwrapped Product product, @Nullable List<OrderId> openOrders) {}
}
