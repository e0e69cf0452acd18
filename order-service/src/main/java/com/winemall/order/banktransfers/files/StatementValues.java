package com.winemall.order.banktransfers.files;

import com.winemall.spreadsheets.FilePreview;
import com.winemall.spreadsheets.FileValues;
import java.math.BigDecimal;
import java.util.Currency;
import java.util.stream.IntStream;

/// Shows the first transfers of a camt file under the fields of a [StatementSheet].
public final class StatementValues {

    private StatementValues() {}

    public static FilePreview previewOf(BankStatement statement) {
        var items = statement.allItems();
        return FilePreview.ofValues(
                items.size(),
                IntStream.range(0, Math.min(items.size(), FileValues.ROWS_MAX))
                        .mapToObj(it -> of(it + 1, items.get(it)))
                        .toList());
    }

    private static FileValues of(int position, BankStatement.Item item) {
        var line = item.line();
        return FileValues.of(position, _ -> "")
                .with(StatementSheet.DATE, line.bookedOn())
                .with(StatementSheet.AMOUNT, amount(line.amount(), line.currency()))
                .with(StatementSheet.CURRENCY, line.currency())
                .with(StatementSheet.PAYER, line.payer())
                .with(StatementSheet.REMITTANCE, line.remittance())
                .with(StatementSheet.ACCOUNT, item.account())
                .build();
    }

    static BigDecimal amount(long minorUnits, Currency currency) {
        return BigDecimal.valueOf(minorUnits, currency.getDefaultFractionDigits());
    }
}
