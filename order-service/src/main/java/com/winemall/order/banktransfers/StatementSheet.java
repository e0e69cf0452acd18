package com.winemall.order.banktransfers;

import com.winemall.contracts.Alphanumerics;
import com.winemall.order.banktransfers.BankStatement.Item;
import com.winemall.order.banktransfers.BankStatement.Kind;
import com.winemall.spreadsheets.ImportField;
import com.winemall.spreadsheets.ImportLayout;
import com.winemall.spreadsheets.MappedFile;
import com.winemall.spreadsheets.SpreadsheetReader;
import com.winemall.starter.web.ProblemException;
import java.time.LocalDate;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.validator.routines.IBANValidator;

/// Reads the spreadsheet that a bank exports. Unlike camt.053 it has no standard, so a debit, a
/// pending row and a reversal are known by the words that banks use for them.
final class StatementSheet {

    private static final String DATE = "date";
    private static final String TIME = "time";
    private static final String AMOUNT = "amount";
    private static final String DEBIT_AMOUNT = "debit";
    private static final String CURRENCY = "currency";
    private static final String PAYER = "payer";
    private static final String REMITTANCE = "remittance";
    private static final String MORE_REMITTANCE = "moreRemittance";
    private static final String TYPE = "type";
    private static final String ACCOUNT = "account";

    /// The day of booking comes before the value date, because camt.053 has that day. A column of
    /// credits comes before one of signed amounts. `계좌번호` is no title of the account, because some
    /// banks have the payer's account under it.
    static final ImportLayout LAYOUT =
            ImportLayout.of(
                    "bank-statements",
                    ImportField.required(
                            DATE,
                            titles(
                                    """
                                    Booking date, Buchungstag, Buchungsdatum, Buchung, Date de comptabilisation,
                                    Date comptabilisation, Date comptable, 거래일시, 거래일자, 거래일, Date de l'opération,
                                    Date d'opération, Date opération, dateOp, Transaction date, Datum, 일자, 날짜\
                                    """)),
                    ImportField.optional(TIME, titles("Uhrzeit, Heure, 거래시간, 거래시각, 처리시각, 시간")),
                    ImportField.required(
                            AMOUNT,
                            titles(
                                    """
                                    Credit, Credit amount, Paid in, Money in, Crédit euros, Haben, 입금액, 입금금액,
                                    맡기신금액, 입금, Betrag, Umsatz, Umsatz in EUR, Montant, Montant de l'opération,
                                    Montant opération, Bedrag, 거래금액, 금액\
                                    """)),
                    ImportField.optional(
                            DEBIT_AMOUNT,
                            titles(
                                    """
                                    Debit amount, Paid out, Money out, Débit euros, Soll, 출금액, 출금금액,
                                    찾으신금액, 지급액, 지급금액, 출금\
                                    """)),
                    ImportField.optional(CURRENCY, titles("Währung, Waehrung, Devise, Munt, 통화")),
                    ImportField.optional(
                            PAYER,
                            titles(
                                    """
                                    Zahlungspflichtige*r, Beguenstigter/Zahlungspflichtiger, Name Zahlungsbeteiligter,
                                    Auftraggeber/Empfänger, Begünstigter/Auftraggeber, Auftraggeber, Nom de la contrepartie,
                                    Contrepartie, Émetteur, Donneur d'ordre, 보낸분/받는분, 입금자명, 입금자, 의뢰인/수취인,
                                    거래기록사항, 기록사항, 기재내용, 내용, 상대계좌예금주명, 상대계좌예금주, 거래메모,
                                    Counterparty, Counterparty name, Partner name\
                                    """)),
                    ImportField.required(
                            REMITTANCE,
                            titles(
                                    """
                                    Verwendungszweck, 송금메모, 적요, Payment reference, Détail de l'écriture, Libellé opération,
                                    Libellé complet opération, Libellé, Motif, Label, Description, Omschrijving,
                                    거래내용, 메모, 비고, Reference, Buchungstext\
                                    """)),
                    ImportField.optional(
                            MORE_REMITTANCE,
                            titles(
                                    """
                                    Informations complémentaires, Kundenreferenz (End-to-End), Kundenreferenz,
                                    Communication, 적요\
                                    """)),
                    ImportField.optional(
                            TYPE,
                            titles(
                                    """
                                    Soll/Haben, S/H, Umsatzart, Umsatztyp, Buchungstext, Vorgang, Type opération, Sens,
                                    입출금구분, 입출구분, 입지구분, 거래구분, 구분, 상태, 거래유형,
                                    Transaction type, Credit/Debit, Debit/Credit,
                                    Status, State, Statut, État, Info\
                                    """)),
                    ImportField.optional(
                            ACCOUNT,
                            titles(
                                    """
                                    IBAN Auftragskonto, Auftragskonto, IBAN Auftraggeberkonto, accountNum,
                                    Rekeningnummer\
                                    """)));

    private static final Pattern DEBIT =
            Pattern.compile("(?iu)s|soll|ausgang|d|dr|dbit|d[eé]bit|출금|지급");
    private static final Pattern PENDING =
            Pattern.compile(
                    "(?iu)(umsatz )?vorgemerkt|offen|pending|en attente|en cours|à venir"
                            + "|declined|failed|reverted");

    /// A Korean word may end a compound, as in `입금취소`, but must not begin a name such as `정정희`.
    private static final Pattern REVERSAL =
            Pattern.compile(
                    "(?iu)(?<!\\p{L})(storno|stornierung|r(ü|ue)ck(buchung|(ü|ue)berweisung|ruf)|retoure?"
                            + "|annul(ation)?|rejet|reversal|reversed|returned)(?!\\p{L})"
                            + "|(취소|정정)(입금|출금|거래|이체|처리)?(?!\\p{IsHangul})");

