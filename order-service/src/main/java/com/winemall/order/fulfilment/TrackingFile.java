package com.winemall.order.fulfilment;

import com.winemall.spreadsheets.Sheets;
import com.winemall.starter.web.ProblemException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/// Finds order, tracking number and carrier in a carrier's file or in our packing list, by the
/// names of their columns. Each row is a parcel.
final class TrackingFile {

    static final int ROWS_MAX = 2_000;

    /// The titles of the order column, in order of preference. Carriers have order numbers of their
    /// own, so the titles for the shop's number come first.
    private static final List<String> ORDER =
            List.of(
                    "고객주문번호",
                    "쇼핑몰주문번호",
                    "주문번호",
                    "ordernumber",
                    "orderno",
                    "orderid",
                    "order",
                    "reference",
                    "id");

    private static final List<String> TRACKING =
            List.of("운송장번호", "송장번호", "등기번호", "운송장", "trackingnumber", "trackingno", "tracking");

    private static final List<String> CARRIER = List.of("택배사", "택배사명", "carrier");

    /// A valid tracking number. It does not match `6.81235E+11`, which is what Excel turns a long
    /// number into.
    private static final Pattern NUMBER = Pattern.compile("[\\p{Alnum} -]{1,100}");

    private TrackingFile() {}

    /// @param carrier used for rows that name no carrier; may be empty
    /// @throws ProblemException `INVALID_REQUEST` if the columns are missing, or there are too many
    ///   rows
    static List<Row> read(byte[] file, String carrier) {
        var rows = Sheets.read(file);
        // The header is not always the first row, because a title may stand above it.
        var header =
                rows.stream()
                        .filter(row ->
                                !columns(row, ORDER).isEmpty() && !columns(row, TRACKING).isEmpty())
                        .findFirst()
                        .orElseThrow(() ->
                                ProblemException.invalid(
                                        "body",
                                        "must have the columns order (주문번호) and tracking number (운송장번호)"));
        var orders = columns(header, ORDER);
        var numbers = columns(header, TRACKING);
        var carriers = columns(header, CARRIER);
        var parcels =
                rows.stream()
                        .filter(row -> row.number() > header.number())
                        .map(row ->
                                new Row(
                                        row.number(),
                                        first(row, orders, ""),
                                        joined(first(row, numbers, "")),
                                        first(row, carriers, carrier)))
                        // Rows with neither an order nor a number, such as a row of totals, are
                        // skipped.
                        .filter(row -> !row.order().isEmpty() || !row.trackingNumber().isEmpty())
                        .toList();
        if (parcels.size() > ROWS_MAX) {
            throw ProblemException.invalid("body", "must have at most " + ROWS_MAX + " rows");
        }
        return parcels;
    }

    private static List<Integer> columns(Sheets.Row header, List<String> names) {
        var titles =
                header.cells().stream()
                        .map(it -> it.replaceAll("[^\\p{L}]", "").toLowerCase(Locale.ROOT))
                        .toList();
        return names.stream().map(titles::indexOf).filter(column -> column >= 0).toList();
    }

    private static String first(Sheets.Row row, List<Integer> columns, String otherwise) {
        return columns.stream()
                .map(row::cell)
                .filter(it -> !it.isEmpty())
                .findFirst()
                .orElse(otherwise);
    }

    /// Removes the separators from a number. Files print `6812-3456-7890`, while a scanner reads
    /// only the digits.
    private static String joined(String number) {
        return number.matches("[\\d -]+") ? number.replaceAll("[ -]", "") : number;
    }

    /// @param number the row's number, as a spreadsheet shows it
    /// @param order its id or its number, as the file has it
    record Row(int number, String order, String trackingNumber, String carrier) {

        /// The id, or its last eight characters.
        String orderKey() {
            var key = order.replaceAll("[\\s\\p{Cntrl}]", "").toLowerCase(Locale.ROOT);
            return key.matches("\\w{4}-\\w{4}") ? key.replace("-", "") : key;
        }

        boolean hasDamagedNumber() {
            return !NUMBER.matcher(trackingNumber).matches();
        }
    }
}
