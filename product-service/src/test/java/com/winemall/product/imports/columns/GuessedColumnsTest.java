package com.winemall.product.imports.columns;

import static com.winemall.product.imports.plan.PlannedLists.rows;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.spreadsheets.ColumnChoice;
import com.winemall.spreadsheets.ColumnMapping;
import com.winemall.spreadsheets.SpreadsheetReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Lists that give their wines without any choice by hand. The wines are invented.
class GuessedColumnsTest {

    @Test
    void shopify_has_cases_as_variants_and_a_status() {
        var file =
                """
                Handle,Title,Vendor,Type,Tags,Published,Option1 Name,Option1 Value,Variant SKU,Variant Inventory Qty,Variant Price,Country (product.metafields.shopify.country),Wine variety (product.metafields.shopify.wine-variety),Status
                a,Les Cailles 2020,Domaine Exemple,Red Wine,France,true,Size,Bottle,V1,6,20.00,france,merlot,active
                a,,,,,,,Case of 6,V2,6,110.00,,,
                a,,,,,,,3 Pack,V3,6,58.00,,,
                a,,,,,,,Jeroboam,V4,6,98.00,,,
                b,Les Perdrix 2020,Domaine Exemple,Red Wine,France,true,Title,Default Title,V5,6,20.00,france,merlot,archived
                """;

        assertThat(rows("EUR", file, "name country packSize price status"))
                .containsExactly(
                        "Les Cailles|france||2000|PUBLISHED",
                        "Les Cailles|france|6|11000|PUBLISHED",
                        "Les Cailles|france|3|5800|PUBLISHED",
                        "SKIPPED bottleMl:OPEN_QUESTION",
                        "Les Perdrix|france||2000|ARCHIVED");
    }

    @ParameterizedTest
    @CsvSource({
        "Price, false",
        "Price (EUR), false",
        "Prix (TTC), false",
        "Prix TTC, false",
        "Price (shipping), true",
        "Price (per oz), true",
        "Prix (coût), true",
        "단가(매입), true",
        "Magnum, true"
    })
    void a_title_can_make_the_proposed_prices_doubtful(String title, boolean isDoubtful) {
        var sheet =
                SpreadsheetReader.read(
                        "Name;Type;%s\nAmsel;Red;12".formatted(title).getBytes(UTF_8));
        var file = ColumnMapping.read(WineListLayout.LAYOUT, sheet, ColumnChoice.NONE);

        assertThat(WineList.priceFields(file)).hasSize(1);
        assertThat(WineListReader.hasAmbiguousPrice(file)).isEqualTo(isDoubtful);
    }

    @Test
    void an_unpublished_wine_is_a_draft() {
        var file =
                """
                Title,Vendor,Type,Tags,Published,Variant Price
                Cuvée Secrète 2023,Domaine Exemple,Red Wine,France,FALSE,300.00
                """;

        assertThat(rows("EUR", file, "name status")).containsExactly("Cuvée Secrète|DRAFT");
    }

    @Test
    void woocommerce_has_attributes_in_any_order_and_variations() {
        var file =
                """
                ID,Type,SKU,"GTIN, UPC, EAN, or ISBN",Name,Published,Description,Stock,Sale price,Regular price,Categories,Tags,Images,Parent,Brands,Attribute 1 name,Attribute 1 value(s),Attribute 2 name,Attribute 2 value(s)
                11,simple,WC-1,,Les Pies 2021,1,<p>Light.</p>\\n<p>Fresh.</p>,12,19.90,24.90,Wine > Red wine,,https://shop.example/pies.jpg,,Domaine Exemple,Country,France,Grape,Trousseau
                12,simple,WC-2,,Les Geais 2022,-1,A draft.,6,,31.00,Wine > White wine,,,,Domaine Exemple,Grape,Savagnin,Country,France
                13,variable,WC-3,,Les Grives 2020,0,,,,,Wine > Rosé,,,,Domaine Exemple,Size,"75cl, 1.5L",Country,France
                14,variation,WC-4,,Les Grives 2020 - 1.5L,1,,parent,,60.00,,,,WC-3,,Size,1.5L,,
                """;

        assertThat(rows("EUR", file, "name type country grapes bottleMl price status description"))
                .containsExactly(
                        "Les Pies|RED|France|Trousseau|750|2490|PUBLISHED|Light.\nFresh. bottleMl:INFERRED",
                        "Les Geais|WHITE|France|Savagnin|750|3100|DRAFT|A draft. bottleMl:INFERRED",
                        "Les Grives|ROSE|France||1500|6000|DRAFT|");
    }

    @Test
    void a_region_gives_its_country_with_a_warning_and_a_name_gives_no_type() {
        var file =
                """
                Wine,Grower,Type,Region,Price
                Del Merlo 2018,Esempio,Red,Barolo,40
                Chablis Les Pies 2021,Exemple,,,25
                """;

        assertThat(rows("EUR", file, "type country"))
                .containsExactly(
                        "RED|Italy country:INFERRED", "SKIPPED type:MISSING country:MISSING");
    }
}
