package com.winemall.order.sales.web;

import com.winemall.contracts.EventId;
import com.winemall.contracts.OrderId;
import com.winemall.order.sales.CallOffHandler;
import com.winemall.order.sales.CallOffs;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/api/events/{id}/cancellation")
class CallOffController {

    private final CallOffHandler callingOff;
    private final CallOffs callOffs;

    CallOffController(CallOffHandler callingOff, CallOffs callOffs) {
        this.callingOff = callingOff;
        this.callOffs = callOffs;
    }

    /// Answers when the event is closed; its orders are cancelled afterwards.
    @Operation(summary = "Call a release off, and refund its orders")
    @PostMapping
    CallOffView callOff(@PathVariable UUID id, @Valid @RequestBody NewCallOff body) {
        if (callingOff.handle(new EventId(id), body.message().strip()).isEmpty()) {
            throw EventProblem.notFound(id);
        }
        return progress(id);
    }

    @Operation(summary = "Get the progress of calling a release off")
    @GetMapping
    CallOffView progress(@PathVariable UUID id) {
        var callOff =
                callOffs.find(new EventId(id))
                        .orElseThrow(() ->
                                new ProblemException(
                                        EventProblem.EVENT_NOT_FOUND,
                                        "No event with the id %s was called off".formatted(id)));
        var orders = callOffs.progress(callOff.eventId());
        return new CallOffView(
                callOff.message(),
                callOff.requestedAt(),
                callOff.dueAt() == null,
                callOff.told(),
                orders.open(),
                orders.cancelled(),
                orders.sent());
    }

    /// @param message the merchant's words to the customers
    record NewCallOff(
            @NotBlank
                    @Size(max = 500)
                    @Pattern(
                            regexp = "[\\P{Cc}\\r\\n]*",
                            message = "must have no control characters")
                    String message) {}

    /// @param told customers
    /// @param open orders that are still to be cancelled
    /// @param sent orders that were shipped or collected, and are not cancelled
    record CallOffView(
            String message,
            Instant requestedAt,
            boolean finished,
            int told,
            int open,
            int cancelled,
            List<OrderId> sent) {}
}
