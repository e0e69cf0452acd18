package com.winemall.product.discounts;

import com.winemall.product.ProductProblem;
import com.winemall.product.catalogue.ProductQueryRepository;
import com.winemall.starter.IdGenerator;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.InvalidField;
import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.idempotency.IdempotencyService;
import com.winemall.starter.web.idempotency.TakesIdempotencyKey;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Size;
import java.net.URI;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/api/mixed-cases")
class MixedCaseController {

    private final MixedCaseRepository cases;
    private final ProductQueryRepository products;
    private final ShopPictureClient pictures;
    private final IdempotencyService idempotency;
    private final IdGenerator ids;
    private final Clock clock;

    MixedCaseController(
            MixedCaseRepository cases,
            ProductQueryRepository products,
            ShopPictureClient pictures,
            IdempotencyService idempotency,
            IdGenerator ids,
            Clock clock) {
        this.cases = cases;
        this.products = products;
        this.pictures = pictures;
        this.idempotency = idempotency;
        this.ids = ids;
        this.clock = clock;
    }

    @Operation(
            summary = "List mixed cases for sale",
            description =
                    """
                    Returns the cases that are not archived and whose wines are all for sale, newest
                    first. Sold-out cases have `available: 0`.
                    """)
    @PermitAll
    @GetMapping
    List<MixedCaseView> list(@Valid MixedCaseSearch search) {
        var all = cases.notArchived();
        var wines = winesOf(all);
        var query = search.q();
        return all.stream()
                .map(it -> it.view(wines))
                .filter(it -> it.forSale() && (query == null || it.matches(query)))
                .toList();
    }

    @Operation(
            summary = "List all mixed cases",
            description =
                    "Includes archived cases and those whose wines are not for sale, newest first.")
    @RolesAllowed({"CELLAR", "SUPPORT", "ACCOUNTING"})
    @GetMapping("/all")
    PageOf<MixedCaseView> all(@Valid Paging paging) {
        paging.rejectAfter();
        var page = cases.page(paging);
        var wines = winesOf(page.content());
        return page.map(it -> it.view(wines));
    }

    /// @param id the mixed case ID
    @Operation(
            summary = "Retrieve a mixed case",
            description =
                    """
                    A case that is not for sale has `available: 0`. A case that contains a draft is
                    visible only to staff.
                    """)
    @PermitAll
    @ProblemCodes("404 MIXED_CASE_NOT_FOUND")
    @GetMapping("/{id}")
    MixedCaseView find(@PathVariable UUID id, @Nullable Caller caller) {
        var mixed = cases.find(id).orElseThrow(() -> notFound(id));
        var view = mixed.view(winesOf(List.of(mixed)));
        if (view.containsDraft() && (caller == null || !caller.isStaff())) {
            throw notFound(id);
        }
        return view;
    }

    @Operation(
            summary = "Create a mixed case",
            description =
                    """
                    A case has no stock of its own. To order it, include its wines in the `lines` of
                    `POST /api/orders`, and name it in `cases`. A case with a draft wine goes on sale
                    when that wine is published.
                    """)
    @RolesAllowed("ADMIN")
    @PostMapping
    @TakesIdempotencyKey
    @ApiResponse(
            responseCode = "201",
            content = @Content(schema = @Schema(implementation = MixedCaseView.class)))
    ResponseEntity<?> add(
            Caller caller, HttpServletRequest request, @Valid @RequestBody NewMixedCase body) {
        requireUploaded(body.picture());
        return idempotency.once(
                caller,
                request,
                body,
                () -> {
                    var added = save(body.withId(ids.next()));
                    return ResponseEntity.created(URI.create("/api/mixed-cases/" + added.id()))
                            .body(added);
                });
    }

    /// @param id the mixed case ID
    @Operation(
            summary = "Update a mixed case",
            description =
                    """
                    Replaces the case. Send `archived: true` to take it off sale; an archived case may
                    contain archived wines. Existing orders keep their wines and prices.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes("404 MIXED_CASE_NOT_FOUND")
    @PutMapping("/{id}")
    MixedCaseView replace(@PathVariable UUID id, @Valid @RequestBody NewMixedCase body) {
        var before = cases.find(id).orElseThrow(() -> notFound(id));
        if (!Objects.equals(body.picture(), before.picture())) {
            requireUploaded(body.picture());
        }
        return save(body.withId(id));
    }

    private MixedCaseView save(MixedCase mixed) {
        var wines = winesOf(List.of(mixed));
        var violations = partViolations(mixed, wines);
        if (!violations.isEmpty()) {
            throw ProblemException.invalid(violations);
        }
        var view = mixed.view(wines);
        if (view.bottles() == 0) {
            throw ProblemException.invalid("parts", "must include a wine");
        }
        // One unit at a lower price is a price reduction that would bypass the price history.
        if (!mixed.archived() && mixed.parts().stream().mapToInt(it -> it.quantity()).sum() == 1) {
            throw ProblemException.invalid(
                    "parts", "must have at least 2 units; change the price instead");
        }
        if (!mixed.archived() && mixed.price() > view.listPrice()) {
            throw ProblemException.invalid(
                    "price", "must not be above the price of the wines as singles");
        }
        cases.save(mixed, clock.instant());
        return view;
    }

    private static List<InvalidField> partViolations(MixedCase mixed, ProductsById wines) {
        List<InvalidField> violations = new ArrayList<>();
        var productIds = mixed.productIds().toList();
        for (int i = 0; i < productIds.size(); i++) {
            var id = productIds.get(i);
            var field = "parts[" + i + "].productId";
            if (productIds.indexOf(id) < i) {
                violations.add(new InvalidField(field, "must not be listed twice"));
            } else if (!mixed.archived() || wines.find(id).isEmpty()) {
                wines.violation(field, id).ifPresent(violations::add);
            }
        }
        return violations;
    }

    private void requireUploaded(@Nullable String picture) {
        if (picture != null && !pictures.exists(picture)) {
            throw ProblemException.invalid(
                    "picture", "must be a name from POST /api/settings/pictures");
        }
    }

    private ProductsById winesOf(List<MixedCase> mixedCases) {
        return ProductsById.load(
                products, mixedCases.stream().flatMap(MixedCase::productIds), clock.instant());
    }

    private static ProblemException notFound(UUID id) {
        return new ProblemException(
                ProductProblem.MIXED_CASE_NOT_FOUND, "There is no mixed case with the id " + id);
    }

    /// @param q words that must all occur in the case's name or its wines' titles, ignoring case
    ///   and accents
    record MixedCaseSearch(@Nullable @Size(max = 200) String q) {}
}
