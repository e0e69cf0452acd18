package com.winemall.order.backoffice.statement;

import com.winemall.order.backoffice.workbooks.Workbooks;
import com.winemall.settings.CurrentSettings;
import com.winemall.spreadsheets.DateRange;
import com.winemall.spreadsheets.XlsxWriter;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.KnownParameters;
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

    private final MoneyMovements movements;
    private final Workbooks workbooks;
    private final CurrentSettings settings;

    StatementController(MoneyMovements movements, Workbooks workbooks, CurrentSettings settings) {
        this.movements = movements;
        this.workbooks = workbooks;
        this.settings = settings;
    }

    /// Each payment and refund on the day that its money moved, their sums, and their lines.
    @Operation(
            summary = "Download the statement of payments and refunds",
            description =
                    """
                    The workbook covers at most a year. It lists each payment, refund, refund that
                    staff paid, and chargeback on the day that its money moved, with net, VAT,
                    gross, the country of the delivery address and the payment method. It also has
                    their sums, their lines, and the money that staff have recorded. A paid order
                    whose country or rate has changed has a reversal and a rebooking on that day.
                    """)
    @RolesAllowed({"SUPPORT", "ACCOUNTING"})
    @GetMapping(path = "/api/payments/statement", produces = XlsxWriter.TYPE)
    ResponseEntity<StreamingResponseBody> statement(
            Caller caller,
            HttpServletRequest request,
            @RequestParam @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) LocalDate from,
            @RequestParam @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) LocalDate until) {
        KnownParameters.require(request, "from", "until");
        var days = DateRange.ofAtMostAYear(from, until, settings.get().zone());
        var ledger = movements.ledger(days, null);
        var recorded = movements.recordedByStaff(days);
        return workbooks.download(
                "payments-%s-%s.xlsx".formatted(from, until),
                caller,
                request,
                file -> {
                    var sheets = new LedgerSheets(ledger, file);
                    sheets.movementsAndSums();
                    sheets.lines();
                    if (!recorded.isEmpty()) {
                        sheets.recordedByStaff(recorded);
                    }
                });
    }
}
