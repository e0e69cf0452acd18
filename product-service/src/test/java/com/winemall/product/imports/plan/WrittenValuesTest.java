package com.winemall.product.imports.plan;

import static com.winemall.product.imports.plan.PlannedLists.cells;
import static com.winemall.product.imports.plan.PlannedLists.verdict;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.product.imports.text.WrittenName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Single values as people write them.
class WrittenValuesTest {

    private static List<PlannedRow> plan(String currency, String column, String... cells) {
        var wine =
                new LinkedHashMap<>(
                        Map.of(
                                "producer",
                                "P",
                                "type",
                                "Red",
                                "country",
                                "France",
                                "price",
                                "39000"));
        wine.remove(column);
        var file = new StringBuilder("name\t" + String.join("\t", wine.keySet()) + "\t" + column);
        for (int row = 0; row < cells.length; row++) {
            file.append("\nWine ")
                    .append(row)
                    .append('\t')
                    .append(String.join("\t", wine.values()))
                    .append('\t')
                    .append(cells[row]);
        }
        return new PlannedLists(currency).plan(file.toString());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '=',
            quoteCharacter = '`',
            textBlock =
                    """
                    type         = Red Wine                      = RED
                    type         = 레드                          = RED
                    type         = 화이트와인                    = WHITE
                    type         = White - Sweet/Dessert         = DESSERT
                    type         = Sparkling Rosé                = SPARKLING
                    type         = Dessert/Port                  = FORTIFIED
                    type         = Rødvin                        = RED
                    country      = 호주                          = 호주
                    country      = Etelä-Afrikka                 = South Africa
                    country      = 프랑스 > 보르도               = 프랑스
                    vintage      = 2019년                        = 2019
                    vintage      = 9999                          = ``
                    abv          = 12.5%                         = 12.50
                    abv          = 12,5                          = 12.50
                    abv          = 13~14                         = 13.50
                    abv          = 13.5 % vol                    = 13.50
                    abv          = N/A                           = ``
                    bottleMl     = 750ml                         = 750
                    bottleMl     = 750㎖                         = 750
                    bottleMl     = 1,500ml                       = 1500
                    bottleMl     = 75cl                          = 750
                    bottleMl     = 37,5 cl                       = 375
                    bottleMl     = 1.5L                          = 1500
                    bottleMl     = 0,38                          = 375
                    bottleMl     = Magnum                        = 1500
                    price        = 39,000                        = 39000
                    price        = 39.000                        = 39000
                    price        = 39000.00                      = 39000
                    price        = ₩1,250,000                    = 1250000
                    price        = 39,000원                      = 39000
                    price        = 3.9만원                       = 39000
                    initialStock = 2병                           = 2
                    initialStock = 1,200                         = 1200
                    initialStock = 6 bottles                     = 6
                    grapes       = ['바르베라', '네비올로']      = 바르베라; 네비올로
                    grapes       = Syrah/Shiraz, Merlot/Malbec   = Syrah; Merlot; Malbec
                    barcode      = 4 006381 333931               = 4006381333931
                    barcode      = 36000291452                   = 036000291452
                    forSale      = 판매중지                      = false
                    description  = <p>Plum &amp; spice</p>       = Plum & spice
                    """)
    void a_value_is_understood_without_a_remark(String column, String written, String stored) {
        var row = plan("KRW", column, written).getFirst();

        assertThat(verdict(row)).isEqualTo("CREATED");
        assertThat(row.after(column)).isEqualTo(stored);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '=',
            textBlock =
                    """
                    Cabernet Sauvignon, Merlot 40% = Cabernet Sauvignon; Merlot
                    Merlot 60%; Malbec (12,5%)    = Merlot; Malbec
                    60% Merlot 40% Malbec         = Merlot; Malbec
                    """)
    void grapes_lose_their_shares_with_a_warning(String written, String stored) {
        var row = plan("KRW", "grapes", written).getFirst();

        assertThat(verdict(row)).isEqualTo("CREATED grapes:IGNORED");
        assertThat(row.after("grapes")).isEqualTo(stored);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '=',
            textBlock =
                    """
                    abv          = 0.135       = CREATED abv:UNLIKELY
                    bottleMl     = 75          = CREATED bottleMl:UNLIKELY
                    vintage      = 2091        = CREATED vintage:UNLIKELY
                    price        = 48          = CREATED price:UNLIKELY
                    barcode      = 4006381333932 = CREATED barcode:CHECK_DIGIT
                    barcode      = 8.80123E+12 = CREATED barcode:IGNORED
                    initialStock = -2          = CREATED initialStock:IGNORED
                    country      = Atlantis    = CREATED country:UNKNOWN_COUNTRY
                    abv          = 135         = SKIPPED abv:INVALID
                    vintage      = 750ml       = SKIPPED vintage:INVALID
                    initialStock = 1등급       = SKIPPED initialStock:INVALID
                    initialStock = 1.5         = SKIPPED initialStock:INVALID
                    type         = Vodka       = SKIPPED type:SKIPPED
                    type         = Wine        = SKIPPED type:MISSING
                    price        = 0           = SKIPPED price:MISSING
                    price        = 22.99       = SKIPPED price:OTHER_CURRENCY
                    price        = BRL 5600    = SKIPPED price:OTHER_CURRENCY
                    price        = 3,90,00     = SKIPPED price:INVALID
                    """)
    void an_unlikely_value_gets_a_warning_and_an_impossible_one_an_error(
            String column, String written, String verdict) {
        assertThat(verdict(plan("KRW", column, written).getFirst())).isEqualTo(verdict);
    }

    @Test
    void prices_are_in_major_units_and_their_column_determines_the_decimal_mark() {
        assertThat(plan("EUR", "price", "22.99", "25", "€1,250.50", "1,250", "32.333"))
                .extracting(row -> row.after("price"))
                .containsExactly("2299", "2500", "125050", "125000", "3233");
        assertThat(plan("EUR", "price", "22,99", "1.250", "1 250,50 EUR", "12,-"))
                .extracting(row -> row.after("price"))
                .containsExactly("2299", "125000", "125050", "1200");
    }

    @Test
    void a_blend_of_years_and_a_case_are_read_from_one_cell_each() {
        assertThat(cells(plan("KRW", "vintage", "N.V.").getFirst(), "vintage nonVintage"))
                .isEqualTo("|true");
        assertThat(cells(plan("KRW", "bottleMl", "6 x 75cl").getFirst(), "packSize bottleMl"))
                .isEqualTo("6|750");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '=',
            textBlock =
                    """
                    Clos du Merle 2021          = Clos du Merle|2021|
                    2021 Clos du Merle          = Clos du Merle|2021|
                    Clos du Merle (2021), 1.5L  = Clos du Merle|2021|1.5L
                    Brut Réserve Magnum NV      = Brut Réserve|NV|Magnum
                    Fair Red 2023 in a box      = Fair Red 2023 in a box|2023|
                    1865 Selected Vineyards     = 1865 Selected Vineyards||
                    Late Bottled 2009/2011      = Late Bottled 2009/2011||
                    """)
    void a_name_gives_its_year_and_size(String written, String parts) {
        var name = WrittenName.of(written);

        assertThat(String.join("|", name.name(), name.vintage(), name.size())).isEqualTo(parts);
    }
}
