package com.winemall.product.imports.plan;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.product.imports.columns.WineListLayout;
import com.winemall.product.wine.ProductField;
import com.winemall.spreadsheets.ImportField;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A mapped column is used: changing its cell changes what the import does.
class MappedColumnsTest {

    private static final String WINE =
            "name=Amsel producer=Vogel type=Red country=Germany price=12";

    /// Each line has fields, two values for them, and how the row differs from [#WINE]. A field
    /// without a value has no column there. A translation has the case of its field.
    private static final String CASES =
            """
            name producer region grapes sku description tastingNote pairings allergens | Alpha | Beta
            ingredients responsibleBusiness restOfName producerTitle subregion appellation | Alpha | Beta
            grapes2 grapes3 grapes4 grapes5 fact1 fact2 fact3 fact4 fact5 fact6 fact7 fact8 | Alpha | Beta
            type | Red | White
            category colour style tags | Red | White | type=
            country | France | Spain
            vintage variant variant2 variant3 | 2019 | 2020
            bottleMl | 75cl | 150cl
            sizeUnit | cl | ml | bottleMl=150
            packSize abv price initialStock energyKj energyKcal carbohydrate sugars | 6 | 12
            reorderPoint | 6 | 12 | reorderQuantity=24
            reorderQuantity | 6 | 12 | reorderPoint=3
            price750 price1500 price375 price187 price500 price1000 price3000 price5000 price6000 | 20 | 30 | price=
            currency | EUR | USD
            barcode | 4006381333931 | 5901234123457
            lwin | 1011247 | 1012316
            status published | published | draft
            forSale nonVintage featured archived barcodeOnCase | yes | no
            advertised | yes | no | adManagerEmail=a@example.com
            adManagerEmail stockManagerEmail | a@example.com | b@example.com
            scores | Decanter 90 | Decanter 95
            facts | Soil: Slate | Soil: Chalk
            photos | https://example.com/a.jpg | https://example.com/b.jpg
            shopId | $id | 00000000-0000-0000-0000-000000000001 | name=Fink
            handle | Fink | Star | name= producer= type= country= vintage=2020
            """;

    static Stream<String> fields() {
        return WineListLayout.LAYOUT.fields().stream().map(ImportField::name);
    }

    @ParameterizedTest
    @MethodSource("fields")
    void changing_the_cell_changes_the_result(String field) {
        var name = ProductField.named(field).map(it -> it.declaration().getName()).orElse(field);
        var cases =
                CASES.lines()
                        .map(it -> List.of(it.split(" \\| ")))
                        .filter(it -> List.of(it.getFirst().split(" ")).contains(name))
                        .toList();
        assertThat(cases).as("the case of " + field).hasSize(1);
        var line = cases.getFirst();
        var others = line.size() > 3 ? line.get(3) : "";

        var one = result(field, line.get(1), others);
        var other = result(field, line.get(2), others);

        assertThat(one.toString()).containsAnyOf("CREATED", "CHANGED");
        assertThat(one).isNotEqualTo(other);
    }

    @Test
    void a_cell_that_completes_a_missing_one_is_used_or_named() {
        var file =
                "Name;producerTitle;Type;Country;Price;sizeUnit\nAmsel;Weingut;Red;Germany;12;1,5 l";

        assertThat(PlannedLists.rows("EUR", file, "bottleMl"))
                .containsExactly("1500 producerTitle:IGNORED producer:NO_PRODUCER");
    }

    /// Imports the row into a shop that has another wine. A row with a handle follows a first
    /// variant.
    private static List<Object> result(String field, String value, String others) {
        var shop = new PlannedLists("EUR");
        var stored =
                shop.store(shop.plan("Name;Producer;Type;Country;Price\nFink;Vogel;Red;Germany;9"));
        Map<String, String> cells = new LinkedHashMap<>();
        for (var pair : (WINE + " " + others).strip().split(" ", -1)) {
            cells.put(pair.split("=", -1)[0], pair.split("=", -1)[1]);
        }
        cells.put(field, value.replace("$id", stored.getFirst().after("id")));
        var fields = new ArrayList<>(cells.keySet());
        var columns = fields.stream().map(it -> it + ":" + (fields.indexOf(it) + 1));
        var file =
                String.join(";", fields).replace("price", "Price")
                        + (field.equals("handle")
                                ? "\nFink;Vogel;Red;Germany;12;2019;Fink\n"
                                : "\n")
                        + String.join(";", cells.values());
        var rows =
                shop.guided(
                        file,
                        columns.collect(joining(",")),
                        Map.of("PRICE_PER", "CASE", "VAT", "INCLUDED"));
        var wine = new HashMap<>(rows.getLast().wine());
        wine.remove("id");
        return List.of(rows.getLast().outcome(), wine, shop.photos(rows));
    }
}
