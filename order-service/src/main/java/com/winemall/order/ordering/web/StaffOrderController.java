package com.winemall.order.ordering.web;

import com.winemall.contracts.OrderId;
import com.winemall.order.core.OrderStatus;
import com.winemall.order.ordering.OrderList;
import com.winemall.order.ordering.OrderList.Search;
import com.winemall.order.ordering.Orders;
import com.winemall.starter.web.CsvWriter;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.enums.ParameterIn;
import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Size;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

/// All customers' orders, oldest first.
@RestController
@RequestMapping(path = "/api/orders", params = "scope=all")
class StaffOrderController {

    private final OrderList list;
    private final Orders orders;

    StaffOrderController(OrderList list, Orders orders) {
        this.list = list;
        this.orders = orders;
    }

    /// One operation with [OrderController#own], because OpenAPI has one for each method and path.
    @GetMapping(produces = MediaType.APPLICATION_JSON_VALUE)
    @Operation(operationId = "orderList", tags = "Order")
    @Parameter(
            name = "scope",
            in = ParameterIn.QUERY,
            description = "For staff: all customers' orders. `q` and `text/csv` need it.",
            schema = @Schema(type = "string", allowableValues = "all"))
    PageOf<OrderView> all(
            @RequestParam(required = false) @Nullable OrderStatus status,
            @RequestParam(required = false) @Nullable @Size(max = 200) String q,
            @Valid Paging paging) {
        var search = new Search(status, q);
        var page = list.page(search, after(paging), paging.offset(), paging.size());
        return PageOf.of(page, paging, () -> list.count(search)).map(OrderView::forStaff);
    }

    /// The file has all orders that match, behind `after` if that is given.
    @GetMapping(produces = "text/csv")
    ResponseEntity<StreamingResponseBody> file(
            @RequestParam(required = false) @Nullable OrderStatus status,
            @RequestParam(required = false) @Nullable @Size(max = 200) String q,
            @Valid Paging paging) {
        var file = new OrderFile(list, new Search(status, q), after(paging));
        return CsvWriter.download("orders.csv", file::write);
    }

    private @Nullable OrderId after(Paging paging) {
        return paging.after() == null
                ? null
                : orders.find(new OrderId(paging.after())).orElseThrow(Paging::unknownAfter).id();
    }
}
