package com.winemall.order.invoices.document;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathFactory;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.text.PDFTextStripper;
import org.apache.pdfbox.text.TextPosition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Checks what the documents say. `FacturXTest` of `testing/simulation` validates them.
@Tag("slow")
class InvoiceRendererTest {

    private static final JsonMapper JSON = JsonMapper.shared();

    @Test
    void an_invoice_between_french_businesses_has_what_the_law_demands() throws Exception {
        var document = render("french-business", _ -> {});

        assertThat(document.text())
                .contains(
                        "Facture 2027-000041",
                        "1er mars 2027",
                        "Caves Dupré SARL",
                        "RCS Dijon 123 456 782",
                        "N° TVA : FR11 123456782",
                        "Le Bœuf Couronné SAS",
                        "75005 Paris",
                        "3 66,75 € 200,25 € 40,05 € 240,30 €",
                        "Prix affiché : 89,00 € l’unité. Réduction totale : 26,70 €.",
                        "Chablis 2023 1,5 L Caisse de 6 bouteilles.",
                        "Total HT 456,00 € TVA à 20 % 91,20 € Total TTC 547,20 €",
                        "Facture acquittée le 27 février 2027 par virement.",
                        "SARL au capital de 20 000 €",
                        "frais de recouvrement en cas de retard de paiement : 40 €");
        assertThat(
                        document.xml(
                                "//SellerTradeParty/SpecifiedLegalOrganization/ID[@schemeID='0002']"))
                .isEqualTo("123456782");
        assertThat(document.xml("//BuyerTradeParty/SpecifiedTaxRegistration/ID"))
                .isEqualTo("FR14987654324");
        assertThat(document.xml("//IssueDateTime/*")).isEqualTo("20270301");
        assertThat(document.totals()).containsExactly("456.00", "91.20", "", "547.20", "0.00");
        assertThat(document.rendered().missingLetters()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, C62", "1, XBO", "6, XCS"})
    void goods_are_invoiced_in_pieces_and_wines_in_bottles_or_cases(int packSize, String unit)
            throws Exception {
        var document =
                render(
                        "french-business",
                        it -> ((ObjectNode) it.at("/lines/0")).put("packSize", packSize));

        assertThat(document.xml("(//BilledQuantity)[1]/@unitCode")).isEqualTo(unit);
        assertThat(document.xml("number((//BilledQuantity)[1])")).isEqualTo("3");
    }

    @ParameterizedTest
    @CsvSource({"3, Fait partie du coffret", "2, Dont 2 dans le coffret"})
    void a_line_names_its_mixed_case(int units, String words) throws Exception {
        var document =
                render(
                        "french-business",
                        it ->
                                ((ObjectNode) it.at("/lines/0"))
                                        .putArray("mixedCases")
                                        .addObject()
                                        .put("name", "Découverte")
                                        .put("units", units));

        assertThat(document.text()).contains(words, "Découverte", "Total TTC 547,20 €");
        assertThat(document.xml("(//SpecifiedTradeProduct)[1]/Description"))
                .startsWith(words)
                .contains("Découverte");
    }

    @Test
    void french_businesses_with_only_a_vat_number_are_named_by_their_siren() throws Exception {
        var document =
                render(
                        "french-business",
                        it -> {
                            it.withObject("seller").remove("businessNumber");
                            it.withObject("buyer").remove("businessNumber");
                        });

        assertThat(document.text())
                .contains("Immatriculation : 123456782", "Immatriculation : 987654324");
        assertThat(document.xml("//SellerTradeParty/*/ID[@schemeID='0002']"))
                .isEqualTo("123456782");
        assertThat(document.xml("//BuyerTradeParty/*/URIID[@schemeID='0225']"))
                .isEqualTo("987654324");
    }

    @Test
    void an_invoice_has_the_date_of_delivery_or_says_that_it_is_for_an_advance_payment()
            throws Exception {
        var note = "This invoice is for an advance payment";

        var before = render("export", it -> it.withObject("delivery").remove("date"));
        var after = render("export", it -> it.withObject("delivery").put("date", "2027-02-28"));
        var creditNote =
                sample(
                        "export",
                        it -> it.put("kind", "CREDIT_NOTE").withObject("delivery").remove("date"));

        assertThat(before.text()).contains("Paid online on 1 March 2027. Nothing is due. " + note);
        assertThat(before.xml("//IncludedNote/Content[contains(., 'advance')]")).startsWith(note);
        assertThat(before.xml("//SpecifiedTradeSettlementPaymentMeans/TypeCode")).isEqualTo("68");
        assertThat(after.text()).contains("Delivered on", "28 February 2027").doesNotContain(note);
        assertThat(after.source()).doesNotContain(note);
        assertThat(new InvoiceTexts(creditNote).advancePayment()).isEmpty();
    }

    /// UBL 2.1 has a credit note's due date inside its payment means (BR-FR-CO-09).
    @Test
    void a_paid_french_credit_note_has_a_payment_means_for_its_due_date() throws Exception {
        var document =
                render(
                        "french-business",
                        it -> it.put("kind", "CREDIT_NOTE").put("reason", "REFUND"));

        assertThat(document.xml("//BusinessProcessSpecifiedDocumentContextParameter/ID"))
                .isEqualTo("B2");
        assertThat(document.xml("//DueDateDateTime/*")).isEqualTo("20270227");
        assertThat(document.xml("//SpecifiedTradeSettlementPaymentMeans/TypeCode")).isEqualTo("1");
    }

    @Test
    void a_credit_note_in_won_names_its_invoice_and_comes_to_what_was_refunded() throws Exception {
        var document = render("korean-credit-note", _ -> {});

        assertThat(document.text())
                .contains(
                        "취소 명세서",
                        "2027년 2월 11일에 발행한 거래명세서(2027-000017)를 정정합니다.",
                        "배송비 -2,727원 -273원 -3,000원",
                        "공급가액 37,273원 부가세 10% 3,727원 취소 금액 41,000원",
                        "세금계산서나 현금영수증을 대신하지 않습니다");
        assertThat(document.xml("//ExchangedDocument/TypeCode")).isEqualTo("381");
        assertThat(document.xml("//InvoiceReferencedDocument/IssuerAssignedID"))
                .isEqualTo("2027-000017");
        assertThat(document.totals())
                .containsExactly("37273.00", "3727.30", "-0.30", "41000.00", "0.00");
    }

    @ParameterizedTest
    @CsvSource({
        "EXPORT, FR, G, exempt from VAT under Article 146 of Directive 2006/112/EC",
        "EXPORT, KR, G, zero-rated under Article 21 of the Korean Value-Added Tax Act",
        "EXPORT, CH, G, 'Export, exempt from VAT.'",
        "NO_RATE, FR, E, No VAT is charged."
    })
    void a_document_without_vat_says_why(
            String category, String sellerCountry, String code, String mention) throws Exception {
        var document =
                render(
                        "export",
                        it -> {
                            it.withObject("tax").put("category", category);
                            it.withObject("seller").put("country", sellerCountry);
                        });

        assertThat(document.text())
                .contains(mention, "Total €223.00", "Japan")
                .doesNotContain("VAT at", "recovery costs");
        assertThat(document.xml("//ApplicableHeaderTradeSettlement//CategoryCode")).isEqualTo(code);
        assertThat(document.xml("//ExemptionReason")).contains(mention);
    }

    @ParameterizedTest
    @CsvSource({
        "INVOICE, PAYMENT, Paid online on 1 March 2027. Nothing is due.",
        "INVOICE, REFUND, A refund of this amount came back",
        "INVOICE, CHARGEBACK, A chargeback of this amount was reversed",
        "INVOICE, VAT_CHANGE, place of delivery. Paid online",
        "INVOICE, BUYER_CHANGE, were corrected. Paid online",
        "CREDIT_NOTE, REFUND, This amount was refunded on 1 March 2027.",
        "CREDIT_NOTE, CHARGEBACK, returned by a chargeback",
        "CREDIT_NOTE, CORRECTION, 'recorded by mistake, so no money is refunded'",
        "CREDIT_NOTE, VAT_CHANGE, place of delivery. This amount is set off",
        "CREDIT_NOTE, BUYER_CHANGE, were corrected. This amount is set off"
    })
    void a_document_says_whether_money_has_moved(String kind, String reason, String sentence) {
        var invoice = sample("export", it -> it.put("kind", kind).put("reason", reason));

        assertThat(new InvoiceTexts(invoice).settlement()).contains(sentence);
    }

    @Test
    void a_letter_that_the_font_lacks_is_marked_reported_and_kept_in_the_xml() throws Exception {
        var name = "Dana דן 🍷 ד";

        var document = render("export", it -> it.withObject("buyer").put("name", name));

        assertThat(document.rendered().missingLetters()).containsExactly("ד", "ן", "🍷");
        assertThat(document.text()).contains("Dana □□ □ □", "(U+05D3, U+05DF, U+1F377)");
        assertThat(document.xml("//BuyerTradeParty/Name")).isEqualTo(name);
    }

    @Test
    void typed_text_is_printed_as_it_reads_and_is_never_markup() throws Exception {
        var markup = "<b>Smith</b> & \"Sons\" {{title}} {0}";

        var document =
                render(
                        "export",
                        it -> {
                            it.withObject("buyer")
                                    .put("company", markup)
                                    .put("vatNumber", "<i>1</i>");
                            it.withObject("buyer").put("name", "Zoe\u0308\u200b\tRo\u00adux\nMs");
                        });

        assertThat(document.text()).contains(markup, "<i>1</i>", "Zoë Roux Ms");
        assertThat(document.xml("//BuyerTradeParty/Name")).isEqualTo(markup);
        assertThat(document.rendered().missingLetters()).isEmpty();
    }

    @Test
    void long_names_and_many_lines_stay_within_the_margins() throws Exception {
        var document =
                render(
                        "french-business",
                        it -> {
                            it.withObject("buyer").put("company", "W".repeat(100));
                            it.withObject("letterhead").put("shopName", "W".repeat(60));
                            var first = (ObjectNode) it.withArray("lines").get(0);
                            var lines = it.putArray("lines");
                            IntStream.rangeClosed(1, 30)
                                    .mapToObj(n -> "[" + n + "] " + "W".repeat(150))
                                    .forEach(title ->
                                            lines.add(first.deepCopy().put("title", title)));
                        });

        assertThat(document.text())
                .containsSubsequence(
                        IntStream.rangeClosed(1, 30).mapToObj(n -> "[" + n + "]").toList())
                .contains("Total TTC 7 209,00 €", "Facture 2027-000041 · 2 / ");
        // The page is 595 points wide, and its margin 51.
        assertThat(document.rightEdge()).isLessThan(545);
    }

    private static Invoice sample(String name, Consumer<ObjectNode> change) {
        var file = InvoiceRendererTest.class.getResourceAsStream("/invoices/" + name + ".json");
        var json = (ObjectNode) JSON.readTree(file);
        change.accept(json);
        return JSON.treeToValue(json, Invoice.class);
    }

    private static Document render(String name, Consumer<ObjectNode> change) throws IOException {
        var rendered = new InvoiceRenderer().render(sample(name, change));
        try (var pdf = Loader.loadPDF(rendered.pdf())) {
            var reader = new Reader();
            var text = reader.getText(pdf).replaceAll("[\\h\\v]+", " ");
            var files = pdf.getDocumentCatalog().getNames().getEmbeddedFiles().getNames();
            var xml = new String(files.get("factur-x.xml").getEmbeddedFile().toByteArray(), UTF_8);
            return new Document(rendered, text, reader.rightEdge, xml);
        }
    }

    private static final class Reader extends PDFTextStripper {

        float rightEdge;

        @Override
        protected void processTextPosition(TextPosition letter) {
            rightEdge = Math.max(rightEdge, letter.getEndX());
            super.processTextPosition(letter);
        }
    }

    /// @param rightEdge of all letters, in points
    private record Document(
            InvoiceRenderer.Rendered rendered, String text, float rightEdge, String source) {

        /// @param path without prefixes of namespaces
        String xml(String path) throws Exception {
            var plain = source.replaceAll("<(/?)\\w+:", "<$1").getBytes(UTF_8);
            var parser = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder();
            return XPathFactory.newDefaultInstance()
                    .newXPath()
                    .evaluate(path, parser.parse(new ByteArrayInputStream(plain)));
        }

        List<String> totals() throws Exception {
            return List.of(
                    xml("//TaxBasisTotalAmount"),
                    xml("//TaxTotalAmount"),
                    xml("//RoundingAmount"),
                    xml("//TotalPrepaidAmount"),
                    xml("//DuePayableAmount"));
        }
    }
}
