package com.winemall.order.banktransfers.files;

import static com.winemall.order.banktransfers.files.StatementQuestion.Meaning.BOOKED;
import static com.winemall.order.banktransfers.files.StatementQuestion.Meaning.CREDIT;
import static com.winemall.order.banktransfers.files.StatementQuestion.Meaning.DEBIT;
import static com.winemall.order.banktransfers.files.StatementQuestion.Meaning.PENDING;
import static com.winemall.order.banktransfers.files.StatementQuestion.Meaning.REVERSAL;
import static com.winemall.order.banktransfers.files.StatementQuestion.Meaning.SKIP;

import com.winemall.contracts.order.TransferReference;
import com.winemall.order.banktransfers.files.StatementQuestion.Meaning;
import com.winemall.order.banktransfers.files.StatementQuestion.Subject;
import com.winemall.spreadsheets.MappedFile;
import com.winemall.starter.secret.Sha256;
import com.winemall.starter.web.ProblemException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the questions that decide what a spreadsheet's row is, with the merchant's answers (ADR
/// 105). The two word lists can only keep a row from becoming money. Pure: no I/O.
final class RowClassifier {

    private static final List<Meaning> SIGNS = List.of(CREDIT, DEBIT);
    private static final List<Meaning> DIRECTIONS = List.of(CREDIT, DEBIT, PENDING, REVERSAL, SKIP);
    private static final List<Meaning> STATUSES = List.of(BOOKED, DEBIT, PENDING, REVERSAL, SKIP);
    private static final List<Meaning> ROW_KINDS = List.of(BOOKED, SKIP);

    /// Many banks mark a reversal only in its free text. A Korean word may end a compound, as in
    /// `입금취소`, but must not begin a name such as `정정희`.
    private static final Pattern REVERSAL_WORD =
            Pattern.compile(
                    "(?iu)(?<!\\p{L})(storno|stornierung|r(ü|ue)ck(buchung|(ü|ue)berweisung|ruf)|retoure?"
                            + "|annul(ation)?|rejet|reversal|reversed|returned)(?!\\p{L})"
                            + "|(취소|정정)(입금|출금|거래|이체|처리)?(?!\\p{IsHangul})");

    private static final Pattern BALANCE_WORD =
            Pattern.compile("(?iu)saldo|solde|balance|kontostand|total|summe|잔액|이월|합계");

    /// Dates and amounts are left out, so that the next balance raises the same question.
    private static final Pattern WORD = Pattern.compile("(?<![\\p{L}\\d])\\p{L}++(?!\\d)");

    private static final int ID_BYTES = 8;
    private static final int VALUE_LENGTH_MAX = 100;

    private final MappedFile file;
    private final Map<String, Meaning> answers;
    private final List<Integer> directionColumns;
    private final List<Integer> statusColumns;
    private final String amountTitle;
    private final @Nullable Meaning provenSign;

    /// @param showsDebits whether the file has negative amounts, or a column of debits
    /// @param answers the merchant's answers, by question ID
    RowClassifier(MappedFile file, boolean showsDebits, Map<String, Meaning> answers) {
        this.file = file;
        this.answers = answers;
        this.directionColumns = file.columnsFor(StatementSheet.DIRECTION);
        this.statusColumns =
                Stream.of(StatementSheet.STATUS, StatementSheet.TYPE)
                        .flatMap(it -> file.columnsFor(it).stream())
                        .distinct()
                        .toList();
        this.amountTitle = file.title(StatementSheet.AMOUNT);
        // A column that the merchant has never seen may be a status.
        boolean isUnderstood = file.isConfirmed() || file.columnsSkipped().isEmpty();
        this.provenSign = showsDebits && isUnderstood ? CREDIT : null;
    }

    /// A positive row always has a question about its direction, so it is never money by default.
    ///
    /// @throws ProblemException `INVALID_REQUEST` if an answer is not among its question's options
    List<StatementQuestion> questionsAbout(MappedFile.Row row, boolean isPositive) {
        List<StatementQuestion> questions = new ArrayList<>();
        if (isPositive && directionColumns.isEmpty()) {
            var id = id(Subject.AMOUNT, amountTitle);
            questions.add(question(id, Subject.AMOUNT, amountTitle, "", true, SIGNS, provenSign));
        }
        directionColumns.forEach(it -> questions.add(aboutValue(row, it, isPositive, DIRECTIONS)));
        statusColumns.forEach(it -> questions.add(aboutValue(row, it, isPositive, STATUSES)));
        if (isPositive && mayBeBalance(row)) {
            var words =
                    WORD.matcher(textOf(row))
                            .results()
                            .map(MatchResult::group)
                            .collect(Collectors.joining(" "));
            questions.add(
                    question(
                            id(Subject.ROW, words), Subject.ROW, "", words, true, ROW_KINDS, null));
        }
        return questions;
    }

    static boolean namesReversal(String text) {
        return REVERSAL_WORD.matcher(text).find();
    }

    static boolean namesBalance(MappedFile.Row row) {
        return BALANCE_WORD.matcher(textOf(row)).find();
    }

    /// A dated balance has the direction and the status of a credit. But it has no payer, and never
    /// a valid reference.
    private boolean mayBeBalance(MappedFile.Row row) {
        var payerField =
                file.has(StatementSheet.PAYER) ? StatementSheet.PAYER : StatementSheet.REMITTANCE;
        return (row.get(payerField).isEmpty() || namesBalance(row))
                && TransferReference.in(textOf(row)).isEmpty();
    }

    static String textOf(MappedFile.Row row) {
        return String.join(" ", row.cells());
    }

    private StatementQuestion aboutValue(
            MappedFile.Row row, int column, boolean isPositive, List<Meaning> options) {
        var value = row.cell(column);
        return question(
                id(Subject.VALUE, options.getFirst() + " " + column + " " + value),
                Subject.VALUE,
                file.nameOf(column),
                value,
                isPositive,
                options,
                namesReversal(value) ? REVERSAL : null);
    }

    private StatementQuestion question(
            String id,
            Subject subject,
            String column,
            String value,
            boolean isRequired,
            List<Meaning> options,
            @Nullable Meaning presumed) {
        var answer = answers.get(id);
        if (answer != null && !options.contains(answer)) {
            throw ProblemException.invalid(
                    "answers", "must answer " + id + " with one of " + options);
        }
        return new StatementQuestion(
                id,
                subject,
                StatementLine.normalize(column, VALUE_LENGTH_MAX),
                StatementLine.normalize(value, VALUE_LENGTH_MAX),
                1,
                isRequired,
                answer == null ? presumed : answer,
                options);
    }

    /// The ID is short, because all answers travel in the query of one request.
    private static String id(Subject subject, String about) {
        var hash = Sha256.of(subject + " " + about.toLowerCase(Locale.ROOT));
        return HexFormat.of().formatHex(hash, 0, ID_BYTES);
    }
}
