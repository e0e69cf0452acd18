package com.winemall.order.sales.web;

import com.winemall.contracts.SaleId;
import com.winemall.firstcome.admission.StatisticsRecorder;
import com.winemall.firstcome.postgres.LotRepository;
import com.winemall.firstcome.receipt.AdmissionLog;
import com.winemall.firstcome.receipt.AdmissionReceiptSigner;
import com.winemall.firstcome.reconciliation.PoolAudit;
import com.winemall.firstcome.reconciliation.PoolAuditor;
import com.winemall.order.sales.core.ballot.BallotFileKind;
import com.winemall.order.sales.core.sale.SaleStatus;
import com.winemall.order.sales.entry.EntryHistoryRepository;
import com.winemall.order.sales.entry.EntryHistoryRepository.Holder;
import com.winemall.order.sales.entry.EntryHistoryRepository.PastEntry;
import com.winemall.order.sales.entry.EntryOutcome;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.Download;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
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
/// ballots. Operators can also see which customers hold unpaid units, and the outcome of each
/// entry.
@RestController
@RequestMapping("/api/sales")
class ReleaseReportController {

    private final BallotActionHandler ballotActionHandler;
    private final PublishedBallotCache ballots;
    private final LotRepository lots;
    private final SaleFinder saleFinder;
    private final StatisticsRecorder statistics;
    private final PoolAuditor audits;
    private final AdmissionLog admissions;
    private final AdmissionReceiptSigner receipts;
    private final EntryHistoryRepository history;

    ReleaseReportController(
            BallotActionHandler ballotActionHandler,
            PublishedBallotCache ballots,
            LotRepository lots,
            SaleFinder saleFinder,
            StatisticsRecorder statistics,
            PoolAuditor audits,
            AdmissionLog admissions,
            AdmissionReceiptSigner receipts,
            EntryHistoryRepository history) {
        this.ballotActionHandler = ballotActionHandler;
        this.ballots = ballots;
        this.lots = lots;
        this.saleFinder = saleFinder;
        this.statistics = statistics;
        this.audits = audits;
        this.admissions = admissions;
        this.receipts = receipts;
        this.history = history;
    }

    /// @param id the sale ID
    @Operation(
            summary = "Retrieve release statistics",
            description =
                    """
                    Returns the totals for `requests`, `admitted`, `soldOut`, `duplicates`,
                    `ineligible`, `waiting`, `queued`, `paid`, `timedOut` and `cancelled`, which
                    count events and never fall. `unitsSold` is the current number of paid units,
                    excluding those that a cancellation or a refund has returned to stock. Each
                    `series` element covers one second and omits zero counts. After the sale ends,
                    `series` retains only the last 90 days.
                    """)
    @PermitAll
    @ProblemCodes("404 SALE_NOT_FOUND")
    @GetMapping("/{id}/statistics")
    StatisticsView statistics(@PathVariable UUID id) {
        saleFinder.release(id);
        return StatisticsView.of(statistics.of(id), statistics.soldUnits(id));
    }

