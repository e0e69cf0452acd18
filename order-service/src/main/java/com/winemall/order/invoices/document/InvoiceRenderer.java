package com.winemall.order.invoices.document;

import java.util.List;

/// Turns an [Invoice] into a PDF/A-3 with Factur-X. It is safe for threads, and loads no library
/// and no font before the first document.
public final class InvoiceRenderer {

    /// Takes much CPU time, so call it outside a transaction.
    public Rendered render(Invoice invoice) {
        throw new UnsupportedOperationException("cannot render " + invoice.number() + " yet");
    }

    /// @param missingLetters the letters that no font has, each once. The pages show their code
    ///   points and explain them, and the XML has the letters themselves. Staff should be told.
    @SuppressWarnings("ArrayRecordComponent") // The bytes are only passed on, and never compared.
    public record Rendered(byte[] pdf, List<String> missingLetters) {}
}
