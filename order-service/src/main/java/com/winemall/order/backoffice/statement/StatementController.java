package com.winemall.order.backoffice.statement;

import com.winemall.order.backoffice.workbooks.WorkbookService;
import com.winemall.settings.CurrentSettings;
import com.winemall.spreadsheets.export.DateRange;
import com.winemall.spreadsheets.export.XlsxWriter;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.heavy.HeavyWork;
import com.winemall.starter.web.heavy.Workload;
import com.winemall.starter.web.input.KnownParameters;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import java.time.LocalDate;
import org.springframework.format.annotation.DateTimeFormat;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

@RestController
class StatementController {

    private final MoneyMovementRepository movements;
    private final DocumentNumberRepository documents;
    private final WorkbookService workbooks;
    private final CurrentSettings settings;

    StatementController(
            MoneyMovementRepository movements,
            DocumentNumberRepository documents,
            WorkbookService workbooks,
            CurrentSettings settings) {
        this.movements = movements;
        this.documents = documents;
        this.workbooks = workbooks;
        this.settings = settings;
    }

    /// @param from the first day of the period, in the shop's time zone
    /// @param until the last day of the period, in the shop's time zone
    @Operation(
            summary = "Export the payment statement",
            description =
                    """
                    Returns a workbook covering up to a year. It lists each payment, refund, manual
                    refund and chargeback by transaction date, with net, VAT, gross, delivery
                    country, payment method and the number of its invoice or credit note. It also
                    includes totals, line items and offline payment entries. A change to a paid
                    order's country or VAT rate appears as a reversal and a rebooking on the day of
                    the change.
                    """)
    @RolesAllowed({"SUPPORT", "ACCOUNTING"})
    @HeavyWork(Workload.EXPORT)
    @GetMapping(path = "/api/payments/statement", produces = XlsxWriter.TYPE)
    ResponseEntity<StreamingResponseBody> find(
            Caller caller,
            HttpServletRequest request,
            @RequestParam @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) LocalDate from,
            @RequestParam @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) LocalDate until) {
        KnownParameters.require(request, "from", "until");
        var days = DateRange.ofAtMostAYear(from, until, settings.get().zone());
        var ledger = movements.ledger(days);
        var recorded = movements.recordedByStaff(days);
        return workbooks.download(
                "payments-%s-%s.xlsx".formatted(from, until),
                caller,
                request,
                file -> {
                    var sheets = new LedgerSheets(ledger, file);
                    sheets.movementsSumsAndLines(documents);
                    if (!recorded.isEmpty()) {
                        sheets.recordedByStaff(recorded);
                    }
                });
    }
}
