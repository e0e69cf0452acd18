package com.winemall.product.vocabulary;

import com.winemall.starter.web.PageOf;
import com.winemall.starter.web.Paging;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/// Lets the merchant translate the names that the built-in lists lack.
@RestController
@RequestMapping("/api/products/terms")
class OwnTermController {

    private final ChangeTermsHandler changing;
    private final TermCache terms;
    private final EnteredNameRepository entered;

    OwnTermController(ChangeTermsHandler changing, TermCache terms, EnteredNameRepository entered) {
        this.changing = changing;
        this.terms = terms;
        this.entered = entered;
    }

    @Operation(
            summary = "List custom terms",
            description = "Custom terms extend or override the built-in vocabulary.")
    @RolesAllowed("ADMIN")
    @GetMapping("/own")
    PageOf<OwnTerm> list(@Valid Paging paging) {
        return page(terms.reload().ownTerms(), paging);
    }

    @Operation(
            summary = "Create or update a custom term",
            description =
                    """
                    Replaces any custom or built-in term with the same kind and English name.
                    `under` names an existing term: the parent region, the food category, or the
                    canonical name of a grape or critic. Returns 400 if `en` or `ko` is another
                    term's name. Products and filters reflect the term within a second, and text
                    search after a few seconds.
                    """)
    @RolesAllowed("ADMIN")
    @PutMapping("/own")
    OwnTerm save(@Valid @RequestBody NewTerm body) {
        return switch (changing.save(body)) {
            case ChangeTermsHandler.Rejected(var fields) -> throw ProblemException.invalid(fields);
            case ChangeTermsHandler.Saved(var term) -> {
                terms.reload();
                yield term;
            }
        };
    }

    /// @param id the term ID
    @Operation(summary = "Delete a custom term", description = "This endpoint is idempotent.")
    @RolesAllowed("ADMIN")
    @DeleteMapping("/own/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void delete(@PathVariable UUID id) {
        changing.delete(id);
        terms.reload();
    }

    /// The names that most wines have come first.
    @Operation(
            summary = "List untranslated terms",
            description = "Returns untranslated names used by products, most frequent first.")
    @RolesAllowed("ADMIN")
    @GetMapping("/missing")
    PageOf<MissingTerm> missing(@Valid Paging paging) {
        var lists = terms.reload();
        List<MissingTerm> missing = new ArrayList<>();
        for (var kind : TermKind.values()) {
            Map<String, Integer> wines = new HashMap<>();
            entered.counted(kind)
                    .forEach((name, count) -> wines.merge(name.strip(), count, Integer::sum));
            wines.forEach((name, count) -> {
                if (lists.of(kind).recognised(name).isEmpty()) {
                    missing.add(new MissingTerm(kind, name, count));
                }
            });
        }
        missing.sort(
                Comparator.comparingInt(MissingTerm::wines)
                        .reversed()
                        .thenComparing(MissingTerm::name));
        return page(missing, paging);
    }

    private static <T> PageOf<T> page(List<T> all, Paging paging) {
        paging.rejectAfter();
        return PageOf.of(
                all.stream().skip(paging.offset()).limit(paging.size()).toList(),
                paging,
                all.size());
    }

    /// An untranslated name used by products.
    ///
    /// @param kind the term type
    /// @param name the untranslated name
    /// @param wines the number of products that use the name
    record MissingTerm(TermKind kind, String name, int wines) {}
}
