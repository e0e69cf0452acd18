package com.winemall.spreadsheets;

import com.winemall.spreadsheets.cells.SerialDates;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;
import java.util.regex.Pattern;
import org.apache.poi.ss.usermodel.DateUtil;
import org.jspecify.annotations.Nullable;

/// Turns the number in a workbook's cell into a text. POI's `DataFormatter` would return what Excel
/// shows, which is `6.81235E+11` for a tracking number and a rounded value for a price.
///
/// | Cell | Text |
/// |---|---|
/// | a number | all its digits, with a decimal point and without grouping: `39000`, `22.99` |
/// | a format with leading zeros, such as `00000` | `01234` |
/// | a percentage | `13.5%` |
/// | a date | `2026-03-01`, or `2026-03-01 09:30:00` if it has a time |
/// | a time without a date | `09:30:00` |
/// | more than the 15 digits that Excel keeps | `9.400100E+21`, so that the wrong digits are not taken for real ones |
final class CellNumbers {

    private static final MathContext EXCEL_DIGITS = new MathContext(15);
    private static final double EXACT_BELOW = 1e15;

    /// The parts of a format that are printed as they are, and its colours and conditions.
    private static final Pattern LITERAL = Pattern.compile("\"[^\"]*\"|[\\\\_*].|\\[[^]]*]");

    /// A format for codes, such as `00000` or `(0##) ####-####`.
    private static final Pattern CODE = Pattern.compile("[0#() -]+");

    private CellNumbers() {}

    /// @param formatIndex the number of the cell's format, by which built-in dates are known
    /// @param countsFrom1904 whether the workbook has the dates of old versions of Excel for Mac
    static String text(
            double value, int formatIndex, @Nullable String format, boolean countsFrom1904) {
        if (isDate(formatIndex, format) && DateUtil.isValidExcelDate(value)) {
            return SerialDates.text(value, countsFrom1904);
        }
        if (!(Math.abs(value) < EXACT_BELOW)) {
            return String.format(Locale.ROOT, "%E", value);
        }
        var number = BigDecimal.valueOf(value).round(EXCEL_DIGITS);
        var placeholders = format == null ? "" : placeholders(format);
        if (placeholders.contains("%")) {
            return plain(number.movePointRight(2)) + "%";
        }
        var digits = plain(number);
        boolean isCode = value > 0 && !digits.contains(".") && CODE.matcher(placeholders).matches();
        return isCode
                ? "0".repeat(Math.max(0, width(placeholders) - digits.length())) + digits
                : digits;
    }

    /// The built-in formats 27 to 36 and 50 to 58 are the dates of East Asian versions of Excel
    /// (ECMA-376, part 1, 18.8.30), which POI does not know.
    private static boolean isDate(int index, @Nullable String format) {
        if (format == null || format.startsWith("reserved-")) {
            return (index >= 27 && index <= 36) || (index >= 50 && index <= 58);
        }
        return DateUtil.isADateFormat(index, format) || placeholders(format).contains("yy");
    }

    /// Returns the section of a format for positive numbers, without its literal parts. In a format
    /// with a condition, such as that of phone numbers, the last section is the usual case.
    private static String placeholders(String format) {
        var sections = LITERAL.matcher(format).replaceAll("").split(";", -1);
        return sections[format.startsWith("[<") ? sections.length - 1 : 0];
    }

    /// Returns how many digits a format shows at least.
    private static int width(String code) {
        return code.replaceAll("^[^0]*|[^0#]", "").length();
    }

    private static String plain(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }
}
