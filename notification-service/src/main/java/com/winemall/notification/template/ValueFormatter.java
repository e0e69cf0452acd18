package com.winemall.notification.template;

import com.samskivert.mustache.Mustache;
import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.notification.content.Amount;
import com.winemall.notification.content.Days;
import com.winemall.notification.content.Quantity;
import com.winemall.notification.content.TimeOfDay;
import com.winemall.settings.language.Messages;
import com.winemall.settings.language.ShopCurrency;
import com.winemall.settings.wine.WineTitles;
import java.math.BigDecimal;
import java.text.NumberFormat;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Stream;

/// Formats money, times and numbers in one language. `messages/email-values.properties` has the
/// patterns of times, and a sentence for each constant of an enum.
final class ValueFormatter implements Mustache.Formatter {

    private static final Messages TEXTS = Messages.named("email-values");

    private final Language language;
    private final Locale locale;
    private final ShopCurrency currency;
    private final DateTimeFormatter dateTime;
    private final DateTimeFormatter timeOfDay;

    ValueFormatter(Language language, ZoneId zone, ShopCurrency currency) {
        this.language = language;
        this.locale = language.locale();
        this.currency = currency;
        this.dateTime = TEXTS.datePattern(language, "Instant").withZone(zone);
        this.timeOfDay = TEXTS.datePattern(language, "TimeOfDay").withZone(zone);
    }

    @Override
    public CharSequence format(Object value) {
        return switch (value) {
            case Amount amount -> currency.format(amount.units(), locale);
            case Instant instant -> dateTime.format(instant);
            case TimeOfDay time -> timeOfDay.format(time.at());
            case Quantity quantity -> words(quantity);
            case Duration duration -> words(duration);
            case Days days -> TEXTS.get(language, "Duration.days", days.count());
            case Integer number -> String.format(locale, "%,d", number);
            case BigDecimal number -> NumberFormat.getInstance(locale).format(number);
            case LocalizedText text -> WineTitles.withLocalSize(text.in(language), language);
            case Enum<?> constant -> sentence(constant);
            default -> value.toString();
        };
    }

    private String words(Quantity quantity) {
        int count = quantity.units().count();
        var packSize = quantity.packSize();
        if (packSize == null) {
            return TEXTS.get(language, "Quantity.bottles", count);
        }
        return packSize == 0
                ? TEXTS.get(language, "Quantity.items", count)
                : TEXTS.get(language, "Quantity.cases", count, packSize);
    }

    /// Formats a duration in its largest fitting unit, rounded down. Thirty seconds are added
    /// first, so that the time the message was in flight does not turn 10 minutes into 9.
    private String words(Duration duration) {
        var rounded = duration.plusSeconds(30);
        if (rounded.toDays() >= 3) {
            return TEXTS.get(language, "Duration.days", rounded.toDays());
        }
        if (rounded.toHours() >= 2) {
            return TEXTS.get(language, "Duration.hours", rounded.toHours());
        }
        return rounded.toMinutes() >= 2
                ? TEXTS.get(language, "Duration.minutes", rounded.toMinutes())
                : TEXTS.get(language, "Duration.minute");
    }

    /// @throws IllegalStateException if a constant of one of the enums has no sentence
    void requireSentences(Stream<Class<? extends Enum<?>>> types) {
        types.flatMap(type -> Arrays.stream(type.getEnumConstants())).forEach(this::sentence);
    }

    private String sentence(Enum<?> constant) {
        var key = constant.getDeclaringClass().getSimpleName() + "." + constant.name();
        if (!TEXTS.has(key)) {
            throw new IllegalStateException("no sentence for " + key);
        }
        return TEXTS.get(language, key);
    }
}
