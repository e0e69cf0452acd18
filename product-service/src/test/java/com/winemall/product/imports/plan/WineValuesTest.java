package com.winemall.product.imports.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.product.imports.columns.QuestionResolver;
import com.winemall.product.imports.sheet.ImportMode;
import com.winemall.product.imports.sheet.ImportOptions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.poi.ss.usermodel.WorkbookFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WineValuesTest {

    private final PlannedLists lists = new PlannedLists("EUR");

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_numeric_price_keeps_its_value_among_texts_with_decimal_commas(boolean isXlsx)
            throws IOException {
        var file = new ByteArrayOutputStream();
        try (var workbook = WorkbookFactory.create(isXlsx)) {
            var sheet = workbook.createSheet();
            for (var line :
                    List.of(
                            "Name;Type;Country;Price",
                            "A;Red;France;19,90",
                            "B;Red;France;1.250",
                            "C;Red;France;24,50",
                            "D;Red;France")) {
                var row = sheet.createRow(sheet.getPhysicalNumberOfRows());
                for (var cell : line.split(";", -1)) {
                    row.createCell(row.getPhysicalNumberOfCells()).setCellValue(cell);
                }
            }
            sheet.getRow(4).createCell(3).setCellValue(32.5);
            workbook.write(file);
        }

        assertThat(lists.plan(file.toByteArray(), ImportOptions.NONE, ImportMode.ROW_BY_ROW))
                .map(it -> it.after("price"))
                .containsExactly("1990", "125000", "2450", "3250");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Name,Type,Country,Size,Price,Stock\nAmsel,Red,France,75cl,19.90,6",
                "Preisliste\n\nBEZEICHNUNG;WEINART;LAND;INHALT;PREIS;MENGE\n;;;;;\nAmsel;Rot;France;0,75 l;19,90;6",
                "naam|soort|land|inhoud|prijs|aantal\nNaam|Soort|Land|Inhoud|Prijs|Aantal\nAmsel|RED|France|750 ml|€ 19,90|6"
            })
    void a_preview_has_the_same_values_however_they_are_written(String file) {
        assertThat(valuesOf(file))
                .containsExactly(
                        "name TEXT Amsel",
                        "type TEXT RED",
                        "country TEXT France",
                        "bottleMl TEXT 750",
                        "price TEXT 1990",
                        "initialStock TEXT 6");
    }

    @Test
    void a_preview_marks_the_cells_that_give_no_value() {
        assertThat(valuesOf("Name;Type;Alcohol;Price\nAmsel;Red;strong;8.125"))
                .contains("abv UNUSED strong", "price OPEN_QUESTION 8.125");
    }

    private List<String> valuesOf(String file) {
        return lists.preview(file, new QuestionResolver(Map.of(), Map.of())).values().stream()
                .flatMap(it -> it.values().stream())
                .filter(it -> !it.text().isEmpty())
                .map(it -> it.field() + " " + it.kind() + " " + it.text())
                .toList();
    }
}