    private static final Pattern IBAN = Pattern.compile("[A-Z]{2}\\d{2}( ?[A-Z0-9]){11,30}");

    /// A number whose digits are partly hidden by asterisks does not match.
    private static final Pattern KOREAN_ACCOUNT =
            Pattern.compile("계좌 ?번호[ :\\[]*(\\d[\\d-]{8,30}+)(?!\\*)");

    private final MappedFile file;
    private final SheetValues values;
    private final Currency usualCurrency;
    private final String usualAccount;

    /// @param sheet the entire sheet, because some banks put the account number above the header
    ///   row
    /// @param currency the default currency for amounts without one
    /// @param country the country that determines the order of day and month in dates
    StatementSheet(
            MappedFile file, List<SpreadsheetReader.Row> sheet, Currency currency, String country) {
        this.file = file;
        this.values = new SheetValues(currency, country);
        this.usualCurrency = values.currencyInTitle(file.title(AMOUNT)).orElse(currency);
        this.usualAccount = accountIn(sheet.subList(0, sheet.size() - file.allRows().size()));
    }

    private static String[] titles(String list) {
        return list.split(",", -1);
    }

    private static String accountIn(List<SpreadsheetReader.Row> heading) {
        var ibans =
                heading.stream()
                        .flatMap(it -> it.cells().stream())
                        .flatMap(it -> IBAN.matcher(it).results())
                        .map(it -> Alphanumerics.of(it.group()))
                        .filter(IBANValidator.getInstance()::isValid);
        var korean =
                heading.stream()
                        .flatMap(it ->
                                KOREAN_ACCOUNT.matcher(String.join(" ", it.cells())).results())
                        .map(it -> it.group(1));
        return Stream.concat(ibans, korean).findFirst().orElse("");
    }

    /// @throws ProblemException `INVALID_REQUEST` with a [StatementFault] if a row cannot be read
    BankStatement read() {
        var statement = new BankStatement();
        var rows = file.rows();
        if (!rows.isEmpty() && rows.stream().noneMatch(it -> hasDate(it) || isPending(it))) {
            throw StatementFault.UNREADABLE_DATE.problemInRow(rows.getFirst().number());
        }
        // The other rows are totals and balances.
        rows.stream().filter(it -> hasDate(it) || isPending(it)).forEach(it -> add(it, statement));
        return statement;
    }

    private static boolean hasDate(MappedFile.Row row) {
        var date = row.get(DATE);
        return !date.isEmpty() && Character.isDigit(date.charAt(0));
    }

    private static boolean isPending(MappedFile.Row row) {
        return says(row, PENDING) || PENDING.matcher(row.get(DATE)).matches();
    }

    /// A file may have several columns for the type and the status, and none may be overlooked.
    private static boolean says(MappedFile.Row row, Pattern word) {
        return row.all(TYPE).stream().anyMatch(word.asMatchPredicate());
    }

    private void add(MappedFile.Row row, BankStatement statement) {
        var remittance =
                Stream.of(row.get(REMITTANCE), row.get(MORE_REMITTANCE))
                        .filter(it -> !it.toUpperCase(Locale.ROOT).equals("NOTPROVIDED"))
                        .distinct()
                        .collect(Collectors.joining(" "));
        boolean isReversal =
                Stream.concat(row.all(TYPE).stream(), Stream.of(remittance))
                        .anyMatch(REVERSAL.asPredicate());
        // Of the column of debits only reversals are read, so no other debit can refuse the file.
        var column = isReversal && amountIn(row, AMOUNT) == 0 ? DEBIT_AMOUNT : AMOUNT;
        long written = amountIn(row, column);
        long amount =
                column.equals(DEBIT_AMOUNT) || says(row, DEBIT) ? -Math.abs(written) : written;
        if (amount == 0 || (amount < 0 && !isReversal)) {
            statement.skipDebit();
        } else if (isPending(row)) {
            statement.skipPending();
        } else {
            var time = SheetValues.time(row.get(TIME) + " " + row.get(DATE));
            statement.add(
                    new Item(
                            new StatementLine(
                                    dateOf(row),
                                    time.orElse(null),
                                    amount,
                                    currencyOf(row, column),
                                    row.get(PAYER),
                                    remittance,
                                    null),
                            isReversal ? Kind.REVERSAL : Kind.CREDIT,
                            row.get(ACCOUNT).isEmpty() ? usualAccount : row.get(ACCOUNT)));
        }
    }

    private long amountIn(MappedFile.Row row, String column) {
        return values.amount(row.get(column), currencyOf(row, column))
                .orElseThrow(() -> StatementFault.UNREADABLE_AMOUNT.problemInRow(row.number()));
    }

    private LocalDate dateOf(MappedFile.Row row) {
        return values.date(row.get(DATE))
                .orElseThrow(() -> StatementFault.UNREADABLE_DATE.problemInRow(row.number()));
    }

    private Currency currencyOf(MappedFile.Row row, String column) {
        var name =
                row.get(CURRENCY).isEmpty()
                        ? SheetValues.currencyBeside(row.get(column))
                        : row.get(CURRENCY);
        return name.isEmpty()
                ? usualCurrency
                : values.currency(name)
                        .orElseThrow(
                                () -> StatementFault.UNREADABLE_AMOUNT.problemInRow(row.number()));
    }
}
