package com.winemall.order.sales.web;

import com.winemall.contracts.SaleId;
import com.winemall.firstcome.admission.StatisticsRecorder;
import com.winemall.firstcome.postgres.Lots;
import com.winemall.firstcome.proof.AdmissionLog;
import com.winemall.firstcome.proof.AdmissionReceipts;
import com.winemall.firstcome.upkeep.PoolAudit;
import com.winemall.firstcome.upkeep.PoolAudits;
import com.winemall.order.sales.core.BallotFile;
import com.winemall.order.sales.core.SaleStatus;
import com.winemall.order.sales.entry.EntryHistory;
import com.winemall.order.sales.entry.EntryHistory.Holder;
import com.winemall.order.sales.entry.EntryHistory.PastEntry;
import com.winemall.order.sales.entry.EntryOutcome;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.Download;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.request.WebRequest;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

/// Serves the statistics, the audit and the admission log of releases, and the published files of
/// ballots. Operators can also see which customers hold unpaid units, and how each entry was
/// answered.
@Tag(name = "EventReport")
@RestController
@RequestMapping("/api/events")
class ReleaseReportController {

    private final BallotActions entrants;
    private final PublishedBallots ballots;
    private final Lots lots;
    private final KnownSales known;
    private final StatisticsRecorder statistics;
    private final PoolAudits audits;
    private final AdmissionLog admissions;
    private final AdmissionReceipts receipts;
    private final EntryHistory history;

    ReleaseReportController(
            BallotActions entrants,
            PublishedBallots ballots,
            Lots lots,
            KnownSales known,
            StatisticsRecorder statistics,
            PoolAudits audits,
            AdmissionLog admissions,
            AdmissionReceipts receipts,
            EntryHistory history) {
        this.entrants = entrants;
        this.ballots = ballots;
        this.lots = lots;
        this.known = known;
        this.statistics = statistics;
        this.audits = audits;
        this.admissions = admissions;
        this.receipts = receipts;
        this.history = history;
    }

    @Operation(
            summary = "Get the statistics of a release",
            description =
                    """
                    The answer counts the `requests`, `admitted`, `soldOut`, `duplicates`,
                    `ineligible`, `waiting`, `queued`, `paid`, `timedOut` and `cancelled` of the
                    whole release. Each item of `series` covers one second, and leaves out the
                    counts that are 0. Once the sale has ended, `series` has only the last 90 days.
                    """)
    @PermitAll
    @ProblemCodes("404 EVENT_NOT_FOUND")
    @GetMapping("/{id}/statistics")
    StatisticsView statistics(@PathVariable UUID id) {
        known.release(id);
        return StatisticsView.of(statistics.of(id));
    }

