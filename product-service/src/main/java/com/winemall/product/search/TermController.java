package com.winemall.product.search;

import com.winemall.product.vocabulary.Term;
import com.winemall.product.vocabulary.TermCache;
import com.winemall.product.vocabulary.TermKind;
import com.winemall.product.wine.Product;
import com.winemall.starter.search.SearchText;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.Paging;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.PermitAll;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/// Lists the choices that the search field, the filters and the merchant's form offer.
@RestController
@RequestMapping("/api/products")
class TermController {

    private static final int TERMS_MAX = 3;
    private static final int CHOICES_DEFAULT = 20;
    private static final Paging FIRST_WINES = new Paging(0, 5, null);

    private final ProductSearchRepository productSearchRepository;
    private final SearchIndexRepository index;
    private final ProductFilterBuilder filters;
    private final FacetRepository facets;

    private final TermCache currentTerms;
    private final Clock clock;

    TermController(
            ProductSearchRepository productSearchRepository,
            SearchIndexRepository index,
            ProductFilterBuilder filters,
            FacetRepository facets,
            TermCache currentTerms,
            Clock clock) {
        this.productSearchRepository = productSearchRepository;
        this.index = index;
        this.filters = filters;
        this.facets = facets;

        this.currentTerms = currentTerms;
        this.clock = clock;
    }

    @Operation(
            summary = "List facet values",
            description =
                    """
                    Returns the values of the facet named in `of`, with product counts. Accepts the
                    filters of `GET /api/products`. `wines` is the number of results when the facet
                    is set to that value; values without results are omitted. Vintages are sorted
                    newest first, sizes smallest first, and other facets by descending count.
                    """)
    @PermitAll
    @GetMapping("/facets")
    Choices facet(@Nullable Caller caller, @Valid Counted counted, @Valid ProductSearch search) {
        var selection = filters.select(search, caller != null && caller.isStaff(), counted.of());
        return facets.count(
                counted.of(),
                selection,
                Objects.toString(counted.find(), ""),
                Objects.requireNonNullElse(counted.size(), CHOICES_DEFAULT));
    }

    @Operation(
            summary = "List vocabulary terms",
            description =
                    """
                    Returns translated countries, regions, grapes, foods and critics, including
                    custom terms.
                    """)
    @PermitAll
    @GetMapping("/terms")
    Terms list() {
        var lists = currentTerms.get();
        return new Terms(
                lists.of(TermKind.COUNTRY).all(),
                lists.of(TermKind.REGION).all(),
                lists.of(TermKind.GRAPE).all(),
                lists.of(TermKind.FOOD).all(),
                lists.of(TermKind.CRITIC).all());
    }

    /// The countries that the shop has wines from.
    @Operation(
            summary = "List product countries",
            description = "Returns the countries of origin of published products.")
    @PermitAll
    @GetMapping("/countries")
    List<Term> countries() {
        var all = filters.select(ProductSearch.of("", false), false, null);
        return facets.enteredCountries(all).stream()
                .map(currentTerms.get().of(TermKind.COUNTRY)::of)
                .distinct()
                .sorted(Comparator.comparing(Term::en))
                .toList();
    }

    @Operation(
            summary = "Autocomplete a search",
            description =
                    """
                    Returns up to 3 grapes, regions, countries and foods from the catalogue that
                    start with `q`, and the 5 best-matching products.
                    """)
    @PermitAll
    @GetMapping("/suggestions")
    Suggestions suggestions(@Valid SuggestionQuery query) {
        var words = SearchText.words(query.q());
        if (words.isEmpty()) {
            return new Suggestions(List.of(), List.of());
        }
        var prefix = String.join("", words);
        var terms =
                Stream.of(TermKind.GRAPE, TermKind.REGION, TermKind.COUNTRY, TermKind.FOOD)
                        .map(currentTerms.get()::of)
                        .flatMap(list -> list.beginningWith(prefix).stream())
                        .toList();
        var search = ProductSearch.of(query.q(), false);
        var inShop =
                index.existingTerms(
                        terms.stream().map(TermController::indexed).toList(),
                        search.statuses(false));
        return new Suggestions(
                terms.stream()
                        .filter(term -> inShop.contains(indexed(term)))
                        .limit(TERMS_MAX)
                        .toList(),
                productSearchRepository
                        .find(search, false, FIRST_WINES, clock.instant())
                        .content());
    }

    private static String indexed(Term term) {
        return SearchText.joined(term.en());
    }

    /// @param of the facet to list
    /// @param find the text that a value's name must contain
    /// @param size the maximum number of values, at most 100; defaults to 20
    record Counted(
            @NotNull Facet of,
            @Nullable @Size(max = 100) String find,
            @Nullable @Min(1) @Max(Paging.SIZE_MAX) Integer size) {}

    /// @param q the search text typed so far
    record SuggestionQuery(@NotNull @Size(max = 200) String q) {}

    /// The translated wine vocabulary.
    ///
    /// @param countries the countries
    /// @param regions the wine regions
    /// @param grapes the grape varieties
    /// @param foods the foods for pairings
    /// @param critics the critics and publications
    record Terms(
            List<Term> countries,
            List<Term> regions,
            List<Term> grapes,
            List<Term> foods,
            List<Term> critics) {}

    /// Autocomplete suggestions for a search.
    ///
    /// @param terms the catalogue's grapes, regions, countries and foods that start with the query
    /// @param wines the best-matching products
    record Suggestions(List<Term> terms, List<Product> wines) {}
}
