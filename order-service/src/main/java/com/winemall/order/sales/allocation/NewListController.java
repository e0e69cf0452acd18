package com.winemall.order.sales.allocation;

import com.winemall.order.sales.SaleChangeService;
import com.winemall.order.sales.core.rules.NewAllocationList;
import com.winemall.order.sales.core.sale.Offer;
import com.winemall.order.sales.core.sale.SaleRejection;
import com.winemall.order.sales.web.SaleFinder;
import com.winemall.order.sales.web.SaleProblem;
import com.winemall.order.sales.web.SaleProblemMapper;
import com.winemall.order.shop.UserClient;
import com.winemall.spreadsheets.ColumnChoice;
import com.winemall.spreadsheets.ColumnChoiceService;
import com.winemall.spreadsheets.FilePreview;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.heavy.HeavyWork;
import com.winemall.starter.web.heavy.Workload;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/// Replaces the list of an allocation. Users are looked up before a transaction begins.
@RestController
@RequestMapping("/api/sales/{id}/allocations")
@Tag(name = "List")
class NewListController {

    private static final String CSV = "text/csv";
    private static final String FILE = MediaType.APPLICATION_OCTET_STREAM_VALUE;

    private final SaleFinder saleFinder;
    private final SaleChangeService saleChanges;
    private final SaleProblemMapper problemMapper;
    private final UserClient users;
    private final ColumnChoiceService choices;

    NewListController(
            SaleFinder saleFinder,
            SaleChangeService saleChanges,
            SaleProblemMapper problemMapper,
            UserClient users,
            ColumnChoiceService choices) {
        this.saleFinder = saleFinder;
        this.saleChanges = saleChanges;
        this.problemMapper = problemMapper;
        this.users = users;
        this.choices = choices;
    }

