package com.winemall.settings.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.core.io.ClassPathResource;

/// Parses the postal codes of one country, both those of customers and those of a [DeliveryZone].
/// The formats are in `postal-codes.txt`, which names their source.
public final class PostalCodeFormat {

    private static final Pattern DIGIT = Pattern.compile("\\p{Nd}");
    private static final Pattern DASH = Pattern.compile("[\\p{Pd}−]");
    private static final Pattern SPACES = Pattern.compile("\\s+");
    private static final Pattern SEPARATORS = Pattern.compile("[^A-Z0-9]");
    private static final Pattern RANGE_SIGN = Pattern.compile("\\.{2,}|~| - ");
    private static final Pattern BEFORE_FIRST_DIGIT = Pattern.compile("^\\D+(?=\\d)");

    /// The countries whose codes consist of an area, a district, a sector and a unit, as Royal Mail
    /// defines them: `PH`, `16`, `5` and `AA` in `PH16 5AA`. A district may end with a letter.
    private static final Set<String> BRITISH = Set.of("GB", "GG", "IM", "JE");

    private static final Pattern BRITISH_PARTS =
            Pattern.compile("([A-Z]{1,2})(?:(\\d{1,2})([A-Z]?)(?: ?(\\d[A-Z]{0,2}))?)?");

    private static final Map<String, PostalCodeFormat> BY_COUNTRY = read();
    private static final PostalCodeFormat NONE = new PostalCodeFormat("", false, "", "(?!)");

    private final String country;
    private final boolean isRequired;
    private final String example;
    private final Pattern pattern;
    private final boolean beginsWithDigit;

    /// What people write before a code, as in `KR-63000`, `D-25980` or `GB PO30 1AA`.
    private final Pattern prefix;

    private PostalCodeFormat(String country, boolean isRequired, String example, String pattern) {
        this.country = country;
        this.isRequired = isRequired;
        this.example = example;
        this.pattern = Pattern.compile(pattern);
        this.beginsWithDigit = !isBritish() && example.matches("(" + country + "-?)?\\d.*");
        this.prefix =
                beginsWithDigit
                        ? BEFORE_FIRST_DIGIT
                        : Pattern.compile("^" + country + "(?: ?- ?| (?=[A-Z]))");
    }

    /// @param country the two-letter country code (ISO 3166-1). The format of a country without
    ///   postal codes accepts none.
    public static PostalCodeFormat of(String country) {
        return BY_COUNTRY.getOrDefault(country, NONE);
    }

    public static boolean existsIn(String country) {
        return BY_COUNTRY.containsKey(country);
    }

    /// Whether every address has a code. Many Irish customers do not know their Eircode.
    boolean isRequired() {
        return isRequired;
    }

    public String example() {
        return example;
    }

    /// Returns the code as its country writes it, such as `SW1A 1AA` for `sw1a1aa`, or empty if it
    /// does not match the country's format. The code need not be in use.
    public Optional<String> normalize(String input) {
        var text = clean(input);
        return Stream.concat(spellings(plain(text)), withCountry(plain(withoutPrefix(text))))
                .filter(pattern.asMatchPredicate())
                .findFirst();
    }

    /// Parses a prefix such as `63`, or a range such as `97..98`, `97~98` or `97-98`.
    ///
    /// @return empty if no code of the country can begin so, if the ends of a range differ in their
    ///   length or descend, or if a hyphen can mean either a range or a part of a code, as in the
    ///   Japanese `900-907`
    public Optional<PostalCodeRange> range(String input) {
        var text = clean(input);
        var ends = RANGE_SIGN.split(text, -1);
        if (ends.length > 1) {
            return between(ends);
        }
        var readings =
                Stream.of(between(text, text), between(text.split("-", -1)))
                        .flatMap(Optional::stream)
                        .toList();
        return readings.size() == 1 ? Optional.of(readings.getFirst()) : Optional.empty();
    }

    /// Returns which part of a code the ends of a range name.
    public Level levelOf(PostalCodeRange range) {
        if (!isBritish()) {
            return Level.PREFIX;
        }
        return switch (key(range.first()).length()) {
            case 2 -> Level.AREA;
            case 4, 5 -> Level.DISTRICT;
            case 6 -> Level.SECTOR;
            default -> Level.PREFIX;
        };
    }

