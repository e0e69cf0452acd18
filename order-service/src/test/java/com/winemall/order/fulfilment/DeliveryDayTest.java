package com.winemall.order.fulfilment;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import org.jspecify.annotations.Nullable;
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
        "soon,"
    })
    void a_cell_gives_its_latest_reading_up_to_today(String cell, @Nullable LocalDate day) {
        var row = new TrackingFile.Row(2, "", "", "", cell);

        assertThat(row.deliveryDay(LocalDate.of(2027, 4, 10)).orElse(null)).isEqualTo(day);
    }
}
