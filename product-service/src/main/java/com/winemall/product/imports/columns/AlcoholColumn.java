package com.winemall.product.imports.columns;

import com.winemall.product.imports.columns.ColumnReading.ReadingOption;
import com.winemall.product.imports.text.NumberParser;
import com.winemall.spreadsheets.MappedFile;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads the alcohol content, which spreadsheets may have saved as a fraction: `0.135`.
final class AlcoholColumn {

    private static final String FIELD = "abv";
    private static final double USUAL_MIN = 4;
    private static final double USUAL_MAX = 23;

    /// Null if the column has a value that cannot be a fraction.
    private final @Nullable Question unit;

    AlcoholColumn(MappedFile file) {
        var numbers =
                WineList.values(file, FIELD).stream()
                        .distinct()
                        .flatMap(it -> NumberParser.alcohol(it).stream())
                        .toList();
        var options =
                ReadingOption.all(List.of(Unit.values()), it -> numbers.stream().map(it::percent));
        long fractions =
                numbers.stream().map(Unit.FRACTION::percent).filter(AlcoholColumn::isUsual).count();
        this.unit =
                numbers.stream().anyMatch(it -> it.doubleValue() >= 1)
                        ? null
                        : Question.Kind.UNIT.about(
                                FIELD,
                                file.title(FIELD),
                                options,
                                fractions > 1 ? Unit.FRACTION : Unit.PERCENT);
    }

    void read(WrittenRow row) {
        var text = row.take(FIELD);
        var number = NumberParser.alcohol(text);
        if (number.isPresent()) {
            var chosen = unit == null ? Unit.PERCENT : Unit.valueOf(row.ask(unit).orElseThrow());
            var percent = chosen.percent(number.get());
            row.put(FIELD, percent);
            row.warnIf(!isUsual(percent), FIELD);
        } else if (!text.isEmpty()) {
            row.reject(FIELD, "must be a percentage such as 12.5, 12,5% or 13~14");
        }
    }

    private static boolean isUsual(BigDecimal percent) {
        return percent.doubleValue() >= USUAL_MIN && percent.doubleValue() <= USUAL_MAX;
    }

    private enum Unit {
        PERCENT,
        FRACTION;

        BigDecimal percent(BigDecimal number) {
            return number.movePointRight(this == FRACTION ? 2 : 0)
                    .setScale(2, RoundingMode.HALF_UP);
        }
    }
}