    /// @param id the sale ID
    @Operation(
            summary = "Replace an allocation list",
            description =
                    """
                    Saves up to 5,000 rows atomically. A customer with quantity 0 can only make an
                    allocation request. Customers are notified if their quantity changes. Removed
                    customers keep their orders, lose their request and cannot order more; those
                    with an order get no email. For multiple wines, send `quantities` in the order
                    of `items` instead of `quantity`. Quantities for a cancelled wine are ignored.

                    Returns 400 with the `row` of each error if an email address is duplicated or is
                    not a customer's confirmed address, or if a quantity is below what the customer
                    has already ordered. `OVER_ALLOCATED` includes `available` and `productId`.
                    Fails with `WRONG_STATUS` after the allocation ends. Returns 503 if user-service
                    is unavailable.

                    **File upload.** Send long lists as a file, because JSON may exceed the 256 KB
                    limit. Use one row per customer, with the fields `email`, `quantity`,
                    `quantity2` and so on. Every wine needs a column, and an empty cell means 0.

                    Without a column mapping, the email column is the one containing `@`. The
                    quantity column is headed `quantity`, `bottles`, `수량`, or the title of a wine
                    whose stock is reserved. Only in a file without headings, the quantity comes
                    from the sole integer column, and quantities for multiple wines follow the email
                    address in the order of `items`. One cell can also hold an address and a
                    quantity separated by a space.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({
        "403 CONFLICT_OF_INTEREST",
        "404 SALE_NOT_FOUND",
        "409 OVER_ALLOCATED",
        "409 WRONG_STATUS"
    })
    @PutMapping(consumes = MediaType.APPLICATION_JSON_VALUE)
    AllocationView replace(
            Caller caller,
            HttpServletRequest request,
            @PathVariable UUID id,
            @RequestBody List<@Nullable NewShare> body) {
        var offer = saleFinder.allocation(id);
        List<ListFile.Row> rows = new ArrayList<>();
        for (var share : body) {
            rows.add(
                    new ListFile.Row(
                            rows.size() + 1,
                            share == null ? "" : Objects.toString(share.email(), "").strip(),
                            share == null ? List.of() : share.unitsOf(offer.items().size())));
        }
        return set(offer, check(rows, request), caller);
    }

    /// @param id the sale ID
    @RolesAllowed("ADMIN")
    @ProblemCodes({
        "403 CONFLICT_OF_INTEREST",
        "404 SALE_NOT_FOUND",
        "409 OVER_ALLOCATED",
        "409 WRONG_STATUS"
    })
    @HeavyWork(Workload.IMPORT)
    @PutMapping(consumes = {CSV, FILE})
    AllocationView upload(
            Caller caller,
            HttpServletRequest request,
            @PathVariable UUID id,
            ColumnChoice choice,
            @RequestBody byte[] file) {
        var offer = saleFinder.allocation(id);
        var rows = read(offer, file, choice);
        if (rows.isEmpty()) {
            throw ProblemException.invalid("body", "must have a row with an address");
        }
        return set(offer, check(rows, request), caller);
    }

    /// @param id the sale ID
    @Operation(
            summary = "Preview an allocation file's columns",
            description =
                    "Returns the column mapping and the first rows' values, without importing anything.")
    @RolesAllowed("ADMIN")
    @ProblemCodes({"403 CONFLICT_OF_INTEREST", "404 SALE_NOT_FOUND"})
    @HeavyWork(Workload.IMPORT)
    @PostMapping(
            path = "/columns",
            consumes = {CSV, FILE})
    FilePreview columns(@PathVariable UUID id, ColumnChoice choice, @RequestBody byte[] file) {
        var list = ListFile.of(saleFinder.allocation(id));
        var sheets = choices.open(file, choice);
        return choices.preview(
                list.layout(), ListFile.table(sheets), choice, table -> list.values(sheets, table));
    }

    /// @param id the sale ID
    @Operation(
            summary = "Validate an allocation list",
            description =
                    """
                    Takes the same file as `PUT /api/sales/{id}/allocations`, and returns each
                    row's customer or `error`, plus `quantities` for multiple wines. The list is not
                    saved, but the column mapping is remembered.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"403 CONFLICT_OF_INTEREST", "404 SALE_NOT_FOUND"})
    @HeavyWork(Workload.IMPORT)
    @PostMapping(
            path = "/preview",
            consumes = {CSV, FILE})
    CheckedList preview(
            HttpServletRequest request,
            @PathVariable UUID id,
            ColumnChoice choice,
            @RequestBody byte[] file) {
        return check(read(saleFinder.allocation(id), file, choice), request);
    }

    private List<ListFile.Row> read(Offer offer, byte[] file, ColumnChoice choice) {
        var list = ListFile.of(offer);
        var sheets = choices.open(file, choice);
        var table = choices.read(list.layout(), ListFile.table(sheets), choice);
        choices.save(table);
        return list.rows(sheets, table);
    }

    private CheckedList check(List<ListFile.Row> rows, HttpServletRequest request) {
        return CheckedList.of(
                rows,
                emails -> users.withEmails(emails, request.getHeader(HttpHeaders.AUTHORIZATION)));
    }

    private AllocationView set(Offer offer, CheckedList checked, Caller caller) {
        var list = checked.toList();
        return saleChanges
                .changeOffer(
                        offer.id(),
                        locked -> {
                            if (!locked.current().wines().equals(offer.wines())) {
                                throw new ProblemException(
                                        SaleProblem.WRONG_STATUS,
                                        "The wines of the allocation have just changed");
                            }
                            var rejected = list.applyTo(locked, caller.name());
                            if (rejected.isPresent()) {
                                throw problem(locked.current(), checked, rejected.get());
                            }
                            return AllocationView.of(
                                    locked.current(), item -> locked.item(item).list().balances());
                        })
                .orElseThrow(() -> SaleProblem.notFound(offer.id().value()));
    }

    private ProblemException problem(
            Offer offer, CheckedList list, NewAllocationList.RejectedColumn column) {
        return column.rejection() instanceof SaleRejection.LessThanTaken(int row, int taken)
                ? list.lessThanTaken(row, column.index(), taken)
                : problemMapper.problem(offer.items().get(column.index()), column.rejection());
    }

    /// A row of a new allocation list. Validation errors identify the row by number.
    ///
    /// @param email the customer's email address
    /// @param quantity the units offered; 0 lets the customer only make an allocation request
    /// @param quantities the units of each wine, in sale item order; use instead of `quantity`
    record NewShare(
            String email,
            @Nullable Integer quantity,
            @Nullable List<@Nullable Integer> quantities) {

        /// Returns an empty list unless the row has exactly one number for each wine.
        List<Integer> unitsOf(int wines) {
            if (quantities == null) {
                return quantity != null && wines == 1 ? List.of(quantity) : List.of();
            }
            List<Integer> units = new ArrayList<>();
            for (var ofWine : quantities) {
                if (ofWine == null) {
                    return List.of();
                }
                units.add(ofWine);
            }
            return units.size() == wines ? units : List.of();
        }
    }
}
