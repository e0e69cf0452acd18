package com.winemall.product.imports.text;

import com.winemall.product.vocabulary.TermList;
import com.winemall.starter.search.SearchText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.springframework.web.util.HtmlUtils;

/// Reads countries, grapes and other words as people write them in a list of wines. A list repeats
/// the same words thousands of times, so an instance caches its results.
public final class WordParser {

    private static final List<String> LANGUAGES =
            List.of(
                    "cs", "da", "de", "es", "et", "fi", "fr", "hu", "is", "it", "ja", "nb", "nl",
                    "pl", "pt", "ro", "ru", "sv", "zh");

    /// The English name of each country, by its folded names in other languages.
    private static final Map<String, String> COUNTRIES = countries();

    /// What lists write into a cell that they have no value for. Cafe24 has its internal code in
    /// place of a manufacturer or a brand.
    private static final Pattern PLACEHOLDER =
            Pattern.compile(
                    "(?iu)[-–?]+|n/?a|#n/a|nan|null|none|unknown|others?|muut|øvrige|ukjent|없음|미상|정보 ?없음|가격 ?문의|상세 ?(페이지|설명)? ?참조|\\[]");

    private static final Pattern CAFE24_CODE = Pattern.compile("[MB]0000[0-9A-Z]{3}");

    private static final Pattern SHARE = Pattern.compile("\\(? ?\\d{1,3}(?:[.,]\\d+)? ?% ?\\)?");
    private static final Pattern SEPARATOR = Pattern.compile("[;,|+\\n]");
    private static final Pattern GRAPE_SEPARATOR = Pattern.compile("[/&]| and | und | et | og ");
    private static final Pattern QUOTED = Pattern.compile("^[\\s\\['\"]+|[\\s\\]'\".]+$");
    private static final Pattern PARAGRAPH = Pattern.compile("(?i)<br ?/?>|</(?:p|div|li|h\\d)>");
    private static final Pattern TAG = Pattern.compile("(?i)</?[a-z][^<>]*>");

    private final Map<String, Optional<String>> countriesRead = new HashMap<>();
    private final Map<String, List<String>> grapesRead = new HashMap<>();

    public static boolean isPlaceholder(String text) {
        return PLACEHOLDER.matcher(text).matches();
    }

    public static boolean isInternalCode(String text) {
        return CAFE24_CODE.matcher(text).matches();
    }

    /// Returns the country as it is written if the shop's terms know it, and otherwise its English
    /// name. The text may have other parts, as in `프랑스 > 보르도`, but only one country.
    public Optional<String> country(String text) {
        return countriesRead.computeIfAbsent(
                text,
                _ ->
                        wholeCountry(text)
                                .or(() -> countryAmong(text))
                                .or(() ->
                                        Places.countryIn(text).filter(_ -> Places.isPlace(text))));
    }

    /// Parts of up to three capitals do not count, because `CA` and `DO` are not meant as
    /// countries.
    public static Optional<String> countryAmong(String parts) {
        var found =
                Arrays.stream(parts.split("[>:/,;()|·]| - "))
                        .map(String::strip)
                        .filter(part -> part.equals("USA") || !part.matches("[A-Za-z]{0,3}"))
                        .flatMap(part -> wholeCountry(part).stream())
                        .toList();
        return found.stream().map(TermList.COUNTRIES::find).distinct().count() == 1
                ? Optional.of(found.getFirst())
                : Optional.empty();
    }

    public static Optional<String> wholeCountry(String name) {
        return TermList.COUNTRIES.find(name) != null
                ? Optional.of(name)
                : Optional.ofNullable(COUNTRIES.get(SearchText.joined(name)));
    }

    /// Whether the names, which may be in different languages, are those of one country.
    public static boolean isSameCountry(String one, String other) {
        return wholeCountry(one)
                .map(TermList.COUNTRIES::find)
                .equals(wholeCountry(other).map(TermList.COUNTRIES::find));
    }

    /// Reads `Cabernet Sauvignon, Merlot 40%` or `['Merlot', 'Malbec']`. Of two names for one
    /// grape, as in `Syrah/Shiraz`, the first is kept.
    public List<String> grapes(String text) {
        return grapesRead.computeIfAbsent(text, WordParser::readGrapes);
    }

    /// Returns the percentages in a list of grapes. That of a single grape says nothing new.
    public static List<String> shares(String grapes) {
        return SHARE.matcher(grapes)
                .results()
                .map(it -> it.group().replaceAll("[() ]", ""))
                .filter(it -> !it.equals("100%"))
                .toList();
    }

    private static List<String> readGrapes(String text) {
        List<String> grapes = new ArrayList<>();
        for (var name :
                list(
                        GRAPE_SEPARATOR
                                .matcher(SHARE.matcher(text).replaceAll(";"))
                                .replaceAll(";"))) {
            var term = TermList.GRAPES.find(name);
            if (term == null
                    || grapes.stream()
                            .noneMatch(
                                    it -> TermList.GRAPES.relatedNames(it).contains(term.en()))) {
                grapes.add(name);
            }
        }
        return grapes;
    }

    public static List<String> list(String text) {
        return SEPARATOR
                .splitAsStream(text)
                .map(part -> QUOTED.matcher(part).replaceAll(""))
                .filter(part -> !part.isEmpty() && !isPlaceholder(part))
                .distinct()
                .toList();
    }

    /// Converts the HTML in which other shops keep a description to plain text.
    public static String withoutMarkup(String text) {
        if (!TAG.matcher(text).find()) {
            return text;
        }
        var lines = TAG.matcher(PARAGRAPH.matcher(text).replaceAll("\n")).replaceAll("");
        return HtmlUtils.htmlUnescape(lines)
                .replace('\u00A0', ' ')
                .lines()
                .map(line -> line.replaceAll("\\p{Cc}", " ").strip())
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("\n"));
    }

    private static Map<String, String> countries() {
        Map<String, String> countries = new HashMap<>();
        WordLists.read("countries")
                .forEach((english, names) ->
                        names.forEach(name -> countries.put(SearchText.joined(name), english)));
        for (var code : Locale.getISOCountries()) {
            var english = TermList.COUNTRIES.of(code).en();
            for (var language : LANGUAGES) {
                countries.putIfAbsent(
                        SearchText.joined(
                                Locale.of("", code).getDisplayCountry(Locale.of(language))),
                        english);
            }
        }
        return countries;
    }
}
