package com.winemall.product.search;

import com.winemall.product.search.Choices.Choice;
import com.winemall.product.vocabulary.Term;
import com.winemall.product.vocabulary.TermCache;
import com.winemall.product.vocabulary.TermKind;
import com.winemall.product.vocabulary.TermList;
import com.winemall.product.wine.Translations;
import com.winemall.settings.language.Languages;
import com.winemall.starter.database.jdbc.RecordMapper;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Counts the wines of a search for each choice of one filter (ADR 32).
@Repository
class FacetRepository {

    private static final Comparator<Choice> MOST_FIRST =
            Comparator.comparingInt(Choice::wines).reversed().thenComparing(Choice::en);

    /// A producer's names by language. A translation may have been entered for only some of its
    /// wines.
    private static final String PRODUCER_NAMES =
            Translations.LANGUAGES.stream()
                    .map(it ->
                            ", '%1$s', min(p.translations #>> '{%1$s,producer}')"
                                    .formatted(it.code()))
                    .collect(Collectors.joining("", "json_build_object('en', p.producer", ")"));

    private final JdbcClient jdbc;
    private final TermCache terms;

    FacetRepository(JdbcClient jdbc, TermCache terms) {
        this.jdbc = jdbc;
        this.terms = terms;
    }

    /// Vintages begin with the youngest and sizes with the smallest. In the other facets, the
    /// choice with the most wines comes first.
    ///
    /// @param selection the search query without this facet's filter
    /// @param part the text that a value's name must contain
    Choices count(Facet facet, SearchSql selection, String part, int max) {
        var key = TermList.key(part);
        Predicate<String> nameFilter = name -> key.isEmpty() || TermList.key(name).contains(key);
        var all =
                switch (facet) {
                    case COUNTRY -> ofTerms(TermKind.COUNTRY, selection, nameFilter);
                    case REGION -> ofTerms(TermKind.REGION, selection, nameFilter);
                    case GRAPE -> ofTerms(TermKind.GRAPE, selection, nameFilter);
                    case PRODUCER ->
                            ofColumn(
                                    """
                                    select %2$s as name, count(*) as wines
                                    %1$s
                                    group by p.producer order by wines desc, p.producer
                                    """,
                                    selection, nameFilter);
                    case VINTAGE ->
                            ofColumn(
                                    """
                                    select json_build_object('en', coalesce(p.vintage::text, 'NV')) as name, count(*) as wines
                                    %s and (p.vintage is not null or p.non_vintage)
                                    group by p.vintage order by p.vintage desc nulls first
                                    """,
                                    selection, nameFilter);
                    case BOTTLE_ML ->
                            ofColumn(
                                    """
                                    select json_build_object('en', p.bottle_ml::text) as name, count(*) as wines
                                    %s and p.pack_size > 0
                                    group by p.bottle_ml order by p.bottle_ml
                                    """,
                                    selection, nameFilter);
                };
        return new Choices(all.stream().limit(max).toList(), all.size());
    }

    /// Returns the countries of these wines, spelled as the merchant entered them.
    List<String> enteredCountries(SearchSql selection) {
        return jdbc.sql("select distinct p.country " + selection.sql())
                .params(selection.parameters())
                .query((row, _) -> row.getString("country"))
                .list();
    }

    private List<Choice> ofColumn(String query, SearchSql selection, Predicate<String> nameFilter) {
        return jdbc
                .sql(query.formatted(selection.sql(), PRODUCER_NAMES))
                .params(selection.parameters())
                .query(RecordMapper.of(Choice.class))
                .list()
                .stream()
                .filter(choice -> choice.mainNames().anyMatch(nameFilter))
                .toList();
    }

    /// The wines are grouped by all their names together, so that a wine from "Bordeaux, Pauillac"
    /// counts only once for Bordeaux.
    private List<Choice> ofTerms(TermKind kind, SearchSql selection, Predicate<String> nameFilter) {
        var tallies = new Tallies(terms.get().of(kind));
        jdbc.sql(
                        "select %s as names, count(*) as wines %s group by 1"
                                .formatted(kind.enteredSql(), selection.sql()))
                .params(selection.parameters())
                .query(RecordMapper.of(NameCount.class))
                .list()
                .forEach(it -> tallies.add(it.names, it.wines));
        return tallies.byKey.values().stream()
                .filter(tally -> tally.names().anyMatch(nameFilter))
                .map(Tally::choice)
                .sorted(MOST_FIRST)
                .toList();
    }

    private record NameCount(List<String> names, int wines) {}

    private static final class Tallies {

        private final TermList list;
        private final Map<String, Tally> byKey = new HashMap<>();
        private final Map<String, List<Tally>> byEnteredName = new HashMap<>();

        Tallies(TermList list) {
            this.list = list;
        }

        void add(List<String> names, int wines) {
            names.stream()
                    .map(String::strip)
                    .filter(name -> !name.isEmpty())
                    .flatMap(name -> byEnteredName.computeIfAbsent(name, this::talliesOf).stream())
                    .distinct()
                    .forEach(tally -> tally.wines += wines);
        }

        private List<Tally> talliesOf(String name) {
            for (var term : list.recognised(name)) {
                var filed = list.filedUnder(term.en()).getFirst();
                if (!filed.equals(term)) {
                    tallyOf(filed).synonyms.add(term);
                }
            }
            return list.filedUnder(name).stream().map(this::tallyOf).toList();
        }

        private Tally tallyOf(Term term) {
            return byKey.computeIfAbsent(TermList.key(term.en()), _ -> new Tally(term));
        }
    }

    private static final class Tally {

        private final Term term;

        /// Those that the counted wines have.
        private final Set<Term> synonyms = new TreeSet<>(Comparator.comparing(Term::en));

        private int wines;

        Tally(Term term) {
            this.term = term;
        }

        Stream<String> names() {
            return Stream.concat(Stream.of(term), synonyms.stream())
                    .flatMap(it -> Stream.concat(it.mainNames(), it.others().stream()));
        }

        /// A choice also names one synonym, as in "Syrah/Shiraz", because customers look for both.
        Choice choice() {
            return synonyms.stream()
                    .findFirst()
                    .map(synonym ->
                            new Choice(
                                    Languages.text(
                                            it -> term.name().in(it) + "/" + synonym.name().in(it)),
                                    wines))
                    .orElseGet(() -> new Choice(term.name(), wines));
        }
    }
}
