package com.winemall.order.invoices;

import com.winemall.settings.CurrentSettings;
import com.winemall.starter.clients.api.InvoiceLookupApi;
import com.winemall.starter.database.dataloss.DataLoss;
import com.winemall.starter.database.dataloss.DataLosses;
import com.winemall.starter.security.AccessRules;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.Download;
import com.winemall.starter.web.KnownParameters;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.Problem;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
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

    /// For this long, staff are told of a data loss and of missing letters.
    private static final Duration RECENT = Duration.ofDays(7);

    private final Invoices invoices;
    private final InvoiceTasks tasks;
    private final DataLosses dataLosses;
    private final CurrentSettings settings;
    private final Clock clock;

    InvoiceController(
            Invoices invoices,
            InvoiceTasks tasks,
            DataLosses dataLosses,
            CurrentSettings settings,
            Clock clock) {
        this.invoices = invoices;
        this.tasks = tasks;
        this.dataLosses = dataLosses;
        this.settings = settings;
        this.clock = clock;
    }

    @Operation(
            summary = "List the invoices and credit notes, newest first",
            description =
                    """
                    `month`, such as `2027-01`, narrows the list by the date of issue in the shop's
                    time zone. A live shop leaves out the documents of test payments.
                    """)
    @RolesAllowed({"SUPPORT", "ACCOUNTING"})
    @GetMapping("/api/invoices")
    PageOf<InvoiceView> list(
            HttpServletRequest request,
            @RequestParam(required = false) @Nullable @Pattern(regexp = MONTH, message = NO_MONTH)
                    String month,
            @Valid Paging paging) {
        KnownParameters.require(request, "month", "page", "size", "after");
        return invoices.newestFirst(month == null ? null : YearMonth.parse(month), paging);
    }

    @Operation(
            summary = "Download the invoices and credit notes of a month",
            description =
                    """
                    The ZIP file has the PDF of each document that was issued in `month`, such as
                    `2027-01`, and `list.csv` with their amounts. In that list, the amounts of credit
                    notes are negative.
                    """)
    @RolesAllowed({"SUPPORT", "ACCOUNTING"})
    @GetMapping(path = "/api/invoices/archive", produces = ZIP)
    ResponseEntity<StreamingResponseBody> archive(
            @RequestParam @Pattern(regexp = MONTH, message = NO_MONTH) String month) {
        return Download.of(
                "invoices-" + month + ".zip",
                MediaType.parseMediaType(ZIP),
                new InvoiceArchive(invoices, invoices.idsIn(YearMonth.parse(month))));
    }

    @Operation(
            summary = "Get what staff have to know about invoices",
            description =
                    """
                    `failures` has up to 100 of the orders whose documents could not be issued; the
                    shop retries them. `withMissingLetters` and `dataLoss` cover the last seven days.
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

    @Operation(
            summary = "Get an invoice or a credit note",
            description =
                    "It can be read by its customer, and by the roles SUPPORT and ACCOUNTING.")
    @RolesAllowed({"CUSTOMER", "SUPPORT", "ACCOUNTING"})
    @ProblemCodes("404 INVOICE_NOT_FOUND")
    @GetMapping("/api/invoices/{id}")
    InvoiceView find(Caller caller, @PathVariable UUID id) {
        return invoices.find(id)
                .filter(it ->
                        caller.maySeeBuyersAndPayments() || it.customerId().equals(caller.id()))
                .orElseThrow(() -> notFound(id));
    }

    @Operation(
            summary = "Download an invoice or a credit note",
            description =
                    """
                    The file is a PDF/A-3 with Factur-X, and never changes. It can be read by its
                    customer, and by the roles SUPPORT and ACCOUNTING. An erased document gets 404.
                    """)
    @RolesAllowed({"CUSTOMER", "SUPPORT", "ACCOUNTING"})
    @ProblemCodes("404 INVOICE_NOT_FOUND")
    @GetMapping(path = "/api/invoices/{id}/pdf", produces = MediaType.APPLICATION_PDF_VALUE)
    ResponseEntity<StreamingResponseBody> download(Caller caller, @PathVariable UUID id) {
        var name = InvoiceArchive.fileName(find(caller, id).number());
        var pdf = pdf(id);
        return Download.of(name, MediaType.APPLICATION_PDF, out -> out.write(pdf));
    }

    /// No route leads here from outside.
    @RolesAllowed(AccessRules.SERVICE)
    @ProblemCodes("404 INVOICE_NOT_FOUND")
    @Override
    public byte[] pdf(UUID id) {
        return invoices.pdf(id).orElseThrow(() -> notFound(id));
    }

    private static ProblemException notFound(UUID id) {
        return new ProblemException(INVOICE_NOT_FOUND, "There is no invoice or credit note " + id);
    }

    /// @param failing how many orders lack a document because of a failure
    record InvoiceStatus(
            boolean enabled,
            long failing,
            List<InvoiceTasks.InvoiceFailure> failures,
            List<InvoiceView> withMissingLetters,
            @Nullable LostInvoices dataLoss) {}

    /// The documents that were issued between these times may be lost, although customers have
    /// them.
    ///
    /// @param lastNumber of the last document that the shop still has from before the loss
    record LostInvoices(Instant from, Instant until, @Nullable String lastNumber) {}
}
