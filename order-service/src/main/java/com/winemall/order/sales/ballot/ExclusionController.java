package com.winemall.order.sales.ballot;

import com.winemall.contracts.CustomerId;
import com.winemall.order.sales.web.SaleFinder;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.input.StrictBody;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Lets staff exclude entries of a ballot, and revert that until its list closes.
@Tag(name = "Sale")
@RestController
@RequestMapping("/api/sales/{id}/exclusions/{customerId}")
class ExclusionController {

    private final SaleFinder saleFinder;
    private final BallotActionHandler actions;
    private final EnterBallotHandler enterBallotHandler;

    ExclusionController(
            SaleFinder saleFinder,
            BallotActionHandler actions,
            EnterBallotHandler enterBallotHandler) {
        this.saleFinder = saleFinder;
        this.actions = actions;
        this.enterBallotHandler = enterBallotHandler;
    }

    /// @param id the sale ID
    /// @param customerId the entrant's customer ID
    @Operation(
            summary = "Exclude a ballot entry",
            description =
                    """
                    Emails `reason` to the customer. The exclusion persists if the customer
                    withdraws and enters again. Fails with `WRONG_STATUS` from `exclusionsUntil`,
                    which is halfway between `entriesUntil` and `listClosesAt`, and at least an hour
                    before `listClosesAt` so that the customer can appeal.
                    """)
    @RolesAllowed("SUPPORT")
    @ProblemCodes({
        "403 CONFLICT_OF_INTEREST",
        "404 ENTRY_NOT_FOUND",
        "404 SALE_NOT_FOUND",
        "409 WRONG_STATUS"
    })
    @PutMapping
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void exclude(
            Caller caller,
            @PathVariable UUID id,
            @PathVariable UUID customerId,
            @Valid @RequestBody NewExclusion body) {
        var ballot = saleFinder.get(id);
        var entry = actions.stored(ballot, new CustomerId(customerId));
        enterBallotHandler
                .exclude(ballot.id(), entry.customerId(), body.reason().strip(), caller.name())
                .ifPresent(rejection -> actions.reject(ballot, rejection));
    }

    /// @param id the sale ID
    /// @param customerId the entrant's customer ID
    @Operation(
            summary = "Restore an excluded ballot entry",
            description =
                    """
                    Removes the exclusion and notifies the customer. Fails with `WRONG_STATUS` from
                    `listClosesAt`.
                    """)
    @RolesAllowed("SUPPORT")
    @ProblemCodes({
        "403 CONFLICT_OF_INTEREST",
        "404 ENTRY_NOT_FOUND",
        "404 SALE_NOT_FOUND",
        "409 WRONG_STATUS"
    })
    @DeleteMapping
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void readmit(@PathVariable UUID id, @PathVariable UUID customerId) {
        var ballot = saleFinder.get(id);
        var entry = actions.stored(ballot, new CustomerId(customerId));
        enterBallotHandler
                .readmit(ballot.id(), entry.customerId())
                .ifPresent(rejection -> actions.reject(ballot, rejection));
    }

    /// A request to exclude a ballot entry.
    ///
    /// @param reason the reason, which is emailed to the customer and not published
    record NewExclusion(
            @NotBlank
                    @Size(max = 500)
                    @Pattern(
                            regexp = "[\\P{Cc}\\r\\n]*",
                            message = "must have no control characters")
                    String reason)
            implements StrictBody {}
}
