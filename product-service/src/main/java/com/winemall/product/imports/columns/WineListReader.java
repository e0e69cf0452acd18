package com.winemall.product.imports.columns;

import com.winemall.product.imports.sheet.ImportMode;
import com.winemall.product.imports.sheet.ImportOptions;
import com.winemall.product.imports.text.PhraseMatcher;
import com.winemall.product.imports.text.WordLists;
import com.winemall.settings.CurrentSettings;
import com.winemall.spreadsheets.ColumnChoice;
import com.winemall.spreadsheets.ColumnChoiceService;
import com.winemall.spreadsheets.ColumnMapping;
import com.winemall.spreadsheets.FilePreview;
import com.winemall.spreadsheets.MappedFile;
import com.winemall.spreadsheets.Spreadsheet;
import com.winemall.starter.web.ProblemException;
import java.time.Clock;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Reads the files that staff upload as lists of wines.
@Component
public class WineListReader {

    private static final PhraseMatcher OTHER_PRICES =
            new PhraseMatcher(WordLists.read("other-prices"));

    private final SavedAnswerRepository savedAnswerRepository;
    private final ColumnChoiceService choices;
    private final CurrentSettings settings;
    private final Clock clock;

    WineListReader(
            SavedAnswerRepository savedAnswerRepository,
            ColumnChoiceService choices,
            CurrentSettings settings,
            Clock clock) {
        this.savedAnswerRepository = savedAnswerRepository;
        this.choices = choices;
        this.settings = settings;
        this.clock = clock;
    }

    /// Returns the file as a plain list of wines.
    public static Spreadsheet plain(Spreadsheet file) {
        return file.mapRows(WooCommerceExport::flattened);
    }

    /// Shows the columns of a file, and its first rows as the console would import them with the
    /// saved answers.
    public FilePreview preview(byte[] file, ColumnChoice choice) {
        return choices.preview(
                WineListLayout.LAYOUT,
                plain(choices.open(file, choice)),
                choice,
                mapped ->
                        list(mapped, ImportOptions.NONE, ImportMode.GUIDED, resolver(mapped, ""))
                                .readFirstRows());
    }

    /// Reads a file by the merchant's choice of columns and answers.
    public WineList chosen(
            byte[] file,
            ColumnChoice choice,
            ImportOptions options,
            String answers,
            boolean isGuided) {
        var mapped = choices.read(WineListLayout.LAYOUT, plain(choices.open(file, choice)), choice);
        if (!isGuided && choice.columns() == null && hasAmbiguousPrice(mapped)) {
            throw ProblemException.invalid("columns", "must name the column of the selling price");
        }
        var mode = isGuided ? ImportMode.GUIDED : ImportMode.ROW_BY_ROW;
        return list(identifying(mapped), options, mode, resolver(mapped, answers));
    }

    private QuestionResolver resolver(MappedFile file, String answers) {
        return new QuestionResolver(
                QuestionResolver.parse(answers),
                file.fingerprint().map(savedAnswerRepository::of).orElse(Map.of()));
    }

    /// Whether the proposed prices may be something else, such as a cost or the stock of magnums.
    /// Only a merchant who confirms the columns would notice that.
    static boolean hasAmbiguousPrice(MappedFile file) {
        return WineList.priceFields(file).stream()
                .anyMatch(it ->
                        !it.equals("price") || OTHER_PRICES.in(file.title(it)).contains("OTHER"));
    }

    /// Saves the choice of columns and the answers of a list that has been planned.
    public void saveChoices(WineList list) {
        choices.save(list.file());
        list.file()
                .fingerprint()
                .ifPresent(it -> savedAnswerRepository.add(it, list.readings().answersUsed()));
    }

    /// Reads an integration's file by its titles alone, so that no choice in the console changes
    /// what it means.
    ///
    /// @param format the sheets, encoding and separator
    public WineList byTitles(byte[] file, ColumnChoice format) {
        return list(
                identifying(
                        ColumnMapping.read(
                                WineListLayout.FOR_INTEGRATIONS,
                                choices.open(file, format),
                                format)),
                ImportOptions.NONE,
                ImportMode.ALL_OR_NOTHING,
                new QuestionResolver(Map.of(), Map.of()));
    }

    private static MappedFile identifying(MappedFile file) {
        if (Stream.of("name", "sku", "barcode", "lwin", WineListLayout.SHOP_ID).noneMatch(file::has)
                && !file.allRows().isEmpty()) {
            throw ProblemException.invalid(
                    "columns", "must include the wine's name, or its id, sku, barcode or LWIN");
        }
        return file;
    }

    private WineList list(
            MappedFile file,
            ImportOptions options,
            ImportMode mode,
            QuestionResolver questionResolver) {
        var shop = settings.get();
        return new WineList(
                file,
                options,
                mode,
                questionResolver,
                shop.currency(),
                shop.vat().percentOn(clock.instant().atZone(shop.zone()).toLocalDate()),
                clock.instant().atZone(shop.region().zone()).getYear());
    }
}
