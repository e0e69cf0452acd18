package com.winemall.product.catalogue;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.product.ProductProblem;
import com.winemall.product.catalogue.ProductsStored.Indexing;
import com.winemall.product.stock.OpenOrderRepository;
import com.winemall.product.wine.NewProduct;
import com.winemall.product.wine.Product;
import com.winemall.product.wine.WineStatus;
import com.winemall.settings.http.MicroCacheRequest;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.idempotency.IdempotencyService;
import com.winemall.starter.web.idempotency.TakesIdempotencyKey;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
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

    private final ProductUsageRepository usage;
    private final ProductQueryRepository queries;
    private final AddProductHandler adding;
    private final ChangeProductHandler changing;
    private final DeleteProductHandler deleting;
    private final OpenOrderRepository openOrders;
    private final IdempotencyService idempotency;

    ProductController(
            ProductUsageRepository usage,
            ProductQueryRepository queries,
            AddProductHandler adding,
            ChangeProductHandler changing,
            DeleteProductHandler deleting,
            OpenOrderRepository openOrders,
            IdempotencyService idempotency) {
        this.usage = usage;
        this.queries = queries;
        this.adding = adding;
        this.changing = changing;
        this.deleting = deleting;
        this.openOrders = openOrders;
        this.idempotency = idempotency;
    }

    /// @param id the product ID
    @Operation(
            summary = "Retrieve a product",
            description =
                    """
                    A draft is visible only to staff, unless it is or was in a sale, or is in
                    an open or paid order. An unpublished product is excluded from lists, facets,
                    suggestions and countries, and has `forSale: false` and `available: 0`.
                    Publishing it restores the last `forSale` value.

                    - `price` and the stock refer to a pack of `packSize` bottles, each of
                      `bottleMl` millilitres.
                    - While a wine has backorders, `available` counts only the bottles that were
                      unreserved when the first of them was placed. Bottles released later go to the
                      backorders.
                    - For 20 days after a price cut, `priceBefore` is the lowest price of the 20
                      days before the cut. It is null unless at least one of the prices in those 20
                      days applied for a whole day while the wine was on sale.
                    - `title` is the display title: producer, name, vintage, and the size unless
                      that is one bottle of 750 ml. Words that producer and name share are not
                      repeated. `titleKo` is the Korean title. Both are derived and read-only.
                    - `country`, `region` and `grapes` are returned as they were entered.
                      `localized.en` and `localized.ko` contain their translations, the translated
                      `pairings`, and in `critics` the name of each score's critic. Names outside
                      the vocabulary are not translated.
                    - Each additional shop language adds equivalent fields, such as `nameJa`,
                      `titleJa`, `localized.ja`, and `ja` in terms and facets. Order lines also
                      include `nameJa` if the wine is translated.

                    `POST /api/products` describes the other fields.
                    """)
    @PermitAll
    @ProblemCodes("404 PRODUCT_NOT_FOUND")
    @GetMapping("/{id}")
    Product find(@PathVariable UUID id, @Nullable Caller caller, HttpServletRequest request) {
        var product = found(new ProductId(id));
        boolean isForStaff =
                caller != null
                        && caller.isStaff()
                        && request.getHeader(MicroCacheRequest.HEADER) == null;
        if (product.wine().status() == WineStatus.DRAFT
                && !isForStaff
                && !usage.isDisclosed(product.id())) {
            throw ProductProblem.notFound(id);
        }
        return product;
    }

    @Operation(
            summary = "List unreserved stock",
            description =
                    """
                    Returns the units that could be ordered for up to 100 products, whether or not
                    they are for sale. Unknown IDs are ignored.
                    """)
    @RolesAllowed("CELLAR")
    @GetMapping("/stock/unclaimed")
    List<ProductQueryRepository.UnclaimedUnits> unclaimed(@Valid CountedWines wines) {
        return queries.unclaimed(wines.ids());
    }

    @Operation(
            summary = "Create a product",
            description =
                    """
                    With `forSale: false`, the product does not accept orders. By default `status`
                    is `PUBLISHED`, and `featured` is false.

                    - `price` and the stock refer to a pack of `packSize` bottles (1 by default),
                      each of `bottleMl` millilitres (750 by default). `nonVintage` marks a blend of
                      several years.
                    - `sku` must be unique. `lwin` has 7, 11, 16 or 18 digits, which must match the
                      wine's other fields. `barcode` has 8, 12, 13 or 14 digits with a valid check
                      digit, and need not be unique.
                    - `abv`, `region` and `grapes` are optional, and default to `null`, `""` and
                      `[]`.
                    - `country`, `region` (comma-separated), `grapes` and up to 20 foods in
                      `pairings` can be entered in either language. `nameKo`, `producerKo`,
                      `descriptionKo` and the other fields that end in `Ko` are optional Korean
                      texts.
                    - `tastingNote` describes appearance, aroma and taste. `scores` has up to 10
                      scores, whose `outOf` is 100 by default.
                    - `allergens` and `ingredients` are optional texts. `energyKj`, `energyKcal`,
                      `carbohydrate` and `sugars` are per 100 ml, the last two in grams.
                    """)
    @RolesAllowed("ADMIN")
    @PostMapping
    @TakesIdempotencyKey
    @io.swagger.v3.oas.annotations.parameters.RequestBody(
            required = true,
            content = @Content(schema = @Schema(implementation = NewProduct.class)))
    @ApiResponse(
            responseCode = "201",
            content = @Content(schema = @Schema(implementation = Product.class)))
    ResponseEntity<?> add(Caller caller, HttpServletRequest request, @RequestBody ObjectNode body) {
        var product = adding.parse(body);
        return idempotency.once(caller, request, product, () -> add(product));
    }

    private ResponseEntity<Product> add(NewProduct product) {
        var id = adding.handle(product);
        return ResponseEntity.created(URI.create("/api/products/" + id)).body(found(id));
    }

    /// @param id the product ID
    @Operation(
            summary = "Update a product",
            description =
                    """
                    Omitted fields are unchanged, and lists are replaced in full. Clear `abv`,
                    `region` and `grapes` with `null`, `""` and `[]`. `priceBefore: null` stops
                    showing a price cut. A new barcode must have a valid check digit.

                    `forSale: false` rejects new orders immediately, except through sales.
                    Existing orders continue; `openOrders` lists those that are unpaid, backordered
                    or unshipped.

                    If the product is in a sale or an order, even a shipped one, changing
                    `vintage`, `bottleMl` or `packSize` returns `PRODUCT_OFFERED_OR_ORDERED` with
                    the affected `fields`. A missing vintage can always be added.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 PRODUCT_NOT_FOUND", "409 PRODUCT_OFFERED_OR_ORDERED"})
    @PatchMapping("/{id}")
    @io.swagger.v3.oas.annotations.parameters.RequestBody(
            required = true,
            content = @Content(schema = @Schema(ref = ProductSchemaCustomizer.CHANGE)))
    ChangedProduct change(@PathVariable UUID id, @RequestBody ObjectNode body) {
        var productId = new ProductId(id);
        var change = new ProductChange(body);
        changing.handle(List.of(productId), change, Indexing.NOW);
        var product = found(productId);
        return new ChangedProduct(
                product,
                change.concernsOrders() && !product.forSale() ? openOrders.all(productId) : null);
    }

    @Operation(
            summary = "Update products in bulk",
            description =
                    """
                    Applies `change`, a `PATCH /api/products/{id}` body, to up to 200 products. The
                    update is atomic: if any product is unknown or cannot be updated, none is. Text
                    search reflects the changes after a few seconds.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 PRODUCT_NOT_FOUND", "409 PRODUCT_OFFERED_OR_ORDERED"})
    @PatchMapping
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void changeInBulk(@Valid @RequestBody ProductsChange body) {
        var productIds = body.ids().stream().map(ProductId::new).toList();
        var change = new ProductChange(JsonMapper.shared().valueToTree(body.change()));
        changing.handle(productIds, change, Indexing.BY_JOB);
    }

    /// @param id the product ID
    @Operation(
            summary = "Delete a product",
            description =
                    """
                    Deletes the product with its stock and ledger. It must never have been ordered
                    and must not be in a sale. Returns `PRODUCT_AT_SUPPLIER` if it was
                    requested from or delivered by the supplier.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({
        "404 PRODUCT_NOT_FOUND",
        "409 PRODUCT_AT_SUPPLIER",
        "409 PRODUCT_IN_SALE",
        "409 PRODUCT_ORDERED"
    })
    @DeleteMapping("/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void delete(@PathVariable UUID id) {
        switch (deleting.handle(new ProductId(id))) {
            case DELETED -> {}
            case UNKNOWN_PRODUCT -> throw ProductProblem.notFound(id);
            case ORDERED ->
                    throw new ProblemException(
                            ProductProblem.PRODUCT_ORDERED, "Archive it instead");
            case IN_SALE ->
                    throw new ProblemException(
                            ProductProblem.PRODUCT_IN_SALE, "Delete the sale first");
            case AT_SUPPLIER ->
                    throw new ProblemException(
                            ProductProblem.PRODUCT_AT_SUPPLIER, "Archive it instead");
        }
    }

    private Product found(ProductId id) {
        return queries.find(id).orElseThrow(() -> ProductProblem.notFound(id));
    }

    /// @param ids the product IDs, at most 100
    record CountedWines(@NotNull @Size(max = 100) List<@NotNull UUID> ids) {}

    /// A bulk product update.
    ///
    /// @param ids the product IDs
    /// @param change the fields to update on every product
    record ProductsChange(
            @NotNull @Size(min = 1, max = CHANGED_TOGETHER_MAX) List<@NotNull UUID> ids,
            @NotNull Map<String, @Nullable Object> change) {}

    /// An updated product.
    ///
    /// @param product the product after the update
    /// @param openOrders the IDs of the oldest 1,000 unpaid, backordered or unshipped orders;
    ///   present only if the product was taken off sale. These orders are not cancelled
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record ChangedProduct(@JsonUnwrapped Product product, @Nullable List<OrderId> openOrders) {}
}
