package com.winemall.order.sales.allocation;

import com.winemall.order.sales.SaleChanges;
import com.winemall.order.sales.core.NewList;
import com.winemall.order.sales.core.Offer;
import com.winemall.order.sales.core.Refusal;
import com.winemall.order.sales.web.KnownSales;
import com.winemall.order.sales.web.SaleProblem;
import com.winemall.order.sales.web.SaleViews;
import com.winemall.order.shop.Members;
import com.winemall.spreadsheets.ColumnChoice;
import com.winemall.spreadsheets.ColumnChoices;
import com.winemall.spreadsheets.FilePreview;
import com.winemall.spreadsheets.Sheets;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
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

    @Operation(summary = "Replace the list of an allocation")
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

    @Operation(summary = "Show the columns of a file for an allocation")
    @PostMapping(
            path = "/columns",
            consumes = {CSV, FILE})
    FilePreview columns(@PathVariable UUID id, ColumnChoice choice, @RequestBody byte[] file) {
        return choices.preview(
                ListFile.of(known.allocation(id)).layout(), Sheets.read(file), choice);
    }

    /// Shows how a file would be read, and which member each row names. It changes nothing of the
    /// allocation, but a choice of columns is remembered.
    @Operation(summary = "Check a list for an allocation without saving it")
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
                Sheets.read(file),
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

    private ProblemException problem(Offer offer, CheckedList list, NewList.RefusedColumn column) {
        return column.why() instanceof Refusal.LessThanTaken(int row, int taken)
                ? list.lessThanTaken(row, column.index(), taken)
                : views.problem(offer.items().get(column.index()), column.why());
    }

    /// A row of a new list. It has no validation annotations: [CheckedList] checks it, so that each
    /// error names its row.
    ///
    /// @param quantity 0 for a customer who can only wish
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
