package com.winemall.product.imports.plan;

import static com.winemall.product.imports.plan.PlannedLists.rows;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.product.imports.sheet.ImportMode;
import com.winemall.product.imports.sheet.ImportOptions;
import com.winemall.product.wine.WineType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What an appellation says about the type and the identity of a wine. The wines are invented.
class AppellationsTest {

    private static final Map<String, String> PRICES =
            Map.of("PRICE_PER", "CASE", "VAT", "INCLUDED");

    private static final String WITHOUT_TYPES =
            """
            Vin;Domaine;Pays;Millésime;Appellation;Format;Prix
            Haut Merle;Exemple;France;2016;Pauillac;75 cl;58,00
            Haut Héron Blanc;Exemple;France;2020;Pessac-Léognan Blanc;75 cl;31,00
            Haut Héron Rouge;Exemple;France;2020;Pessac-Léognan Rouge;75 cl;29,00
            Brut;Exemple;France;NV;Champagne;75 cl;39,00
            Les Grives;Exemple;France;2020;Sancerre;75 cl;24,00
            """;

    private final PlannedLists shop = new PlannedLists("EUR");

    @Test
    void a_proposed_type_counts_only_when_the_merchant_has_confirmed_the_proposals() {
        var missing = "INCOMPLETE type:MISSING";

        assertThat(rows(plan(WITHOUT_TYPES), "type"))
                .containsExactly(missing, missing, missing, "SPARKLING", missing)
                .isEqualTo(rows(plan(WITHOUT_TYPES, "PROPOSED_TYPES", "false"), "type"));
        assertThat(rows(plan(WITHOUT_TYPES, "PROPOSED_TYPES", "true"), "type"))
                .containsExactly(
                        "RED type:INFERRED",
                        "WHITE type:INFERRED",
                        "RED type:INFERRED",
                        "SPARKLING",
                        missing);
    }

    @Test
    void the_merchant_corrects_a_proposal_by_its_phrase() {
        var rows =
                plan(
                        WITHOUT_TYPES,
                        "PROPOSED_TYPES",
                        "true",
                        "Pauillac",
                        "ROSE",
                        "blanc",
                        "NONE",
                        "rouge",
                        "SKIP");

        assertThat(rows(rows, "type"))
                .startsWith(
                        "ROSE type:INFERRED", "INCOMPLETE type:MISSING", "SKIPPED type:SKIPPED");
    }

    @Test
    void the_type_for_the_whole_list_is_for_the_rows_without_a_proposal() {
        var options = new ImportOptions(null, WineType.ROSE, null, null, null, null, null, null);

        assertThat(shop.guided(WITHOUT_TYPES, null, options, answers("PROPOSED_TYPES", "true")))
                .extracting(it -> it.after("type"))
                .containsExactly("RED", "WHITE", "RED", "SPARKLING", "ROSE");
    }

    @Test
    void a_proposal_neither_changes_a_stored_wine_nor_keeps_its_row_out() {
        var file = "Name;Producer;Country;Price;Type\nPauillac;Exemple;France;58;";
        shop.store(plan(file + "Rosé"));

        assertThat(rows(plan(file), "")).containsExactly("UNCHANGED");
        assertThat(rows(plan(file, "PROPOSED_TYPES", "true"), "")).containsExactly("UNCHANGED");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '=',
            quoteCharacter = '"',
            textBlock =
                    """
                    Barolo Gazza;Esempio;                    = RED
                    ‘Côte de Brouilly’ 2023;Exemple;         = RED
                    Haut Merle;Exemple;St-Estèphe            = RED
                    Cheval Blanc;Exemple;Saint-Émilion       = RED
                    La Rose du Merle;Exemple;Pauillac        = RED
                    Red Heron Chardonnay;Red Heron;          = WHITE
                    Heron Shiraz;Example;Orange              = RED
                    Les Pies;Exemple;Châteauneuf-du-Pape     = RED
                    Les Pies Blanc;Exemple;Châteauneuf-du-Pape = WHITE
                    Mirlo Viura;Ejemplo;Rioja                = WHITE
                    Rosé of Pinot Noir;Example;              = ROSE
                    Cerasuolo d'Abruzzo;Esempio;             = ROSE
                    Crémant d'Alsace Rosé;Exemple;           = SPARKLING
                    Champagne Blanc de Noirs;Exemple;        = SPARKLING
                    Recioto della Valpolicella;Esempio;      = DESSERT
                    ‘Barolo Chinato’ 500ml;Esempio;          = FORTIFIED
                    Haut Héron;Exemple;Pessac-Léognan        =
                    Merle Blanc;Exemple;Margaux              =
                    Riesling Vendanges Tardives;Exemple;     =
                    Grappa di Barolo;Esempio;                =
                    """)
    void a_type_is_proposed_unless_the_words_leave_doubt(String cells, String type) {
        var file = "Name;Producer;Region;Country;Price\n" + cells + ";France;20";

        assertThat(plan(file, "PROPOSED_TYPES", "true").getFirst().after("type"))
                .isEqualTo(type == null ? "" : type);
    }

