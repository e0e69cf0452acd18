package com.winemall.orchestrator.audit;

import com.winemall.audit.repair.Repair;
import com.winemall.audit.repair.RepairService;
import com.winemall.orchestrator.audit.RepairClient.OfferedRepairs;
import com.winemall.starter.involvement.StaffInvolvement;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.CommonProblem;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.input.StrictBody;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClientException;

/// Operators repair or acknowledge what the audit has found. Either decision makes the next audit
/// due soon, and that audit ends the alert and the hold of the order.
@RestController
@RequestMapping("/api/audit/findings")
class FindingController {

    private static final Problem FINDING_NOT_FOUND =
            new Problem("FINDING_NOT_FOUND", 404, "Finding not found");
    private static final Problem FINDING_NOT_OPEN =
            new Problem("FINDING_NOT_OPEN", 409, "The finding is not open");

    /// The messages of a repair have arrived by then, and the audit's grace period has passed.
    private static final Duration REPAIR_TIME = Duration.ofSeconds(15);

    private static final Logger log = LoggerFactory.getLogger(FindingController.class);

    private final AuditFindingRepository findings;
    private final RepairClient repairs;
    private final AuditResultRepository results;
    private final StaffInvolvement involvement;

    FindingController(
            AuditFindingRepository findings,
            RepairClient repairs,
            AuditResultRepository results,
            StaffInvolvement involvement) {
        this.findings = findings;
        this.repairs = repairs;
        this.results = results;
        this.involvement = involvement;
    }

    /// @param status the finding status to filter by
    @Operation(
            summary = "List audit findings",
            description =
                    """
                    Returns findings, newest first. `subject` is the ID of the affected resource and
                    `subjectKind` its type, such as `ORDER`, `WINE` or `SALE`.

                    `holdsOrder` is true while a finding about an order's stock or money is open. A
                    paid order's `hold` is then `IN_DOUBT`, unless it already has another hold.
                    Packing, shipping and pick-up return `ORDER_ON_HOLD`, refunds return
                    `NOT_REFUNDABLE`, and a cancellation's refund is `HELD`.
                    """)
    @RolesAllowed("ADMIN")
    @GetMapping
    PageOf<Finding> list(
            @RequestParam(defaultValue = "OPEN") Finding.Status status, @Valid Paging paging) {
        paging.rejectAfter();
        return PageOf.of(
                findings.list(status, paging.offset(), paging.size()),
                paging,
                () -> findings.count(status));
    }

    /// @param id the finding ID
    @Operation(
            summary = "Acknowledge a finding",
            description =
                    """
                    Triggers an audit. From that audit on, the finding no longer counts as a
                    violation or keeps its order on hold.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 FINDING_NOT_FOUND", "409 FINDING_NOT_OPEN"})
    @PostMapping("/{id}/acknowledgement")
    Finding acknowledge(
            Caller caller, @PathVariable UUID id, @Valid @RequestBody NewAcknowledgement body) {
        involvement.reportAhead(List.of(find(id).subject()));
        if (!findings.acknowledge(id, body.reason().strip(), caller.nameAndId())) {
            throw notOpen(find(id));
        }
        results.scheduleWithin(Duration.ZERO);
        return find(id);
    }

    /// @param id the finding ID
    @Operation(
            summary = "Preview a finding's repairs",
            description =
                    """
                    Returns what each available repair would do now. `unavailable` lists services
                    that did not respond. Returns `FINDING_NOT_OPEN` for a resolved finding.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 FINDING_NOT_FOUND", "409 FINDING_NOT_OPEN", "409 REPAIR_OUTDATED"})
    @GetMapping("/{id}/repairs")
    OfferedRepairs preview(
            Caller caller,
            @PathVariable UUID id,
            @Parameter(hidden = true) @RequestHeader(HttpHeaders.AUTHORIZATION)
                    String authorization) {
        return repairs.preview(request(id, caller, authorization));
    }

    /// @param id the finding ID
    @Operation(
            summary = "Run a repair",
            description =
                    """
                    The finding is resolved by the next audit that no longer detects it. Returns
                    `REPAIR_OUTDATED` if the repair has changed since its preview. After a 503, the
                    repair may be partially applied; preview it again to see what remains.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 FINDING_NOT_FOUND", "409 FINDING_NOT_OPEN", "409 REPAIR_OUTDATED"})
    @PostMapping("/{id}/repairs")
    Finding repair(
            Caller caller,
            @PathVariable UUID id,
            @Valid @RequestBody ChosenRepair body,
            @Parameter(hidden = true) @RequestHeader(HttpHeaders.AUTHORIZATION)
                    String authorization) {
        var request = request(id, caller, authorization);
        // This comes first, because a repair that fails may have changed something.
        involvement.report(List.of(request.subject()));
        try {
            if (!repairs.run(request, body.service(), body.name(), body.version())) {
                throw RepairService.outdated();
            }
        } catch (RestClientException e) {
            log.atWarn().addKeyValue("findingId", id).setCause(e).log("repair failed to complete");
            throw new ProblemException(
                    CommonProblem.SERVICE_UNAVAILABLE,
                    "A service did not finish its part of the repair. Request a new preview");
        }
        findings.repaired(id, body.name(), caller.nameAndId());
        results.scheduleWithin(REPAIR_TIME);
        return find(id);
    }

    private Repair.Request request(UUID id, Caller caller, String authorization) {
        var finding = find(id);
        if (finding.status() == Finding.Status.RESOLVED) {
            throw notOpen(finding);
        }
        return new Repair.Request(
                finding.ruleId(), finding.subject(), caller.nameAndId(), authorization);
    }

    private Finding find(UUID id) {
        return findings.find(id)
                .orElseThrow(
                        () -> new ProblemException(FINDING_NOT_FOUND, "There is no finding " + id));
    }

    private static ProblemException notOpen(Finding finding) {
        return new ProblemException(FINDING_NOT_OPEN, "The finding is " + finding.status());
    }

    /// A request to acknowledge a finding.
    ///
    /// @param reason why the finding is acceptable
    record NewAcknowledgement(@NotBlank @Size(max = 500) String reason) implements StrictBody {}

    /// A request to run a previewed repair.
    ///
    /// @param service the service that offers the repair
    /// @param name the repair name
    /// @param version the version from the preview
    record ChosenRepair(
            @NotBlank @Size(max = 50) String service,
            @NotNull @Pattern(regexp = "[A-Z_]{1,50}") String name,
            @NotNull @Pattern(regexp = "[0-9a-f]{16}") String version)
            implements StrictBody {}
}
