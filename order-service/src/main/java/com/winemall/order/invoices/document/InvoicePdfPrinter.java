package com.winemall.order.invoices.document;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.openhtmltopdf.outputdevice.helper.ExternalResourceControlPriority;
import com.openhtmltopdf.pdfboxout.PDFontSupplier;
import com.openhtmltopdf.pdfboxout.PdfRendererBuilder;
import com.openhtmltopdf.util.JDKXRLogger;
import com.openhtmltopdf.util.XRLog;
import java.awt.color.ColorSpace;
import java.awt.color.ICC_Profile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Objects;
import java.util.logging.Level;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.apache.fontbox.ttf.TTFParser;
import org.apache.pdfbox.io.RandomAccessReadBuffer;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.font.PDType0Font;

/// Prints the pages of a document as a PDF/A-3, with Open HTML to PDF.
final class InvoicePdfPrinter {

    /// It has Latin, Greek, Cyrillic, Hangul and kana, and the Chinese characters that are usual in
    /// Korea and Japan. The library draws bold text with the same outlines.
    private static final String FONT = "PretendardJP-Regular.ttf";

    static {
        // The library would write to stderr. A handler without a stream writes nothing, and the
        // root logger passes warnings on to the service's log.
        XRLog.setLoggerImpl(
                new JDKXRLogger(true, Level.WARNING, new StreamHandler(), new SimpleFormatter()));
    }

    private InvoicePdfPrinter() {}

    /// The font is read for each document, because a parsed font is not safe for threads.
    static InvoiceRenderer.Rendered print(InvoiceTexts texts) throws IOException {
        try (var document = new PDDocument();
                var font = new TTFParser().parse(new RandomAccessReadBuffer(read(FONT)))) {
            // PDFBox would draw ligatures, which the layout does not measure.
            font.setEnableGsub(false);
            var glyphs = font.getUnicodeCmapLookup();
            var printable = new PrintableText(letter -> glyphs.getGlyphId(letter) != 0);
            var html =
                    new InvoiceHtml(texts).fill(new String(read("invoice.html"), UTF_8), printable);

            var pdf = new ByteArrayOutputStream();
            var builder = new PdfRendererBuilder();
            builder.usePDDocument(document)
                    .useFont(new PDFontSupplier(PDType0Font.load(document, font, true)), "text")
                    .usePdfAConformance(PdfRendererBuilder.PdfAConformance.PDFA_3_U)
                    // Tags let a screen reader follow the table.
                    .usePdfUaAccessibility(true)
                    // Mustang looks for its own profile in the thread's class loader, and writes
                    // an invalid file if it is not there.
                    .useColorProfile(ICC_Profile.getInstance(ColorSpace.CS_sRGB).getData())
                    .useExternalResourceAccessControl(
                            (_, _) -> false,
                            ExternalResourceControlPriority.RUN_BEFORE_RESOLVING_URI)
                    .withHtmlContent(html, null)
                    .toStream(pdf)
                    .run();
            return new InvoiceRenderer.Rendered(pdf.toByteArray(), printable.missingLetters());
        }
    }

    private static byte[] read(String name) throws IOException {
        try (var stream = InvoicePdfPrinter.class.getResourceAsStream("/invoices/" + name)) {
            return Objects.requireNonNull(stream, name).readAllBytes();
        }
    }
}
