package com.winemall.order.banktransfers.files;

import static com.winemall.order.banktransfers.files.CamtFileTest.described;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.winemall.contracts.order.TransferReference;
import com.winemall.order.banktransfers.files.StatementQuestion.Meaning;
import com.winemall.spreadsheets.ColumnChoice;
import com.winemall.spreadsheets.ColumnMapping;
import com.winemall.spreadsheets.ImportField;
import com.winemall.spreadsheets.SpreadsheetReader;
import com.winemall.starter.web.ProblemException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.poi.ss.usermodel.WorkbookFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The titles are those of real banks, and the rows are invented.
class StatementSheetTest {

    @ParameterizedTest
    @CsvSource({
        "sign-af-bij.csv, Bij=CREDIT;Af=DEBIT",
        "status-processing.csv, =CREDIT;settled=BOOKED;processing=PENDING",
        "dated-balances.csv, H=CREDIT;EUR Endsaldo H=SKIP",
        "text-in-many-columns.csv, =CREDIT;Gutschrift=BOOKED"
    })
    void only_the_booked_credit_is_read_and_only_when_each_question_is_answered(
            String name, String answers) throws IOException {
        var file = Files.readString(Path.of("src/test/resources/statements", name));
        var all = List.of(answers.split(";", -1));

        assertThat(read("DE", file, all.toArray(String[]::new)).items())
                .singleElement()
                .satisfies(it -> {
                    assertThat(it.kind()).isEqualTo(BankStatement.Kind.CREDIT);
                    assertThat(it.line().amount()).isEqualTo(6_900);
                    assertThat(TransferReference.in(it.line().allText()))
                            .containsExactly(new TransferReference("6d810917"));
                });
        for (var open : all) {
            assertUnconfirmed(
                    file, all.stream().filter(it -> !it.equals(open)).toArray(String[]::new));
        }
    }

    @Test
    void a_direction_in_a_column_with_an_unknown_title_is_never_presumed() {
        assertUnconfirmed("Date;Description;Amount;Merkki\n2027-01-05;Kim;69;veloitus");
    }

    @Test
    void signs_prove_the_direction_unless_a_column_that_the_merchant_has_not_seen_is_left_out() {
        var signed = "Date;Description;Amount\n2027-01-05;Kim;69\n2027-01-05;Rent;-5";
        var withStatus = "Date;Description;Amount;Tila\n2027-01-05;Kim;69;a\n2027-01-05;Rent;-5;b";

        assertThat(described(read("DE", signed))).containsExactly("CREDIT 2027-01-05 6900 : Kim");
        assertThat(read("DE", signed, "=DEBIT").items()).isEmpty();
        assertUnconfirmed(withStatus);
    }

    @Test
    void a_status_is_asked_about_although_the_mapping_leaves_its_column_out() {
        var file = "Date;Description;Amount;Status\n2027-01-05;Kim;69;new\n2027-01-05;Rent;-5;done";
        var choice = new ColumnChoice(1, "date:1,remittance:2,amount:3", null);

        assertThat(sheet("DE", file, choice, Map.of()).questions())
                .extracting(it -> it.value() + " " + it.required() + " " + it.answer())
                .containsExactly(" true CREDIT", "new true null", "done false null");
    }

    @Test
    void a_balance_among_transfers_without_payers_is_one_question_for_all_days() {
        var file =
                """
                Date;Description;Amount
                04/01/2027;Solde au 04/01/2027;1000
                05/01/2027;VIR PETIT solde RF876D810917;69
                05/01/2027;PRLV EDF;-5
                05/01/2027;Solde au 05/01/2027;1064
                """;

        var statement = read("FR", file, "Solde au=SKIP");

        assertUnconfirmed(file);
        assertThat(described(statement))
                .containsExactly("CREDIT 2027-01-05 6900 : VIR PETIT solde RF876D810917");
        assertThat(statement.otherRows()).isEqualTo(2);
    }

