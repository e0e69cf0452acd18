package com.winemall.product.imports;

import com.winemall.settings.CurrentSettings;
import com.winemall.spreadsheets.ColumnChoice;
import com.winemall.spreadsheets.ColumnChoices;
import com.winemall.spreadsheets.ColumnMapping;
import com.winemall.spreadsheets.MappedFile;
import com.winemall.spreadsheets.Sheets;
import com.winemall.starter.web.ProblemException;
import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Reads the files that staff upload as lists of wines.
@Component
class WineLists {

    private final ColumnChoices choices;
    private final CurrentSettings settings;
    private final Clock clock;

    WineLists(ColumnChoices choices, CurrentSettings settings, Clock clock) {
        this.choices = choices;
        this.settings = settings;
        this.clock = clock;
    }

    /// Reads a file by the merchant's choice of columns.
    WineList chosen(byte[] file, ColumnChoice choice, ImportOptions options) {
        var sheet = Sheets.read(file);
        return list(
                sheet,
                choices.read(WineListLayout.LAYOUT, sheet, choice),
                options,
                ImportMode.ROW_BY_ROW);
    }

    /// Reads a program's file by its titles alone, so that no choice in the console changes what it
    /// means.
    WineList byTitles(byte[] file) {
        var sheet = Sheets.read(file);
        return list(
                sheet,
                ColumnMapping.read(WineListLayout.LAYOUT, sheet, ColumnChoice.NONE),
                ImportOptions.NONE,
                ImportMode.ALL_OR_NOTHING);
    }

    private WineList list(
            List<Sheets.Row> sheet, MappedFile file, ImportOptions options, ImportMode mode) {
        if (Stream.of("name", "sku", "barcode", "lwin", WineListLayout.SHOP_ID).noneMatch(file::has)
                && sheet.size() > 1) {
            throw ProblemException.invalid(
                    "columns", "must include the wine's name, or its id, sku, barcode or LWIN");
        }
        var shop = settings.get();
        return new WineList(
                sheet,
                file,
                options,
                mode,
                shop.currency(),
                clock.instant().atZone(shop.region().zone()).getYear());
    }
}
