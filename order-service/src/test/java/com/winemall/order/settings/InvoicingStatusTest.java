package com.winemall.order.settings;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.settings.InitialSettings;
import com.winemall.settings.sections.SectionBuilder;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InvoicingStatusTest {

    @ParameterizedTest
    @CsvSource({
        "FR, false, false, , UNDECIDED",
        "FR, true, false, , OFF",
        "KR, false, false, , OFF",
        "FR, true, true, FR11123456782, ON",
        "FR, true, true, 12345, SIREN_MISSING",
        "DE, true, true, DE123456789, ON"
    })
    void the_checklist_asks_for_a_decision_where_invoices_are_usual_and_for_a_siren_in_france(
            String country,
            boolean isDecided,
            boolean isOn,
            String vatNumber,
            InvoicingStatus status) {
        var shop = InitialSettings.of(Map.of("winemall.shop.country", country));
        var invoicing =
                SectionBuilder.from(shop.invoices())
                        .set("enabled", isOn)
                        .set("vatNumber", vatNumber)
                        .build();

        assertThat(InvoicingStatus.of(shop.with(invoicing), isDecided)).isEqualTo(status);
    }
}