    @Test
    void a_value_that_the_merchant_calls_a_reversal_reverses_a_credit() {
        var file = "Date;Description;Amount;Type\n2027-01-05;Kim;69;IN\n2027-01-06;Kim;69;UNDO";

        assertThat(described(read("DE", file, "=CREDIT", "IN=BOOKED", "UNDO=REVERSAL")))
                .containsExactly("CREDIT 2027-01-05 6900 : Kim", "REVERSAL 2027-01-06 -6900 : Kim");
    }

    @Test
    void a_reference_is_found_across_two_cells_and_after_a_text_that_is_cut() {
        var file =
                "Date;Description;A;B;Amount\n2027-01-05;%s;RF87 6D81;0917;69"
                        .formatted("x".repeat(600));

        assertThat(read("DE", file, "=CREDIT").items().getFirst().line().remittance())
                .startsWith("RF87 6D81 0917 xxx");
    }

    @Test
    void sparkasse_has_pending_rows_reversals_and_the_account_in_a_column() {
        var statement =
                read(
                        "DE",
                        """
                        Auftragskonto;Buchungstag;Valutadatum;Buchungstext;Verwendungszweck;Kundenreferenz (End-to-End);Beguenstigter/Zahlungspflichtiger;Kontonummer/IBAN;Betrag;Waehrung;Info
                        532013000;05.01.27;04.01.27;GUTSCHR. UEBERWEISUNG;RF17 7F50 D1A6;NOTPROVIDED;Jürgen Groß;DE11;1.234,50;EUR;Umsatz gebucht
                        532013000;06.01.27;06.01.27;GUTSCHR. UEBERWEISUNG;Wein;;Eva Lang;DE12;20,00;EUR;Umsatz vorgemerkt
                        532013000;06.01.27;06.01.27;STORNO;RF17 7F50 D1A6;;Jürgen Groß;DE11;-1.234,50;EUR;Umsatz gebucht
                        532013000;06.01.27;06.01.27;FOLGELASTSCHRIFT;Strom;;Stadtwerke;DE13;-89,90;EUR;Umsatz gebucht
                        """,
                        "=CREDIT",
                        "GUTSCHR. UEBERWEISUNG=BOOKED",
                        "Umsatz gebucht=BOOKED",
                        "Umsatz vorgemerkt=PENDING");

        assertThat(described(statement))
                .containsExactly(
                        "CREDIT 2027-01-05 123450 Jürgen Groß: RF17 7F50 D1A6",
                        "REVERSAL 2027-01-06 -123450 Jürgen Groß: RF17 7F50 D1A6");
        assertThat(statement.items().getFirst().account()).isEqualTo("532013000");
        assertThat(statement.pending()).isOne();
        assertThat(statement.debits()).isOne();
    }

    @Test
    void dkb_names_the_account_above_the_titles_and_the_direction_in_a_column() {
        var statement =
                read(
                        "DE",
                        """
                        "Girokonto";"DE89 3704 0044 0532 0130 00"
                        "Kontostand vom 06.01.2027:";"3.000,00 €"
                        "Buchungsdatum";"Wertstellung";"Status";"Zahlungspflichtige*r";"Zahlungsempfänger*in";"Verwendungszweck";"Umsatztyp";"IBAN";"Betrag (€)"
                        "05.01.27";"05.01.27";"Gebucht";"Eva Lang";"Weinhaus";"Wein";"Eingang";"DE12";"850"
                        "05.01.27";"05.01.27";"Gebucht";"Weinhaus";"Post";"Porto";"Ausgang";"DE13";"4,00"
                        """,
                        "=CREDIT",
                        "Gebucht=BOOKED",
                        "Eingang=BOOKED",
                        "Ausgang=DEBIT");

        assertThat(described(statement)).containsExactly("CREDIT 2027-01-05 85000 Eva Lang: Wein");
        assertThat(statement.items().getFirst().account()).isEqualTo("DE89370400440532013000");
    }

