package com.winemall.order.banktransfers.files;

import com.winemall.contracts.Alphanumerics;
import com.winemall.order.banktransfers.files.BankStatement.Item;
import com.winemall.order.banktransfers.files.BankStatement.Kind;
import com.winemall.order.banktransfers.files.BankStatement.UnreadableRow;
import com.winemall.order.banktransfers.files.StatementQuestion.Meaning;
import com.winemall.spreadsheets.FileValues;
import com.winemall.spreadsheets.ImportField;
import com.winemall.spreadsheets.ImportLayout;
import com.winemall.spreadsheets.MappedFile;
import com.winemall.spreadsheets.SpreadsheetReader;
import com.winemall.spreadsheets.cells.DateReader;
import com.winemall.spreadsheets.cells.TimeReader;
import com.winemall.starter.web.ProblemException;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.Currency;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.validator.routines.IBANValidator;

/// Reads the spreadsheet that a bank exports. Unlike camt.053 it has no standard, so a row is a
/// credit only if the merchant's answers say so ([RowClassifier]).
public final class StatementSheet {

    static final String AMOUNT = "amount";
    static final String DIRECTION = "direction";
    static final String STATUS = "status";
    static final String TYPE = "type";
    static final String PAYER = "payer";
    static final String REMITTANCE = "remittance";
    static final String DATE = "date";
    private static final String TIME = "time";
    private static final String DEBIT_AMOUNT = "debit";
    static final String CURRENCY = "currency";
    private static final String MORE_REMITTANCE = "moreRemittance";
    static final String ACCOUNT = "account";

    /// Some banks give their column of directions no title.
    private static final Pattern DIRECTION_CODE = Pattern.compile("[SHCD]|CR|DR|CRDT|DBIT");

    public static final ImportLayout LAYOUT =
            ImportLayout.of(
                    "bank-statements",
                    ImportField.required(DATE).withContent(ImportField.Content.DATE),
                    ImportField.optional(TIME).withContent(ImportField.Content.DATE),
                    ImportField.required(AMOUNT),
                    ImportField.optional(DEBIT_AMOUNT),
                    ImportField.optional(DIRECTION).recognisedBy(DIRECTION_CODE.asMatchPredicate()),
                    ImportField.optional(STATUS),
                    ImportField.optional(CURRENCY),
                    ImportField.optional(PAYER),
                    ImportField.required(REMITTANCE),
                    ImportField.optional(MORE_REMITTANCE),
                    ImportField.optional(TYPE),
                    ImportField.optional(ACCOUNT));

    /// Some banks write 14:15:30 as `141530`.
    private static final Pattern DIGITS_OF_TIME = Pattern.compile("^(\\d\\d)(\\d\\d)\\d\\d$");

    private static final Pattern IBAN = Pattern.compile("[A-Z]{2}\\d{2}( ?[A-Z0-9]){11,30}");

    private static final Pattern DOMESTIC_ACCOUNT = Pattern.compile("\\d(?:[ .-]?\\d){5,33}");
    private static final Pattern INCOMPLETE_NUMBER =
            Pattern.compile("[*•…]|[xX]{3}|\\.{3}|\\dE\\+");

    /// A number whose digits are partly hidden by asterisks does not match.
    private static final Pattern KOREAN_ACCOUNT =
            Pattern.compile("계좌 ?번호[ :\\[]*(\\d[\\d-]{8,30}+)(?!\\*)");

    private final MappedFile file;
    private final SheetValues values;
    private final DateReader dates;
    private final Currency usualCurrency;
    private final boolean showsDebits;

    /// The account that each sheet's heading names, by the sheet's first row number.
    private final NavigableMap<Integer, String> usualAccounts = new TreeMap<>();

    /// The questions about each row that has a date, by row number and in the file's order.
    private final Map<Integer, List<StatementQuestion>> questionsByRow = new LinkedHashMap<>();

