package com.winemall.order.backoffice.reports;

import com.winemall.order.backoffice.statement.MoneyMovements;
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
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

@RestController
class VatReportController {

    private static final String PATH = "/api/reports/vat";

    private final MoneyMovements movements;
    private final VatReports reports;
    private final Workbooks workbooks;
    private final CurrentSettings settings;

    VatReportController(
            MoneyMovements movements,
            VatReports reports,
            Workbooks workbooks,
            CurrentSettings settings) {
        this.movements = movements;
        this.reports = reports;
        this.workbooks = workbooks;
        this.settings = settings;
    }

    @Operation(
            summary = "Report net and VAT by country and rate, and the litres sent to each country",
            description =
                    """
                    The period is at most a year, and usually a quarter. `rates` count money on the
                    day that it moved, as the payment statement does. A pick-up counts for the
                    shop's country, and so does a parcel abroad that has the shop's rate. A row
                    without `vatPercent` has the orders for which no rate was set.

                    In `shipments`, `sent` has what was shipped on these days, including
                    replacements. `refunded` has what was refunded on these days after it had been
                    shipped, and is not deducted from `sent`. With the media type of `.xlsx`, the
                    answer is a workbook that also has the litres of each wine.
                    """)
    @RolesAllowed({"SUPPORT", "ACCOUNTING"})
    @GetMapping(path = PATH, produces = MediaType.APPLICATION_JSON_VALUE)
    VatReport vat(
            HttpServletRequest request,
            @RequestParam @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) LocalDate from,
            @RequestParam @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) LocalDate until) {
        var days = days(request, from, until);
        return reports.of(from, until, days, movements.ledger(days, null));
    }

    @RolesAllowed({"SUPPORT", "ACCOUNTING"})
    @GetMapping(path = PATH, produces = XlsxWriter.TYPE)
    ResponseEntity<StreamingResponseBody> workbook(
            Caller caller,
            HttpServletRequest request,
            @RequestParam @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) LocalDate from,
            @RequestParam @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) LocalDate until) {
        var days = days(request, from, until);
        var ledger = movements.ledger(days, null);
        var report = reports.of(from, until, days, ledger);
        return workbooks.download(
                "vat-%s-%s.xlsx".formatted(from, until),
                caller,
                request,
                file -> new VatSheets(report, ledger, file).write());
    }

    private DateRange days(HttpServletRequest request, LocalDate from, LocalDate until) {
        KnownParameters.require(request, "from", "until");
        return DateRange.ofAtMostAYear(from, until, settings.get().zone());
    }
}
