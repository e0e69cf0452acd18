package com.winemall.product.imports.plan;

import static com.winemall.product.imports.plan.PlannedLists.cells;
import static com.winemall.product.imports.plan.PlannedLists.verdict;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.product.imports.sheet.ImportMode;
import com.winemall.product.imports.sheet.ImportOptions;
import com.winemall.product.wine.WineType;
import java.math.BigDecimal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Which wine a row means, and what it may do to it.
class ImportPlanTest {

    private static final String TITLES =
            "sku,name,producer,type,country,vintage,barcode,Price,Stock\n";

    private final PlannedLists shop = new PlannedLists("EUR");
    private final String id =
            shop.store(shop.plan(TITLES + "EX-1,Merle,Exemple,Red,France,2019,036000291452,20,4"))
                    .getFirst()
                    .after("id");

    @Test
    void the_next_vintage_under_the_same_number_becomes_a_wine_of_its_own_once() {
        var list = "sku,vintage,Price,Stock\nEX-1,2020,22,60";

        var first = shop.store(shop.plan(list)).getFirst();

        assertThat(verdict(first)).isEqualTo("CREATED sku:NEW_NUMBER");
        assertThat(cells(first, "sku name producer vintage price initialStock"))
                .isEqualTo("EX-1-2020|Merle|Exemple|2020|2200|60");
        assertThat(shop.plan(list))
                .extracting(PlannedLists::verdict)
                .containsExactly("UNCHANGED initialStock:STOCK_KEPT");
    }

    @Test
    void a_next_vintage_that_the_merchant_has_added_is_found_under_its_own_number() {
        shop.store(shop.plan(TITLES + "MINE,Merle,Exemple,Red,France,2020,,22,6"));

        var row = shop.plan("sku,vintage,Price\nEX-1,2020,23").getFirst();

        assertThat(cells(row, "sku vintage price")).isEqualTo("MINE|2020|2300");
        assertThat(verdict(row)).isEqualTo("CHANGED");
    }

    @Test
    void a_year_in_the_name_and_another_size_count_as_well() {
        assertThat(
                        shop.plan(
                                "sku,Title,Price\nEX-1,Merle 2020,22\nEX-1,Merle 2019 1.5L,45\nEX-1,Merle NV,18"))
                .extracting(row -> row.after("sku"))
                .containsExactly("EX-1-2020", "EX-1-1500ml", "EX-1-NV");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Fleurie,Exemple,Red",
                "Merle,Exemple,White",
                "Merle Vieilles Vignes,,Red",
                "Exemple,,Red",
                "Merle,Prova,Red",
                "Merle,Olivier Exemple,Red",
                ",Prova,"
            })
    void a_number_does_not_give_a_wine_another_name_producer_or_type(String cells) {
        assertThat(shop.plan("sku,name,producer,type\nEX-1," + cells))
                .extracting(PlannedLists::verdict)
                .containsExactly("SKIPPED name:OTHER_WINE");
    }

    @Test
    void a_chablis_and_a_grand_cru_do_not_become_each_other_but_may_get_their_producer() {
        shop.store(
                shop.plan(
                        TITLES
                                + "C-1,Chablis,,White,France,2019,,20,4\nC-2,Chablis Grand Cru,,White,France,2019,,90,4"));

        assertThat(
                        shop.plan(
                                "sku,name,producer\nC-1,Chablis Grand Cru,\nC-2,Chablis,\nC-1,Chablis,Prova"))
                .extracting(PlannedLists::verdict)
                .containsExactly("SKIPPED name:OTHER_WINE", "SKIPPED name:OTHER_WINE", "CHANGED");
    }

    @Test
    void a_list_may_spell_a_name_differently_and_a_row_with_the_id_renames_the_wine() {
        assertThat(verdict(shop.plan("sku,name,producer\nEX-1,Exemple MERLÉ,EXEMPLE").getFirst()))
                .isEqualTo("CHANGED");
        assertThat(shop.plan("id,name\n" + id + ",Fleurie").getFirst().changes())
                .containsExactly(new ImportResult.ChangedCell("name", "Merle", "Fleurie"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"036000291452", "0036000291452", "00036000291452"})
    void a_barcode_matches_with_any_number_of_leading_zeros(String barcode) {
        var row = shop.plan("EAN,Price\n" + barcode + ",21").getFirst();

        assertThat(row.changes())
                .containsExactly(new ImportResult.ChangedCell("price", "2000", "2100"));
    }

    @Test
    void vintages_share_a_barcode_and_a_row_then_needs_its_year() {
        var next =
                shop.store(shop.plan(TITLES + ",Merle,Exemple,Red,France,2020,036000291452,22,60"));

        assertThat(next).extracting(PlannedLists::verdict).containsExactly("CREATED");
        assertThat(shop.plan("EAN,Year,Price\n036000291452,,21\n036000291452,2020,23"))
                .extracting(PlannedLists::verdict)
                .containsExactly("SKIPPED id:AMBIGUOUS", "CHANGED");
    }

    @Test
    void all_errors_of_a_row_are_named_and_the_other_rows_go_on() {
        var rows =
                shop.plan(
                        """
                        name,producer,type,country,vintage,abv,Size,Price
                        Bad,P,Purple,,twenty,99,huge,free
                        Good,P,Red,France,2020,13,75cl,10
                        Good,P,Red,France,2020,13,750,11
                        """);

        assertThat(rows)
                .extracting(PlannedLists::verdict)
                .containsExactly(
                        "SKIPPED type:OPEN_QUESTION vintage:OPEN_QUESTION bottleMl:OPEN_QUESTION price:INVALID country:MISSING abv:INVALID",
                        "CREATED",
                        "SKIPPED name:DUPLICATE");
    }

    @Test
    void values_for_the_whole_file_never_change_a_known_wine_and_the_factor_converts_prices() {
        var options =
                new ImportOptions(
                        "Other",
                        WineType.WHITE,
                        "Chile",
                        375,
                        null,
                        9,
                        false,
                        new BigDecimal("0.5"));

        var rows =
                shop.plan(
                        "sku,name,Price\nEX-1,Merle,$40\nEX-2,Nuevo,$30".getBytes(UTF_8),
                        options,
                        ImportMode.ROW_BY_ROW);

        assertThat(verdict(rows.getFirst())).isEqualTo("UNCHANGED");
        assertThat(
                        cells(
                                rows.getLast(),
                                "producer type country bottleMl price initialStock forSale"))
                .isEqualTo("Other|WHITE|Chile|375|1500|9|false");
    }

    @Test
    void the_shops_own_file_and_those_of_integrations_have_minor_units() {
        var fromIntegration =
                shop.plan(
                        "sku,price\nEX-1,2100".getBytes(UTF_8),
                        ImportOptions.NONE,
                        ImportMode.ALL_OR_NOTHING);

        assertThat(fromIntegration.getFirst().after("price")).isEqualTo("2100");
        assertThat(shop.plan("id,price\n" + id + ",2100").getFirst().after("price"))
                .isEqualTo("2100");
        assertThat(verdict(shop.plan("id,price\n" + id + ",21.50").getFirst()))
                .isEqualTo("SKIPPED price:INVALID");
        assertThat(shop.plan("sku,price\nEX-1,21").getFirst().after("price")).isEqualTo("2100");
    }
}