    @Operation(
            summary = "Compare a release in Redis and in the database",
            description =
                    """
                    The answer has the same counts from both, and their `drift`. With several wines,
                    the call is about the one in `productId`, or else about the first.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 EVENT_NOT_FOUND", "409 WRONG_STATUS"})
    @GetMapping("/{id}/audit")
    AuditView audit(
            @PathVariable UUID id, @RequestParam(required = false) @Nullable UUID productId) {
        known.release(id);
        return audits.audit(KnownSales.itemOf(known.offer(id), productId).id().value())
                .map(AuditView::of)
                .orElseThrow(() ->
                        new ProblemException(
                                SaleProblem.WRONG_STATUS, "The event has no units yet"));
    }

    /// All admissions in order. Each line has the hash of the one before, so a change is noticed.
    @Operation(
            summary = "Download the admission log of a release",
            description =
                    """
                    The answer is `WRONG_STATUS` until a release is closed, or until the result of a
                    ballot is published. `docs/admission-log.md` describes the file. That of a
                    ballot has an `ETag`.
                    """)
    @PermitAll
    @ProblemCodes({"404 EVENT_NOT_FOUND", "409 WRONG_STATUS"})
    @GetMapping(path = "/{id}/admissions", produces = MediaType.APPLICATION_NDJSON_VALUE)
    ResponseEntity<StreamingResponseBody> admissions(@PathVariable UUID id, WebRequest request) {
        if (known.get(id).isBallot()) {
            return ballots.download(new SaleId(id), BallotFile.Kind.RESULT, request);
        }
        requireComplete(id);
        return Download.of(
                "admissions-%s.ndjson".formatted(id),
                MediaType.APPLICATION_NDJSON,
                out -> admissions.write(id, out));
    }

    /// All lots in the order of their draws, linked like the admissions.
    @Operation(
            summary = "Download the log of the lots of a release",
            description =
                    """
                    The answer is `WRONG_STATUS` until a release is closed, or until the list of a
                    ballot is published. `docs/admission-log.md` describes the file. That of a
                    ballot has an `ETag`.
                    """)
    @PermitAll
    @ProblemCodes({"404 EVENT_NOT_FOUND", "409 WRONG_STATUS"})
    @GetMapping(path = "/{id}/lots", produces = MediaType.APPLICATION_NDJSON_VALUE)
    ResponseEntity<StreamingResponseBody> lots(@PathVariable UUID id, WebRequest request) {
        if (known.get(id).isBallot()) {
            return ballots.download(new SaleId(id), BallotFile.Kind.LIST, request);
        }
        requireComplete(id);
        return Download.of(
                "lots-%s.ndjson".formatted(id),
                MediaType.APPLICATION_NDJSON,
                out -> admissions.writeLots(id, out));
    }

    /// The file grows for as long as the orders of the ballot change.
    @Operation(
            summary = "Download what became of each bottle of a ballot",
            description =
                    """
                    The answer is `WRONG_STATUS` until the result is published, and if version 1.0.0
                    has closed the list. Another kind of event is not found. `docs/admission-log.md`
                    describes the file. That of a ballot has an `ETag`.
                    """)
    @PermitAll
    @ProblemCodes({"404 EVENT_NOT_FOUND", "409 WRONG_STATUS"})
    @GetMapping(path = "/{id}/outcomes", produces = MediaType.APPLICATION_NDJSON_VALUE)
    ResponseEntity<StreamingResponseBody> outcomes(@PathVariable UUID id, WebRequest request) {
        if (!known.get(id).isBallot()) {
            throw new ProblemException(SaleProblem.EVENT_NOT_FOUND, "Only a ballot has outcomes");
        }
        return ballots.download(new SaleId(id), BallotFile.Kind.OUTCOMES, request);
    }

    /// Both logs reveal the secret of the lottery.
    private void requireComplete(UUID id) {
        known.release(id);
        if (known.offer(id).items().stream()
                .anyMatch(it -> !it.status().isOver() || it.status() == SaleStatus.CLOSING)) {
            throw new ProblemException(
                    SaleProblem.WRONG_STATUS, "The log is available after the event has closed");
        }
    }

    @Operation(
            summary = "Get the signed receipt of the customer's lot",
            description =
                    """
                    This is the receipt of the customer's last lot, also after the draw.
                    `docs/admission-log.md` describes it.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({"404 ENTRY_NOT_FOUND", "404 EVENT_NOT_FOUND"})
    @GetMapping("/{id}/lots/me")
    LotReceipt lotReceipt(Caller caller, @PathVariable UUID id) {
        if (known.get(id).isBallot()) {
            return new LotReceipt(entrants.receiptOf(known.get(id), caller));
        }
        return lots.lastOf(known.release(id).id().value(), caller.id().value())
                .map(lot -> new LotReceipt(receipts.receipt(lot)))
                .orElseThrow(() ->
                        new ProblemException(
                                SaleProblem.ENTRY_NOT_FOUND, "You had no lot in this event"));
    }

    /// @param receipt a compact JWS
    record LotReceipt(String receipt) {}

    /// The public keys of admission receipts, as a JWK set.
    @Operation(
            summary = "Get the public keys of the receipts of entries",
            description = "The answer is a JWK set.")
    @PermitAll
    @GetMapping("/receipt-keys")
    Map<String, Object> receiptKeys() {
        return receipts.publicKeys();
    }

    @Operation(
            summary = "List what the customers of a release were told",
            description =
                    """
                    The newest answer comes first, and a repeated refusal is listed once. The
                    entries are kept for 30 days after the event.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 EVENT_NOT_FOUND")
    @GetMapping("/{id}/entries")
    PageOf<PastEntry> entries(
            @PathVariable UUID id,
            @RequestParam(required = false) @Nullable EntryOutcome outcome,
            @Valid Paging paging) {
        var release = known.release(id).id();
        return PageOf.of(
                history.page(release, outcome, paging),
                paging,
                () -> history.count(release, outcome));
    }

    @Operation(
            summary = "List the customers whose bottles are set aside and not paid for",
            description =
                    """
                    They are ordered by `number`. With several wines, the call is about the one in
                    `productId`, or else about the first.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 EVENT_NOT_FOUND")
    @GetMapping("/{id}/holders")
    PageOf<Holder> holders(
            @PathVariable UUID id,
            @RequestParam(required = false) @Nullable UUID productId,
            @Valid Paging paging) {
        known.release(id);
        var release = KnownSales.itemOf(known.offer(id), productId).id();
        return PageOf.of(
                history.holders(release, paging), paging, () -> history.countHolders(release));
    }

    /// @param drift difference between Redis and the database in units; 0 unless something is wrong
    record AuditView(
            long quantity,
            long free,
            long held,
            long sold,
            long withdrawn,
            long drift,
            PoolAudit.Side redis,
            PoolAudit.Side database) {

        /// The database is authoritative; Redis follows.
        static AuditView of(PoolAudit audit) {
            var books = audit.database();
            return new AuditView(
                    audit.quantity(),
                    books.free(),
                    books.held(),
                    books.sold(),
                    books.withdrawn(),
                    audit.drift(),
                    audit.redis(),
                    books);
        }
    }
}
