package com.winemall.settings.language;

import static com.winemall.contracts.Language.ENGLISH;

import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.util.StringUtils;

/// The languages that a shop can offer: English, and each one that has a file such as
/// `messages/formats_ko.properties` in this library. The merchant chooses among them: see
/// `ShopSettings.offeredLanguages`.
public final class Languages {

    /// The HTTP API's default language.
    public static final Language DEFAULT = Language.KOREAN;

    /// Browsers send far shorter headers. The limit bounds the work for one request.
    private static final int HEADER_LENGTH_MAX = 500;

    private static final List<Language> ALL =
            Stream.concat(Stream.of(ENGLISH), translated()).toList();

    private static final List<Language> FURTHER = ALL.stream().filter(Language::isFurther).toList();

    private static final Map<String, Language> BY_CODE =
            ALL.stream().collect(Collectors.toMap(Language::code, it -> it));

    private static final Map<String, Language> BY_COUNTRY =
            ALL.stream()
                    .flatMap(language ->
                            countriesOf(language).stream().map(it -> Map.entry(it, language)))
                    .collect(
                            Collectors.toMap(
                                    Map.Entry::getKey, Map.Entry::getValue, (first, _) -> first));

    private Languages() {}

    /// English comes first, and the others follow in the order of their codes.
    public static List<Language> all() {
        return ALL;
    }

    /// Returns those for which the HTTP API declares no fields.
    public static List<Language> further() {
        return FURTHER;
    }

    /// Returns the language that has exactly this code.
    public static Optional<Language> find(String code) {
        return Optional.ofNullable(BY_CODE.get(code));
    }

    /// Returns the language for a tag such as `ko-KR`, or English if there is none.
    public static Language closestTo(String tag) {
        return find(tag).or(() -> closest(tag, ALL)).orElse(ENGLISH);
    }

    /// Returns the language that an `Accept-Language` header prefers, or else English.
    public static Language accepted(@Nullable String header) {
        return accepted(header, ALL);
    }

    /// Like [#accepted(String)], for a text that exists only in the offered languages.
    public static Language accepted(@Nullable String header, Collection<Language> offered) {
        return preferred(header, offered).orElse(ENGLISH);
    }

    /// Returns empty if the header accepts none of the offered languages.
    public static Optional<Language> preferred(
            @Nullable String header, Collection<Language> offered) {
        return ranges(header).stream()
                .filter(range -> range.getWeight() > 0)
                .flatMap(range -> closest(range.getRange(), offered).stream())
                .findFirst();
    }

    /// Writes a text in each language.
    public static LocalizedText text(Function<Language, String> writer) {
        return new LocalizedText(ALL.stream().collect(Collectors.toMap(it -> it, writer)));
    }

    /// Returns the ISO 3166-1 codes of the countries that the language's file lists.
    public static List<String> countriesOf(Language language) {
        return List.of(
                StringUtils.tokenizeToStringArray(
                        Messages.FORMATS.get(language, "countries"), ","));
    }

    /// Returns the language whose file lists this country, or else English.
    public static Language ofCountry(String country) {
        return BY_COUNTRY.getOrDefault(country, ENGLISH);
    }

    /// Returns the languages of a shop whose merchant has not chosen any, the main one first.
    public static List<Language> offeredByDefault(String country) {
        var language = ofCountry(country);
        return Boolean.parseBoolean(Messages.FORMATS.get(language, "offeredByDefault"))
                ? List.of(language, ENGLISH)
                : List.of(ENGLISH);
    }

    private static Optional<Language> closest(String tag, Collection<Language> offered) {
        var subtags = tag.toLowerCase(Locale.ROOT) + "-";
        return offered.stream()
                .filter(it -> subtags.startsWith(it.code().toLowerCase(Locale.ROOT) + "-"))
                .max(Comparator.comparingInt(it -> it.code().length()));
    }

    /// A header that cannot be read states no preference, and is no reason to reject a request.
    private static List<Locale.LanguageRange> ranges(@Nullable String header) {
        if (header == null || header.length() > HEADER_LENGTH_MAX) {
            return List.of();
        }
        try {
            return Locale.LanguageRange.parse(header);
        } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
            return List.of();
        }
    }

    private static Stream<Language> translated() {
        var files = new PathMatchingResourcePatternResolver(Languages.class.getClassLoader());
        try {
            return Stream.of(files.getResources("classpath*:messages/formats_*.properties"))
                    .map(file -> Objects.requireNonNull(file.getFilename()))
                    .map(name -> name.substring(name.indexOf('_') + 1, name.indexOf('.')))
                    .distinct()
                    .sorted()
                    .map(suffix -> Language.of(suffix.replace('_', '-')));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
