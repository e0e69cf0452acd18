package com.winemall.order.backoffice.reports;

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
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

@RestController
class VatReportController {

    private static final String PATH = "/api/reports/vat";

    private final VatReportService reports;
    private final WorkbookService workbooks;
    private final CurrentSettings settings;

    VatReportController(
            VatReportService reports, WorkbookService workbooks, CurrentSettings settings) {
        this.reports = reports;
        this.workbooks = workbooks;
        this.settings = settings;
    }

    /// @param from the first day of the period, in the shop's time zone
    /// @param until the last day of the period, in the shop's time zone
    @Operation(
            summary = "Retrieve the VAT report",
            description =
                    """
                    Reports net revenue and VAT by country and rate, and the litres shipped to each
                    country, for up to a year (typically a quarter). As in the payment statement,
                    amounts count on the transaction date. Pick-ups, and international orders taxed
                    at the shop's rate, count towards the shop's country. A row without `vatPercent`
                    covers orders with no configured rate.

                    In `shipments`, `sent` includes replacements. `refunded` is the shipped volume
                    refunded in the period, and is not deducted from `sent`. Request the `.xlsx`
                    media type for a workbook that also lists litres by wine.
                    """)
    @RolesAllowed({"SUPPORT", "ACCOUNTING"})
    @GetMapping(path = PATH, produces = MediaType.APPLICATION_JSON_VALUE)
    VatReport vat(
            HttpServletRequest request,
            @RequestParam @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) LocalDate from,
            @RequestParam @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) LocalDate until) {
        return reports.of(from, until, days(request, from, until));
    }

    /// @param from the first day of the period, in the shop's time zone
    /// @param until the last day of the period, in the shop's time zone
    @RolesAllowed({"SUPPORT", "ACCOUNTING"})
    @HeavyWork(Workload.EXPORT)
    @GetMapping(path = PATH, produces = XlsxWriter.TYPE)
    ResponseEntity<StreamingResponseBody> workbook(
            Caller caller,
            HttpServletRequest request,
            @RequestParam @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) LocalDate from,
            @RequestParam @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) LocalDate until) {
        var days = days(request, from, until);
        return workbooks.download(
                "vat-%s-%s.xlsx".formatted(from, until),
                caller,
                request,
                file -> reports.sheets(from, until, days, file).write());
    }

    private DateRange days(HttpServletRequest request, LocalDate from, LocalDate until) {
        KnownParameters.require(request, "from", "until");
        return DateRange.ofAtMostAYear(from, until, settings.get().zone());
    }
}
