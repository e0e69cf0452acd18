package com.winemall.order.banktransfers.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.winemall.starter.web.ProblemException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class CamtFileTest {

    private static final String BOOKED = "<Sts>BOOK</Sts><BookgDt><Dt>2027-01-05</Dt></BookgDt>";
    private static final String CREDIT = "<CdtDbtInd>CRDT</CdtDbtInd>";
    private static final String DEBIT = "<CdtDbtInd>DBIT</CdtDbtInd>";

    @Test
    void a_single_transfer_has_the_amount_that_was_booked_and_all_its_texts() {
        var transfer =
                """
                <TxDtls><Refs><EndToEndId>NOTPROVIDED</EndToEndId></Refs>
                <AmtDtls><InstdAmt><Amt Ccy="CHF">100</Amt></InstdAmt></AmtDtls>
                <RltdPties><Dbtr><Nm>Müller &amp; Fils</Nm></Dbtr></RltdPties>
                <RmtInf><Ustrd>rf17 7f50</Ustrd><Ustrd><![CDATA[d1a6]]></Ustrd></RmtInf></TxDtls>
                """;
        var latin1 = statement(entry("98.50000", CREDIT, transfer)).replace("UTF-8", "ISO-8859-1");

        assertThat(read(latin1.getBytes(ISO_8859_1)))
                .containsExactly("CREDIT 2027-01-05 9850 Müller & Fils: rf17 7f50 d1a6");
    }

    @Test
    void a_batch_is_split_only_if_its_parts_add_up() {
        var parts = part("60", "Kim") + part("40", "Lee");

        assertThat(read(entry("100", CREDIT, parts)))
                .containsExactly("CREDIT 2027-01-05 6000 Kim: ", "CREDIT 2027-01-05 4000 Lee: ");
        assertThat(read(entry("99", CREDIT, parts))).containsExactly("BATCH 2027-01-05 9900 : ");
        assertThat(read(entry("100", CREDIT, "<Btch><NbOfTxs>2</NbOfTxs></Btch>")))
                .containsExactly("BATCH 2027-01-05 10000 : ");
    }

    @Test
    void money_that_goes_back_is_a_reversal_in_either_direction() {
        var returned = "<TxDtls><RtrInf><Rsn><Cd>AC04</Cd></Rsn></RtrInf></TxDtls>";

        assertThat(
                        read(
                                entry("1", DEBIT + "<RvslInd>true</RvslInd>", part("1", "Kim"))
                                        + entry("2", CREDIT + "<RvslInd>1</RvslInd>", "")
                                        + entry("3", CREDIT, returned)
                                        + entry("4", DEBIT, part("4", "Landlord"))))
                .containsExactly(
                        "REVERSAL 2027-01-05 -100 Kim: ",
                        "REVERSAL 2027-01-05 200 : ",
                        "REVERSAL 2027-01-05 300 : ");
    }

    @Test
    void a_debit_keeps_its_order_numbers_also_in_a_batch_that_does_not_add_up() {
        var transfer = "<TxDtls><RmtInf><Ustrd>%s</Ustrd></RmtInf></TxDtls>";
        var batch = transfer.formatted("7f50d1a6") + transfer.formatted("Rent");
        var file = statement(entry("9", DEBIT, batch)).getBytes(UTF_8);

        assertThat(CamtFile.read(file).orElseThrow().allItems())
                .extracting(
                        it -> it.kind() + " " + it.line().amount() + " " + it.line().remittance())
                .containsExactly("DEBIT -900 7f50d1a6");
    }

    @Test
    void an_archive_is_read_whole_and_a_statement_that_it_has_twice_counts_once()
            throws IOException {
        var monday = statement(entry("1", CREDIT, part("1", "Kim")).repeat(2));
        var tuesday = statement(entry("2", CREDIT, part("2", "Lee")));
        var archive = zip(Map.of("1.xml", monday, "2.xml", monday, "3.xml", tuesday));

        assertThat(read(archive))
                .containsExactly(
                        "CREDIT 2027-01-05 100 Kim: ",
                        "CREDIT 2027-01-05 100 Kim: ",
                        "CREDIT 2027-01-05 200 Lee: ");
        assertRejected(Arrays.copyOf(archive, archive.length - 30), "DAMAGED_STATEMENT");
    }

    @ParameterizedTest
    @CsvSource({"052, Rpt", "054, Ntfctn"})
    void of_a_report_or_a_notification_only_the_booked_credits_are_read(
            String format, String element) {
        var credit = entry("1", CREDIT, part("1", "Kim"));
        var others =
                credit.replace(BOOKED, "<Sts>PDNG</Sts>")
                        + credit.replace(BOOKED, "<Sts><Cd>INFO</Cd></Sts>")
                        + entry("2", DEBIT, "");

        assertThat(read(report(format, element, credit + others).getBytes(UTF_8)))
                .containsExactly("CREDIT 2027-01-05 100 Kim: ");
    }

    @Test
    void a_transfer_counts_once_although_the_reports_of_its_archive_repeat_it() throws IOException {
        var kim = entry("1", CREDIT, part("1", "Kim"));
        var lee = entry("2", CREDIT, part("2", "Lee"));
        var files =
                Map.of(
                        "1.xml", report("054", "Ntfctn", kim + lee),
                        "2.xml", report("052", "Rpt", kim + lee + lee),
                        "3.xml", statement(kim));

        assertThat(read(zip(files)))
                .containsExactly(
                        "CREDIT 2027-01-05 100 Kim: ",
                        "CREDIT 2027-01-05 200 Lee: ",
                        "CREDIT 2027-01-05 200 Lee: ");
    }

    @ParameterizedTest
    @MethodSource
    void another_format_is_named_also_in_an_archive(String format, String start)
            throws IOException {
        for (var file : List.of(start.getBytes(UTF_8), zip(Map.of("statement", start)))) {
            assertThatExceptionOfType(ProblemException.class)
                    .isThrownBy(() -> CamtFile.read(file))
                    .satisfies(it ->
                            assertThat(it.members())
                                    .containsEntry("fileError", "NOT_A_STATEMENT")
                                    .containsEntry("fileFormat", format));
        }
    }

    static Stream<Arguments> another_format_is_named_also_in_an_archive() {
        return Stream.of(
                arguments("PDF", "%PDF-1.7"),
                arguments(
                        "MT940", ":20:1\r\n:25:37040044/532013000\r\n:28C:1\r\n:60F:C270104EUR0,"),
                arguments("MT942", ":20:1\n:25:37040044/532013000\n:28C:1\n:34F:EUR0,"),
                arguments("OFX", "OFXHEADER:100\nDATA:OFXSGML"),
                arguments("OFX", "<?xml version=\"1.0\"?><?OFX VERSION=\"211\"?><OFX></OFX>"),
                arguments("QIF", "\uFEFF!Type:Bank\nD05/01/2027"),
                arguments("BAI2", "01,1,2,270105,0200,1,,,2/\n02,2,1,1,270104,,USD,2/"),
                arguments("CODA", "%-127s2\r\n12001".formatted("0000005012772505")),
                arguments("CFONB 120", "0130006    00001EUR2 12345678901  040127"),
                arguments("Norma 43", "1121000418020005133227010427010520000000001000097830"),
                arguments(
                        "pain.001",
                        "<Document xmlns=\"urn:iso:std:iso:20022:tech:xsd:pain.001.001.03\"/>"));
    }

    @Test
    void spreadsheets_are_left_to_their_own_reader() throws IOException {
        assertThat(CamtFile.read("Date;Amount".getBytes(UTF_8))).isEmpty();
        assertThat(CamtFile.read("<html><table>".getBytes(UTF_8))).isEmpty();
        assertThat(CamtFile.read(zip(Map.of("[Content_Types].xml", "<Types/>")))).isEmpty();
    }

    @Test
    void a_file_with_any_error_is_rejected_whole() {
        var good = entry("1", CREDIT, "");
        var whole = statement(good);

        assertRejected(whole.substring(0, whole.length() - 20), "DAMAGED_STATEMENT");
        assertRejected(statement(good + good.replace("01-05", "13-05")), "DAMAGED_STATEMENT");
        assertRejected(statement(good + entry("1", "", "")), "DAMAGED_STATEMENT");
        assertRejected(statement(good + entry("1,50", CREDIT, "")), "UNREADABLE_AMOUNT");
        assertRejected(statement(good + entry("1.505", CREDIT, "")), "UNREADABLE_AMOUNT");
        assertRejected(whole.replace("camt.053", "camt.086"), "NOT_A_STATEMENT");
        assertRejected(statement(good.repeat(BankStatement.ITEMS_MAX + 1)), "TOO_MANY_TRANSFERS");
    }

    @Test
    void a_document_type_is_rejected_so_that_no_entity_is_resolved() {
        var declared = "?><!DOCTYPE Document [<!ENTITY payer \"Kim\">]>";

        assertRejected(
                statement(entry("1", CREDIT, part("1", "&payer;"))).replace("?>", declared),
                "NOT_A_STATEMENT");
    }

    private static String statement(String entries) {
        return """
        <?xml version="1.0" encoding="UTF-8"?>
        <Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.02"><BkToCstmrStmt>
        <Stmt><Id>1</Id><Acct><Id><IBAN>DE89370400440532013000</IBAN></Id></Acct>%s</Stmt>
        </BkToCstmrStmt></Document>
        """
                .formatted(entries);
    }

    private static String report(String format, String element, String entries) {
        return statement(entries)
                .replace("camt.053", "camt." + format)
                .replace("Stmt>", element + ">");
    }

    private static String entry(String euros, String direction, String details) {
        return "<Ntry><Amt Ccy=\"EUR\">%s</Amt>%s%s<NtryDtls>%s</NtryDtls></Ntry>"
                .formatted(euros, direction, BOOKED, details);
    }

    private static String part(String euros, String payer) {
        return """
        <TxDtls><AmtDtls><TxAmt><Amt Ccy="EUR">%s</Amt></TxAmt></AmtDtls>
        <RltdPties><Dbtr><Nm>%s</Nm></Dbtr></RltdPties></TxDtls>
        """
                .formatted(euros, payer);
    }

    private static byte[] zip(Map<String, String> files) throws IOException {
        var archive = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(archive)) {
            for (var file : new TreeMap<>(files).entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue().getBytes(UTF_8));
            }
        }
        return archive.toByteArray();
    }

    private static List<String> read(String entries) {
        return read(statement(entries).getBytes(UTF_8));
    }

    private static List<String> read(byte[] file) {
        return described(CamtFile.read(file).orElseThrow());
    }

    static List<String> described(BankStatement statement) {
        return statement.items().stream()
                .map(it ->
                        "%s %s %d %s: %s"
                                .formatted(
                                        it.kind(),
                                        it.line().bookedOn(),
                                        it.line().amount(),
                                        it.line().payer(),
                                        it.line().remittance()))
                .toList();
    }

    private static void assertRejected(String file, String fault) {
        assertRejected(file.getBytes(UTF_8), fault);
    }

    private static void assertRejected(byte[] file, String fault) {
        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() -> CamtFile.read(file))
                .satisfies(it -> assertThat(it.members()).containsEntry("fileError", fault));
    }
}
