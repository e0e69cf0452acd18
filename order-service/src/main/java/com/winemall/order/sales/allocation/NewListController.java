package com.winemall.order.sales.allocation;

import com.winemall.order.sales.SaleChanges;
import com.winemall.order.sales.core.NewAllocationList;
import com.winemall.order.sales.core.Offer;
import com.winemall.order.sales.core.SaleRefusal;
import com.winemall.order.sales.web.KnownSales;
import com.winemall.order.sales.web.SaleProblem;
import com.winemall.order.sales.web.SaleViews;
import com.winemall.order.shop.Members;
import com.winemall.spreadsheets.ColumnChoice;
import com.winemall.spreadsheets.ColumnChoices;
import com.winemall.spreadsheets.FilePreview;
import com.winemall.spreadsheets.SpreadsheetReader;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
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

/// Replaces the list of an allocation. Members are looked up before a transaction begins.
@RestController
@RequestMapping("/api/events/{id}/allocations")
@Tag(name = "List")
class NewListController {

    private static final String CSV = "text/csv";
    private static final String FILE = MediaType.APPLICATION_OCTET_STREAM_VALUE;

    private final KnownSales known;
    private final SaleChanges changes;
    private final SaleViews views;
    private final Members members;
    private final ColumnChoices choices;

    NewListController(
            KnownSales known,
            SaleChanges changes,
            SaleViews views,
            Members members,
            ColumnChoices choices) {
        this.known = known;
        this.changes = changes;
        this.views = views;
        this.members = members;
        this.choices = choices;
    }

    @Operation(
            summary = "Replace the list of an allocation",
            description =
                    """
                    The list has at most 5,000 rows, and is stored as a whole or not at all. A
                    customer with the quantity 0 can only make an allocation request. Customers
                    whose quantity changes are told. Customers who are left out keep their orders,
                    lose their request and cannot order more; those with an order get no mail. With
                    several wines, each row has `quantities` in place of `quantity`, in the order of
                    `items`. The numbers of a cancelled wine are ignored.

                    The answer is 400 with the `row` of each error if an address is not the
                    confirmed address of a member or is repeated, or if a quantity is less than the
                    customer has already taken. `OVER_ALLOCATED` has `available` and `productId`.
                    The answer is `WRONG_STATUS` after the end, and 503 while user-service is down.

                    Send a long list as a file, because as JSON it may exceed 256 KB. A file has one
                    row for each customer, and the fields `email`, `quantity`, `quantity2` and so
                    on. Every wine needs a column, and an empty cell means 0. Unless the columns are
                    chosen, the address is in the column that contains `@`, and the quantity in the
                    column headed `quantity`, `bottles` or `수량`, or by the title of a wine that has
                    its units. If the file has no titles, and only then, the quantity is taken from
                    its only column of whole numbers, and the numbers of several wines follow the
                    address in the order of `items`. A row may also have an address and a quantity
                    in one cell, with a blank between them.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({
        "403 CONFLICT_OF_INTEREST",
        "404 EVENT_NOT_FOUND",
        "409 OVER_ALLOCATED",
        "409 WRONG_STATUS"
    })
    @PutMapping(consumes = MediaType.APPLICATION_JSON_VALUE)
    AllocationView replace(
            Caller caller,
            HttpServletRequest request,
            @PathVariable UUID id,
            @RequestBody List<@Nullable NewShare> body) {
        var offer = known.allocation(id);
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

    @RolesAllowed("ADMIN")
    @ProblemCodes({
        "403 CONFLICT_OF_INTEREST",
        "404 EVENT_NOT_FOUND",
        "409 OVER_ALLOCATED",
        "409 WRONG_STATUS"
    })
    @PutMapping(consumes = {CSV, FILE})
    AllocationView upload(
            Caller caller,
            HttpServletRequest request,
            @PathVariable UUID id,
            ColumnChoice choice,
            @RequestBody byte[] file) {
        var offer = known.allocation(id);
        var rows = read(offer, file, choice);
        if (rows.isEmpty()) {
            throw ProblemException.invalid("body", "must have a row with an address");
        }
        return set(offer, check(rows, request), caller);
    }

    @Operation(
            summary = "Show the columns of a file for an allocation",
            description = "The call changes nothing, and answers how the file would be read.")
    @RolesAllowed("ADMIN")
    @ProblemCodes({"403 CONFLICT_OF_INTEREST", "404 EVENT_NOT_FOUND"})
    @PostMapping(
            path = "/columns",
            consumes = {CSV, FILE})
    FilePreview columns(@PathVariable UUID id, ColumnChoice choice, @RequestBody byte[] file) {
        return choices.preview(
                ListFile.of(known.allocation(id)).layout(), SpreadsheetReader.read(file), choice);
    }

    /// Shows how a file would be read, and which member each row names. It changes nothing of the
    /// allocation, but a choice of columns is remembered.
    @Operation(
            summary = "Check a list for an allocation without saving it",
            description =
                    """
                    The body is a file, as in `PUT /api/events/{id}/allocations`. Each row of the
                    answer has its customer or its `fault`, and with several wines also
                    `quantities`.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"403 CONFLICT_OF_INTEREST", "404 EVENT_NOT_FOUND"})
    @PostMapping(
            path = "/preview",
            consumes = {CSV, FILE})
    CheckedList preview(
            HttpServletRequest request,
            @PathVariable UUID id,
            ColumnChoice choice,
            @RequestBody byte[] file) {
        return check(read(known.allocation(id), file, choice), request);
    }

    private List<ListFile.Row> read(Offer offer, byte[] file, ColumnChoice choice) {
        var list = ListFile.of(offer);
        return list.rows(
                SpreadsheetReader.read(file),
                table -> {
                    var mapped = choices.read(list.layout(), table, choice);
                    choices.remember(mapped);
                    return mapped;
                });
    }

    private CheckedList check(List<ListFile.Row> rows, HttpServletRequest request) {
        return CheckedList.of(
                rows,
                emails -> members.withEmails(emails, request.getHeader(HttpHeaders.AUTHORIZATION)));
    }

    private AllocationView set(Offer offer, CheckedList checked, Caller caller) {
        var list = checked.toList();
        return changes.changeOffer(
                        offer.id(),
                        locked -> {
                            if (!locked.current().wines().equals(offer.wines())) {
                                throw new ProblemException(
                                        SaleProblem.WRONG_STATUS,
                                        "The wines of the allocation have just changed");
                            }
                            var refused = list.applyTo(locked, caller.name());
                            if (refused.isPresent()) {
                                throw problem(locked.current(), checked, refused.get());
                            }
                            return AllocationView.of(
                                    locked.current(), item -> locked.item(item).list().holdings());
                        })
                .orElseThrow(() -> SaleProblem.notFound(offer.id().value()));
    }

    private ProblemException problem(
            Offer offer, CheckedList list, NewAllocationList.RefusedColumn column) {
        return column.why() instanceof SaleRefusal.LessThanTaken(int row, int taken)
                ? list.lessThanTaken(row, column.index(), taken)
                : views.problem(offer.items().get(column.index()), column.why());
    }

    /// A row of a new list. It has no validation annotations: [CheckedList] checks it, so that each
    /// error names its row.
    ///
    /// @param quantity 0 for a customer who can only make a request
    /// @param quantities in place of `quantity`: one for each wine, in the order of the offer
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
