package com.winemall.settings.language;

import static java.time.temporal.ChronoField.DAY_OF_MONTH;

import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.settings.wine.WineTitles;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.support.ResourceBundleMessageSource;

/// The texts of `messages/NAME.properties`, which is English, and of its translations such as
/// `messages/NAME_ko.properties`. Each text is a [java.text.MessageFormat]. Missing translations
/// fall back to English.
public final class Messages {

    static final Messages FORMATS = named("formats");

    private static final Pattern DAY_BEFORE_MONTH = Pattern.compile("\\bd(?= MMM)");

    private final ResourceBundleMessageSource source = new ResourceBundleMessageSource();

    private Messages(String name) {
        source.setBasename("messages/" + name);
        source.setBundleClassLoader(Messages.class.getClassLoader());
        source.setDefaultEncoding("UTF-8");
        source.setFallbackToSystemLocale(false);
        // Otherwise an apostrophe would be written differently in texts with and without arguments.
        source.setAlwaysUseMessageFormat(true);
    }

    /// @param name the bundle name, which must be unique across modules because the services can
    ///   share one class path
    public static Messages named(String name) {
        return new Messages(name);
    }

    /// @param arguments the message arguments; a [LocalizedText] among them is inserted in the same
    ///   language
    /// @throws org.springframework.context.NoSuchMessageException if the English file lacks the key
    public String get(Language language, String key, Object... arguments) {
        var values =
                Stream.of(arguments)
                        .map(it ->
                                it instanceof LocalizedText text
                                        ? WineTitles.withLocalSize(text.in(language), language)
                                        : it)
                        .toArray();
        return source.getMessage(key, values, language.locale());
    }

    public LocalizedText inAllLanguages(String key, Object... arguments) {
        return Languages.text(language -> get(language, key, arguments));
    }

    /// Joins the text in the shop's languages, for a reader whose language the service does not
    /// know.
    public String forUnknownReader(List<Language> offered, String key) {
        return offered.stream()
                .map(language -> get(language, key))
                .distinct()
                .collect(Collectors.joining(" / "));
    }

    public boolean has(String key) {
        return find(Locale.ENGLISH, key) != null;
    }

    /// Returns the formatter for a text that is a pattern of [DateTimeFormatter].
    public DateTimeFormatter datePattern(Language language, String key) {
        var parts = DAY_BEFORE_MONTH.split(get(language, key), 2);
        var format = new DateTimeFormatterBuilder().appendPattern(parts[0]);
        if (parts.length == 2) {
            // No pattern can express "1er février". A day without a text is printed as a number.
            format.appendText(DAY_OF_MONTH, Map.of(1L, FORMATS.get(language, "firstOfMonth")))
                    .appendPattern(parts[1]);
        }
        return format.toFormatter(language.locale());
    }

    @Nullable String find(Locale locale, String key) {
        return source.getMessage(key, null, null, locale);
    }
}
