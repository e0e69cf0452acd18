package com.winemall.product.search;

import com.winemall.product.vocabulary.TermFiles;
import com.winemall.product.wine.Wine;
import com.winemall.settings.language.Languages;
import com.winemall.settings.language.Messages;
import com.winemall.starter.search.SearchText;
import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongFunction;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A parsed search query: conditions such as "under 30", "1.5L", "NV" and "95 points", with the
/// words of `messages/wine-search.properties`, and the remaining words.
///
/// @param words the folded words, for [SearchIndexRepository]
record SearchQuery(List<String> words, List<Condition> conditions) {

    sealed interface Condition {}

    /// Both limits are included, and are in minor units.
    record PriceRange(long min, long max) implements Condition {}

    /// @param bottles the pack size, or null for any
    record BottleSize(int ml, @Nullable Integer bottles) implements Condition {}

    record NonVintage() implements Condition {}

    /// At least one critic gave this many points out of 100.
    record ScoreFrom(int points) implements Condition {}

    private static final Messages WORDS = Messages.named("wine-search");

    private static final String AMOUNT = "(" + QueryAmount.PATTERN + ")";

    /// A number that is followed by one of these is not a price.
    private static final String NO_OTHER_UNIT =
            "(?![\\da-z]|[.,]\\d| ?(?:%|years?\\b|yrs?\\b|년|도|병))";

    private static final String PARTICLE = "(?:의|로|인)?";

    /// Words of a request such as "wine for steak", which no wine has to have.
    private static final List<String> FILLERS =
            wordsOf("fillers").flatMap(it -> SearchText.words(it).stream()).toList();

    private static final List<Phrase> PHRASES =
            List.of(
                    new Phrase(
                            "(?:nv|n\\.v\\.?|"
                                    + anyOf("nonVintage")
                                    + ")(?!(?<=[\\p{IsLatin}.])[a-z\\d])",
                            (_, _) -> new NonVintage()),
                    new Phrase(
                            "(?:(?:"
                                    + anyOf("over", "atLeast")
                                    + ") )?([5-9]\\d|100)(?:\\+? ?(?:points?\\b|pts\\b|점(?: ?이상)?"
                                    + PARTICLE
                                    + ")|\\+)(?: (?:"
                                    + anyOf("orMore")
                                    + "))?",
                            (found, _) -> new ScoreFrom(Integer.parseInt(found.group(1)))),
                    new Phrase(
                            "(?:(\\d{1,2}) ?[x×] ?)?(\\d{1,5}(?:[.,]\\d{1,3})?) ?(ml|밀리리터|cl|lit(?:re|er)s?|l|리터)(?![a-z\\d'’])",
                            (found, _) -> bottleSize(found)),
                    new Phrase(
                            "((?:"
                                    + anyOf("between")
                                    + ") )?"
                                    + AMOUNT
                                    + " ?(?:[-–~]|"
                                    + anyOf("and")
                                    + ") ?"
                                    + AMOUNT
                                    + NO_OTHER_UNIT
                                    + "(?: ?(?:사이|까지)"
                                    + PARTICLE
                                    + ")?",
                            SearchQuery::range),
                    after(anyOf("atMost") + "|<=|≤", price -> new PriceRange(0, price)),
                    after(anyOf("under") + "|<", price -> new PriceRange(0, price - 1)),
                    after(
                            anyOf("atLeast") + "|>=|≥",
                            price -> new PriceRange(price, Long.MAX_VALUE)),
                    after(anyOf("over") + "|>", price -> new PriceRange(price + 1, Long.MAX_VALUE)),
                    before(anyOf("orLess"), price -> new PriceRange(0, price)),
                    before("미만", price -> new PriceRange(0, price - 1)),
                    before(anyOf("orMore"), price -> new PriceRange(price, Long.MAX_VALUE)),
                    before("초과", price -> new PriceRange(price + 1, Long.MAX_VALUE)),
                    before("(?<=[원만])대", SearchQuery::band));