    /// @param currency the default currency for amounts without one
    /// @param country the country that determines the order of day and month in dates
    /// @param answers the merchant's answers, by question ID
    public StatementSheet(
            MappedFile file, Currency currency, String country, Map<String, Meaning> answers) {
        this.file = file;
        this.values = new SheetValues(currency);
        this.dates = DateReader.ofCountry(country);
        this.usualCurrency = values.currencyInTitle(file.title(AMOUNT)).orElse(currency);
        file.headings().forEach((firstRow, rows) -> usualAccounts.put(firstRow, accountIn(rows)));
        var datedRows = file.rows().stream().filter(this::hasDate).toList();
        this.showsDebits =
                file.has(DEBIT_AMOUNT)
                        || datedRows.stream()
                                .anyMatch(it ->
                                        amountOf(it).orElse(0) < 0
                                                && !RowClassifier.namesBalance(it));
        var classifier = new RowClassifier(file, showsDebits, answers);
        for (var row : datedRows) {
            // An unreadable amount counts as positive, so that an answer can skip its row.
            boolean isPositive = amountOf(row).orElse(1) > 0;
            questionsByRow.put(row.number(), classifier.questionsAbout(row, isPositive));
        }
    }

    /// Some banks put the account number above the header row.
    private static String accountIn(List<SpreadsheetReader.Row> heading) {
        var ibans =
                heading.stream()
                        .flatMap(it -> it.cells().stream())
                        .flatMap(StatementSheet::ibansIn);
        var korean =
                heading.stream()
                        .flatMap(it ->
                                KOREAN_ACCOUNT.matcher(String.join(" ", it.cells())).results())
                        .map(it -> it.group(1));
        return Stream.concat(ibans, korean).findFirst().orElse("");
    }

    /// Returns each question once, in the order of the rows that raise them.
    public List<StatementQuestion> questions() {
        Map<String, StatementQuestion> questions = new LinkedHashMap<>();
        questionsByRow.values().stream()
                .flatMap(List::stream)
                .forEach(it -> questions.merge(it.id(), it, StatementQuestion::and));
        return List.copyOf(questions.values());
    }

    /// @throws ProblemException `INVALID_REQUEST` with a [StatementError] if a row cannot be read,
    ///   or may be a credit and has an open question
    public BankStatement read() {
        var statement = new BankStatement();
        file.skippedRows().forEach(_ -> statement.skipOtherRow());
        var rows = file.rows();
        if (!rows.isEmpty() && questionsByRow.isEmpty()) {
            throw StatementError.UNREADABLE_DATE.problemInRow(rows.getFirst().number());
        }
        for (var row : rows) {
            var questions = questionsByRow.get(row.number());
            if (questions != null) {
                add(row, questions, statement);
            } else {
                statement.skipOtherRow();
                if (amountOf(row).orElse(0) != 0) {
                    statement.addUnreadable(unreadable(row, StatementError.UNREADABLE_DATE));
                }
            }
        }
        return statement;
    }

    /// Shows the first rows for a preview, also those that [#read] would skip or reject.
    public List<FileValues> firstValues() {
        return file.firstRows().stream().map(this::valuesOf).toList();
    }

    private FileValues valuesOf(MappedFile.Row row) {
        var questions = questionsByRow.getOrDefault(row.number(), List.of());
        var meanings = meaningsOf(questions);
        var values =
                FileValues.of(
                        row.number(),
                        field ->
                                row.get(
                                        field.equals(AMOUNT) && row.get(AMOUNT).isEmpty()
                                                ? DEBIT_AMOUNT
                                                : field));
        values.with(DATE, dates.day(row.get(DATE)).orElse(null))
                .with(TIME, timeOf(row).orElse(null));
        var currency = currencyOf(row).orElse(null);
        long written = amountOf(row).orElse(0);
        if (written == 0
                || currency == null
                || !hasDate(row)
                || meanings.contains(Meaning.SKIP)
                || meanings.contains(Meaning.PENDING)) {
            values.with(AMOUNT, null);
        } else if (!isDebit(written, meanings) && meanings.size() < questions.size()) {
            values.withOpenQuestion(AMOUNT);
        } else {
            values.with(AMOUNT, StatementValues.amount(signed(row, written, meanings), currency));
        }
        return values.with(CURRENCY, currency)
                .with(PAYER, row.get(PAYER))
                .with(REMITTANCE, remittanceOf(row).strip())
                .with(ACCOUNT, accountOf(row))
                .build();
    }

