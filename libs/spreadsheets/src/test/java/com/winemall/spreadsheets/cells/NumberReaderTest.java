package com.winemall.spreadsheets.cells;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NumberReaderTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    1234      | 1234    | 1234
                    12.500    | 12.500  | 12500
                    0.500     | 0.500   |
                    .75       | 0.75    |
                    1,234.50  | 1234.50 |
                    −1 234,5  |         | -1234.5
                    +1'234    | 1234    | 1234
                    1234,567  |         | 1234.567
                    ,750      |         | 0.750
                    12 50     |         |
                    12,34,5   |         |
                    1E3       |         |
                    12.       |         |
                    ""        |         |
                    """)
    void a_number_is_read_only_with_a_mark_that_fits(
            String text, @Nullable BigDecimal withPoint, @Nullable BigDecimal withComma) {
        assertThat(NumberReader.read(text, DecimalMark.POINT).orElse(null)).isEqualTo(withPoint);
        assertThat(NumberReader.read(text, DecimalMark.COMMA).orElse(null)).isEqualTo(withComma);
    }

    @ParameterizedTest
    @CsvSource({"1.234, 2, 1234", "1.234, 3, 1.234", "'1.234,5', 2, 1234.5", "0.500, 2,"})
    void the_most_decimals_decide_between_the_marks(
            String text, int decimalsMax, @Nullable BigDecimal number) {
        assertThat(NumberReader.read(text, decimalsMax).orElse(null)).isEqualTo(number);
    }

    @ParameterizedTest
    @CsvSource({"3, 3", "-3.0, -3", "'3,00', 3", "1 200, 1200", "3.000,", "1.5,", "12345678901,"})
    void a_whole_number_has_one_reading(String text, @Nullable Integer number) {
        assertThat(NumberReader.wholeNumber(text).orElse(null)).isEqualTo(number);
    }
}
