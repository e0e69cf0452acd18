package com.winemall.product.pos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.product.pos.UnreadableCell.Cause;
import com.winemall.spreadsheets.ColumnChoice;
import com.winemall.spreadsheets.ColumnMapping;
import com.winemall.spreadsheets.SpreadsheetReader;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
        "Date;Time;Qty, Monday;2027-01-04T13:15Z;3"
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
                                "7 " + at,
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
        "2027-01-04, 1, TIME, 2027-01-04",
        "12/11/2026 14:15, 1, AMBIGUOUS_DATE, 12/11/2026 14:15"
    })
    void an_unreadable_cell_is_named(String time, String quantity, Cause cause, String text) {
        assertThat(sales("SKU;Time;Qty\nA;" + time + ";" + quantity).getFirst().unreadable())
                .isEqualTo(new UnreadableCell(cause, text));
    }

    @Test
    void a_date_without_a_time_is_ignored() {
        assertThat(sales("Date;SKU;Qty\n2027-01-04;A;3\nEnd of day;;"))
                .isEqualTo(sales("SKU;Qty\nA;3"));
    }

    private static List<UpdateLine> sales(String file) {
        var rows = SpreadsheetReader.read(file.getBytes(UTF_8));
        var mapped = ColumnMapping.read(StockFile.LAYOUT, rows, ColumnChoice.NONE);
        return StockFile.differences(mapped, -1, "monday", NOW.toInstant(), NOW, "FR");
    }
}
