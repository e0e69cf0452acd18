package com.winemall.order.sales.allocation;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.winemall.contracts.CustomerId;
import com.winemall.order.sales.SaleRepository;
import com.winemall.order.sales.core.allocation.Share;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.web.SaleFinder;
import com.winemall.order.shop.UserClient;
import com.winemall.spreadsheets.export.CsvWriter;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.heavy.HeavyWork;
import com.winemall.starter.web.heavy.Workload;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

/// Shows staff the list of an allocation, as JSON or as a file.
@RestController
@RequestMapping("/api/sales/{id}/allocations")
@Tag(name = "List")
class AllocationListController {

    private static final String CSV = "text/csv";
    private static final List<String> COLUMNS_OF_A_WINE =
            List.of(
                    "quantity",
                    "taken",
                    "declined",
                    "requested",
                    "granted",
                    "grantedManually",
                    "paid");

    private final SaleRepository sales;
    private final SaleFinder saleFinder;
    private final UserClient users;

    AllocationListController(SaleRepository sales, SaleFinder saleFinder, UserClient users) {
        this.sales = sales;
        this.saleFinder = saleFinder;
        this.users = users;
    }

    /// Returns each customer's share and orders, in list order.
    ///
    /// @param id the sale ID
    /// @param productId the product ID of the wine for the top-level fields; defaults to the first
    ///   wine
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 SALE_NOT_FOUND")
    @GetMapping
    List<ListedShare> shares(
            @PathVariable UUID id,
            @RequestParam(required = false) @Nullable UUID productId,
            HttpServletRequest request) {
        var offer = saleFinder.allocation(id);
        return listed(offer, SaleFinder.indexOf(offer, productId), request);
    }

    /// @param itemIndex the index of the item whose fields each row has at its top
    private List<ListedShare> listed(Offer offer, int itemIndex, HttpServletRequest request) {
        var lists = offer.items().stream().map(it -> sales.recordsOf(it.id()).balances()).toList();
        // The list of a wine that was cancelled no longer follows the merchant's changes.
        var customers =
                IntStream.range(0, lists.size())
                        .filter(i ->
                                offer.items().get(i).cancellation() == null
                                        || offer.cancellationMessage() != null)
                        .boxed()
                        .flatMap(i -> lists.get(i).shares().stream())
                        .map(Share::customerId)
                        .distinct()
                        .toList();
        var usersById = users.byId(customers, request.getHeader(HttpHeaders.AUTHORIZATION));
        return customers.stream()
                .map(customer -> {
                    var user = usersById.get(customer);
                    var items = lists.stream().map(it -> ShareView.of(customer, it)).toList();
                    return new ListedShare(
                            customer,
                            user == null ? null : user.email(),
                            user == null ? null : user.name(),
                            lists.stream().noneMatch(it -> it.isListed(customer)),
                            items.get(itemIndex),
                            items);
                })
                .toList();
    }

    /// @param id the sale ID
    @Operation(
            summary = "Retrieve an allocation list",
            description =
                    """
                    For a multi-wine allocation, each row includes `items`, and `productId` selects
                    the wine for the top-level fields. The CSV export repeats its columns for each
                    additional wine (`quantity2`, `taken2` and so on), and can be imported again.
                    Returns 503 if user-service is unavailable.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 SALE_NOT_FOUND")
    @HeavyWork(Workload.EXPORT)
    @GetMapping(produces = CSV)
    ResponseEntity<StreamingResponseBody> download(
            @PathVariable UUID id, HttpServletRequest request) {
        var offer = saleFinder.allocation(id);
        var rows = listed(offer, 0, request);
        var header = new StringBuilder("email,name");
        for (int item = 0; item < offer.items().size(); item++) {
            for (var column : COLUMNS_OF_A_WINE) {
                header.append(',').append(ListFile.numbered(column, item));
            }
        }
        return CsvWriter.download(
                "allocation.csv",
                out -> {
                    var file = new CsvWriter(out, header.toString());
                    for (var row : rows) {
                        file.row(cells(row).toArray());
                    }
                    file.flush();
                });
    }

    private static List<Object> cells(ListedShare row) {
        List<Object> cells = new ArrayList<>();
        cells.add(Objects.toString(row.email(), ""));
        cells.add(Objects.toString(row.name(), ""));
        for (var it : Objects.requireNonNull(row.items())) {
            Collections.addAll(
                    cells,
                    it.quantity(),
                    it.taken(),
                    it.declined(),
                    it.requested(),
                    it.granted(),
                    it.grantedManually(),
                    it.paid());
        }
        return cells;
    }

    /// A customer on an allocation list.
    ///
    /// @param customerId the customer ID
    /// @param email the customer's email address; absent if the account was deleted
    /// @param name the customer's name; absent if the account was deleted
    /// @param removed whether the customer is not on the list, and appears only because of an order
    /// @param share the customer's share
    /// @param items the share of each wine, in sale item order
    record ListedShare(
            CustomerId customerId,
            @Nullable String email,
            @Nullable String name,
            boolean removed,
            @JsonUnwrapped ShareView share,
            @Nullable List<ShareView> items) {}
}
