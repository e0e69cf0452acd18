package com.winemall.order.fulfilment;

import com.winemall.settings.language.Messages;
import com.winemall.spreadsheets.FileValues;
import com.winemall.spreadsheets.ImportField;
import com.winemall.spreadsheets.ImportLayout;
import com.winemall.spreadsheets.MappedFile;
import com.winemall.spreadsheets.cells.DateReader;
import com.winemall.starter.web.ProblemException;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads order, tracking number, carrier and day of delivery from a carrier's file or from our
/// packing list. Each tracking number is a parcel, and a cell may have several.
final class TrackingFile {

    static final int ROWS_MAX = 2_000;

    private static final String ORDER = "order";
    private static final String TRACKING_NUMBER = "trackingNumber";
    private static final String CARRIER = "carrier";
    private static final String DELIVERED_ON = "deliveredOn";

    static final ImportLayout LAYOUT =
            ImportLayout.of(
                            "shipments",
                            ImportField.required(
                                    ORDER,
                                    packingListTexts("heading.ORDER_ID", "heading.ORDER_NUMBER")),
                            ImportField.required(
                                    TRACKING_NUMBER, packingListTexts("heading.TRACKING_NUMBER")),
                            ImportField.optional(CARRIER, packingListTexts("heading.CARRIER")),
                            ImportField.optional(DELIVERED_ON)
                                    .withContent(ImportField.Content.DATE))
                    .askingAboutCancelledRows()
                    .withOwnExport(
                            new ImportLayout.OwnExport(
                                    Set.of(packingListTexts("heading.ORDER_ID")),
                                    Set.of(packingListTexts("sheet.lines"))));

    /// A valid tracking number. It does not match `6.81235E+11`, which is what Excel turns a long
    /// number into.
    private static final Pattern NUMBER = Pattern.compile("[\\p{Alnum} -]{1,100}");

    private TrackingFile() {}

    /// The shop's packing list can be imported in any language.
    private static String[] packingListTexts(String... keys) {
        var texts = Messages.named("workbooks");
        return Stream.of(keys)
                .flatMap(it -> texts.inAllLanguages(it).byCode().values().stream())
                .distinct()
                .toArray(String[]::new);
    }

    /// @param carrier the default carrier for rows without one; may be empty
    /// @throws ProblemException `INVALID_REQUEST` if there are too many rows
    static List<Row> parcels(MappedFile file, String carrier, LocalDate today) {
        var dates = datesOf(file, today);
        var parcels =
                file.rows().stream().flatMap(it -> parcels(it, carrier, dates, today)).toList();
        if (parcels.size() > ROWS_MAX) {
            throw ProblemException.invalid("body", "must have at most " + ROWS_MAX + " rows");
        }
        return parcels;
    }

    /// Shows the first parcels for a preview.
    static List<FileValues> values(MappedFile file, LocalDate today) {
        var dates = datesOf(file, today);
        return file.firstRows().stream()
                .flatMap(cells -> parcels(cells, "", dates, today).map(it -> values(cells, it)))
                .limit(FileValues.ROWS_MAX)
                .toList();
    }

    private static FileValues values(MappedFile.Row cells, Row parcel) {
        return FileValues.of(cells)
                .with(ORDER, parcel.order())
                .with(TRACKING_NUMBER, parcel.hasDamagedNumber() ? null : parcel.trackingNumber())
                .with(CARRIER, parcel.carrier())
                .with(DELIVERED_ON, parcel.deliveryDay())
                .build();
    }

    private static DateReader datesOf(MappedFile file, LocalDate today) {
        return DateReader.ofColumn(
                file.rows().stream().map(it -> it.get(DELIVERED_ON)).distinct().toList(), today);
    }

    /// A row with neither an order nor a number, such as a row of totals, has no parcel.
    private static Stream<Row> parcels(
            MappedFile.Row row, String carrier, DateReader dates, LocalDate today) {
        var deliveredOn = row.get(DELIVERED_ON);
        var day = dates.latestDay(deliveredOn, today).orElse(null);
        return TrackingNumbers.split(row.get(TRACKING_NUMBER)).stream()
                .map(number ->
                        new Row(
                                row.number(),
                                row.get(ORDER),
                                withoutSeparators(number),
                                row.get(CARRIER).isEmpty() ? carrier : row.get(CARRIER),
                                deliveredOn,
                                day))
                .filter(it -> !it.order().isEmpty() || !it.trackingNumber().isEmpty());
    }

    /// Removes the separators from a number. Files print `6812-3456-7890`, while a scanner reads
    /// only the digits.
    private static String withoutSeparators(String number) {
        return number.matches("[\\d -]+") ? number.replaceAll("[ -]", "") : number;
    }

    /// @param number the row's number, as a spreadsheet shows it
    /// @param order the order ID or number, as it appears in the file
    /// @param deliveredOn the day of delivery, as it appears in the file; may be empty
    /// @param deliveryDay null if the cell has no day up to today. If its column leaves open what
    ///   `03/04/2027` means, the later day counts, which is in the customer's favour
    record Row(
            int number,
            String order,
            String trackingNumber,
            String carrier,
            String deliveredOn,
            @Nullable LocalDate deliveryDay) {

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
