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
    private final CurrentTerms terms;
    private final EnteredNames entered;

    OwnTermController(ChangeTermsHandler changing, CurrentTerms terms, EnteredNames entered) {
        this.changing = changing;
        this.terms = terms;
        this.entered = entered;
    }

    @Operation(
            summary = "List the merchant's own terms",
            description = "These terms add to the built-in ones, or replace them.")
    @RolesAllowed("ADMIN")
    @GetMapping("/own")
    PageOf<OwnTerm> list(@Valid Paging paging) {
        return page(terms.reload().own(), paging);
    }

    @Operation(
            summary = "Add a term, or change its translation",
            description =
                    """
                    The term replaces any term, whether the merchant's or built in, that has the
                    same kind and English name. `others` are further spellings. `under` names a
                    listed term: the larger region, the kind of food, or the usual name of the same
                    grape or critic. The answer is 400 if `en` or `ko` is the name of another term.
                    Wines and filters use the term within a second, and searches with `q` use it
                    after some seconds.
                    """)
    @RolesAllowed("ADMIN")
    @PutMapping("/own")
    OwnTerm save(@Valid @RequestBody NewTerm body) {
        return switch (changing.save(body)) {
            case ChangeTermsHandler.Refused(var fields) -> throw ProblemException.invalid(fields);
            case ChangeTermsHandler.Saved(var term) -> {
                terms.reload();
                yield term;
            }
        };
    }

    @Operation(
            summary = "Delete one of the merchant's own terms",
            description = "The call can be repeated.")
    @RolesAllowed("ADMIN")
    @DeleteMapping("/own/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    void delete(@PathVariable UUID id) {
        changing.delete(id);
        terms.reload();
    }

    /// The names that most wines have come first.
    @Operation(
            summary = "List the names in wines that are not translated",
            description = "The most frequent name comes first.")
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
        paging.refuseAfter();
        return PageOf.of(
                all.stream().skip(paging.offset()).limit(paging.size()).toList(),
                paging,
                all.size());
    }

    /// @param wines the number of wines that have the name
    record MissingTerm(TermKind kind, String name, int wines) {}
}
