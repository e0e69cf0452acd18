package com.winemall.order.sales.allocation;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.ProductId;
import com.winemall.order.orders.Buyers;
import com.winemall.order.sales.Allocations;
import com.winemall.order.sales.Allocations.LoggedAction;
import com.winemall.order.sales.SaleChanges;
import com.winemall.order.sales.Sales;
import com.winemall.order.sales.allocation.ShareView.ShareOrder;
import com.winemall.order.sales.core.LockedSale;
import com.winemall.order.sales.core.NewList;
import com.winemall.order.sales.core.Offer;
import com.winemall.order.sales.core.Refusal;
import com.winemall.order.sales.core.SalePlan;
import com.winemall.order.sales.core.Share;
import com.winemall.order.sales.web.KnownSales;
import com.winemall.order.sales.web.SaleProblem;
import com.winemall.order.sales.web.SaleViews;
import com.winemall.order.shop.Holidays;
import com.winemall.order.shop.Members;
import com.winemall.order.shop.Members.Member;
import com.winemall.order.shop.RewindGate;
import com.winemall.spreadsheets.ColumnChoice;
import com.winemall.spreadsheets.ColumnChoices;
import com.winemall.spreadsheets.CsvWriter;
import com.winemall.spreadsheets.FilePreview;
import com.winemall.spreadsheets.Sheets;
import com.winemall.starter.age.AgeCheck;
import com.winemall.starter.idempotency.Idempotency;
import com.winemall.starter.idempotency.TakesIdempotencyKey;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.StrictBody;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.net.URI;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

/// The list of an allocation, for staff. Members are looked up before a transaction begins.
@RestController
@RequestMapping("/api/events/{id}/allocations")
class ListController {

    private static final String CSV = "text/csv";
    private static final String FILE = MediaType.APPLICATION_OCTET_STREAM_VALUE;
    private static final List<String> COLUMNS_OF_A_WINE =
            List.of("quantity", "taken", "declined", "wished", "granted", "given", "paid");

    private final Allocations allocations;
    private final Sales sales;
    private final KnownSales known;
    private final SaleChanges changes;
    private final SaleViews views;
    private final Buyers buyers;
    private final AgeCheck age;
    private final Members members;
    private final Idempotency idempotency;
    private final Clock clock;
    private final Holidays holidays;
    private final ColumnChoices choices;
    private final RewindGate rewinds;

    ListController(
            Allocations allocations,
            Sales sales,
            KnownSales known,
            SaleChanges changes,
            SaleViews views,
            Buyers buyers,
            AgeCheck age,
            Members members,
            Idempotency idempotency,
            Clock clock,
            Holidays holidays,
            ColumnChoices choices,
            RewindGate rewinds) {
        this.holidays = holidays;
        this.rewinds = rewinds;
        this.allocations = allocations;
        this.sales = sales;
        this.known = known;
        this.changes = changes;
        this.views = views;
        this.buyers = buyers;
        this.age = age;
        this.members = members;
        this.idempotency = idempotency;
        this.clock = clock;
        this.choices = choices;
    }

    /// Returns each customer's share and orders, in the order of the list.
    @GetMapping
    List<ListedShare> shares(
            @PathVariable UUID id,
            @RequestParam(required = false) @Nullable UUID productId,
            HttpServletRequest request) {
        var offer = known.allocation(id);
        return listed(offer, indexOf(offer, productId), request);
    }

    /// @param shown the index of the item whose fields each row has at its top
    private List<ListedShare> listed(Offer offer, int shown, HttpServletRequest request) {
        var lists = offer.items().stream().map(it -> sales.recordsOf(it.id()).holdings()).toList();
        // The list of a wine that was called off no longer follows the merchant's changes.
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
        var people = byId(customers, request);
        return customers.stream()
                .map(customer -> {
                    var member = people.get(customer);
                    var items = lists.stream().map(it -> ShareView.of(customer, it)).toList();
                    return new ListedShare(
                            customer,
                            member == null ? null : member.email(),
                            member == null ? null : member.name(),
                            items.get(shown),
                            items);
                })
                .toList();
    }

    private static int indexOf(Offer offer, @Nullable UUID productId) {
        return offer.items().indexOf(KnownSales.itemOf(offer, productId));
    }

