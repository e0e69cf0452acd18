package com.winemall.order.orders.changes;

import com.winemall.contracts.OrderId;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.UUID;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

@RestController
class StaffActionController {

    private final StaffActionRepository actions;

    StaffActionController(StaffActionRepository actions) {
        this.actions = actions;
    }

    /// @param id the order ID
    @Operation(
            summary = "List staff actions on an order",
            description = "Returns the last 200 changes made by staff and API keys, newest first.")
    @RolesAllowed({"CELLAR", "SUPPORT", "ACCOUNTING"})
    @GetMapping("/api/orders/{id}/actions")
    List<StaffAction> list(@PathVariable UUID id) {
        return actions.newestFirst(new OrderId(id));
    }
}