    /// Returns the form in which codes and their prefixes are compared as texts. The parts of a
    /// British code get fixed widths, so that `PH1` is not a prefix of `PH16`, and `PO3` sorts
    /// before `PO30`. Any text has a key, because stored codes are not validated again.
    String key(String code) {
        // Most stored codes are their own key, and a list of orders looks up each one's zone.
        if (!isBritish() && code.chars().allMatch(it -> it >= '0' && it <= '9')) {
            return code;
        }
        var text = withoutPrefix(clean(code));
        if (!isBritish()) {
            return plain(text);
        }
        return britishKey(text).or(() -> britishKey(plain(text))).orElse(plain(text));
    }

    private static Optional<String> britishKey(String text) {
        var parts = BRITISH_PARTS.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        var key = "%-2s".formatted(parts.group(1));
        if (parts.group(2) != null) {
            key += "0".repeat(2 - parts.group(2).length()) + parts.group(2) + parts.group(3);
        }
        return Optional.of(parts.group(4) == null ? key : "%-5s%s".formatted(key, parts.group(4)));
    }

    private Optional<PostalCodeRange> between(String... input) {
        var ends = Stream.of(input).map(this::beginning).flatMap(Optional::stream).toList();
        if (input.length != 2 || ends.size() != 2) {
            return Optional.empty();
        }
        var first = key(ends.getFirst());
        var last = key(ends.getLast());
        return first.length() == last.length() && first.compareTo(last) <= 0
                ? Optional.of(new PostalCodeRange(ends.getFirst(), ends.getLast()))
                : Optional.empty();
    }

    /// A space or a hyphen has to stand where the country writes it, so that two prefixes without a
    /// comma are not taken for one.
    private Optional<String> beginning(String input) {
        var text = withoutPrefix(input.strip().replaceFirst("\\*$", ""));
        if (text.isEmpty()
                || (beginsWithDigit && !Character.isDigit(text.charAt(0)))
                || withCountry(text).noneMatch(this::beginsACode)) {
            return Optional.empty();
        }
        return Optional.of(isBritish() ? text : plain(text));
    }

    @SuppressWarnings("JdkObsolete") // Only hitEnd() recognises a prefix of a match.
    private boolean beginsACode(String text) {
        var matcher = pattern.matcher(text);
        return matcher.matches() || matcher.hitEnd();
    }

    /// Some countries' letters belong to their codes, as in `LV-1073`, but are often left out.
    private Stream<String> withCountry(String text) {
        return Stream.concat(
                spellings(text), beginsWithDigit ? spellings(country + text) : Stream.empty());
    }

    /// Returns the text itself, and the text with a hyphen or a space at each place. Those that are
    /// written like the example come first.
    private Stream<String> spellings(String text) {
        var separated =
                IntStream.range(1, text.length())
                        .boxed()
                        .flatMap(at ->
                                Stream.of("-", " ")
                                        .map(it ->
                                                text.substring(0, at) + it + text.substring(at)));
        return example.equals(plain(example))
                ? Stream.concat(Stream.of(text), separated)
                : Stream.concat(separated, Stream.of(text));
    }

    private boolean isBritish() {
        return BRITISH.contains(country);
    }

    private String withoutPrefix(String text) {
        return prefix.matcher(text).replaceFirst("");
    }

    /// Returns the text in capitals, with Latin digits, plain hyphens and single spaces.
    private static String clean(String input) {
        var text = Normalizer.normalize(input, Normalizer.Form.NFKC).toUpperCase(Locale.ROOT);
        text =
                DIGIT.matcher(text)
                        .replaceAll(it ->
                                String.valueOf(Character.digit(it.group().codePointAt(0), 10)));
        text = DASH.matcher(text).replaceAll("-");
        return SPACES.matcher(text).replaceAll(" ").strip();
    }

    private static String plain(String text) {
        return SEPARATORS.matcher(text).replaceAll("");
    }

    private static Map<String, PostalCodeFormat> read() {
        try {
            return new ClassPathResource("/postal-codes.txt", PostalCodeFormat.class)
                    .getContentAsString(UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(" {2,}", 4))
                    .map(cells ->
                            new PostalCodeFormat(
                                    cells[0], cells[1].equals("required"), cells[2], cells[3]))
                    .collect(Collectors.toMap(it -> it.country, it -> it));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// What an end of a range stands for.
    public enum Level {
        /// All codes that begin with these characters.
        PREFIX,
        /// A British postcode area, such as `PH`.
        AREA,
        /// A British postcode district, such as `PH1`, which does not contain `PH16`.
        DISTRICT,
        /// A British postcode sector, such as `PH1 5`.
        SECTOR
    }
}