    /// @param id the sale ID
    /// @param productId the product ID of a wine in the sale; defaults to the first wine
    @Operation(
            summary = "Audit a release's stock",
            description =
                    """
                    Returns one wine's unit counts from Redis and from the database, and the `drift`
                    between them.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"404 SALE_NOT_FOUND", "409 WRONG_STATUS"})
    @GetMapping("/{id}/audit")
    AuditView audit(
            @PathVariable UUID id, @RequestParam(required = false) @Nullable UUID productId) {
        saleFinder.release(id);
        return audits.audit(SaleFinder.itemOf(saleFinder.offer(id), productId).id().value())
                .map(AuditView::of)
                .orElseThrow(() ->
                        new ProblemException(
                                SaleProblem.WRONG_STATUS, "The sale has no units yet"));
    }

    /// @param id the sale ID
    @Operation(
            summary = "Download the admission log",
            description =
                    """
                    Returns all admissions in order, as a tamper-evident hash chain. Fails with
                    `WRONG_STATUS` until the release is closed or the ballot's result is published.
                    Ballot responses include an `ETag`. See `docs/reference/admission-log.md` for the format.
                    """)
    @PermitAll
    @ProblemCodes({"404 SALE_NOT_FOUND", "409 WRONG_STATUS"})
    @GetMapping(path = "/{id}/admissions", produces = MediaType.APPLICATION_NDJSON_VALUE)
    ResponseEntity<StreamingResponseBody> admissions(@PathVariable UUID id, WebRequest request) {
        if (saleFinder.get(id).isBallot()) {
            return ballots.download(new SaleId(id), BallotFileKind.RESULT, request);
        }
        requireComplete(id);
        return Download.of(
                "admissions-%s.ndjson".formatted(id),
                MediaType.APPLICATION_NDJSON,
                out -> admissions.write(id, out));
    }

    /// @param id the sale ID
    @Operation(
            summary = "Download the draw entry log",
            description =
                    """
                    Returns all lots (draw entries) in draw order, as a hash chain. Fails with
                    `WRONG_STATUS` until the release is closed or the ballot's entry list is
                    published. Ballot responses include an `ETag`. See `docs/reference/admission-log.md` for
                    the format.
                    """)
    @PermitAll
    @ProblemCodes({"404 SALE_NOT_FOUND", "409 WRONG_STATUS"})
    @GetMapping(path = "/{id}/lots", produces = MediaType.APPLICATION_NDJSON_VALUE)
    ResponseEntity<StreamingResponseBody> lots(@PathVariable UUID id, WebRequest request) {
        if (saleFinder.get(id).isBallot()) {
            return ballots.download(new SaleId(id), BallotFileKind.LIST, request);
        }
        requireComplete(id);
        return Download.of(
                "lots-%s.ndjson".formatted(id),
                MediaType.APPLICATION_NDJSON,
                out -> admissions.writeLots(id, out));
    }

    /// @param id the sale ID
    @Operation(
            summary = "Download a ballot's outcome log",
            description =
                    """
                    Accounts for every bottle in the ballot. The log grows as orders change, and the
                    response includes an `ETag`. Fails with `WRONG_STATUS` until the result is
                    published. Returns 404 for other sale types. See `docs/reference/admission-log.md` for the
                    format.
                    """)
    @PermitAll
    @ProblemCodes({"404 SALE_NOT_FOUND", "409 WRONG_STATUS"})
    @GetMapping(path = "/{id}/outcomes", produces = MediaType.APPLICATION_NDJSON_VALUE)
    ResponseEntity<StreamingResponseBody> outcomes(@PathVariable UUID id, WebRequest request) {
        if (!saleFinder.get(id).isBallot()) {
            throw new ProblemException(SaleProblem.SALE_NOT_FOUND, "Only a ballot has outcomes");
        }
        return ballots.download(new SaleId(id), BallotFileKind.OUTCOMES, request);
    }

    /// Both logs reveal the secret of the lottery.
    private void requireComplete(UUID id) {
        saleFinder.release(id);
        if (saleFinder.offer(id).items().stream()
                .anyMatch(it -> !it.status().isOver() || it.status() == SaleStatus.CLOSING)) {
            throw new ProblemException(
                    SaleProblem.WRONG_STATUS, "The log is available after the sale has closed");
        }
    }

    /// @param id the sale ID
    @Operation(
            summary = "Retrieve your draw receipt",
            description =
                    """
                    Returns the signed receipt for the caller's latest draw entry, even after the
                    draw. See `docs/reference/admission-log.md` for the format.
                    """)
    @RolesAllowed("CUSTOMER")
    @ProblemCodes({"404 ENTRY_NOT_FOUND", "404 SALE_NOT_FOUND"})
    @GetMapping("/{id}/lots/me")
    LotReceipt lotReceipt(Caller caller, @PathVariable UUID id) {
        if (saleFinder.get(id).isBallot()) {
            return new LotReceipt(ballotActionHandler.receiptOf(saleFinder.get(id), caller));
        }
        return lots.lastOf(saleFinder.release(id).id().value(), caller.id().value())
                .map(lot -> new LotReceipt(receipts.receipt(lot)))
                .orElseThrow(() ->
                        new ProblemException(
                                SaleProblem.ENTRY_NOT_FOUND, "You had no lot in this sale"));
    }

    /// A signed proof of entry in a draw.
    ///
    /// @param receipt the receipt, as a compact JWS
    record LotReceipt(String receipt) {}

    @Operation(
            summary = "List receipt verification keys",
            description = "Returns the public keys for entry receipts as a JWK set.")
    @PermitAll
    @GetMapping("/receipt-keys")
    Map<String, Object> receiptKeys() {
        return receipts.publicKeys();
    }

    /// @param id the sale ID
    /// @param outcome the entry outcome to filter by
    @Operation(
            summary = "List a release's entries",
            description =
                    """
                    Returns entry outcomes, newest first. Repeated rejections are listed once.
                    Entries are retained for 30 days after the sale.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 SALE_NOT_FOUND")
    @GetMapping("/{id}/entries")
    PageOf<PastEntry> entries(
            @PathVariable UUID id,
            @RequestParam(required = false) @Nullable EntryOutcome outcome,
            @Valid Paging paging) {
        var release = saleFinder.release(id).id();
        return PageOf.of(
                history.page(release, outcome, paging),
                paging,
                () -> history.count(release, outcome));
    }

    /// @param id the sale ID
    /// @param productId the product ID of a wine in the sale; defaults to the first wine
    @Operation(
            summary = "List a release's unpaid reservations",
            description =
                    """
                    Returns the customers with reserved, unpaid units of one wine, sorted by
                    admission `number`.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 SALE_NOT_FOUND")
    @GetMapping("/{id}/holders")
    PageOf<Holder> holders(
            @PathVariable UUID id,
            @RequestParam(required = false) @Nullable UUID productId,
            @Valid Paging paging) {
        saleFinder.release(id);
        var release = SaleFinder.itemOf(saleFinder.offer(id), productId).id();
        return PageOf.of(
                history.holders(release, paging), paging, () -> history.countHolders(release));
    }

    /// A comparison of a release's stock in Redis and in the database. Top-level counts come from
    /// the database.
    ///
    /// @param quantity the number of units (bottles or cases) in the sale
    /// @param free the units available
    /// @param held the units reserved for unpaid orders
    /// @param sold the units sold
    /// @param withdrawn the units withdrawn from the release
    /// @param drift the difference between Redis and the database, in units; 0 when they are
    ///   consistent
    /// @param redis the counts in Redis
    /// @param database the counts in the database, which is the source of truth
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
