package com.winemall.order.invoices;

import com.winemall.order.invoices.document.Invoice;
import com.winemall.spreadsheets.export.CsvWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Gatherers;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

/// A month's documents as a ZIP file, with a list of them. It holds one PDF at a time, and no
/// connection while it writes.
record InvoiceArchive(InvoiceRepository invoices, List<UUID> ids) implements StreamingResponseBody {

    private static final int BATCH = 200;

    private static final String COLUMNS =
            "number,kind,date,corrects,order,buyer,buyerVatNumber,vatCountry,vatPercent,export,"
                    + "net,vat,total,currency,file";

    @Override
    public void writeTo(OutputStream out) throws IOException {
        var batches = ids.stream().gather(Gatherers.windowFixed(BATCH)).toList();
        // After a failure the file stays without its directory, so it cannot pass for complete.
        var zip = new ZipOutputStream(out);
        zip.setLevel(Deflater.BEST_SPEED);
        zip.putNextEntry(new ZipEntry("list.csv"));
        var list = new CsvWriter(zip, COLUMNS);
        for (var batch : batches) {
            for (var entry : invoices.entries(batch)) {
                addTo(list, entry.content());
            }
        }
        list.flush();
        for (var batch : batches) {
            for (var entry : invoices.entries(batch)) {
                zip.putNextEntry(new ZipEntry(fileName(entry.content().number())));
                zip.write(invoices.pdf(entry.id()).orElseThrow());
            }
        }
        zip.close();
    }

    static String fileName(String number) {
        return number + ".pdf";
    }

    private static void addTo(CsvWriter list, Invoice it) throws IOException {
        list.row(
                it.number(),
                it.kind(),
                it.date(),
                it.corrects() == null ? null : it.corrects().number(),
                it.orderNumber(),
                Objects.requireNonNullElse(it.buyer().company(), it.buyer().name()),
                it.buyer().vatNumber(),
                it.tax().country(),
                it.tax().percent(),
                it.tax().category() == Invoice.Tax.Category.EXPORT,
                amount(it, it.net()),
                amount(it, it.vat()),
                amount(it, it.total()),
                it.currency(),
                fileName(it.number()));
    }

    /// The amounts of credit notes are negative, so that each column adds up to the month's.
    private static BigDecimal amount(Invoice of, long minorUnits) {
        return BigDecimal.valueOf(
                of.kind().sign() * minorUnits, of.currency().getDefaultFractionDigits());
    }
}