    @Test
    void french_banks_have_the_payer_inside_a_text_of_several_lines() {
        var agricole =
                """
                Téléchargement du 06/01/2027;
                Date;Libellé;Débit euros;Crédit euros;
                05/01/2027;"VIREMENT EN VOTRE FAVEUR
                MME DURAND RF17 7F
                50 D1A6";;1\u202F234,56;
                05/01/2027;PRLV EDF;86,40;;
                """;
        var generale =
                """
                Date de l'opération;Libellé;Détail de l'écriture;Montant de l'opération;Devise
                05/01/2027;VIR RECU 01;VIR RECU 01 DE: M PETIT MOTIF: VIN;+25,00;EUR
                """;
        var epargne =
                """
                Date de comptabilisation;Libelle simplifie;Libelle operation;Reference;Informations complementaires;Type operation;Debit;Credit;Date operation
                05/01/2027;PETIT;VIR SEPA M PETIT;2605;7F50 D1A6;Virement recu;;+41,17;04/01/2027
                """;

        assertThat(described(read("FR", agricole, "=CREDIT")))
                .containsExactly(
                        "CREDIT 2027-01-05 123456 : VIREMENT EN VOTRE FAVEUR MME DURAND RF17 7F 50 D1A6");
        assertThat(described(read("FR", generale, "=CREDIT")))
                .containsExactly("CREDIT 2027-01-05 2500 : VIR RECU 01 DE: M PETIT MOTIF: VIN");
        assertThat(described(read("FR", epargne, "=CREDIT", "Virement recu=BOOKED")))
                .containsExactly("CREDIT 2027-01-05 4117 : VIR SEPA M PETIT 7F50 D1A6");
    }

    @Test
    void the_text_may_have_the_title_details() {
        var file =
                "Date,Details,Debit,Credit,Balance\n04/01/2027,Kim,,12.5,\n04/01/2027,Fee,1.5,,80";

        assertThat(described(read("IE", file, "=CREDIT")))
                .containsExactly("CREDIT 2027-01-04 1250 : Kim");
    }

    @Test
    void korean_banks_have_times_zeros_for_debits_and_a_row_of_totals() {
        var kookmin =
                read(
                        "KR",
                        """
                        계좌번호 : 123456-01-123456
                        거래일시\t적요\t보낸분/받는분\t송금메모\t출금액(원)\t입금액(원)\t잔액(원)\t거래점\t구분
                        2027.01.05 08:33:28\t전자금융\t김서연7F50D1A6\t\t0\t39,000\t139,000\t본점\t
                        2027.01.05 09:00:00\t자동이체\t한국전력\t\t50,000\t0\t89,000\t본점\t
                        합계\t\t\t\t50,000\t39,000
                        """,
                        "=CREDIT");
        var nonghyup =
                """
                순번,거래일자,시간,찾으신금액,맡기신금액,남은금액,거래내용,기록사항,거래점
                1,20270105,14:09:00,,"79,000원","179,000",타행이체,이도윤,본점
                """;
        var post =
                """
                거래일자,거래시간,거래금액(원),구분,거래내용,적요,상대은행,계좌번호
                2027.01.05,10:11:12,"39,000",입금,타행이체,박지우,국민,111
                2027.01.05,11:11:12,"9,000",출금,이체,한국전력,국민,222
                """;

        assertThat(described(read("KR", post, "=CREDIT", "입금=BOOKED", "출금=DEBIT")))
                .containsExactly("CREDIT 2027-01-05 39000 : 박지우");
        assertThat(described(kookmin)).containsExactly("CREDIT 2027-01-05 39000 김서연7F50D1A6: 전자금융");
        assertThat(kookmin.items().getFirst().line().bookedAt()).isEqualTo(LocalTime.of(8, 33));
        assertThat(kookmin.items().getFirst().account()).isEqualTo("123456-01-123456");
        assertThat(described(read("KR", nonghyup, "=CREDIT")))
                .containsExactly("CREDIT 2027-01-05 79000 이도윤: 타행이체");
    }

