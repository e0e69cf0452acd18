package com.winemall.notification.reminder;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.SaleId;
import com.winemall.notification.NotificationProblem;
import com.winemall.notification.lookup.LookupClient;
import com.winemall.starter.clients.api.order.SaleLookup;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// The caller's reminders of releases.
@Tag(name = "ReleaseReminder")
@RestController
class ReminderController {

    private static final String PATH = "/api/sales/{id}/reminder";

    private final ReminderRepository reminders;
    private final LookupClient lookups;
    private final Clock clock;

    ReminderController(ReminderRepository reminders, LookupClient lookups, Clock clock) {
        this.reminders = reminders;
        this.lookups = lookups;
        this.clock = clock;
    }

    @Operation(
            summary = "List your release reminders",
            description = "Returns reminders, soonest release first.")
    @RolesAllowed("CUSTOMER")
    @GetMapping("/api/release-reminders")
    List<RemindedRelease> list(Caller caller) {
        return listOfCustomer(caller.id().value());
    }

    /// @param id the customer ID
    @Operation(
            summary = "List a customer's release reminders",
            description = "For a data export by staff.")
    @RolesAllowed("SUPPORT")
    @GetMapping("/api/customers/{id}/release-reminders")
    List<RemindedRelease> listOfCustomer(@PathVariable UUID id) {
        return reminders.requestedBy(new CustomerId(id), clock.instant()).stream()
                .map(RemindedRelease::new)
                .toList();
    }

    /// Only the first request for a release fetches it from order-service.
    ///
    /// @param id the release ID
    @Operation(
            summary = "Create a release reminder",
            description =
                    """
                    Emails the current customer about 15 minutes before the release opens to them or
                    its lottery starts, and again whenever that time changes. Returns 404 for an
                    allocation, and `RELEASE_NOT_PLANNED` if the release is open to everyone or has
                    ended.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({"404 SALE_NOT_FOUND", "409 RELEASE_NOT_PLANNED"})
    @PutMapping(PATH)
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void request(@PathVariable UUID id, Caller caller) {
        var releaseId = new SaleId(id);
        var now = clock.instant();
        if (reminders.request(releaseId, caller.id(), caller.grade(), now)) {
            return;
        }
        var release =
                lookups.sale(releaseId)
                        .filter(SaleLookup::release)
                        .orElseThrow(() ->
                                new ProblemException(
                                        NotificationProblem.SALE_NOT_FOUND,
                                        "There is no release " + id));
        if (release.over() || !now.isBefore(release.lastOpening())) {
            throw new ProblemException(
                    NotificationProblem.RELEASE_NOT_PLANNED,
                    "A reminder can be requested only before the release opens");
        }
        reminders.track(release);
        reminders.request(releaseId, caller.id(), caller.grade(), now);
    }

    /// @param id the release ID
    @Operation(
            summary = "Delete a release reminder",
            description = "Succeeds even if no reminder exists.")
    @RolesAllowed("CUSTOMER")
    @DeleteMapping(PATH)
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void cancel(@PathVariable UUID id, Caller caller) {
        reminders.cancel(new SaleId(id), caller.id());
    }

    /// A release reminder.
    ///
    /// @param saleId the release ID
    record RemindedRelease(SaleId saleId) {}
}
