package com.winemall.order.invoices;

import com.winemall.settings.CurrentSettings;
import com.winemall.starter.clients.api.order.InvoiceLookupApi;
import com.winemall.starter.database.dataloss.DataLoss;
import com.winemall.starter.database.dataloss.DataLossService;
import com.winemall.starter.security.AccessRules;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.Download;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.heavy.HeavyWork;
import com.winemall.starter.web.heavy.Workload;
import com.winemall.starter.web.input.KnownParameters;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Pattern;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

@RestController
class InvoiceController implements InvoiceLookupApi {

    private static final Problem INVOICE_NOT_FOUND =
            new Problem("INVOICE_NOT_FOUND", 404, "Invoice not found");
    private static final String ZIP = "application/zip";
    private static final String MONTH = "[0-9]{4}-(0[1-9]|1[0-2])";
    private static final String NO_MONTH = "must be a month: 2027-01";
    private static final int LISTED_MAX = 100;

    /// For this long, the status reports a data loss and missing letters.
    private static final Duration RECENT = Duration.ofDays(7);

    private final InvoiceRepository invoices;
    private final InvoiceTaskRepository tasks;
    private final DataLossService dataLosses;
    private final CurrentSettings settings;
    private final Clock clock;

    InvoiceController(
            InvoiceRepository invoices,
            InvoiceTaskRepository tasks,
            DataLossService dataLosses,
            CurrentSettings settings,
            Clock clock) {
        this.invoices = invoices;
        this.tasks = tasks;
        this.dataLosses = dataLosses;
        this.settings = settings;
        this.clock = clock;
    }

    /// @param month the month of issue in the shop's time zone, such as `2027-01`
    @Operation(
            summary = "List invoices",
            description =
                    """
                    Returns invoices and credit notes, newest first. Documents for test payments are
                    excluded once the shop is live.
                    """)
    @RolesAllowed({"SUPPORT", "ACCOUNTING"})
    @GetMapping("/api/invoices")
    PageOf<InvoiceView> list(
            HttpServletRequest request,
            @RequestParam(required = false) @Nullable @Pattern(regexp = MONTH, message = NO_MONTH)
                    String month,
            @Valid Paging paging) {
        KnownParameters.require(request, "month", "page", "size", "after", "exactTotal");
        long before =
                paging.after() == null
                        ? Long.MAX_VALUE
                        : invoices.positionOf(paging.after()).orElseThrow(Paging::unknownAfter);
        return invoices.newestFirst(month == null ? null : YearMonth.parse(month), before, paging);
    }

    /// @param month the month of issue in the shop's time zone, such as `2027-01`
    @Operation(
            summary = "Export a month's invoices",
            description =
                    """
                    Returns a ZIP archive with the PDF of each invoice and credit note issued in
                    `month`, and their amounts in `list.csv`. Credit note amounts are negative in
                    that file.
                    """)
    @RolesAllowed({"SUPPORT", "ACCOUNTING"})
    @HeavyWork(Workload.EXPORT)
    @GetMapping(path = "/api/invoices/archive", produces = ZIP)
    ResponseEntity<StreamingResponseBody> archive(
            @RequestParam @Pattern(regexp = MONTH, message = NO_MONTH) String month) {
        return Download.of(
                "invoices-" + month + ".zip",
                MediaType.parseMediaType(ZIP),
                new InvoiceArchive(invoices, invoices.idsIn(YearMonth.parse(month))));
    }