    @ParameterizedTest
    @CsvSource({
        "FR, Débit euros, Crédit euros, 45, -4500",
        "FR, Debit, Credit, -45, -4500",
        "DE, Soll (EUR), Haben (EUR), 45, -4500",
        "GB, Paid out, Paid in, 45, -4500",
        "KR, 출금액(원), 입금액(원), 45000, -45000"
    })
    void a_reversal_is_read_from_the_column_of_debits(
            String country, String debits, String credits, String cell, long amount) {
        var statement =
                read(
                        country,
                        """
                        Date;Description;%s;%s
                        2027-01-05;Reversal Kim;%s;
                        2027-01-05;Rent;see invoice;0
                        """
                                .formatted(debits, credits, cell));

        assertThat(described(statement))
                .containsExactly("REVERSAL 2027-01-05 " + amount + " : Reversal Kim");
        assertThat(statement.debits()).isOne();
    }

    @ParameterizedTest
    @CsvSource({
        "정정희, CREDIT",
        "정정희7F50D1A6, CREDIT",
        "정정, REVERSAL",
        "입금취소, REVERSAL",
        "취소거래 김서연, REVERSAL"
    })
    void a_korean_name_is_not_taken_for_a_reversal(String text, BankStatement.Kind kind) {
        var statement = read("KR", "거래일자;적요;입금액\n2027.01.05;" + text + ";39000", "=CREDIT");

        assertThat(statement.items()).extracting(BankStatement.Item::kind).containsExactly(kind);
    }

    @ParameterizedTest
    @CsvSource({
        "Main, ''",
        "Shop 2027, ''",
        "123456-**-***456, ''",
        "1.23457E+13, ''",
        "Giro 532013000, 532013000",
        "110-123-456789, 110-123-456789",
        "Main (DE89 3704 0044 0532 0130 00), DE89370400440532013000"
    })
    void only_an_account_number_is_taken_from_the_account_column(String cell, String account) {
        var file = "Datum;Description;Amount;Account\n2027-01-05;x;6900;" + cell;

        assertThat(read("DE", file, "=CREDIT").items().getFirst().account()).isEqualTo(account);
    }

    @Test
    void a_currency_is_taken_from_its_column_its_cell_or_the_title() {
        var files =
                new String[] {
                    "Date;Description;Amount;Currency\n2027-01-05;a;5;usd",
                    "Date;Description;Amount\n2027-01-05;a;$5.00",
                    "Date;Description;Amount (USD)\n2027-01-05;a;5"
                };

        assertThat(files)
                .extracting(it ->
                        read("FR", it, "=CREDIT").items().getFirst().line().currency().toString())
                .containsOnly("USD");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    05/01/2027;a;12,34,5 | UNREADABLE_AMOUNT
                    05/01/2027;a;0.500   | UNREADABLE_AMOUNT
                    05/01/2027;a;five    | UNREADABLE_AMOUNT
                    05/01/2027;a;        | UNREADABLE_AMOUNT
                    05/13/2027;a;5       | UNREADABLE_DATE
                    12345;a;5            | UNREADABLE_DATE
                    """)
    void one_unreadable_credit_rejects_the_file(String row, String fault) {
        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(
                        () -> read("FR", "Date;Libellé;Montant\n05/01/2027;a;5\n" + row, "=CREDIT"))
                .satisfies(it ->
                        assertThat(it.members())
                                .containsEntry("fileError", fault)
                                .containsEntry("fileRow", 3));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    1,234.56   | EUR | 123456
                    1.234      | EUR | 123400
                    1'234.5    | CHF | 123450
                    12,50 S    | EUR | -1250
                    12,50-     | EUR | -1250
                    (12.50)    | USD | -1250
                    −12,50 EUR | EUR | -1250
                    39000.00   | KRW | 39000
                    1,234.500  | KWD | 1234500
                    """)
    void amounts_are_read_in_the_usual_forms(String cell, Currency currency, long units) {
        assertThat(new SheetValues(currency).amount(cell, currency)).hasValue(units);
    }

