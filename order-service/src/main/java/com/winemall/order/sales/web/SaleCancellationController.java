package com.winemall.order.sales.web;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.SaleId;
import com.winemall.order.sales.RunSaleHandler;
import com.winemall.order.sales.Sales;
import com.winemall.order.sales.core.Sale;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.StrictBody;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.tags.Tag;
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

@Tag(name = "CallOff")
@RestController
@RequestMapping("/api/events/{id}/cancellation")
class SaleCancellationController {

    private final RunSaleHandler running;
    private final KnownSales known;
    private final Sales sales;
    private final SaleViews views;

    SaleCancellationController(
            RunSaleHandler running, KnownSales known, Sales sales, SaleViews views) {
        this.running = running;
        this.known = known;
        this.sales = sales;
        this.views = views;
    }

    /// Responds as soon as the sale is closed. Its orders are cancelled afterwards.
    @Operation(
            summary = "Cancel a sale event, and refund its orders",
            description =
                    """
                    The call works in any status, and can be repeated. The event is closed, and its
                    orders are cancelled and refunded. Orders that were already shipped or collected
                    are not cancelled, and are listed in `sent`. All customers who were admitted,
                    are on the waitlist, or have a lot or an offer get one mail with the `message`,
                    which the event shows as `calledOff`. An allocation grants no requests, and all
                    its units go on sale, whatever its `leftover` was.

                    With `productId`, only that wine is cancelled. Its lines leave the orders and
                    are refunded, and its customers get a mail. The other lines stay, unless an
                    unpaid rest would cost too little to be paid. `cancelled` counts the orders that
                    have lost the wine. A release ends when its last open wine is cancelled.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"403 CONFLICT_OF_INTEREST", "404 EVENT_NOT_FOUND", "409 WRONG_STATUS"})
    @PostMapping
    SaleCancellationView callOff(
            @PathVariable UUID id,
            @RequestParam(required = false) @Nullable UUID productId,
            @Valid @RequestBody NewSaleCancellation body) {
        var message = body.message().strip();
        views.done(
                id,
                productId == null
                        ? running.cancel(new SaleId(id), message)
                        : running.cancel(
                                new SaleId(id),
                                known.item(id, productId).plan().productId(),
                                message));
        return progress(id, productId);
    }

    @Operation(
            summary = "Get the progress of cancelling a sale event",
            description =
                    """
                    The answer is that of the `POST`, or `EVENT_NOT_FOUND` if the event was not
                    cancelled.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 EVENT_NOT_FOUND")
    @GetMapping
    SaleCancellationView progress(
            @PathVariable UUID id, @RequestParam(required = false) @Nullable UUID productId) {
        var offer = known.storedOffer(id);
        var items =
                productId == null ? offer.items() : List.of(KnownSales.itemOf(offer, productId));
        var last = productId == null ? offer.cancelledLast() : items;
        var cancellation = last.isEmpty() ? null : last.getFirst().cancellation();
        if (cancellation == null) {
            throw new ProblemException(
                    SaleProblem.EVENT_NOT_FOUND,
                    "No event with the id %s was cancelled".formatted(id));
        }
        var orders = sales.orderCounts(items.stream().map(Sale::id).toList());
        return new SaleCancellationView(
                cancellation.message(),
                cancellation.requestedAt(),
                items.stream()
                        .map(Sale::cancellation)
                        .allMatch(it -> it != null && it.isFinished()),
                cancellation.told(),
                orders.open(),
                orders.cancelled(),
                orders.sent());
    }

    /// @param message the merchant's words to the customers
    @Schema(name = "NewCallOff")
    record NewSaleCancellation(
            @NotBlank
                    @Size(max = 500)
                    @Pattern(
                            regexp = "[\\P{Cc}\\r\\n]*",
                            message = "must have no control characters")
                    String message)
            implements StrictBody {}

    /// @param told the number of customers who have been told
    /// @param open orders that are still to be cancelled
    /// @param sent orders that were shipped or collected, and are not cancelled
    @Schema(name = "CallOffView")
    record SaleCancellationView(
            String message,
            Instant requestedAt,
            boolean finished,
            int told,
            int open,
            int cancelled,
            List<OrderId> sent) {}
}
