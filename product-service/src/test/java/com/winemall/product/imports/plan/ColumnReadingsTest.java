package com.winemall.product.imports.plan;

import static com.winemall.product.imports.plan.PlannedLists.rows;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.product.imports.columns.ColumnReading;
import com.winemall.product.imports.columns.ColumnReading.ReadingOption;
import com.winemall.product.imports.columns.ColumnReading.ReadingQuestion;
import com.winemall.product.imports.columns.QuestionResolver;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A column has one reading, and what is not certain raises a question or a warning.
class ColumnReadingsTest {

    private static final String THREE_DECIMALS =
            """
            Name,Producer,Country,Type,Price
            Rosé du Héron,Domaine Exemple,France,Rosé,12.000
            Blanc du Héron,Domaine Exemple,France,White,59.000
            """;

    private final PlannedLists shop = new PlannedLists("EUR");

    @Test
    void a_mistyped_price_changes_no_other_price() {
        var file =
                """
                Name,Producer,Country,Type,Price
                Les Merles,Domaine Exemple,France,Red,"39,000"
                Clos du Héron,Domaine Exemple,France,Red,"650,000"
                Les Pies,Domaine Exemple,France,White,"4,5000"
                """;

        assertThat(rows("KRW", file, "price"))
                .containsExactly("39000", "650000", "SKIPPED price:INVALID");
        assertThat(rows("EUR", file, "price")).containsOnly("SKIPPED price:OPEN_QUESTION");
    }

    @Test
    void a_row_with_text_only_in_an_ignored_column_is_reported() {
        var file =
                """
                Name,Producer,Country,Type,Price,Aisle code
                Les Merles,Domaine Exemple,France,Red,39.00,A1
                ,,,,,B2
                ,,,,,
                """;

        assertThat(rows("EUR", file, "price")).containsExactly("3900", "SKIPPED row:SKIPPED");
    }

    @Test
    void the_numbers_of_a_column_show_its_unit() {
        var file =
                """
                SKU,Wine,Producer,Country,Type,Vintage,Size,Price,Stock
                CL-1,Clos du Merle,Domaine Exemple,France,Red,2019,75,48.00,60
                CL-2,Clos du Merle,Domaine Exemple,France,Red,2019,150,105.00,12
                CL-3,Clos du Merle,Domaine Exemple,France,Red,2019,300,240.00,3
                CL-4,Clos du Merle,Domaine Exemple,France,Red,2019,37.5,26.00,24
                """;

        assertThat(rows("EUR", file, "bottleMl")).containsExactly("750", "1500", "3000", "375");
        shop.store(shop.plan(file));
        assertThat(shop.plan(file.replaceAll("(2019,[\\d.]+)", "$1cl")))
                .extracting(PlannedRow::outcome)
                .containsOnly(PlannedRow.Outcome.UNCHANGED);
    }

    @Test
    void a_case_in_the_name_is_what_is_sold() {
        var file =
                """
                Item Code,Producer,Product Name,Country,Vintage,Pack Size,Bottle Size (ml),Product Type,Price
                EX100,"Exemple, Jura",Exemple Trousseau Les Pies 2021 12/750ml,France,2021,12,750,Red Wine,216.00
                """;

        assertThat(rows("EUR", file, "sku name vintage packSize bottleMl price"))
                .containsExactly("EX100|Exemple Trousseau Les Pies|2021|12|750|21600");
    }

    @Test
    void a_colour_does_not_make_a_wine() {
        var file =
                """
                Nom,Type,Pays,Volume,Prix
                Anse Exemple,Rhum blanc,France,700 ml,28.00
                Agave Ejemplo,Blanco Tequila,Mexique,700 ml,41.00
                Douceur Exemple,Liqueur (orange),France,500 ml,19.00
                Verger Exemple,Cidre mousseux,France,750 ml,6.00
                """;

        assertThat(rows("EUR", file, "type"))
                .containsExactly(
                        "SKIPPED type:OPEN_QUESTION",
                        "SKIPPED type:OPEN_QUESTION",
                        "SKIPPED type:OPEN_QUESTION",
                        "SKIPPED type:OPEN_QUESTION");
    }