    @Operation(
            summary = "Retrieve the invoicing status",
            description =
                    """
                    `failures` lists up to 100 orders whose documents could not be issued; these are
                    retried automatically. `withMissingLetters` and `dataLoss` cover the last seven
                    days.
                    """)
    @RolesAllowed({"SUPPORT", "ACCOUNTING"})
    @GetMapping("/api/invoices/status")
    InvoiceStatus status() {
        var firstEnabledAt = settings.get().invoices().firstEnabledAt().orElse(null);
        if (firstEnabledAt == null) {
            return new InvoiceStatus(false, 0, List.of(), List.of(), null);
        }
        var since = clock.instant().minus(RECENT);
        return new InvoiceStatus(
                settings.get().invoices().enabled(),
                tasks.countFailing(),
                tasks.failures(LISTED_MAX),
                invoices.withMissingLettersSince(since, LISTED_MAX),
                dataLosses.readNewestFirst().stream()
                        .findFirst()
                        .filter(it -> it.noticedAt().isAfter(since))
                        .map(this::gapOf)
                        .orElse(null));
    }

    private LostInvoices gapOf(DataLoss loss) {
        var last = invoices.lastNumberOutside(InvoiceIssuer.suffixAfter(loss.noticedAt()));
        return new LostInvoices(loss.lostAfter(), loss.noticedAt(), last.orElse(null));
    }

    /// @param id the invoice or credit note ID
    @Operation(
            summary = "Retrieve an invoice",
            description =
                    """
                    Returns an invoice or credit note. Available to its customer and to the
                    `SUPPORT` and `ACCOUNTING` roles.
                    """)
    @RolesAllowed({"CUSTOMER", "SUPPORT", "ACCOUNTING"})
    @ProblemCodes("404 INVOICE_NOT_FOUND")
    @GetMapping("/api/invoices/{id}")
    InvoiceView find(Caller caller, @PathVariable UUID id) {
        return invoices.find(id)
                .filter(it ->
                        caller.maySeeBuyersAndPayments() || it.customerId().equals(caller.id()))
                .orElseThrow(() -> notFound(id));
    }

    /// @param id the invoice or credit note ID
    @Operation(
            summary = "Download an invoice",
            description =
                    """
                    Returns an invoice or credit note as an immutable PDF/A-3 with Factur-X data, or
                    404 if it was erased. Available to its customer and to the `SUPPORT` and
                    `ACCOUNTING` roles.
                    """)
    @RolesAllowed({"CUSTOMER", "SUPPORT", "ACCOUNTING"})
    @ProblemCodes("404 INVOICE_NOT_FOUND")
    @GetMapping(path = "/api/invoices/{id}/pdf", produces = MediaType.APPLICATION_PDF_VALUE)
    ResponseEntity<StreamingResponseBody> download(Caller caller, @PathVariable UUID id) {
        var name = InvoiceArchive.fileName(find(caller, id).number());
        var pdf = pdf(id);
        return Download.of(name, MediaType.APPLICATION_PDF, out -> out.write(pdf));
    }

    /// The gateway has no route to this endpoint.
    @RolesAllowed(AccessRules.SERVICE)
    @ProblemCodes("404 INVOICE_NOT_FOUND")
    @Override
    public byte[] pdf(UUID id) {
        return invoices.pdf(id).orElseThrow(() -> notFound(id));
    }

    private static ProblemException notFound(UUID id) {
        return new ProblemException(INVOICE_NOT_FOUND, "There is no invoice or credit note " + id);
    }

    /// The invoicing status, with any problems that need attention.
    ///
    /// @param enabled whether invoicing is enabled
    /// @param failing the number of orders with a document that could not be issued
    /// @param failures the details of up to 100 failing orders
    /// @param withMissingLetters the documents from the last seven days with characters missing
    ///   from the PDF font
    /// @param dataLoss the period affected by a data loss in the last seven days, if any
    record InvoiceStatus(
            boolean enabled,
            long failing,
            List<InvoiceTaskRepository.InvoiceFailure> failures,
            List<InvoiceView> withMissingLetters,
            @Nullable LostInvoices dataLoss) {}

    /// A period whose invoices and credit notes may have been lost after customers received them.
    ///
    /// @param from the start of the period
    /// @param until the end of the period
    /// @param lastNumber the number of the last surviving document issued before the loss
    record LostInvoices(Instant from, Instant until, @Nullable String lastNumber) {}
}
