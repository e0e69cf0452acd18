package com.winemall.spreadsheets;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.starter.web.ProblemException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RowGroupTest {

    private static final ImportLayout SALES =
            ImportLayout.of("sales", ImportField.required("sku")).askingAboutCancelledRows();

    /// A proposal to skip is shown as `!`.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Zustand|ok/Abbruch/OK|2:ok×2 2:abbruch×1",
                "Active|1/0/1|2:1×2 2:0×1",
                "Left on|2026-01-04//2026-02-11|2:*×2 2:×1",
                "Amount|60.00/120.00/-20.00|''",
                "Store|Cave/Cave|''",
                "Item|a/b/c/d/e/f/g/h/i|''",
                "Item|a/b/c/d/e/f/g/h/Void|2:void×1!",
                "Status|Annulé|2:annulé×1!",
                "Voided|FALSE/TRUE|2:false×1 2:true×1!",
                "Cancelled at|0000-00-00/2026-01-04|2:0000-00-00×1 2:*×1!"
            })
    void a_column_that_splits_the_rows_is_shown_whatever_its_words(
            String title, String cells, String groups) {
        assertThat(proposal(file(title, cells), Map.of())).isEqualTo(groups);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"2:Abbruch|2 4 5 6", "2:,2:*|2 3 6", "2:a. b|2 3 4 5", "''|2 3 4 5 6"})
    void the_rows_of_a_chosen_group_are_left_out(String skipRows, String kept) {
        var file = map(file("Zustand", "ok/ABBRUCH//2026-01-04/a, b"), skipRows).checked();

        assertThat(file.rows().stream().map(it -> "" + it.number()))
                .containsExactly(kept.split(" "));
        assertThat(file.rows().size() + file.skippedRows().size()).isEqualTo(5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Cancelled", "0:x", "3:x", "2:2026-01-04"})
    void a_group_that_cannot_be_meant_is_rejected(String skipRows) {
        assertThatThrownBy(() -> map(file("Status", "ok"), skipRows))
                .isInstanceOf(ProblemException.class);
    }

    @Test
    void rows_that_may_be_cancelled_need_a_decision() {
        var file = file("Status", "Closed/Cancelled");

        assertThatThrownBy(() -> map(file, null).checked()).isInstanceOf(ProblemException.class);
        assertThat(map(file, "").checked().rows()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({
        "Status, Paid/Storno",
        "STATUS, Bezahlt/Abbruch",
        "Statut du ticket, 1/9",
        "Belegstatus, X",
        "State, a/b/c/d/e/f/g/h/i",
        "결제 상태, 완료/반품"
    })
    void a_status_column_needs_a_decision_whatever_its_words(String title, String cells) {
        var file = file(title, cells);

        assertThatThrownBy(() -> map(file, null).checked())
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        it ->
                                assertThat(it.members())
                                        .containsEntry("fileError", "CANCELLED_ROWS"));
        assertThat(proposal(file, Map.of()).split(" ")).hasSameSizeAs(cells.split("/"));
        assertThat(map(file, "").checked().rows()).hasSameSizeAs(cells.split("/"));
    }

    @ParameterizedTest
    @CsvSource({"Estate, Adler/Merle", "Payment, Cash/Card", "Status, /"})
    void another_column_needs_no_decision(String title, String cells) {
        assertThat(map(file(title, cells), null).checked().rows()).hasSize(2);
    }

    @Test
    void the_values_of_a_preview_leave_out_the_rows_that_it_proposes_to_skip() {
        var preview =
                FilePreview.of(
                        map(file("Status", "Storno/Paid"), null),
                        Map.of(),
                        it ->
                                it.firstRows().stream()
                                        .map(row -> FileValues.of(row).build())
                                        .toList());

        assertThat(preview.values()).extracting(FileValues::row).containsExactly(3);
    }

    @Test
    void a_decision_is_proposed_again_even_after_a_file_without_its_group() {
        var monday = file("Status", "Closed/Test/Void");
        var decisions = map(monday, "2:test").decisionsAfter(Map.of());
        decisions = map(file("Status", "Closed/Open"), "").decisionsAfter(decisions);

        assertThat(proposal(monday, decisions)).isEqualTo("2:closed×1 2:test×1! 2:void×1");
    }

    private static String file(String title, String cells) {
        return "sku\t" + title + "\nA\t" + cells.replace("/", "\nA\t");
    }

    private static MappedFile map(String file, @Nullable String skipRows) {
        var rows = SpreadsheetReader.read(file.getBytes(UTF_8));
        return ColumnMapping.map(
                SALES, rows, new ColumnChoice(1, null, skipRows), SavedChoices.NONE);
    }

    private static String proposal(String file, Map<String, Boolean> decisions) {
        return FilePreview.of(map(file, null), decisions, _ -> List.of())
                .columns()
                .get(1)
                .groups()
                .stream()
                .map(it -> it.id() + "×" + it.rows() + (it.skip() ? "!" : ""))
                .collect(Collectors.joining(" "));
    }
}
