package com.winemall.order.backoffice.exports;

import com.winemall.contracts.OrderId;
import com.winemall.order.backoffice.workbooks.WorkbookService;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.queries.OrderListRepository;
import com.winemall.order.orders.queries.OrderListRepository.Search;
import com.winemall.order.orders.storage.OrderRepository;
import com.winemall.order.orders.web.OrderView;
import com.winemall.order.orders.web.OrderViewAssembler;
import com.winemall.settings.CurrentSettings;
import com.winemall.spreadsheets.export.CsvWriter;
import com.winemall.spreadsheets.export.DateRange;
import com.winemall.spreadsheets.export.XlsxWriter;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.heavy.HeavyWork;
import com.winemall.starter.web.heavy.Workload;
import com.winemall.starter.web.input.KnownParameters;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.enums.ParameterIn;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Size;
import java.time.LocalDate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.format.annotation.DateTimeFormat;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

/// All customers' orders, oldest first unless the caller requests the newest first.
@RestController
@RequestMapping(path = "/api/orders", params = "scope=all")
class StaffOrderController {

    private final OrderListRepository list;
    private final OrderRepository orders;
    private final WorkbookService workbooks;
    private final CurrentSettings settings;
    private final OrderViewAssembler views;

    StaffOrderController(
            OrderListRepository list,
            OrderRepository orders,
            WorkbookService workbooks,
            CurrentSettings settings,
            OrderViewAssembler views) {
        this.list = list;
        this.orders = orders;
        this.workbooks = workbooks;
        this.settings = settings;
        this.views = views;
    }

    /// OpenAPI allows only one operation per HTTP method and path, so this method shares its
    /// operation with [OrderController#listOwn].
    ///
    /// @param newestFirst whether to sort newest first; requires `scope=all`
    @Operation(
            operationId = "orderList",
            tags = "Order",
            summary = "List orders",
            description =
                    """
                    Returns the caller's orders, newest first.

                    Staff can set `scope=all` to search all customers' orders, and API keys must.
                    These results include `customerId`, and are sorted oldest first unless
                    `newestFirst=true`. `q` matches order numbers (the last eight characters of the
                    ID) and tracking numbers regardless of separators, even within longer text.

                    To export all matching orders, combine `scope=all` with `Accept: text/csv`, or
                    with the `.xlsx` media type for a workbook of orders and line items. Exports
                    reject `newestFirst` and unknown parameters.
                    """)
    @RolesAllowed({"CELLAR", "SUPPORT", "ACCOUNTING"})
    @GetMapping(produces = MediaType.APPLICATION_JSON_VALUE)
    @Parameter(
            name = "scope",
            in = ParameterIn.QUERY,
            description =
                    "For staff: all customers' orders. API keys, `q`, `refunded`, `postponed`, `from`, `until`, `newestFirst` and files need it.",
            schema = @Schema(type = "string", allowableValues = "all"))
    PageOf<OrderView> all(
            Caller caller,
            @Valid Filter filter,
            @RequestParam(defaultValue = "false") boolean newestFirst,
            @Valid Paging paging) {
        var search = search(filter);
        var page =
                newestFirst
                        ? list.newestFirst(search, after(paging), paging.offset(), paging.size())
                        : list.page(search, after(paging), paging.offset(), paging.size());
        return PageOf.of(
                views.listForStaffWithSkus(caller, page),
                paging,
                () -> list.count(search, paging.countLimit()));
    }

    /// The file has all orders that match. If `after` is given, it starts after that order.
    @RolesAllowed({"CELLAR", "SUPPORT", "ACCOUNTING"})
    @HeavyWork(Workload.EXPORT)
    @GetMapping(produces = "text/csv")
    ResponseEntity<StreamingResponseBody> csv(
            HttpServletRequest request, @Valid Filter filter, @Valid Paging paging) {
        return CsvWriter.download("orders.csv", file(request, filter, paging)::writeCsv);
    }

    /// People read this file, so it is in the language of `Accept-Language`.
    @RolesAllowed({"CELLAR", "SUPPORT", "ACCOUNTING"})
    @HeavyWork(Workload.EXPORT)
    @GetMapping(produces = XlsxWriter.TYPE)
    ResponseEntity<StreamingResponseBody> xlsx(
            Caller caller, HttpServletRequest request, @Valid Filter filter, @Valid Paging paging) {

        var selection = file(request, filter, paging);
        return workbooks.download(
                "orders.xlsx", caller, request, file -> new OrderSheets(selection, file).write());
    }

    private OrderFile file(HttpServletRequest request, Filter filter, Paging paging) {
        KnownParameters.require(
                request,
                "scope",
                "status",
                "refunded",
                "postponed",
                "q",
                "from",
                "until",
                "after",
                "page",
                "size");
        return new OrderFile(list, search(filter), after(paging), UnaryOperator.identity());
    }

    private Search search(Filter filter) {
        return new Search(
                filter.status(),
                filter.q(),
                DateRange.of(filter.from(), filter.until(), settings.get().zone()),
                filter.refunded(),
                filter.postponed());
    }

    private @Nullable OrderId after(Paging paging) {
        return paging.after() == null
                ? null
                : orders.find(new OrderId(paging.after())).orElseThrow(Paging::unknownAfter).id();
    }

    /// The order search filters.
    ///
    /// @param status the order status to filter by
    /// @param refunded true for only the orders fully refunded after shipment or pick-up, false to
    ///   exclude them
    /// @param postponed true for only the orders that must not ship before a later day, false to
    ///   exclude them
    /// @param q the search text: an order number, an order, customer, product or sale ID, a coupon
    ///   code, a tracking number, or part of a wine's name
    /// @param from the earliest order date (inclusive), in the shop's time zone
    /// @param until the latest order date (inclusive), in the shop's time zone
    record Filter(
            @Nullable OrderStatus status,
            @Nullable Boolean refunded,
            @Nullable Boolean postponed,
            @Nullable @Size(max = 200) String q,
            @Nullable @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) LocalDate from,
            @Nullable @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) LocalDate until) {}
}
