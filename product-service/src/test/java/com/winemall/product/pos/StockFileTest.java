package com.winemall.product.pos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.winemall.product.pos.UnreadableCell.Cause;
import com.winemall.spreadsheets.ColumnChoice;
import com.winemall.spreadsheets.ColumnMapping;
import com.winemall.spreadsheets.ImportField;
import com.winemall.spreadsheets.SpreadsheetReader;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class StockFileTest {

    private static final ZonedDateTime NOW =
            ZonedDateTime.parse("2027-01-05T20:00+01:00[Europe/Paris]");

    @ParameterizedTest
    @CsvSource({
        "Time;Qty, 2027-01-04 14:15;3",
        "Time;Qty, 04/01/2027 14:15;3.0",
        "Time;Qty, 1/4/27 2:15 PM;3",
        "Date;Time;Qty, 2027-01-04;14:15:00;3",
        "Date;Time;Qty, '04.01.2027;14:15;3,00'",
        "Date;Time;Qty, 2027-01-04 00:00;14:15;3",
        "Date;Qty, 2027-01-04 14:15;3",
        "Date;Time;Qty, 2027-01-03;2027-01-04T13:15Z;3"
    })
    void a_sale_is_the_same_however_it_is_written(String titles, String cells) {
        var at = Instant.parse("2027-01-04T13:15:00Z");

        assertThat(sales("SKU;Receipt;" + titles + "\nA;7;" + cells))
                .containsExactly(
                        new UpdateLine(
                                2,
                                new WineNumber(null, "A", ""),
                                -3,
                                "7 " + at,
                                "7",
                                Period.of(at),
                                at,
                                null));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.02603E+11", "2,02603E+11", "2E+11"})
    void a_receipt_number_that_a_spreadsheet_has_rounded_is_named(String receipt) {
        assertThat(sales("SKU;Receipt;Qty\nA;" + receipt + ";1").getFirst().unreadable())
                .isEqualTo(new UnreadableCell(Cause.RECEIPT, receipt));
    }

    @ParameterizedTest
    @CsvSource({
        "2027-01-04 14:15, 1.5, QUANTITY, 1.5",
        "14:15, 1, TIME, 14:15",
        "2027-01-04 noon, 1, TIME, 2027-01-04 noon",
        "12/11/2026 14:15, 1, AMBIGUOUS_DATE, 12/11/2026 14:15"
    })
    void an_unreadable_cell_is_named(String time, String quantity, Cause cause, String text) {
        assertThat(sales("SKU;Time;Qty\nA;" + time + ";" + quantity).getFirst().unreadable())
                .isEqualTo(new UnreadableCell(cause, text));
    }

    @ParameterizedTest
    @CsvSource({
        "nonsense, '', DATE",
        "2027-01-04 nonsense, '', DATE",
        "nonsense, 14:15, DATE",
        "nonsense, 2027-01-04 14:15, DATE",
        "2027-01-02, 2027-01-04 14:15, DATE",
        "12/11/2026, '', AMBIGUOUS_DATE"
    })
    void an_unusable_date_is_named(String date, String time, Cause cause) {
        assertThat(sales("SKU;Qty;Date;Time\nA;1;" + date + ";" + time).getFirst().unreadable())
                .isEqualTo(new UnreadableCell(cause, date));
    }

    @ParameterizedTest
    @CsvSource({
        "Date, 2027-01-04, 2027-01-04T22:59:59Z",
        "Date, 2027-01-04 00:00:00, 2027-01-04T22:59:59Z",
        "Time, 2027-01-04, 2027-01-04T22:59:59Z",
        "Date, 2027-01-05, 2027-01-05T19:00:00Z"
    })
    void a_date_alone_is_the_end_of_its_day_or_the_time_of_the_file(
            String title, String date, Instant at) {
        assertThat(sales(title + ";SKU;Qty\n" + date + ";A;3"))
                .extracting(UpdateLine::reference, UpdateLine::at)
                .containsExactly(tuple("monday " + date.substring(0, 10), at));
    }

    @Test
    void a_footer_in_the_column_of_dates_is_no_row() {
        assertThat(sales("Date;SKU;Qty\n2027-01-04;A;3\nEnd of day;;")).hasSize(1);
    }

    static Stream<String> fields() {
        return StockFile.LAYOUT.fields().stream().map(ImportField::name);
    }

    @ParameterizedTest
    @MethodSource("fields")
    void changing_a_mapped_cell_changes_the_result(String field) {
        var file = "sku;barcode;quantity;receipt;date;time\nA;4006381333931;3;R7;2027-01-04;14:15";
        var changes =
                Map.of(
                        "sku", "A;>B;",
                        "barcode", "4006381333931>5901234123457",
                        "quantity", ";3;>;4;",
                        "receipt", "R7>R8",
                        "date", "01-04>01-03",
                        "time", "14:15>14:16");
        assertThat(changes).containsKey(field);
        var change = changes.get(field).split(">", -1);

        assertThat(sales(file.replace(change[0], change[1]))).hasSize(1).isNotEqualTo(sales(file));
    }

    private static List<UpdateLine> sales(String file) {
        var rows = SpreadsheetReader.read(file.getBytes(UTF_8));
        var mapped = ColumnMapping.read(StockFile.LAYOUT, rows, ColumnChoice.NONE);
        return StockFile.differences(
                mapped,
                -1,
                new Upload(null, "monday", false, null, null),
                NOW.toInstant(),
                NOW,
                "FR");
    }
}
