package com.winemall.order.sales.release;

import com.winemall.firstcome.admission.StatisticsRecorder;
import com.winemall.firstcome.reconciliation.PoolAudit;
import com.winemall.firstcome.reconciliation.PoolAuditor;
import com.winemall.order.sales.release.EntryHistoryRepository.Holder;
import com.winemall.order.sales.release.EntryHistoryRepository.PastEntry;
import com.winemall.order.sales.web.SaleFinder;
import com.winemall.order.sales.web.SaleProblem;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// Serves the statistics and the audit of releases. Operators can also see which customers hold
/// unpaid units, and the outcome of each entry.
@RestController
@RequestMapping("/api/sales")
class ReleaseReportController {

    private final SaleFinder saleFinder;
    private final StatisticsRecorder statistics;
    private final PoolAuditor audits;
    private final EntryHistoryRepository history;

    ReleaseReportController(
            SaleFinder saleFinder,
            StatisticsRecorder statistics,
            PoolAuditor audits,
            EntryHistoryRepository history) {
        this.saleFinder = saleFinder;
        this.statistics = statistics;
        this.audits = audits;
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
