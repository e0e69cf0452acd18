package com.winemall.order.orders.changes;

import com.winemall.contracts.CancelReason;
import com.winemall.order.orders.OrderChildRepository;
import com.winemall.order.orders.core.billing.Adjustment;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.orders.web.OrderAccess;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/// A customer's right of access includes what staff have written about their orders, but not who
/// wrote it.
@Tag(name = "Order")
@RestController
class OrderRecordController {

    private final OrderRepository orders;
    private final OrderNoteRepository notes;
    private final OrderChildRepository<Adjustment> adjustments;

    OrderRecordController(
            OrderRepository orders,
            OrderNoteRepository notes,
            OrderChildRepository<Adjustment> adjustments) {
        this.orders = orders;
        this.notes = notes;
        this.adjustments = adjustments;
    }

    /// @param id the order ID
    @Operation(
            summary = "Retrieve the staff notes on your order",
            description = "For the customer's data export. It does not name the notes' authors.")
    @RolesAllowed("CUSTOMER")
    @ProblemCodes("404 ORDER_NOT_FOUND")
    @GetMapping("/api/orders/{id}/record")
    OrderRecord find(Caller caller, @PathVariable UUID id) {
        var order = OrderAccess.asCustomer(orders, caller, id);
        List<RecordedNote> written = new ArrayList<>();
        notes.newestFirst(order.id())
                .forEach(it -> written.add(new RecordedNote(it.at(), it.text())));
        for (var adjustment : adjustments.of(Set.of(order.id()))) {
            if (adjustment.reason() != null) {
                written.add(new RecordedNote(adjustment.requestedAt(), adjustment.reason()));
            }
        }
        written.sort(Comparator.comparing(RecordedNote::at).reversed());
        var cancellation =
                order.progress().reason() == CancelReason.OPERATOR
                        ? order.progress().cancellation()
                        : null;
        return new OrderRecord(written, cancellation == null ? null : cancellation.note());
    }

    /// What staff have written about an order.
    ///
    /// @param notes the staff notes, and the reasons for refunds and partial cancellations, newest
    ///   first
    /// @param cancellationNote the reason for which staff cancelled the order, if they did
    record OrderRecord(List<RecordedNote> notes, @Nullable String cancellationNote) {}

    /// A staff note without its author.
    ///
    /// @param at when the note was written
    /// @param text the note
    record RecordedNote(Instant at, String text) {}
}
