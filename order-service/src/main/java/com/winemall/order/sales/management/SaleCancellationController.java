package com.winemall.order.sales.management;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import com.winemall.order.sales.RunSaleHandler;
import com.winemall.order.sales.SaleRepository;
import com.winemall.order.sales.core.sale.Sale;
import com.winemall.order.sales.web.SaleFinder;
import com.winemall.order.sales.web.SaleProblem;
import com.winemall.order.sales.web.SaleProblemMapper;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.input.StrictBody;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/api/sales/{id}/cancellation")
class SaleCancellationController {

    private final RunSaleHandler runHandler;
    private final SaleFinder saleFinder;
    private final SaleRepository sales;
    private final SaleProblemMapper problemMapper;

    SaleCancellationController(
            RunSaleHandler runHandler,
            SaleFinder saleFinder,
            SaleRepository sales,
            SaleProblemMapper problemMapper) {
        this.runHandler = runHandler;
        this.saleFinder = saleFinder;
        this.sales = sales;
        this.problemMapper = problemMapper;
    }

    /// @param id the sale ID
    /// @param productId the product ID, to cancel only one wine
    @Operation(
            summary = "Cancel a sale",
            description =
                    """
                    Closes the sale, then cancels and refunds its orders asynchronously. The request
                    is idempotent and allowed in any status. Shipped and collected orders are not
                    cancelled, and are listed in `sent`. Each customer with an admission, waitlist
                    place, draw entry or offer gets one email with `message`, which the sale exposes
                    as `cancellationMessage`. A cancelled allocation grants no requests, and all its units go
                    on general sale regardless of `leftover`.

                    With `productId`, only that wine is cancelled: its lines are removed and
                    refunded, and its customers are emailed. Other lines remain, unless an unpaid
                    order's total would be too small to charge. `cancelled` then counts the orders
                    that lost the wine. A release ends when its last open wine is cancelled.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"403 CONFLICT_OF_INTEREST", "404 SALE_NOT_FOUND", "409 WRONG_STATUS"})
    @PostMapping
    SaleCancellationView create(
            @PathVariable UUID id,
            @RequestParam(required = false) @Nullable UUID productId,
            @Valid @RequestBody NewSaleCancellation body) {
        var message = body.message().strip();
        problemMapper.saleOrThrow(
                id,
                productId == null
                        ? runHandler.cancel(new SaleId(id), message)
                        : runHandler.cancel(
                                new SaleId(id),
                                saleFinder.item(id, productId).plan().productId(),
                                message));
        return progress(id, productId);
    }

    /// @param id the sale ID
    /// @param productId the product ID, for the cancellation of one wine
    @Operation(
            summary = "Retrieve a sale cancellation",
            description =
                    """
                    Returns the cancellation's progress, or `SALE_NOT_FOUND` if the sale was not
                    cancelled.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 SALE_NOT_FOUND")
    @GetMapping
    SaleCancellationView progress(
            @PathVariable UUID id, @RequestParam(required = false) @Nullable UUID productId) {
        var offer = saleFinder.storedOffer(id);
        var items =
                productId == null ? offer.items() : List.of(SaleFinder.itemOf(offer, productId));
        var last = productId == null ? offer.cancelledLast() : items;
        var cancellation = last.isEmpty() ? null : last.getFirst().cancellation();
        if (cancellation == null) {
            throw new ProblemException(
                    SaleProblem.SALE_NOT_FOUND,
                    "No sale with the id %s was cancelled".formatted(id));
        }
        var orders = sales.orderCounts(items.stream().map(Sale::id).toList());
        return new SaleCancellationView(
                cancellation.message(),
                cancellation.requestedAt(),
                items.stream()
                        .map(Sale::cancellation)
                        .allMatch(it -> it != null && it.isFinished()),
                cancellation.notified(),
                orders.open(),
                orders.cancelled(),
                orders.sent());
    }

    /// A request to cancel a sale.
    ///
    /// @param message the cancellation message sent to customers
    record NewSaleCancellation(
            @NotBlank
                    @Size(max = 500)
                    @Pattern(
                            regexp = "[\\P{Cc}\\r\\n]*",
                            message = "must have no control characters")
                    String message)
            implements StrictBody {}

    /// The progress of a sale cancellation.
    ///
    /// @param message the cancellation message sent to customers
    /// @param requestedAt when the cancellation was requested
    /// @param finished whether the cancellation is complete
    /// @param notified the number of customers notified
    /// @param open the number of orders still to cancel
    /// @param cancelled the number of orders cancelled, or from which the wine was removed
    /// @param sent the IDs of orders that were already shipped or collected, and are not cancelled
    record SaleCancellationView(
            String message,
            Instant requestedAt,
            boolean finished,
            int notified,
            int open,
            int cancelled,
            List<OrderId> sent) {}
}