    @ParameterizedTest
    @CsvSource({
        "FR, 05/01/27",
        "US, 1/5/2027",
        "KR, 27.01.05",
        "KR, 2027년 1월 5일",
        "KR, 2027. 1. 5."
    })
    void the_country_decides_which_part_is_the_day(String country, String cell) {
        var statement = read(country, "Date;Description;Amount\n" + cell + ";Kim;5", "=CREDIT");

        assertThat(statement.items().getFirst().line().bookedOn()).isEqualTo("2027-01-05");
    }

    @Test
    void an_empty_amount_is_a_debit_only_beside_a_column_of_debits() {
        var file =
                "Date;Description;Credit;Debit\n2027-01-05;Opening balance;;\n2027-01-05;Rent;;5";
        var withoutDebits = new ColumnChoice(1, "date:1,remittance:2,amount:3", null);

        assertThat(sheet("DE", file, withoutDebits, Map.of()).read())
                .returns(1, BankStatement::debits)
                .returns(1, BankStatement::otherRows);
    }

    @Test
    void a_skipped_group_is_no_money() {
        var file =
                "Date;Description;Credit;Debit;Stage\n2027-01-05;A;5;;done\n2027-01-05;B;7;;held";
        var choice = new ColumnChoice(1, "date:1,remittance:2,amount:3,debit:4", "5:held");

        var statement = sheet("DE", file, choice, Map.of()).read();

        assertThat(statement.items()).map(it -> it.line().amount()).containsExactly(500L);
        assertThat(statement.otherRows()).isEqualTo(1);
    }

    static Stream<String> fields() {
        return StatementSheet.LAYOUT.fields().stream().map(ImportField::name);
    }