    @Test
    void one_cuvee_from_three_appellations_is_three_wines_also_in_the_next_list() {
        var first = shop.store(plan(oldVines("Gevrey-Chambertin;70", "Pommard;55", "Volnay;70")));
        var next =
                plan(
                        oldVines(
                                "Volnay;70",
                                "Meursault;80",
                                "POMMARD;55",
                                "Gevrey-Chambertin;75",
                                "Volnay;70"));

        assertThat(rows(first, "region price"))
                .containsExactly("Gevrey-Chambertin|7000", "Pommard|5500", "Volnay|7000");
        assertThat(rows(next, "region"))
                .containsExactly(
                        "UNCHANGED", "Meursault", "CHANGED", "CHANGED", "SKIPPED name:DUPLICATE");
        assertThat(next.get(3).after("id")).isEqualTo(first.getFirst().after("id"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '=',
            textBlock =
                    """
                    ''               = Pommard              = CHANGED
                    Pommard          = ''                   = CHANGED
                    Burgundy         = Bourgogne            = CHANGED
                    Burgundy, Volnay = Volnay               = CHANGED
                    Bourgogne        = Pommard              = CREATED
                    Pommard          = Bourgogne            = CREATED
                    Burgundy, Volnay = Bourgogne            = CREATED
                    Bordeaux         = Pessac-Léognan Rouge = CREATED
                    Chablis          = Chablis 1er Cru      = CREATED
                    Merleville       = Merleville, Le Haut  = CREATED
                    Pommard          = Volnay               = CREATED
                    Chambertin       = Gevrey-Chambertin    = CREATED
                    Burgundy, Volnay = Burgundy, Blagny     = CREATED
                    Merleville       = Griveville           = CREATED
                    """)
    void a_stored_wine_is_found_only_under_its_own_appellation(
            String stored, String listed, PlannedRow.Outcome outcome) {
        shop.store(plan(oldVines(stored + ";50")));

        assertThat(plan(oldVines(listed + ";60")).getFirst().outcome()).isEqualTo(outcome);
    }

    @ParameterizedTest
    @CsvSource({
        "Bourgogne, Pommard",
        "Pommard, Bourgogne",
        "Chablis, Chablis 1er Cru",
        "'', Volnay"
    })
    void a_new_appellation_does_not_take_the_place_of_a_wine_that_the_list_has_too(
            String stored, String added) {
        shop.store(plan(oldVines(stored + ";20")));
        var file = oldVines(added + ";55", stored + ";20");

        assertThat(rows(shop.store(plan(file)), "region")).containsExactly(added, "UNCHANGED");
        assertThat(rows(plan(file), "")).containsExactly("UNCHANGED", "UNCHANGED");
    }

    @Test
    void the_sku_of_a_stored_wine_gives_it_another_appellation() {
        shop.store(plan(oldVines("Bourgogne;20;VV").replace("Prix", "Prix;SKU")));

        assertThat(rows(plan(oldVines("Pommard;55;VV").replace("Prix", "Prix;SKU")), ""))
                .containsExactly("CHANGED");
    }

    @Test
    void a_repeated_row_that_adds_a_region_adds_no_wine() {
        shop.store(plan(oldVines(";55")));

        assertThat(rows(plan(oldVines("Pommard;55", "Pommard;55")), ""))
                .containsExactly("CHANGED", "SKIPPED name:DUPLICATE");
    }

    @Test
    void an_sku_of_two_appellations_identifies_neither() {
        var file = oldVines("Pommard;55;new", "Volnay;70;new").replace("Prix", "Prix;SKU");

        assertThat(rows(plan(file), "region"))
                .containsExactly("Pommard sku:IGNORED", "Volnay sku:IGNORED");
    }

    @Test
    void an_integration_still_changes_the_region_of_the_wine_that_it_names() {
        shop.store(plan(oldVines("Pommard;55")));
        var file = "name,producer,vintage,region\nVieilles Vignes,Domaine Exemple,2020,Jura";

        assertThat(
                        rows(
                                shop.plan(
                                        file.getBytes(UTF_8),
                                        ImportOptions.NONE,
                                        ImportMode.ALL_OR_NOTHING),
                                ""))
                .containsExactly("CHANGED");
    }

    @Test
    void a_draft_is_replaced_only_by_a_row_of_its_appellation() {
        var step = plan(oldVines("Pommard;on request")).getFirst().step();
        var draft = new IncompleteWine(null, step, List.of(), List.of());

        assertThat(plan(oldVines("Volnay;70", "Pommard;55")))
                .map(draft::isReplacedBy)
                .containsExactly(false, true);
    }

    /// @param rows each an appellation and a price
    private static String oldVines(String... rows) {
        var wine = "\nDomaine Exemple;Vieilles Vignes;Rouge;2020;France;";
        return "Domaine;Cuvée;Couleur;Millésime;Pays;Appellation;Prix"
                + wine
                + String.join(wine, rows);
    }

    private List<PlannedRow> plan(String file, String... answers) {
        return shop.guided(file, null, answers(answers));
    }

    /// @param pairs each question followed by its answer
    private static Map<String, String> answers(String... pairs) {
        var answers = new HashMap<>(PRICES);
        for (int at = 0; at < pairs.length; at += 2) {
            answers.put(pairs[at], pairs[at + 1]);
        }
        return answers;
    }
}
