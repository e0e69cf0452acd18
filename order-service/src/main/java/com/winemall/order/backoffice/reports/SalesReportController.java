package com.winemall.order.backoffice.reports;

import com.winemall.contracts.SaleId;
import com.winemall.order.backoffice.workbooks.WorkbookService;
import com.winemall.settings.CurrentSettings;
import com.winemall.spreadsheets.export.DateRange;
import com.winemall.spreadsheets.export.XlsxWriter;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.heavy.HeavyWork;
import com.winemall.starter.web.heavy.Workload;
import com.winemall.starter.web.input.KnownParameters;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.format.annotation.DateTimeFormat;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

@RestController
class SalesReportController {

    private static final String PATH = "/api/reports/sales";

    private final SalesReportService reports;
    private final WorkbookService workbooks;
    private final CurrentSettings settings;

    SalesReportController(
            SalesReportService reports, WorkbookService workbooks, CurrentSettings settings) {
        this.reports = reports;
        this.workbooks = workbooks;
        this.settings = settings;
    }

    /// @param limit the maximum number of rows per list
    @Operation(
            summary = "Retrieve the sales report",
            description =
                    """
                    Reports sales by wine, customer, sale and day for up to a year, on the same
                    basis as the payment statement. The period is optional when filtering by
                    `saleId`. Each list is truncated to the `limit` rows with the highest `gross`.
                    Deleted customers have no `name`. Request the `.xlsx` media type to export all
                    rows as a workbook.
                    """)
    @RolesAllowed({"SUPPORT", "ACCOUNTING"})
    @GetMapping(path = PATH, produces = MediaType.APPLICATION_JSON_VALUE)
    SalesReport sales(
            Caller caller,
            HttpServletRequest request,
            SalesFilter filter,
            @RequestParam(defaultValue = "100") @Min(1) @Max(10_000) int limit) {
        KnownParameters.require(request, "from", "until", "saleId", "limit");
        return reports.of(scope(filter), workbooks.names(caller, request), limit);
    }

    /// The workbook has all rows, and the lines of all payments and refunds.
    @RolesAllowed({"SUPPORT", "ACCOUNTING"})
    @HeavyWork(Workload.EXPORT)
    @GetMapping(path = PATH, produces = XlsxWriter.TYPE)
    ResponseEntity<StreamingResponseBody> workbook(
            Caller caller, HttpServletRequest request, SalesFilter filter) {
        KnownParameters.require(request, "from", "until", "saleId", "limit");
        var scope = scope(filter);
        return workbooks.download(
                "sales.xlsx", caller, request, file -> reports.sheets(scope, file).write());
    }

    private SalesReportService.Scope scope(SalesFilter filter) {
        var from = filter.from();
        var until = filter.until();
        var id = filter.saleId() == null ? null : new SaleId(filter.saleId());
        var sale =
                id == null
                        ? null
                        : reports.sale(id)
                                .orElseThrow(() ->
                                        ProblemException.invalid(
                                                "saleId",
                                                "must be the id of a release or an allocation"));
        var zone = settings.get().zone();
        if (from != null && until != null) {
            return new SalesReportService.Scope(
                    DateRange.ofAtMostAYear(from, until, zone), zone, sale);
        }
        if (sale == null || from != null || until != null) {
            throw ProblemException.invalid(
                    from == null ? "from" : "until",
                    "must be given; only with saleId may both days be left out");
        }
        return new SalesReportService.Scope(DateRange.UNBOUNDED, zone, sale);
    }

    /// The sales report filters.
    ///
    /// @param from the first day of the period, in the shop's time zone
    /// @param until the last day of the period, in the shop's time zone
    /// @param saleId the sale ID to filter by
    @ParameterObject
    record SalesFilter(
            @Nullable @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) LocalDate from,
            @Nullable @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) LocalDate until,
            @Nullable UUID saleId) {}
}
