package com.winemall.product.imports.text;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A name, a variant or a size as other shops write it, such as `Clos du Merle 2021, 6x1.5L`. It
/// gives each value in the text, so that the caller notices if there are several.
///
/// @param name the name without years, sizes and cases at its end, and without a year at its start,
///   because the wine's title adds them again
/// @param vintage the only year in the text, or `NV`; otherwise empty
/// @param size the sizes and cases as they are written; empty if the text has none
/// @param packs the case sizes, in bottles
/// @param remainder the text without all that was understood
public record WrittenName(
        String name,
        String vintage,
        String size,
        List<Integer> millilitres,
        List<Integer> packs,
        String remainder) {

    private static final Map<String, List<String>> WORDS = WordLists.read("bottles");
    private static final String NUMBER =
            "(?<number>\\d{1,4}[.,]0{1,2}|\\d{1,3}[.,]\\d{1,4}|\\d{1,5}|(?<!\\S)\\.\\d{1,3})";
    private static final String UNIT = "(?<unit>" + SizeUnit.anyName() + ")";
    private static final String PACK = "(?<pack>[1-9]\\d?)";
    private static final String TIMES = " ?[x×*/] ?";

    /// Neither `2019 L de Lune` nor `1/2 l` gives its size in digits.
    private static final String MEASURE =
            "(?!(?:19|20)\\d\\d ?(?:c?l|ml\\.? ?\\d))(?!(?<=1/)[24] ?l)"
                    + NUMBER
                    + "[ -]?"
                    + UNIT
                    + "\\.?";

    /// The ways to write a size or a case. A part of the text counts for the first that matches.
    private static final List<Pattern> FORMS =
            Stream.of(
                            PACK + TIMES + MEASURE,
                            MEASURE + TIMES + PACK + "(?![.,]\\d| ?%)(?:병|pk)?",
                            "(?:(?-i:x) )?" + MEASURE,
                            "(?!l ?\\d+(?![.,\\d]))" + UNIT + "\\.? ?(?!(?:19|20)\\d\\d)" + NUMBER,
                            PACK
                                    + TIMES
                                    + "(?<number>187|375|750|1500|3000|37[.,]5|75|150|0[.,]75|1[.,]5)",
                            anyOf("CASE")
                                    + " ?(?:of|de|da|di|mit|van|à|x)? ?"
                                    + PACK
                                    + "(?: ?"
                                    + anyOf("BOTTLE")
                                    + ")?",
                            "(?<!/)"
                                    + PACK
                                    + "(?:er)?[ -]?(?:"
                                    + anyOf("BOTTLE")
                                    + "(?: "
                                    + anyOf("CASE")
                                    + ")?|"
                                    + anyOf("CASE")
                                    + "|[x×])",
                            "[x×] ?" + PACK)
                    .map(WrittenName::wholeWords)
                    .toList();

    /// The names of bottles with their millilitres, in the order of `bottles.txt`.
    private static final List<Map.Entry<Pattern, Integer>> NAMED =
            WORDS.keySet().stream()
                    .filter(key -> Character.isDigit(key.charAt(0)))
                    .map(key -> Map.entry(wholeWords(anyOf(key)), Integer.valueOf(key)))
                    .toList();

    /// The patterns are slow, so a text that has none of their words skips them.
    private static final Predicate<String> MAY_NAME_BOTTLE =
            hasAnyOf(WORDS.keySet().stream().filter(key -> Character.isDigit(key.charAt(0))));

    private static final Predicate<String> MAY_NAME_CASE =
            hasAnyOf(Stream.of("CASE", "SOME_CASE", "CASE_ENDING"))
                    .or(Pattern.compile("\\d[xX+]\\d").asPredicate());

    /// Each of the [#FORMS] has a number of one or two digits, or a digit next to a unit.
    private static final Predicate<String> MAY_HAVE_FORM =
            Pattern.compile(
                            "(?iu)(?<!\\d)\\d\\d?(?!\\d)|\\d[ -]?(?:%1$s)|(?:%1$s)\\.? ?\\.?\\d"
                                    .formatted(SizeUnit.anyName()))
                    .asPredicate();

    /// Earlier years are nearly always part of a brand, such as 1865.
    private static final Pattern VINTAGE =
            wholeWords(
                    "(?<!\\d[/.-])(?:(?<year>19[4-9]\\d|20[0-3]\\d)(?:er|년산?)?|N\\.?V\\.?|non[ -]vintage)(?![/-]\\d)");

    private static final Pattern BOTTLE = wholeWords(anyOf("BOTTLE"));
    private static final Pattern SOME_SIZE =
            wholeWords(
                    anyOf("SOME_SIZE")
                            + "(?![ -](?:sec|doux|dry)| ?%)|\\d[\\d.,]{0,5} ?(?:oz|dl|gal)");
    private static final Pattern SOME_CASE =
            wholeWords(
                    "(?<!gift |wooden |in )(?:"
                            + anyOf("CASE")
                            + "|"
                            + anyOf("SOME_CASE")
                            + ")|\\p{L}{1,20}"
                            + anyOf("CASE_ENDING")
                            + "|\\d{1,2}x\\d{1,4}|\\d{1,2}\\+\\d");
    private static final Pattern SOME_YEAR =
            wholeWords(
                    "(?:18|19|20)\\d\\d|['’‘]\\d\\d|(?<= )\\p{L}{0,7}[012]\\d(?![.,]\\d| ?%|[ -](?:y|a[nñ]|jahr))");
    private static final String GAP = " ,()[]–-/|";

    public static WrittenName of(String text) {
        var remainder = new StringBuilder(text);
        List<Integer> sizes = new ArrayList<>();
        List<Integer> packs = new ArrayList<>();
        List<String> written = new ArrayList<>();
        for (var form : MAY_HAVE_FORM.test(text) ? FORMS : List.<Pattern>of()) {
            for (var found : cut(form, remainder)) {
                written.add(found.group());
                group(found, "pack").map(Integer::valueOf).ifPresent(packs::add);
                millilitres(found).ifPresent(sizes::add);
            }
        }
        boolean isMeasured = !sizes.isEmpty();
        for (var named :
                MAY_NAME_BOTTLE.test(text) ? NAMED : List.<Map.Entry<Pattern, Integer>>of()) {
            for (var found : cut(named.getKey(), remainder)) {
                written.add(found.group());
                if (!isMeasured) {
                    sizes.add(named.getValue());
                }
            }
        }
        var years =
                VINTAGE.matcher(remainder)
                        .results()
                        .map(it -> group(it, "year").orElse(NumberParser.NON_VINTAGE))
                        .distinct()
                        .toList();
        var first = years.size() == 1 ? cut(VINTAGE, remainder).getFirst() : null;
        return new WrittenName(
                shortened(
                        text,
                        remainder.toString(),
                        first != null && first.start() == 0 ? first.end() : 0),
                first == null ? "" : years.getFirst(),
                String.join(" ", written),
                sizes.stream().distinct().toList(),
                packs.stream().distinct().toList(),
                remainder.toString());
    }

    /// Returns a word such as `Jeroboam`, which means different sizes in different places.
    public Optional<String> unclearSize() {
        return first(SOME_SIZE);
    }

    /// Returns a word such as `Case` that has no number beside it.
    public Optional<String> unclearCase() {
        return MAY_NAME_CASE.test(remainder) ? first(SOME_CASE) : Optional.empty();
    }

    /// Returns digits that may or may not be the vintage, such as `1928` or `'19`.
    public Optional<String> unclearYear() {
        return first(SOME_YEAR);
    }

    /// Whether the text has nothing but a year, a size, a case and the word for a bottle.
    public boolean isUnderstood() {
        return BOTTLE.matcher(remainder)
                .replaceAll("")
                .chars()
                .noneMatch(Character::isLetterOrDigit);
    }

    private Optional<String> first(Pattern pattern) {
        return pattern.matcher(remainder).results().map(MatchResult::group).findFirst();
    }

    private static Optional<Integer> millilitres(MatchResult found) {
        return group(found, "number")
                .flatMap(number ->
                        group(found, "unit")
                                .flatMap(SizeUnit::named)
                                .or(() -> SizeUnit.inferredFrom(List.of(number)))
                                .map(unit -> unit.millilitres(number)));
    }

    /// Returns the matches, and overwrites them with blanks, so that all positions stay the same.
    private static List<MatchResult> cut(Pattern pattern, StringBuilder text) {
        List<MatchResult> found = new ArrayList<>();
        for (var matcher = pattern.matcher(text.toString()); matcher.find(); ) {
            found.add(matcher.toMatchResult());
        }
        found.forEach(it -> text.replace(it.start(), it.end(), " ".repeat(it.end() - it.start())));
        return found;
    }

    /// @param from the end of the year with which the text begins, or 0
    private static String shortened(String text, String remainder, int from) {
        int end = text.length();
        for (int at = end - 1; at >= 0 && GAP.indexOf(remainder.charAt(at)) >= 0; at--) {
            boolean isGapBeforeCut =
                    end == at + 1 && end < text.length() && ")]".indexOf(text.charAt(at)) < 0;
            if (remainder.charAt(at) != text.charAt(at) || isGapBeforeCut) {
                end = at;
            }
        }
        int start = from;
        while (start > 0 && start < end && " ,–-".indexOf(text.charAt(start)) >= 0) {
            start++;
        }
        var name = start < end ? text.substring(start, end) : text;
        return name.lastIndexOf('(') > name.lastIndexOf(')') ? text : name;
    }

    private static Optional<String> group(MatchResult found, String name) {
        return found.namedGroups().containsKey(name)
                ? Optional.ofNullable(found.group(name))
                : Optional.empty();
    }

    private static Predicate<String> hasAnyOf(Stream<String> keys) {
        var words =
                keys.flatMap(key -> WORDS.getOrDefault(key, List.of()).stream())
                        .map(WrittenName::caseless)
                        .toList();
        return text -> words.stream().anyMatch(caseless(text)::contains);
    }

    /// Folds each letter as a case-insensitive pattern does.
    private static String caseless(String text) {
        var letters = text.toCharArray();
        for (int i = 0; i < letters.length; i++) {
            letters[i] = Character.toLowerCase(Character.toUpperCase(letters[i]));
        }
        return new String(letters);
    }

    static Pattern anyWord(List<String> words) {
        return wholeWords(anyOf(words));
    }

    private static String anyOf(String key) {
        return anyOf(WORDS.getOrDefault(key, List.of()));
    }

    private static String anyOf(List<String> words) {
        return words.stream()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(Pattern::quote)
                .collect(Collectors.joining("|", "(?:", ")"));
    }

    private static Pattern wholeWords(String pattern) {
        return Pattern.compile(
                "(?iu)(?<![a-zà-öø-ž\\d])(?:" + pattern + ")(?![a-zà-öø-ž가-힣\\d]|['’]\\p{L})");
    }
}
