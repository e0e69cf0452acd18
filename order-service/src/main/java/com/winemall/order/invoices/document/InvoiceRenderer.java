package com.winemall.order.invoices.document;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/// Turns an [Invoice] into a PDF/A-3 with Factur-X. It is safe for threads.
///
/// This class must not name a type of the PDF libraries, so that a shop without invoices never
/// loads them.
public final class InvoiceRenderer {

    /// Takes much CPU time, so do not call it while a customer waits.
    public Rendered render(Invoice invoice) {
        var texts = new InvoiceTexts(invoice);
        try {
            var pages = InvoicePdfPrinter.print(texts);
            return new Rendered(FacturX.attachTo(pages.pdf(), texts), pages.missingLetters());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot render document " + invoice.number(), e);
        }
    }

    /// @param missingLetters the letters that the font lacks, each once. The pages show a box for
    ///   each and explain it, and the XML has the letters themselves. Staff should be notified.
    @SuppressWarnings("ArrayRecordComponent") // The bytes are only passed on, and never compared.
    public record Rendered(byte[] pdf, List<String> missingLetters) {}
}
