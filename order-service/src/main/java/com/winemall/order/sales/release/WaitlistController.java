package com.winemall.order.sales.release;

import com.winemall.order.sales.release.EntrantRepository.WaitlistPlace;
import com.winemall.starter.web.Caller;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/// A customer's places on the waitlists of all releases.
@Tag(name = "Entry")
@RestController
class WaitlistController {

    private final EntrantRepository entrants;

    WaitlistController(EntrantRepository entrants) {
        this.entrants = entrants;
    }

    @Operation(
            summary = "List your waitlists",
            description =
                    "Returns one place for each wine that the caller waits for, newest first.")
    @RolesAllowed("CUSTOMER")
    @GetMapping("/api/sales/waitlists/me")
    List<WaitlistPlace> listWaitlists(Caller caller) {
        return entrants.waitlistsOf(caller.id());
    }
}
