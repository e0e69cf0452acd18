package com.winemall.notification.bounce;

import com.winemall.notification.NotificationProblem;
import com.winemall.starter.involvement.StaffInvolvement;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Size;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// Lets administrators list and lift the suppressions of addresses. `EmailClaimRepository` reads
/// the same table to decide whether an email may be sent.
@RestController
@RequestMapping("/api/notifications/suppressions")
class SuppressionController {

    private static final Logger log = LoggerFactory.getLogger(SuppressionController.class);

    private final SuppressionRepository suppressions;
    private final StaffInvolvement involvement;

    SuppressionController(SuppressionRepository suppressions, StaffInvolvement involvement) {
        this.suppressions = suppressions;
        this.involvement = involvement;
    }

    /// The newest first.
    ///
    /// @param address the email address to filter by
    /// @param inForce true for active suppressions only, false for lifted ones only
    @Operation(
            summary = "List email suppressions",
            description =
                    """
                    Returns addresses suppressed after a `BOUNCE` or `COMPLAINT`, newest first.
                    """)
    @RolesAllowed("SUPPORT")
    @GetMapping
    PageOf<Suppression> list(
            @RequestParam(required = false) @Nullable String address,
            @RequestParam(required = false) @Nullable Boolean inForce,
            @Valid Paging paging) {
        return suppressions.list(address, inForce, paging);
    }

    /// Lifting does not send the emails that were suppressed before. An operator can resend them.
    ///
    /// @param id the suppression ID
    @Operation(
            summary = "Lift an email suppression",
            description =
                    """
                    Allows emails to the address again. The entry remains listed, with the `reason`
                    and the staff member who lifted it.
                    """)
    @RolesAllowed("SUPPORT")
    @ProblemCodes({"404 NOT_FOUND", "409 ALREADY_LIFTED"})
    @PostMapping("/{id}/lift")
    Suppression lift(
            @PathVariable UUID id, Caller caller, @Valid @RequestBody SuppressionLift body) {
        involvement.reportAhead(suppressions.customerIdsOf(id));
        boolean lifted = suppressions.lift(id, caller.nameAndId(), body.reason());
        var suppression =
                suppressions
                        .find(id)
                        .orElseThrow(() ->
                                new ProblemException(
                                        CommonProblem.NOT_FOUND, "There is no suppression " + id));
        if (!lifted) {
            throw new ProblemException(
                    NotificationProblem.ALREADY_LIFTED,
                    "The address already receives emails again");
        }
        log.atInfo().addKeyValue("suppressionId", id).log("suppression lifted");
        return suppression;
    }

    /// A request to lift a suppression.
    ///
    /// @param reason why the suppression is lifted
    record SuppressionLift(@NotBlank @Size(max = 500) String reason) {}
}
