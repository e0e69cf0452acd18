package com.winemall.product.imports.plan;

import static com.winemall.product.imports.plan.PlannedLists.rows;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.product.imports.columns.QuestionResolver;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Lists from the pages of shops, whose names and prices say what others have in columns.
class ShopListsTest {

    @Test
    void the_preview_counts_the_new_wines_whose_size_is_assumed() {
        var shop = new PlannedLists("EUR");
        var titles = "producer,type,country,price,name";
        var row = "\nExemple,Red,France,12.50,";
        var known = titles + row + "Les Geais";
        shop.store(shop.plan(known));

        assertThat(
                        Stream.of(
                                        known + row + "Les Merles" + row + "Les Pies",
                                        titles + row + "Les Merles 1.5L" + row + "Les Pies",
                                        titles
                                                + ",size"
                                                + row
                                                + "Les Merles,75cl"
                                                + row
                                                + "Les Pies,",
                                        titles + row + "Les Merles 75cl")
                                .map(file ->
                                        shop.preview(file, new QuestionResolver(Map.of(), Map.of()))
                                                .withoutSize()))
                .containsExactly(2, 1, 1, 0);
    }

    @Test
    void a_price_may_say_what_it_is_for() {
        var file =
                """
                Name,Producer,Country,Type,Case size,Price
                Les Merles,Exemple,France,Red,6,€9.50 per bottle
                Les Pies,Exemple,France,Red,6,54.00 € / carton
                Les Grives,Exemple,France,Red,,€54.00 per case
                Les Geais,Exemple,France,Red,,€12.00 per litre
                """;

        assertThat(rows("EUR", file, "packSize price"))
                .containsExactly(
                        "1|950",
                        "6|5400",
                        "SKIPPED packSize:OPEN_QUESTION",
                        "SKIPPED price:INVALID");
    }

    @Test
    void a_percentage_is_no_size() {
        assertThat(named("Les Merles 0.5%", "name")).isEqualTo("Les Merles 0.5%");
    }

    @Test
    void a_short_year_in_the_name_gives_a_warning_if_the_cell_for_the_vintage_is_empty() {
        var file =
                """
                Name,Producer,Country,Type,Vintage,Price
                I Merli 19,Esempio,Italy,Red,,12.50
                Le Gazze Ris16 Storica,Esempio,Italy,Red,,12.50
                I Tordi 21,Esempio,Italy,Red,2021,12.50
                Gli Aironi 10 Anni,Esempio,Italy,Red,-1,12.50
                """;

        assertThat(rows("EUR", file, "vintage"))
                .containsExactly(" vintage:IGNORED", " vintage:IGNORED", "2021", "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Sommerpaket Amsel", "Les Merles 5+1", "Les Merles Twinpack"})
    void an_offer_of_several_bottles_is_not_taken_for_one(String name) {
        assertThat(named(name, "packSize")).isEqualTo("SKIPPED packSize:OPEN_QUESTION");
    }

    @Test
    void sizes_in_Spanish_and_Italian_names_are_read_or_asked() {
        assertThat(named("Los Mirlos x 250 mililitros", "name bottleMl"))
                .isEqualTo("Los Mirlos|250");
        assertThat(named("I Merli MG", "bottleMl")).isEqualTo("SKIPPED bottleMl:OPEN_QUESTION");
    }

    @Test
    void the_name_of_a_spirit_speaks_against_the_type() {
        var file =
                """
                Name,Producer,Country,Type,Price
                Amsel Whisky,Beispiel,France,Sherry,42.50
                """;

        assertThat(rows("EUR", file, "type")).containsExactly("FORTIFIED type:CONTRADICTED");
    }

    @Test
    void a_wine_with_several_prices_and_no_size_gets_a_warning() {
        var file =
                """
                SKU,Name,Producer,Country,Type,Price
                A1,Les Merles,Exemple,France,Red,12.50
                A2,Les Merles,Exemple,France,Red,27.50
                A3,Les Pies,Exemple,France,Red,12.50
                """;

        assertThat(rows("EUR", file, "sku"))
                .containsExactly("A1 bottleMl:INFERRED", "A2 bottleMl:INFERRED", "A3");
    }

    @Test
    void shares_of_grapes_are_left_out_with_a_warning() {
        var file =
                """
                Name,Producer,Country,Type,Sale price,Regular price,Grapes
                Les Merles,Exemple,France,Red,9.50,12.50,Merlot (100%)
                Les Pies,Exemple,France,Red,,14.50,Merlot 60% Malbec 40%
                """;

        assertThat(rows("EUR", file, "price grapes"))
                .containsExactly("1250|Merlot", "1450|Merlot; Malbec grapes:IGNORED");
    }

    private static String named(String name, String columns) {
        var file = "Name;Producer;Country;Type;Price\n" + name + ";Exemple;France;Red;12.50";
        return rows("EUR", file, columns).getFirst();
    }
}
