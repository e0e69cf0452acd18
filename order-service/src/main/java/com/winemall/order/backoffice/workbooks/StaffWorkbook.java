package com.winemall.order.backoffice.workbooks;

import com.winemall.contracts.CustomerId;
import com.winemall.settings.ShopSettings;
import com.winemall.spreadsheets.export.RowSink;
import com.winemall.spreadsheets.export.XlsxWriter;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A workbook that is being written for one member of staff.
public final class StaffWorkbook implements RowSink {

    private final XlsxWriter file;
    private final ShopSettings shop;
    private final WorkbookTexts texts;
    private final LookupCache lookupCache;

    StaffWorkbook(
            XlsxWriter file, ShopSettings shop, WorkbookTexts texts, LookupCache lookupCache) {
        this.file = file;
        this.shop = shop;
        this.texts = texts;
        this.lookupCache = lookupCache;
    }

    /// Begins a sheet whose name has this key in `messages/workbooks.properties`.
    public void sheet(String key, List<ColumnHeading> headings) throws IOException {
        file.sheet(texts.of(key), headings.stream().map(it -> it.column(texts)).toList());
    }

    @Override
    public void row(@Nullable Object... values) throws IOException {
        file.row(values);
    }

    /// Turns minor units into an amount with the decimals of the shop's currency.
    public BigDecimal money(long amount) {
        return BigDecimal.valueOf(amount, shop.currency().digits());
    }

    public String currency() {
        return shop.region().currency().getCurrencyCode();
    }

    /// Returns the name of a buyer who was looked up, or says that the account was deleted.
    public @Nullable String buyer(CustomerId id) {
        return lookupCache.isFormerCustomer(id)
                ? texts.of("cell.formerCustomer")
                : lookupCache.name(id);
    }

    public ShopSettings shop() {
        return shop;
    }

    public WorkbookTexts texts() {
        return texts;
    }

    public LookupCache names() {
        return lookupCache;
    }
}