    @Test
    void a_type_is_recognised_or_asked() {
        var file =
                """
                Name,Producer,Country,Type,Color,Price
                Or du Merle,Domaine Exemple,France,SWEET,WHITE,60.00
                Or de la Grive,Domaine Exemple,France,Sauternes,,60.00
                Givre,Domaine Exemple,Canada,Vin de glace,,40.00
                Ilha,Casa Exemplo,Portugal,Madère,,30.00
                Trasten,Domaine Exemple,Frankrike,Rött vin,,12.00
                Hägern,Domaine Exemple,Frankrike,Vitt vin,,12.00
                """;

        assertThat(rows("EUR", file, "type"))
                .containsExactly(
                        "SKIPPED type:OPEN_QUESTION",
                        "DESSERT",
                        "DESSERT",
                        "FORTIFIED",
                        "RED",
                        "WHITE");
    }

    @Test
    void two_possible_marks_are_shown_with_their_results_and_neither_is_guessed() {
        var open = preview(THREE_DECIMALS, Map.of(), Map.of());
        var question = question(open, "price");

        var answered = preview(THREE_DECIMALS, Map.of(question.id(), "POINT"), Map.of());

        assertThat(open.created()).isZero();
        assertThat(question.answer()).isNull();
        assertThat(question.rows()).isEqualTo(2);
        assertThat(question.options())
                .containsExactly(
                        new ReadingOption("POINT", "1200", "5900"),
                        new ReadingOption("COMMA", "1200000", "5900000"));
        assertThat(answered.remarked()).isEmpty();
        assertThat(answered.readings().getFirst())
                .extracting(ColumnReading::title, ColumnReading::lowest, ColumnReading::highest)
                .containsExactly("Price", "1200", "5900");
    }

    @Test
    void a_saved_answer_yields_to_what_the_values_prove() {
        var earlier =
                Map.of(
                        question(preview(THREE_DECIMALS, Map.of(), Map.of()), "price").id(),
                        "COMMA");

        assertThat(question(preview(THREE_DECIMALS, Map.of(), earlier), "price").answer())
                .isEqualTo("COMMA");
        assertThat(
                        question(
                                        preview(
                                                THREE_DECIMALS.replace("000", "50"),
                                                Map.of(),
                                                earlier),
                                        "price")
                                .answer())
                .isEqualTo("POINT");
    }

