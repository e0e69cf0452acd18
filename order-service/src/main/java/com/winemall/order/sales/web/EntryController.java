package com.winemall.order.sales.web;

import com.winemall.contracts.ProductId;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.idempotency.Idempotency;
import com.winemall.starter.web.idempotency.TakesIdempotencyKey;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Min;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// A customer's entry to a sale. The gateway sends all new entries in batches to
/// [EntryBatchController], which gives the answers that are described here.
@RestController
@RequestMapping("/api/events/{id}/entries")
class EntryController {

    private final SaleEntries entries;
    private final KnownSales known;
    private final RequestsByKind requests;
    private final Idempotency idempotency;

    EntryController(
            SaleEntries entries,
            KnownSales known,
            RequestsByKind requests,
            Idempotency idempotency) {
        this.entries = entries;
        this.known = known;
        this.requests = requests;
        this.idempotency = idempotency;
    }

    @Operation(summary = "Enter a sale event")
    @PostMapping
    @TakesIdempotencyKey
    @ApiResponse(
            responseCode = "201",
            description = "ADMITTED",
            content = @Content(schema = @Schema(implementation = EntryView.class)))
    @ApiResponse(
            responseCode = "202",
            description = "WAITING, QUEUED or IN_LOTTERY",
            content = @Content(schema = @Schema(implementation = EntryView.class)))
    ResponseEntity<?> enter(
            Caller caller,
            HttpServletRequest request,
            @PathVariable UUID id,
            @RequestHeader(name = "Queue-Ticket", required = false) @Nullable String ticket,
            @Valid @RequestBody(required = false) @Nullable NewEntry body) {
        var idempotencyKey = idempotency.keyOf(caller, request);
        var key = idempotencyKey == null ? null : idempotencyKey.value();
        return entries.answerAlone(id, entries.check(id, caller, body, key, ticket, null));
    }

    /// Leaves the queue, the waiting room or the lottery, or declines the share of an allocation.
    @Operation(summary = "Leave the queue, the waiting room or the lottery of a sale event")
    @DeleteMapping("/me")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void leave(
            Caller caller,
            @PathVariable UUID id,
            @RequestParam(required = false) @Nullable UUID productId) {
        var sale = KnownSales.itemOf(known.offer(id), productId);
        if (productId == null) {
            requests.of(sale).leave(sale, caller);
        } else {
            requests.of(sale).leaveItem(sale, caller);
        }
    }

    @Operation(summary = "Get the customer's entry in a sale event")
    @GetMapping("/me")
    @ApiResponse(responseCode = "200", description = "OK", useReturnTypeSchema = true)
    @ApiResponse(
            responseCode = "204",
            description = "No entry, if it is optional",
            content = @Content)
    ResponseEntity<EntryView> mine(
            Caller caller,
            @PathVariable UUID id,
            @RequestParam(defaultValue = "false") boolean optional) {
        var sale = known.get(id);
        try {
            return ResponseEntity.ok(requests.of(sale).entryOf(sale, caller));
        } catch (ProblemException e) {
            // Browsers log each 404 as an error.
            if (optional && e.problem().equals(SaleProblem.ENTRY_NOT_FOUND)) {
                return ResponseEntity.noContent().build();
            }
            throw e;
        }
    }

    /// @param items the wines that the customer asks for, in place of `quantity`
    /// @param quantity of the offer's first wine; 1 if absent
    /// @param acceptsFewer if true, the customer takes fewer units when too few are left
    record NewEntry(
            @Nullable List<@Nullable WantedItem> items,
            @Nullable @Min(1) Integer quantity,
            @Nullable Boolean acceptsFewer) {}

    /// It has no validation annotations, because [SaleEntries] also has to check batched entries.
    ///
    /// @param quantity 0 is the same as leaving the wine out
    record WantedItem(ProductId productId, Integer quantity) {}
}