    @ParameterizedTest
    @MethodSource("fields")
    void changing_the_cell_of_a_field_changes_the_transfer(String field) {
        var cells = new TreeMap<String, List<String>>();
        cells.put("date", List.of("2027-01-05", "2027-01-06"));
        cells.put("time", List.of("10:15", "101600"));
        cells.put("amount", List.of("5,00", "6,00"));
        cells.put("debit", List.of("", "7,00"));
        cells.put("direction", List.of("Bij", "Af"));
        cells.put("status", List.of("done", "waiting"));
        cells.put("currency", List.of("EUR", "CHF"));
        cells.put("payer", List.of("Kim", "Lee"));
        cells.put("remittance", List.of("wine", "rent"));
        cells.put("moreRemittance", List.of("red", "white"));
        cells.put("type", List.of("transfer", "fee"));
        cells.put("account", List.of("1234567", "7654321"));
        Function<String, List<BankStatement.Item>> changing =
                changed -> {
                    var row =
                            cells.keySet().stream()
                                    .map(it -> cells.get(it).get(it.equals(changed) ? 1 : 0));
                    var file =
                            String.join(";", cells.keySet())
                                    + "\n"
                                    + row.collect(Collectors.joining(";"));
                    return read(
                                    "DE",
                                    file,
                                    "Bij=CREDIT",
                                    "Af=DEBIT",
                                    "done=BOOKED",
                                    "waiting=PENDING",
                                    "transfer=BOOKED",
                                    "fee=SKIP")
                            .allItems();
                };

        assertThat(cells).containsKey(field);
        assertThat(changing.apply("")).hasSize(1).isNotEqualTo(changing.apply(field));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Date,Time,Description,Credit,Debit\n2027-01-05,14:15,Kim,\"1,234.50\",",
                "Konto 1\n\nBUCHUNGSTAG;UHRZEIT;VERWENDUNGSZWECK;HABEN;SOLL\n;;;;\n05.01.2027;141530;Kim;1.234,50;",
                "date\theure\tlibellé\tcrédit\tdébit\nDate\tHeure\tLibellé\tCrédit\tDébit\n05/01/27\t14h15\tKim\t1 234,50\t",
                "Boekdatum|Tijd|Omschrijving|Credit|Debet\n46392|0,59375|Kim|1234,5|"
            })
    void a_credit_is_the_same_however_it_is_written(String file) {
        assertThat(read("DE", file).allItems())
                .map(BankStatement.Item::line)
                .containsExactly(
                        new StatementLine(
                                LocalDate.of(2027, 1, 5),
                                LocalTime.of(14, 15),
                                123_450,
                                Currency.getInstance("EUR"),
                                "",
                                "Kim",
                                null));
    }

    @Test
    void each_sheet_has_the_account_of_its_own_heading() throws IOException {
        var accounts = List.of("DE89370400440532013000", "DE02120300000000202051");
        var file = new ByteArrayOutputStream();
        try (var workbook = WorkbookFactory.create(true)) {
            for (var account : accounts) {
                var sheet = workbook.createSheet();
                for (var line :
                        List.of(account, "Date;Description;Credit;Debit", "2027-01-05;Kim;5")) {
                    var row = sheet.createRow(sheet.getPhysicalNumberOfRows());
                    for (var cell : line.split(";", -1)) {
                        row.createCell(row.getPhysicalNumberOfCells()).setCellValue(cell);
                    }
                }
            }
            workbook.write(file);
        }
        var choice = ColumnChoice.NONE.withSheets("1,2");

        var mapped =
                ColumnMapping.read(
                        StatementSheet.LAYOUT,
                        SpreadsheetReader.read(file.toByteArray(), choice),
                        choice);

        assertThat(
                        new StatementSheet(mapped, Currency.getInstance("EUR"), "DE", Map.of())
                                .read()
                                .items())
                .map(BankStatement.Item::account)
                .isEqualTo(accounts);
    }

    @Test
    void a_time_that_cannot_be_read_rejects_the_file() {
        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() ->
                        read(
                                "DE",
                                "Date;Time;Description;Amount\n2027-01-05;noon;Kim;5",
                                "=CREDIT"))
                .satisfies(it ->
                        assertThat(it.members()).containsEntry("fileError", "UNREADABLE_TIME"));
    }

    @Test
    void the_preview_has_signed_amounts_and_marks_the_cells_that_give_none() {
        var file =
                "Date;Description;Credit;Debit;Status\n5.1.27;A;;7,50;ok\n5.1.27;B;5;;new\nsoon;C;6;;ok";

        assertThat(sheet("DE", file, ColumnChoice.NONE, Map.of()).firstValues())
                .map(row ->
                        row.values().stream()
                                .filter(it -> List.of("date", "amount").contains(it.field()))
                                .map(it -> it.kind() + " " + it.text())
                                .toList())
                .containsExactly(
                        List.of("DAY 2027-01-05", "NUMBER -7.50"),
                        List.of("DAY 2027-01-05", "OPEN_QUESTION 5"),
                        List.of("UNUSED soon", "UNUSED 6"));
    }

    private static void assertUnconfirmed(String file, String... answers) {
        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() -> read("DE", file, answers))
                .satisfies(it ->
                        assertThat(it.members()).containsEntry("fileError", "UNCONFIRMED_ROW"));
    }

    /// @param answers such as `Af=DEBIT`; the question about positive amounts has no value
    private static BankStatement read(String country, String file, String... answers) {
        Map<String, Meaning> given = new HashMap<>();
        for (var question : sheet(country, file, ColumnChoice.NONE, Map.of()).questions()) {
            question.options().stream()
                    .filter(it -> List.of(answers).contains(question.value() + "=" + it))
                    .forEach(it -> given.put(question.id(), it));
        }
        return sheet(country, file, ColumnChoice.NONE, given).read();
    }

    private static StatementSheet sheet(
            String country, String file, ColumnChoice choice, Map<String, Meaning> answers) {
        var rows = SpreadsheetReader.read(file.getBytes(UTF_8));
        var mapped = ColumnMapping.read(StatementSheet.LAYOUT, rows, choice);
        var currency = Currency.getInstance(country.equals("KR") ? "KRW" : "EUR");
        return new StatementSheet(mapped, currency, country, answers);
    }
}