    /// @param currencyDigits the decimals of the shop's currency
    static SearchQuery of(String query, int currencyDigits) {
        var remainder =
                Normalizer.normalize(query, Normalizer.Form.NFC)
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("\\s+", " ");
        List<Condition> conditions = new ArrayList<>();
        for (var phrase : PHRASES) {
            remainder =
                    phrase.pattern()
                            .matcher(remainder)
                            .replaceAll(found -> {
                                var condition = phrase.reader().read(found, currencyDigits);
                                if (condition == null) {
                                    return Matcher.quoteReplacement(found.group());
                                }
                                conditions.add(condition);
                                return " ";
                            });
        }
        var words = SearchText.words(remainder);
        var significant = words.stream().filter(word -> !FILLERS.contains(word)).toList();
        return new SearchQuery(
                significant.isEmpty() && conditions.isEmpty() ? words : significant, conditions);
    }

    private static Stream<String> wordsOf(String key) {
        return Languages.all().stream()
                .flatMap(it -> TermFiles.commaSeparated(WORDS.get(it, "phrase." + key)).stream());
    }

    /// Returns the words of all languages as the alternatives of a pattern.
    private static String anyOf(String... keys) {
        return Stream.of(keys)
                .flatMap(SearchQuery::wordsOf)
                .map(Pattern::quote)
                .collect(Collectors.joining("|"));
    }

    /// A limit whose amount comes after one of these words.
    private static Phrase after(String words, LongFunction<Condition> limit) {
        return limit("(?:" + words + ") ?" + AMOUNT + NO_OTHER_UNIT, limit);
    }

    /// A limit whose amount comes before one of these words.
    private static Phrase before(String words, LongFunction<Condition> limit) {
        return limit(AMOUNT + " ?(?:" + words + ")" + PARTICLE, limit);
    }

    private static Phrase limit(String pattern, LongFunction<Condition> limit) {
        return new Phrase(
                pattern,
                (found, digits) -> {
                    var amount = QueryAmount.of(found.group(1));
                    return amount.mayBeYear() ? null : limit.apply(amount.inMinorUnits(digits));
                });
    }

    /// Two bare numbers are a range of prices only after "between" or "from". In "3~5만원", the
    /// multiplier of the second amount also applies to the first.
    private static @Nullable Condition range(MatchResult found, int digits) {
        var low = QueryAmount.of(found.group(2));
        var high = QueryAmount.of(found.group(3));
        if (low.mayBeYear() || (low.isBare() && high.isBare() && found.group(1) == null)) {
            return null;
        }
        if (low.isBare() && low.count().compareTo(high.count()) <= 0) {
            low = new QueryAmount(low.count(), high.multiplier(), false);
        }
        return new PriceRange(low.inMinorUnits(digits), high.inMinorUnits(digits));
    }

    /// 3만원대 means 30,000 to 39,999 won, and 20만원대 means 200,000 to 299,999 won.
    private static Condition band(long from) {
        long width = new BigDecimal(from).stripTrailingZeros().ulp().longValue();
        return new PriceRange(from, from + width - 1);
    }

    private static @Nullable Condition bottleSize(MatchResult found) {
        var number = found.group(2);
        var decimal = new BigDecimal(number.replace(',', '.'));
        int ml =
                (switch (found.group(3)) {
                            case "ml", "밀리리터" -> QueryAmount.number(number);
                            case "cl" -> decimal.movePointRight(1);
                            default -> decimal.movePointRight(3);
                        })
                        .intValue();
        return ml < Wine.BOTTLE_ML_MIN || ml > Wine.BOTTLE_ML_MAX
                ? null
                : new BottleSize(
                        ml, found.group(1) == null ? null : Integer.valueOf(found.group(1)));
    }

    private interface Reader {
        /// @return null if the text that was found is not a condition after all
        @Nullable Condition read(MatchResult found, int currencyDigits);
    }

    /// A phrase does not begin inside a Latin word or a number. It may follow a Korean word
    /// directly, because those are often typed without blanks.
    private record Phrase(Pattern pattern, Reader reader) {

        Phrase(String pattern, Reader reader) {
            this(Pattern.compile("(?<![\\p{IsLatin}\\d]|\\d[.,])(?:" + pattern + ")"), reader);
        }
    }
}
