package com.winemall.order.invoices.document;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;

/// Returns the XML of a document without printing its pages.
public final class FacturXData {

    private FacturXData() {}

    /// The shop's own code attaches the XML to an empty PDF.
    public static byte[] of(Invoice invoice) {
        try (var empty = new PDDocument()) {
            var pages = new ByteArrayOutputStream();
            empty.save(pages);
            return in(FacturX.attachTo(pages.toByteArray(), new InvoiceTexts(invoice)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static byte[] in(byte[] pdf) throws IOException {
        try (var document = Loader.loadPDF(pdf)) {
            var files = document.getDocumentCatalog().getNames().getEmbeddedFiles().getNames();
            return files.get("factur-x.xml").getEmbeddedFile().toByteArray();
        }
    }
}
