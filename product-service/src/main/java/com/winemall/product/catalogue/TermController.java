package com.winemall.product.catalogue;

import com.winemall.starter.web.Paging;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.security.SecurityRequirements;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/// Lists the choices that the search field, the filters and the merchant's form offer.
@RestController
@RequestMapping("/api/products")
class TermController {

    private static final int TERMS_MAX = 3;
    private static final Paging FIRST_WINES = new Paging(0, 5, null);

    private final ProductQueries queries;
    private final SearchIndex index;
    private final Clock clock;

    TermController(ProductQueries queries, SearchIndex index, Clock clock) {
        this.queries = queries;
        this.index = index;
        this.clock = clock;
    }

    @Operation(summary = "List the translated countries, regions and grapes")
    @SecurityRequirements
    @GetMapping("/terms")
    Terms terms() {
        return new Terms(TermList.COUNTRIES.all(), TermList.REGIONS.all(), TermList.GRAPES.all());
    }

    /// The countries that the shop has wines from.
    @Operation(summary = "List the countries that the shop has wines from")
    @SecurityRequirements
    @GetMapping("/countries")
    List<Term> countries() {
        return queries.countries().stream()
                .map(TermList.COUNTRIES::of)
                .distinct()
                .sorted(Comparator.comparing(Term::en))
                .toList();
    }

    @Operation(summary = "Suggest terms and wines for the beginning of a search")
    @SecurityRequirements
    @GetMapping("/suggestions")
    Suggestions suggestions(@Valid Typed typed) {
        var words = SearchText.words(typed.q());
        if (words.isEmpty()) {
            return new Suggestions(List.of(), List.of());
        }
        var begun = String.join("", words);
        var terms =
                Stream.of(TermList.GRAPES, TermList.REGIONS, TermList.COUNTRIES)
                        .flatMap(list -> list.beginningWith(begun).stream())
                        .toList();
        var inShop = index.known(terms.stream().map(TermController::indexed).toList());
        return new Suggestions(
                terms.stream()
                        .filter(term -> inShop.contains(indexed(term)))
                        .limit(TERMS_MAX)
                        .toList(),
                queries.find(ProductSearch.of(typed.q()), FIRST_WINES, clock.instant()).content());
    }

    private static String indexed(Term term) {
        return SearchText.joined(term.en());
    }

    record Typed(@NotNull @Size(max = 200) String q) {}

    record Terms(List<Term> countries, List<Term> regions, List<Term> grapes) {}

    /// @param terms grapes, regions and countries of the shop's wines that begin as typed
    record Suggestions(List<Term> terms, List<Product> wines) {}
}
