package com.winemall.spreadsheets.cells;

import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.regex.Pattern;
import org.apache.poi.ss.usermodel.DateUtil;

/// Reads the numbers that a spreadsheet exports for dates and times whose cells have lost their
/// format: `46391.59375` is 4 January 2027, 14:15.
public final class SerialDates {

    private static final Pattern DAY = Pattern.compile("\\d{5}(?:[.,]\\d{1,20})?");
    private static final Pattern TIME = Pattern.compile("0[.,](?=\\d*[1-9])\\d{1,20}");

    /// The years 1990 to 2049. Any other number is more likely an amount.
    private static final int FIRST_DAY = 32_874;

    private static final int LAST_DAY = 54_788;

    private SerialDates() {}

    /// Returns such a number as the date or time that a formatted cell would give, and any other
    /// text as it is.
    public static String expanded(String cell) {
        boolean isTime = TIME.matcher(cell).matches();
        if (!isTime && !DAY.matcher(cell).matches()) {
            return cell;
        }
        double serial = Double.parseDouble(cell.replace(',', '.'));
        return isTime || (serial >= FIRST_DAY && serial <= LAST_DAY) ? text(serial, false) : cell;
    }

    /// Returns `2026-03-01`, `2026-03-01 09:30:00` or `09:30:00`.
    ///
    /// @param countsFrom1904 whether the workbook has the dates of old versions of Excel for Mac
    public static String text(double serial, boolean countsFrom1904) {
        var moment = DateUtil.getLocalDateTime(serial, countsFrom1904, true);
        var time = DateTimeFormatter.ISO_LOCAL_TIME.format(moment);
        if (serial < 1) {
            return time;
        }
        var day = moment.toLocalDate().toString();
        return moment.toLocalTime().equals(LocalTime.MIDNIGHT) ? day : day + " " + time;
    }
}
