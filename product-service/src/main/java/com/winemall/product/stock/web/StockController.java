package com.winemall.product.stock.web;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.product.ProductProblem;
import com.winemall.product.stock.CorrectStockHandler;
import com.winemall.product.stock.OpenOrderRepository;
import com.winemall.product.stock.ReceiveStockHandler;
import com.winemall.product.stock.web.StockQueryRepository.MovementView;
import com.winemall.product.stock.web.StockQueryRepository.StockView;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.idempotency.IdempotencyService;
import com.winemall.starter.web.idempotency.TakesIdempotencyKey;
import com.winemall.starter.web.input.StrictBody;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/api/products/{id}")
class StockController {

    private final TransactionTemplate transaction;
    private final ReceiveStockHandler receiving;
    private final CorrectStockHandler correcting;
    private final OpenOrderRepository openOrders;
    private final IdempotencyService idempotency;
    private final StockQueryRepository queries;

    StockController(
            TransactionTemplate transaction,
            ReceiveStockHandler receiving,
            CorrectStockHandler correcting,
            OpenOrderRepository openOrders,
            IdempotencyService idempotency,
            StockQueryRepository queries) {
        this.transaction = transaction;
        this.receiving = receiving;
        this.correcting = correcting;
        this.openOrders = openOrders;
        this.idempotency = idempotency;
        this.queries = queries;
    }

    /// @param id the product ID
    @Operation(
            summary = "Retrieve a product's stock",
            description =
                    """
                    `allotted` is the part of `held` that scheduled and open sales have left
                    to sell.
                    """)
    @RolesAllowed("CELLAR")
    @ProblemCodes("404 PRODUCT_NOT_FOUND")
    @GetMapping("/stock")
    StockView stock(@PathVariable UUID id) {
        return queries.stock(new ProductId(id)).orElseThrow(() -> ProductProblem.notFound(id));
    }

    /// @param id the product ID
    @Operation(
            summary = "List stock movements",
            description = "Returns the product's stock ledger, newest first.")
    @RolesAllowed("CELLAR")
    @ProblemCodes("404 PRODUCT_NOT_FOUND")
    @GetMapping("/movements")
    PageOf<MovementView> movements(@PathVariable UUID id, @Valid MovementPaging paging) {
        stock(id);
        return queries.movements(new ProductId(id), paging.withoutAfter(), paging.after());
    }

    /// @param id the product ID
    @Operation(
            summary = "Receive stock",
            description =
                    """
                    Idempotent by `reference`. With `saleId`, the units are reserved for that sale
                    until it ends, instead of filling backorders. The sale must be scheduled
                    or open for this product, and sells more than its `quantity` only after you
                    raise it.
                    """)
    @RolesAllowed("CELLAR")
    @ProblemCodes({"404 PRODUCT_NOT_FOUND", "409 SALE_NOT_PLANNED"})
    @PostMapping("/receipts")
    StockView receive(
            Caller caller, @PathVariable UUID id, @Valid @RequestBody StockReceipt receipt) {
        return transaction.execute(_ -> received(id, receipt, caller));
    }

    private StockView received(UUID id, StockReceipt receipt, Caller caller) {
        var offer = receipt.saleId() == null ? null : new SaleId(receipt.saleId());
        var outcome =
                receiving
                        .handleBy(
                                caller.name(),
                                offer,
                                new ProductId(id),
                                receipt.quantity(),
                                receipt.reference())
                        .orElseThrow(() ->
                                new ProblemException(
                                        ProductProblem.SALE_NOT_PLANNED,
                                        "No stock was received. Specify another sale, or none"));
        return switch (outcome) {
            case RECEIVED, DUPLICATE -> stock(id);
            case UNKNOWN_PRODUCT -> throw ProductProblem.notFound(id);
        };
    }

    /// @param id the product ID
    @Operation(
            summary = "Adjust stock",
            description =
                    """
                    A negative quantity writes stock off. If too few units are unreserved, returns
                    `STOCK_HELD` with `onHand`, `held` and the IDs of the reserving `orders`. For an
                    open sale's stock, use `POST /api/sales/{id}/write-offs`.
                    """)
    @RolesAllowed("CELLAR")
    @ProblemCodes({"404 PRODUCT_NOT_FOUND", "409 STOCK_HELD"})
    @PostMapping("/corrections")
    @TakesIdempotencyKey
    @ApiResponse(
            responseCode = "200",
            content = @Content(schema = @Schema(implementation = StockView.class)))
    ResponseEntity<?> correct(
            Caller caller,
            HttpServletRequest request,
            @PathVariable UUID id,
            @Valid @RequestBody Correction body) {
        if (body.quantity() == 0) {
            throw ProblemException.invalid("quantity", "must not be 0");
        }
        return idempotency.once(
                caller, request, body, () -> ResponseEntity.ok(corrected(id, body, caller)));
    }

    private StockView corrected(UUID id, Correction body, Caller caller) {
        var productId = new ProductId(id);
        boolean isCorrected =
                correcting.handle(productId, body.quantity(), body.reason(), caller.name());
        var stock = stock(id);
        if (isCorrected) {
            return stock;
        }
        var orders = openOrders.unpaid(productId);
        throw new ProblemException(
                ProductProblem.STOCK_HELD,
                "Of %d bottles on hand %d are held for orders and sales. Write off those of a sale at /api/sales/{id}/write-offs"
                        .formatted(stock.onHand(), stock.held()),
                Map.of("onHand", stock.onHand(), "held", stock.held(), "orders", orders));
    }

    /// A request to receive stock.
    ///
    /// @param quantity the number of units received
    /// @param reference the receipt's unique reference; duplicates are ignored
    /// @param saleId the ID of the sale to reserve the units for
    record StockReceipt(
            @NotNull @Min(1) @Max(1_000_000) Integer quantity,
            @NotBlank @Size(max = 100) String reference,
            @Nullable UUID saleId)
            implements StrictBody {}

    /// A manual stock adjustment.
    ///
    /// @param quantity the change in units; negative for a write-off
    /// @param reason why the stock is adjusted
    record Correction(
            @NotNull @Min(-1_000_000) @Max(1_000_000) Integer quantity,
            @NotBlank @Size(max = 500) String reason)
            implements StrictBody {}

    /// [Paging] for the ledger, whose rows have numbers as ids.
    ///
    /// @param page the zero-based page number, counted from `after` if given; defaults to 0
    /// @param size the page size, at most 100; defaults to 20
    /// @param after the ID of the movement after which the page starts
    /// @param exactTotal accepted as in every list; this total is always exact
    record MovementPaging(
            @Nullable @Min(0) @Max(100_000) Integer page,
            @Nullable @Min(1) @Max(Paging.SIZE_MAX) Integer size,
            @Nullable Long after,
            @Nullable Boolean exactTotal) {

        Paging withoutAfter() {
            return new Paging(page, size, null);
        }
    }
}