    private boolean hasDate(MappedFile.Row row) {
        var date = row.get(DATE);
        return !date.isEmpty()
                && (Character.isDigit(date.charAt(0)) || dates.day(date).isPresent());
    }

    private void add(
            MappedFile.Row row, List<StatementQuestion> questions, BankStatement statement) {
        var meanings = meaningsOf(questions);
        if (meanings.contains(Meaning.SKIP)) {
            statement.skipOtherRow();
            return;
        }
        long written =
                amountOf(row)
                        .orElseThrow(
                                () -> StatementError.UNREADABLE_AMOUNT.problemInRow(row.number()));
        boolean isDebit = isDebit(written, meanings);
        boolean isReversal = isReversal(row, meanings);
        if (meanings.contains(Meaning.PENDING)) {
            statement.skipPending();
        } else if (!isDebit && row.get(AMOUNT).isEmpty() && row.all(DEBIT_AMOUNT).isEmpty()) {
            if (!RowClassifier.namesBalance(row)) {
                throw StatementError.UNREADABLE_AMOUNT.problemInRow(row.number());
            }
            statement.skipOtherRow();
            statement.addUnreadable(unreadable(row, StatementError.UNREADABLE_AMOUNT));
        } else if (written == 0) {
            statement.skipDebit();
            if (!file.has(DEBIT_AMOUNT)
                    || values.amount(row, DEBIT_AMOUNT, usualCurrency).isEmpty()) {
                statement.addUnreadable(unreadable(row, StatementError.UNREADABLE_AMOUNT));
            }
        } else if (isDebit && !isReversal) {
            addDebit(row, signed(row, written, meanings), statement);
        } else if (!isDebit && meanings.size() < questions.size()) {
            throw StatementError.UNCONFIRMED_ROW.problemInRow(row.number());
        } else if (!row.get(TIME).isEmpty() && timeOf(row).isEmpty()) {
            throw StatementError.UNREADABLE_TIME.problemInRow(row.number());
        } else {
            statement.add(
                    item(
                            row,
                            signed(row, written, meanings),
                            isReversal ? Kind.REVERSAL : Kind.CREDIT));
        }
    }

    private static List<Meaning> meaningsOf(List<StatementQuestion> questions) {
        return questions.stream().flatMap(it -> Stream.ofNullable(it.answer())).toList();
    }

    private static boolean isDebit(long written, List<Meaning> meanings) {
        return written < 0 || meanings.contains(Meaning.DEBIT);
    }

    private static boolean isReversal(MappedFile.Row row, List<Meaning> meanings) {
        return meanings.contains(Meaning.REVERSAL)
                || RowClassifier.namesReversal(remittanceOf(row));
    }

    /// Where nothing shows the direction, a reversal is taken for that of a credit.
    private long signed(MappedFile.Row row, long written, List<Meaning> meanings) {
        boolean isIncoming =
                !isDebit(written, meanings)
                        && (!isReversal(row, meanings)
                                || (meanings.contains(Meaning.CREDIT)
                                        && (showsDebits || file.has(DIRECTION))));
        return isIncoming ? written : -Math.abs(written);
    }

