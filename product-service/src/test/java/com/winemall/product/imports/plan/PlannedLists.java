package com.winemall.product.imports.plan;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.product.imports.columns.QuestionResolver;
import com.winemall.product.imports.columns.WineList;
import com.winemall.product.imports.columns.WineListLayout;
import com.winemall.product.imports.columns.WineListReader;
import com.winemall.product.imports.sheet.ImportMode;
import com.winemall.product.imports.sheet.ImportOptions;
import com.winemall.product.imports.sheet.KnownWines;
import com.winemall.product.imports.sheet.ProductSheet;
import com.winemall.settings.language.ShopCurrency;
import com.winemall.spreadsheets.ColumnChoice;
import com.winemall.spreadsheets.ColumnMapping;
import com.winemall.spreadsheets.SpreadsheetReader;
import jakarta.validation.Validation;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/// Plans lists of wines against a shop in memory, with the columns that the console guesses.
public final class PlannedLists {

    private static final ImportRules RULES =
            new ImportRules(
                    new ProductSheet(
                            null,
                            Validation.buildDefaultValidatorFactory().getValidator(),
                            JsonMapper.builder()
                                    .changeDefaultPropertyInclusion(it ->
                                            it.withValueInclusion(JsonInclude.Include.NON_NULL))
                                    .build()),
                    _ -> false);

    private final List<Map<String, String>> wines = new ArrayList<>();
    private final List<IncompleteWine> drafts = new ArrayList<>();
    private final ShopCurrency currency;
    private WineList lastList;

    PlannedLists(String currency) {
        this.currency = new ShopCurrency(Currency.getInstance(currency));
    }

    List<PlannedRow> plan(String file) {
        return plan(file.getBytes(UTF_8), ImportOptions.NONE, ImportMode.ROW_BY_ROW);
    }

    List<PlannedRow> plan(byte[] file, ImportOptions options, ImportMode mode) {
        return plan(list(file, options, mode, new QuestionResolver(Map.of(), Map.of()), null));
    }

    ImportPreview preview(String file, QuestionResolver questionResolver) {
        var list =
                list(
                        file.getBytes(UTF_8),
                        ImportOptions.NONE,
                        ImportMode.ROW_BY_ROW,
                        questionResolver,
                        null);
        return ImportPreview.of(plan(list), list);
    }

    /// Plans a list as the console does, in a shop with 20 % VAT.
    ///
    /// @param columns null for the proposed ones
    /// @param answers by the word of their question, by its kind, or else by the field of a word
    List<PlannedRow> guided(String file, String columns, Map<String, String> answers) {
        return guided(file, columns, ImportOptions.NONE, answers);
    }

    List<PlannedRow> guided(
            String file, String columns, ImportOptions options, Map<String, String> answers) {
        Map<String, String> providedAnswers = new HashMap<>();
        while (true) {
            var list =
                    list(
                            file.getBytes(UTF_8),
                            options,
                            ImportMode.GUIDED,
                            new QuestionResolver(providedAnswers, Map.of()),
                            columns);
            var planned = plan(list);
            var before = Map.copyOf(providedAnswers);
            for (var reading : list.readings().of(list.file())) {
                for (var question : reading.questions()) {
                    var subject =
                            question.word() == null ? question.kind().name() : question.word();
                    providedAnswers.computeIfAbsent(
                            question.id(),
                            _ -> answers.getOrDefault(subject, answers.get(reading.field())));
                }
            }
            if (providedAnswers.equals(before)) {
                return planned;
            }
        }
    }

    private WineList list(
            byte[] file,
            ImportOptions options,
            ImportMode mode,
            QuestionResolver questionResolver,
            String columns) {
        var sheet = WineListReader.plain(SpreadsheetReader.read(file));
        var mapped =
                ColumnMapping.read(
                        WineListLayout.LAYOUT, sheet, new ColumnChoice(null, columns, null));
        return new WineList(
                mapped, options, mode, questionResolver, currency, BigDecimal.valueOf(20), 2026);
    }

    private List<PlannedRow> plan(WineList list) {
        lastList = list;
        var knownWines = new KnownWines();
        wines.forEach(knownWines::add);
        return ImportPlan.of(list, knownWines, drafts, RULES, UUID::randomUUID);
    }

    /// Returns the addresses of the photos that the last list gives to each of its rows.
    List<List<String>> photos(List<PlannedRow> rows) {
        return List.copyOf(PhotoColumn.addresses(lastList.file(), rows).values());
    }

    /// Gives the shop the wines and drafts that the rows add.
    List<PlannedRow> store(List<PlannedRow> rows) {
        for (var row : rows) {
            if (row.outcome() == PlannedRow.Outcome.CREATED) {
                var wine =
                        new HashMap<>(
                                Map.of(
                                        "bottleMl",
                                        "750",
                                        "packSize",
                                        "1",
                                        "nonVintage",
                                        "false",
                                        "advertised",
                                        "false",
                                        "forSale",
                                        "true",
                                        "status",
                                        "PUBLISHED",
                                        "featured",
                                        "false"));
                wine.putAll(row.wine());
                wine.remove("initialStock");
                wine.computeIfPresent(
                        "abv",
                        (_, abv) -> new BigDecimal(abv).stripTrailingZeros().toPlainString());
                wines.add(wine);
            } else if (row.outcome() == PlannedRow.Outcome.INCOMPLETE) {
                drafts.add(new IncompleteWine(null, row.step(), row.remarks(), List.of()));
            }
        }
        return rows;
    }

    /// Returns the outcome of a row and its remarks, such as `SKIPPED type:INVALID`.
    static String verdict(PlannedRow row) {
        return Stream.concat(
                        Stream.of(row.outcome().name()),
                        row.remarks().stream().map(it -> it.field() + ":" + it.code()))
                .collect(Collectors.joining(" "));
    }

    /// Returns these cells of the row's wine, with bars between them.
    static String cells(PlannedRow row, String columns) {
        return Stream.of(columns.split(" ")).map(row::after).collect(Collectors.joining("|"));
    }

    /// Plans a list for an empty shop, and returns the cells and warnings of each new wine, or else
    /// the row's verdict.
    public static List<String> rows(String currency, String file, String columns) {
        return rows(new PlannedLists(currency).plan(file), columns);
    }

    static List<String> rows(List<PlannedRow> rows, String columns) {
        return rows.stream()
                .map(row -> verdict(row).replace("CREATED", cells(row, columns)))
                .toList();
    }
}
