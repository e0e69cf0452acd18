package com.winemall.order.fulfilment;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.spreadsheets.ColumnChoice;
import com.winemall.spreadsheets.ColumnMapping;
import com.winemall.spreadsheets.SpreadsheetReader;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeliveryDayTest {

    @ParameterizedTest
    @CsvSource({
        "2027-03-04 09:30:00, 2027-03-04",
        "20270304, 2027-03-04",
        "2027. 3. 4., 2027-03-04",
        "04.03.2027, 2027-03-04",
        "04.03.27 14:05, 2027-03-04",
        "04/03/2027, 2027-04-03",
        "03/25/2027, 2027-03-25",
        "05/03/2027, 2027-03-05",
        "2027-04-11,",
        "2027-02-30,",
        "46450, 2027-03-04",
        "soon,"
    })
    void a_cell_gives_its_latest_reading_up_to_today(String cell, @Nullable LocalDate day) {
        assertThat(daysOf(cell)).containsExactly(day);
    }

    @Test
    void one_certain_day_decides_the_order_for_its_column() {
        assertThat(daysOf("04/03/2027", "25/03/2027"))
                .containsExactly(LocalDate.of(2027, 3, 4), LocalDate.of(2027, 3, 25));
    }

    private static List<@Nullable LocalDate> daysOf(String... cells) {
        var text = "order;trackingNumber;deliveredOn\nA;1;" + String.join("\nA;1;", cells);
        var file =
                ColumnMapping.read(
                        TrackingFile.LAYOUT,
                        SpreadsheetReader.read(text.getBytes(StandardCharsets.UTF_8)),
                        ColumnChoice.NONE);
        return TrackingFile.parcels(file, "DHL", LocalDate.of(2027, 4, 10)).stream()
                .<@Nullable LocalDate>map(TrackingFile.Row::deliveryDay)
                .toList();
    }
}