    private void addDebit(MappedFile.Row row, long amount, BankStatement statement) {
        boolean hasDay = dates.day(row.get(DATE)).isPresent();
        if (hasDay && currencyOf(row).isPresent()) {
            statement.add(item(row, amount, Kind.DEBIT));
        } else {
            statement.skipDebit();
            statement.addUnreadable(
                    unreadable(
                            row,
                            hasDay
                                    ? StatementError.UNREADABLE_AMOUNT
                                    : StatementError.UNREADABLE_DATE));
        }
    }

    private static UnreadableRow unreadable(MappedFile.Row row, StatementError error) {
        return new UnreadableRow(row.number(), RowClassifier.textOf(row), error);
    }

    private Item item(MappedFile.Row row, long amount, Kind kind) {
        var line =
                new StatementLine(
                        dates.day(row.get(DATE))
                                .orElseThrow(() ->
                                        StatementError.UNREADABLE_DATE.problemInRow(row.number())),
                        timeOf(row).orElse(null),
                        amount,
                        currencyOf(row)
                                .orElseThrow(() ->
                                        StatementError.UNREADABLE_AMOUNT.problemInRow(
                                                row.number())),
                        row.get(PAYER),
                        remittanceOf(row),
                        null);
        return new Item(line.withReferencesIn(RowClassifier.textOf(row)), kind, accountOf(row));
    }

    private String accountOf(MappedFile.Row row) {
        return accountNumberIn(row.get(ACCOUNT))
                .orElseGet(() -> usualAccounts.floorEntry(row.number()).getValue());
    }

    /// Seconds are left out, because Excel drops them when it saves a CSV file again.
    private static Optional<LocalTime> timeOf(MappedFile.Row row) {
        var time = DIGITS_OF_TIME.matcher(row.get(TIME)).replaceFirst("$1:$2");
        return TimeReader.find(time + " " + row.get(DATE))
                .map(it -> it.truncatedTo(ChronoUnit.MINUTES));
    }

    /// Returns empty for an account's name, and for a number that is masked or rounded, because
    /// neither can be compared with the shop's account number.
    private static Optional<String> accountNumberIn(String cell) {
        if (INCOMPLETE_NUMBER.matcher(cell).find()) {
            return Optional.empty();
        }
        var domestic = DOMESTIC_ACCOUNT.matcher(cell).results().map(MatchResult::group);
        return Stream.concat(ibansIn(cell), domestic).findFirst();
    }

    private static Stream<String> ibansIn(String cell) {
        return IBAN.matcher(cell)
                .results()
                .map(it -> Alphanumerics.of(it.group()))
                .filter(IBANValidator.getInstance()::isValid);
    }

    private static String remittanceOf(MappedFile.Row row) {
        return Stream.of(row.get(REMITTANCE), row.get(MORE_REMITTANCE))
                .filter(it -> !it.toUpperCase(Locale.ROOT).equals("NOTPROVIDED"))
                .distinct()
                .collect(Collectors.joining(" "));
    }

    /// Returns the minor units, which are negative in the column of debits. An unreadable debit
    /// counts as 0 unless it is a reversal, so that it rejects the file only if it names an order.
    private OptionalLong amountOf(MappedFile.Row row) {
        var currency = currencyOf(row).orElse(usualCurrency);
        var debit = values.amount(row, DEBIT_AMOUNT, currency);
        if (debit.isEmpty() && RowClassifier.namesReversal(RowClassifier.textOf(row))) {
            return debit;
        }
        return debit.orElse(0) == 0
                ? values.amount(row, AMOUNT, currency)
                : OptionalLong.of(-Math.abs(debit.orElseThrow()));
    }

    private Optional<Currency> currencyOf(MappedFile.Row row) {
        var name =
                row.get(CURRENCY).isEmpty()
                        ? SheetValues.currencyIn(row.get(AMOUNT) + " " + row.get(DEBIT_AMOUNT))
                        : row.get(CURRENCY);
        return name.isEmpty() ? Optional.of(usualCurrency) : values.currency(name);
    }
}
