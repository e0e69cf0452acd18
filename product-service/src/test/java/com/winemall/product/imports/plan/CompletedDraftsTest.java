package com.winemall.product.imports.plan;

import static com.winemall.product.imports.plan.PlannedLists.rows;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A second list that names its wines by their numbers.
class CompletedDraftsTest {

    private static final String TITLES = "SKU;Name;Producer;Type;Country;Vintage;Stock\n";
    private static final String AMSEL = "007;Amsel;Vogel;Red;Germany;2019;6";

    private final PlannedLists shop = new PlannedLists("EUR");

    @ParameterizedTest
    @ValueSource(strings = {"SKU;Price\n007;12.50", "SKU;Name;Price\n007;Amsel;12.50"})
    void a_price_completes_the_draft_with_its_sku(String prices) {
        var draft = shop.store(plan(TITLES + AMSEL)).getFirst();

        assertThat(rows(plan(prices), "id name producer type vintage initialStock price"))
                .containsExactly(draft.after("id") + "|Amsel|Vogel|RED|2019|6|1250");
    }

    @Test
    void a_draft_keeps_the_errors_that_the_row_does_not_resolve() {
        shop.store(plan(TITLES + AMSEL.replace("2019", "19")));

        var planned = plan("SKU;Price\n7;12.50\n7;12.50");

        assertThat(rows(planned, ""))
                .containsExactly("INCOMPLETE vintage:INVALID", "SKIPPED name:DUPLICATE");
        assertThat(planned.getFirst().after("price")).isEqualTo("1250");
        assertThat(rows(plan("SKU;Price;Vintage\n7;12.50;NV"), "name nonVintage"))
                .containsExactly("Amsel|true");
    }

    @Test
    void a_price_is_not_given_to_another_vintage_or_to_one_of_several() {
        shop.store(plan(TITLES + AMSEL));
        assertThat(rows(plan("SKU;Price;Vintage\n007;12.50;2020"), ""))
                .containsExactly("SKIPPED sku:OTHER_WINE");

        shop.store(plan(TITLES + AMSEL.replace("2019", "2020")));
        assertThat(rows(plan("SKU;Price\n007;12.50"), "")).containsExactly("SKIPPED sku:AMBIGUOUS");
    }

    @Test
    void a_corrected_file_keeps_nothing_of_the_wrong_one() {
        shop.store(plan(TITLES + AMSEL));

        assertThat(plan(TITLES + AMSEL.replace("2019", "")).getFirst().after("vintage")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"sku, X-9", "barcode, 4006381333931", "lwin, 1011247"})
    void an_unknown_number_is_named(String field, String number) {
        var file = field + ";Price\n" + number + ";12.50";

        for (var planned : List.of(plan(file), shop.plan(file))) {
            assertThat(rows(planned, "")).containsExactly("SKIPPED " + field + ":UNKNOWN_NUMBER");
            var remark = planned.getFirst().remarks().getFirst();
            assertThat(remark.value()).isEqualTo(number);
            assertThat(remark.message()).contains(number);
        }
    }

    private List<PlannedRow> plan(String file) {
        return shop.guided(file, null, Map.of("PRICE_PER", "BOTTLE", "VAT", "INCLUDED"));
    }
}
