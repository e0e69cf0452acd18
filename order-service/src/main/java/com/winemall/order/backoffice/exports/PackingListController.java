package com.winemall.order.backoffice.exports;

import com.winemall.order.backoffice.workbooks.WorkbookService;
import com.winemall.order.orders.OrderChangeService;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.queries.OrderListRepository;
import com.winemall.order.orders.queries.OrderListRepository.Search;
import com.winemall.settings.CurrentSettings;
import com.winemall.spreadsheets.export.DateRange;
import com.winemall.spreadsheets.export.XlsxWriter;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.heavy.HeavyWork;
import com.winemall.starter.web.heavy.Workload;
import com.winemall.starter.web.idempotency.SafeToRepeat;
import com.winemall.starter.web.input.KnownParameters;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.constraints.Size;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.format.annotation.DateTimeFormat;
import org.springframework.format.annotation.DateTimeFormat.ISO;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

/// Hands the orders that await packing to the cellar, as a workbook.
@RestController
@Tag(name = "Fulfilment")
class PackingListController {

    private final OrderListRepository list;
    private final OrderChangeService orderChanges;
    private final WorkbookService workbooks;
    private final CurrentSettings settings;

    PackingListController(
            OrderListRepository list,
            OrderChangeService orderChanges,
            WorkbookService workbooks,
            CurrentSettings settings) {
        this.list = list;
        this.orderChanges = orderChanges;
        this.workbooks = workbooks;
        this.settings = settings;
    }

    /// @param q the search text, as in `GET /api/orders`
    /// @param from the earliest order date (inclusive), in the shop's time zone
    /// @param until the latest order date (inclusive), in the shop's time zone
    @Operation(
            summary = "Create a packing list",
            description =
                    """
                    Returns a workbook of the `PREPARING` orders that are not postponed. Sets
                    `sentToCellarAt` on each delivery in it that is not on hold, so that its customer
                    can no longer cancel it. Unknown parameters are rejected.
                    """)
    @RolesAllowed({"CELLAR", "SUPPORT"})
    @HeavyWork(Workload.EXPORT)
    @SafeToRepeat
    @PostMapping(path = "/api/orders/packing-list", produces = XlsxWriter.TYPE)
    ResponseEntity<StreamingResponseBody> createPackingList(
            Caller caller,
            HttpServletRequest request,
            @RequestParam(required = false) @Size(max = 200) @Nullable String q,
            @RequestParam(required = false) @DateTimeFormat(iso = ISO.DATE)
                    @Nullable LocalDate from,
            @RequestParam(required = false) @DateTimeFormat(iso = ISO.DATE)
                    @Nullable LocalDate until) {
        KnownParameters.require(request, "q", "from", "until");
        var days = DateRange.of(from, until, settings.get().zone());
        var search = new Search(OrderStatus.PREPARING, q, days, null, false);
        var selection = new OrderFile(list, search, null, this::sendToCellar);
        return workbooks.download(
                "packing-list.xlsx",
                caller,
                request,
                file -> new OrderSheets(selection, file).write());
    }

    /// Runs before the orders are written, because a list does not learn of a later cancellation.
    /// Returns them in their present state, which includes a cancellation that came first.
    private List<Order> sendToCellar(List<Order> read) {
        var awaiting =
                read.stream()
                        .filter(it -> it.dispatch().awaitsCellar())
                        .map(Order::id)
                        .collect(Collectors.toSet());
        if (awaiting.isEmpty()) {
            return read;
        }
        return orderChanges.changeAndGet(
                awaiting,
                batch -> {
                    awaiting.forEach(id -> batch.get(id).box().sendToCellar());
                    return read.stream()
                            .map(it -> awaiting.contains(it.id()) ? batch.get(it.id()).order() : it)
                            .toList();
                });
    }
}