    @Test
    void the_merchant_can_give_a_recognised_word_another_meaning() {
        var file = "Name,Producer,Country,Type,Price\nOr,Exemple,France,Sauternes,60";
        var id = question(preview(file, Map.of(), Map.of()), "type").id();

        assertThat(preview(file, Map.of(id, "WHITE"), Map.of()).examples().getFirst().wine())
                .containsEntry("type", "WHITE");
        assertThat(preview(file, Map.of(id, "SKIP"), Map.of()).skipped()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '=',
            quoteCharacter = '`',
            textBlock =
                    """
                    Merle 2021 12/750ml          = Merle|2021|750|12
                    Merle 2021 (6x75)            = Merle|2021|750|6
                    Merle 2021/750ml             = Merle|2021|750|
                    Merle 750ml x 6              = Merle||750|6
                    Merle 2019 - Carton de 6     = Merle|2019||6
                    Merle (Bio) 2019 cl 37,5     = Merle (Bio)|2019|375|
                    Merle Magnum 1,5 L           = Merle||1500|
                    Merle Double Magnum          = Merle||3000|
                    Merle 6 bottles 75cl         = Merle||750|6
                    Merle 1er Cru Demi-Sec       = Merle 1er Cru Demi-Sec|||
                    2019 L'Oiseau                = L'Oiseau|2019||
                    2019er Amsel 0,75l 6er Paket = Amsel|2019|750|6
                    Merle 1928                   = Merle 1928||| vintage:IGNORED
                    Merle 2019-2020              = Merle 2019-2020||| vintage:IGNORED
                    Merle 1975                   = Merle|1975|| vintage:INFERRED
                    Champagne du Merle           = Champagne du Merle||| type:CONTRADICTED
                    Merle Jeroboam               = SKIPPED bottleMl:OPEN_QUESTION
                    Merle 1/2 l                  = SKIPPED bottleMl:OPEN_QUESTION
                    Merle 0,75cl                 = SKIPPED bottleMl:INVALID
                    Merle Mixed Case             = SKIPPED packSize:OPEN_QUESTION
                    """)
    void a_name_is_read_or_questioned(String name, String result) {
        var file = "Name\tProducer\tCountry\tType\tPrice\n" + name + "\tP\tFrance\tWhite\t20";

        assertThat(rows("EUR", file, "name vintage bottleMl packSize")).containsExactly(result);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '=',
            textBlock =
                    """
                    Price;Pack         = 20;12         = SKIPPED packSize:OPEN_QUESTION
                    Bottle price;Pack  = 20;12         = 2000||1
                    Price (case);Pack  = 240;12        = 24000||12
                    Price              = 1995          = SKIPPED price:OPEN_QUESTION
                    Price (cents)      = 1995          = 1995||
                    Price              = 12 50         = SKIPPED price:INVALID
                    Price (USD)        = 20            = SKIPPED price:OTHER_CURRENCY
                    Price;Currency     = 20;GBP        = SKIPPED price:OTHER_CURRENCY
                    Price;Size (ml)    = 20;150        = SKIPPED bottleMl:OPEN_QUESTION
                    Price;Size         = 20;300        = SKIPPED bottleMl:OPEN_QUESTION
                    Price;Size;Unit    = 20;300;cl     = 2000|3000|
                    Price;Size         = 20;Box (3 L)  = 2000|3000|
                    Price;Size;Variant = 20;75cl;1.5L  = 2000|1500| bottleMl:CONTRADICTED
                    Price;Vintage      = 20;2020       = 2000|| vintage:CONTRADICTED
                    Price;Vintage      = 20;2019/2020  = SKIPPED vintage:OPEN_QUESTION
                    Price;Stock        = 20;12.000     = SKIPPED initialStock:OPEN_QUESTION
                    """)
    void titles_and_cells_are_read_together(String titles, String cells, String result) {
        var file = "Name;Producer;Country;Type;" + titles + "\nMerle 2019;P;France;Red;" + cells;

        assertThat(rows("EUR", file, "price bottleMl packSize")).containsExactly(result);
    }

    private ImportPreview preview(
            String file, Map<String, String> providedAnswers, Map<String, String> savedAnswers) {
        return shop.preview(file, new QuestionResolver(providedAnswers, savedAnswers));
    }

    private static ReadingQuestion question(ImportPreview preview, String field) {
        return preview.readings().stream()
                .filter(it -> it.field().equals(field))
                .findFirst()
                .orElseThrow()
                .questions()
                .getFirst();
    }

    @ParameterizedTest
    @CsvSource({
        "Discontinued, yes, SKIPPED status:OPEN_QUESTION",
        "deleted_at, 2025-01-01, SKIPPED status:OPEN_QUESTION",
        "Enabled, 0, SKIPPED status:OPEN_QUESTION",
        "Lifecycle, Delisted, SKIPPED status:OPEN_QUESTION",
        "Ccy, GBP, SKIPPED price:OPEN_QUESTION",
        "Tax included, no, SKIPPED price:OPEN_QUESTION",
        "Basis, excl. VAT, SKIPPED price:OPEN_QUESTION",
        "Discontinued, no, 1250",
        "Ccy, EUR, 1250",
        "Tax included, yes, 1250"
    })
    void an_unmapped_cell_that_speaks_against_its_row_raises_a_question(
            String title, String cell, String expected) {
        var file = "Name,Producer,Country,Type,Price,%s\nAmsel,Vogel,Germany,Red,12.50,%s";

        assertThat(rows("EUR", file.formatted(title, cell), "price")).containsExactly(expected);
    }

    @ParameterizedTest
    @CsvSource({"ARCHIVED, 1250|ARCHIVED", "NONE, 1250|", "SKIP, SKIPPED status:SKIPPED"})
    void the_merchant_decides_what_an_unmapped_flag_means(String answer, String expected) {
        var file = "Name,Producer,Country,Type,Price,Deleted\nAmsel,Vogel,Germany,Red,12.50,yes";

        var answers = Map.of("PRICE_PER", "CASE", "VAT", "INCLUDED", "Deleted", answer);
        var planned = shop.guided(file, null, answers);

        assertThat(rows(planned, "price status")).containsExactly(expected);
    }
}
