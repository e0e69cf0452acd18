package com.winemall.order.orders.changes;

import com.winemall.contracts.OrderId;
import com.winemall.order.orders.web.OrderProblem;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

@Tag(name = "StaffAction")
@RestController
class OrderNoteController {

    private final OrderNoteRepository notes;

    OrderNoteController(OrderNoteRepository notes) {
        this.notes = notes;
    }

    /// @param id the order ID
    @Operation(
            summary = "List staff notes on an order",
            description = "Returns the last 200 notes, newest first.")
    @RolesAllowed({"CELLAR", "SUPPORT", "ACCOUNTING"})
    @GetMapping("/api/orders/{id}/notes")
    List<OrderNote> list(@PathVariable UUID id) {
        return notes.newestFirst(new OrderId(id));
    }

    /// @param id the order ID
    @Operation(
            summary = "Add a staff note to an order",
            description =
                    """
                    The customer sees it only in their data export. It is erased with the order's other
                    personal data.
                    """)
    @RolesAllowed({"CELLAR", "SUPPORT"})
    @ProblemCodes("404 ORDER_NOT_FOUND")
    @PostMapping("/api/orders/{id}/notes")
    @ResponseStatus(HttpStatus.CREATED)
    OrderNote add(Caller caller, @PathVariable UUID id, @Valid @RequestBody NewOrderNote body) {
        return notes.add(new OrderId(id), caller.name(), body.text().strip())
                .orElseThrow(() -> OrderProblem.notFound(id));
    }

    /// A staff note to add.
    ///
    /// @param text the note
    record NewOrderNote(@NotBlank @Size(max = 2000) String text) {}
}