    @Operation(summary = "Get the list of an allocation")
    @GetMapping(produces = CSV)
    ResponseEntity<StreamingResponseBody> download(
            @PathVariable UUID id, HttpServletRequest request) {
        var offer = known.allocation(id);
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
                    it.wished(),
                    it.granted(),
                    it.given(),
                    it.paid());
        }
        return cells;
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
        return CheckedList.of(rows, emails -> members.withEmails(emails, authorization(request)));
    }

    private AllocationView set(Offer offer, CheckedList checked, Caller caller) {
        var list = checked.toList();
        return changes.changeOffer(
                        offer.id(),
                        locked -> {
                            if (!wines(locked.current()).equals(wines(offer))) {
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

    private static List<ProductId> wines(Offer offer) {
        return offer.items().stream().map(it -> it.plan().productId()).toList();
    }

    private ProblemException problem(Offer offer, CheckedList list, NewList.RefusedColumn column) {
        return column.why() instanceof Refusal.LessThanTaken(int row, int taken)
                ? list.lessThanTaken(row, column.index(), taken)
                : views.problem(offer.items().get(column.index()), column.why());
    }

    private <R> R change(UUID id, @Nullable UUID productId, Function<LockedSale, R> rule) {
        return changes.change(KnownSales.itemOf(known.allocation(id), productId).id(), rule)
                .orElseThrow(() -> SaleProblem.notFound(id));
    }

    /// Suggests a list from what customers have bought. It changes nothing.
    ///
    /// @param perCustomer the most that one customer gets of each wine
    @Operation(summary = "Suggest a list from what customers have bought")
    @GetMapping("/suggestion")
    SuggestedList suggest(
            HttpServletRequest request,
            @PathVariable UUID id,
            @RequestParam(required = false) @Nullable UUID productId,
            @RequestParam(defaultValue = "24") @Min(1) @Max(120) int months,
            @RequestParam(defaultValue = "6") @Min(1) @Max(SalePlan.PER_CUSTOMER_MAX)
                    int perCustomer) {
        var offer = known.allocation(id);
        int shown = indexOf(offer, productId);
        var units =
                offer.items().stream()
                        .map(it ->
                                it.plan().quantity() - sales.recordsOf(it.id()).holdings().given())
                        .toList();
        var since = clock.instant().atOffset(ZoneOffset.UTC).minusMonths(months).toInstant();
        var all = buyers.bySpending(since, CheckedList.ROWS_MAX);
        var people = byId(all.stream().map(Buyers.Buyer::customerId).toList(), request);
        people.values().removeIf(member -> !member.emailConfirmed());
        var confirmed = all.stream().filter(it -> people.containsKey(it.customerId())).toList();

        var columns =
                units.stream().map(it -> Suggestion.divide(it, confirmed, perCustomer)).toList();
        List<SuggestedShare> rows = new ArrayList<>();
        for (var buyer : confirmed) {
            var shares = columns.stream().map(it -> it[rows.size()]).toList();
            if (Collections.max(shares) == 0) {
                break;
            }
            var member = Objects.requireNonNull(people.get(buyer.customerId()));
            rows.add(
                    new SuggestedShare(
                            member.email(),
                            member.name(),
                            shares.get(shown),
                            shares,
                            buyer.spent()));
        }
        var rule =
                ("%d units in proportion to what each customer has paid in the last %d months, less"
                                + " refunds; at most %d each")
                        .formatted(units.get(shown), months, perCustomer);
        return new SuggestedList(rule, rows);
    }

    /// Places an order for a customer, from the units that belong to no share and no order.
    @Operation(summary = "Give a customer bottles of an allocation")
    @PostMapping("/grants")
    @TakesIdempotencyKey
    @ApiResponse(
            responseCode = "201",
            content = @Content(schema = @Schema(implementation = ShareOrder.class)))
    ResponseEntity<?> give(
            Caller caller,
            HttpServletRequest request,
            @PathVariable UUID id,
            @RequestParam(required = false) @Nullable UUID productId,
            @Valid @RequestBody NewGrant body) {
        holidays.requireOpen();
        rewinds.requireSelling();
        var member =
                members.withEmails(List.of(body.email().strip()), authorization(request)).stream()
                        .filter(Member::emailConfirmed)
                        .findAny()
                        .orElseThrow(() ->
                                ProblemException.invalid(
                                        "email", "must be the confirmed address of a member"));
        age.requireForOrdering(member.adult(), "The customer's age has not been checked");
        return idempotency.once(
                caller,
                request,
                productId == null ? body : List.of(productId, body),
                () -> {
                    var draw =
                            change(
                                    id,
                                    productId,
                                    it ->
                                            views.placed(
                                                    it.current(),
                                                    it.list()
                                                            .give(
                                                                    member.id(),
                                                                    body.quantity(),
                                                                    caller.name())));
                    return ResponseEntity.created(URI.create("/api/orders/" + draw.orderId()))
                            .body(ShareOrder.of(draw));
                });
    }

    /// Lists the log of the allocation, the newest entry first.
    @Operation(summary = "List what has happened in an allocation")
    @GetMapping("/log")
    PageOf<LoggedAction> log(
            @PathVariable UUID id,
            @RequestParam(required = false) @Nullable UUID productId,
            @Valid Paging paging) {
        paging.refuseAfter();
        var allocation = KnownSales.itemOf(known.allocation(id), productId);
        return PageOf.of(
                allocations.log(allocation.id(), paging.offset(), paging.size()),
                paging,
                () -> allocations.countLog(allocation.id()));
    }

    private Map<CustomerId, Member> byId(List<CustomerId> ids, HttpServletRequest request) {
        Map<CustomerId, Member> found = new HashMap<>();
        members.withIds(ids, authorization(request)).forEach(it -> found.put(it.id(), it));
        return found;
    }

    private static String authorization(HttpServletRequest request) {
        return request.getHeader(HttpHeaders.AUTHORIZATION);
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

    record NewGrant(
            @NotBlank @Size(max = 254) String email,
            @NotNull @Min(1) @Max(SalePlan.PER_CUSTOMER_MAX) Integer quantity)
            implements StrictBody {}

    /// @param email absent for a former customer
    /// @param items one for each wine, in the order of the offer
    record ListedShare(
            CustomerId customerId,
            @Nullable String email,
            @Nullable String name,
            @JsonUnwrapped ShareView share,
            @Nullable List<ShareView> items) {}

    record SuggestedList(String rule, List<SuggestedShare> rows) {}

    /// @param spent in minor units
    record SuggestedShare(
            String email,
            String name,
            int quantity,
            @Nullable List<Integer> quantities,
            long spent) {}
}
