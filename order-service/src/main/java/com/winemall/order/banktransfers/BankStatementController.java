package com.winemall.order.banktransfers;

import com.winemall.order.banktransfers.files.BankStatement;
import com.winemall.order.banktransfers.files.CamtFile;
import com.winemall.order.banktransfers.files.StatementQuestion;
import com.winemall.order.banktransfers.files.StatementQuestion.Meaning;
import com.winemall.order.banktransfers.files.StatementSheet;
import com.winemall.order.banktransfers.files.StatementValues;
import com.winemall.order.banktransfers.files.UnsupportedFormat;
import com.winemall.settings.CurrentSettings;
import com.winemall.spreadsheets.ColumnChoice;
import com.winemall.spreadsheets.ColumnChoiceService;
import com.winemall.spreadsheets.FilePreview;
import com.winemall.spreadsheets.MappedFile;
import com.winemall.spreadsheets.Spreadsheet;
import com.winemall.spreadsheets.SpreadsheetReader;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.heavy.HeavyWork;
import com.winemall.starter.web.heavy.Workload;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
class BankStatementController {

    private static final Logger log = LoggerFactory.getLogger(BankStatementController.class);

    /// All answers have to fit into the query of one request.
    private static final int QUESTIONS_MAX = 120;

    private static final Pattern ANSWER =
            Pattern.compile(
                    Stream.of(Meaning.values())
                            .map(Meaning::name)
                            .collect(Collectors.joining("|", "(\\w{1,20}):(", ")")));

    private final UploadStatementHandler uploadHandler;
    private final ColumnChoiceService choices;
    private final StatementAnswerRepository savedAnswers;
    private final CurrentSettings settings;

    BankStatementController(
            UploadStatementHandler uploadHandler,
            ColumnChoiceService choices,
            StatementAnswerRepository savedAnswers,
            CurrentSettings settings) {
        this.uploadHandler = uploadHandler;
        this.choices = choices;
        this.savedAnswers = savedAnswers;
        this.settings = settings;
    }

    /// @param answers the answers so far, by question ID: `3fa9c1d2e0b47a65:CREDIT,…`
    @Operation(
            summary = "Preview a bank statement's columns",
            description =
                    """
                    Returns the first transfers as they would be read, without importing anything.
                    For a spreadsheet it also returns the column mapping.
                    """)
    @RolesAllowed("SUPPORT")
    @HeavyWork(Workload.IMPORT)
    @PostMapping(
            path = "/api/bank-statements/columns",
            consumes = MediaType.APPLICATION_OCTET_STREAM_VALUE)
    FilePreview columns(
            ColumnChoice choice,
            @RequestParam(required = false) @Nullable String answers,
            @RequestBody byte[] file) {
        var content = SpreadsheetReader.unpacked(file);
        return CamtFile.read(content)
                .map(StatementValues::previewOf)
                .orElseGet(() ->
                        choices.preview(
                                StatementSheet.LAYOUT,
                                open(content, choice),
                                choice,
                                mapped -> sheetOf(mapped, parse(answers)).firstValues()));
    }

    /// @param answers the answers so far, by question ID: `3fa9c1d2e0b47a65:CREDIT,…`
    @Operation(
            summary = "List a bank statement's questions",
            description =
                    """
                    Returns what the merchant must confirm before a spreadsheet's rows count as
                    credits: the direction of its amounts, the meaning of each direction, status and
                    type, and whether a row is a balance. Unmapped columns with a usual header for
                    these fields are included. Nothing is imported or saved.
                    """)
    @RolesAllowed("SUPPORT")
    @HeavyWork(Workload.IMPORT)
    @PostMapping(
            path = "/api/bank-statements/questions",
            consumes = MediaType.APPLICATION_OCTET_STREAM_VALUE)
    StatementQuestions questions(
            ColumnChoice choice,
            @RequestParam(required = false) @Nullable String answers,
            @RequestBody byte[] file) {
        var sheets = open(SpreadsheetReader.unpacked(file), choice);
        var mapped = choices.read(StatementSheet.LAYOUT, sheets, choice);
        return new StatementQuestions(
                sheetOf(mapped, parse(answers)).questions().stream()
                        .sorted(
                                Comparator.comparing((StatementQuestion it) -> !it.required())
                                        .thenComparing(it -> it.answer() != null)
                                        .thenComparing(StatementQuestion::subject)
                                        .thenComparing(StatementQuestion::column))
                        .limit(QUESTIONS_MAX)
                        .toList());
    }

    /// @param answers a spreadsheet's answers, by question ID: `3fa9c1d2e0b47a65:CREDIT,…`. They
    ///   are saved for files with the same headers
    @Operation(
            summary = "Import a bank statement",
            description =
                    """
                    Matches a statement's credits to orders. The body is a camt.052, camt.053 or
                    camt.054 document, a ZIP archive of them, or a spreadsheet, with up to 5,000
                    credits. A spreadsheet requires the fields `date`, `amount` and `remittance`,
                    and can include `time`, `debit`, `direction`, `status`, `type`, `currency`,
                    `payer`, `moreRemittance` and `account`. It is rejected with the `fileError`
                    `UNCONFIRMED_ROW` if a possible credit has an open question; see `POST
                    /api/bank-statements/questions`.

                    The import records no payments. It stores new credits, reversals and debits that
                    reference an order for review at `GET /api/bank-transfers`, and returns row
                    counts. A debit puts its order on hold if it has the amount of a recorded
                    payment, or the valid reference of an unshipped order. Each recorded refund
                    explains one debit instead. Previously imported transfers count as `duplicates`,
                    even across file formats. Pending transfers, those older than 90 days, and debits
                    or credits to another account that reference no order are skipped.
                    """)
    @RolesAllowed("SUPPORT")
    @ProblemCodes("409 NO_BANK_ACCOUNT")
    @HeavyWork(Workload.IMPORT)
    @PostMapping(path = "/api/bank-statements", consumes = MediaType.APPLICATION_OCTET_STREAM_VALUE)
    UploadedStatement upload(
            Caller caller,
            ColumnChoice choice,
            @RequestParam(required = false) @Nullable String answers,
            @RequestBody byte[] file) {
        var account = settings.get().paymentMethods().account();
        if (account == null) {
            throw new ProblemException(
                    TransferProblem.NO_BANK_ACCOUNT,
                    "Enter the account for transfers first: PUT /api/settings/payment-methods");
        }
        var content = SpreadsheetReader.unpacked(file);
        var statement =
                CamtFile.read(content).orElseGet(() -> readSheet(content, choice, parse(answers)));
        var uploaded = uploadHandler.handle(statement, account, caller);
        log.atInfo()
                .addKeyValue("callerId", caller.id())
                .addKeyValue("matched", uploaded.matched())
                .addKeyValue("unmatched", uploaded.unmatched())
                .addKeyValue("duplicates", uploaded.duplicates())
                .log("bank statement uploaded");
        return uploaded;
    }

    private BankStatement readSheet(
            byte[] content, ColumnChoice choice, Map<String, Meaning> submitted) {
        var mapped = choices.read(StatementSheet.LAYOUT, open(content, choice), choice);
        var sheet = sheetOf(mapped, submitted);
        var statement = sheet.read();
        choices.save(mapped);
        var answered =
                sheet.questions().stream().filter(it -> submitted.containsKey(it.id())).toList();
        mapped.fingerprint().ifPresent(it -> savedAnswers.store(it, answered));
        return statement;
    }

    private Spreadsheet open(byte[] content, ColumnChoice choice) {
        UnsupportedFormat.rejectIfMatches(content);
        return choices.open(content, choice);
    }

    private StatementSheet sheetOf(MappedFile mapped, Map<String, Meaning> submitted) {
        Map<String, Meaning> answers = new HashMap<>();
        mapped.fingerprint().map(savedAnswers::of).ifPresent(answers::putAll);
        answers.putAll(submitted);
        var shop = settings.get();
        return new StatementSheet(mapped, shop.region().currency(), shop.law().country(), answers);
    }

    private static Map<String, Meaning> parse(@Nullable String answers) {
        Map<String, Meaning> parsed = new HashMap<>();
        for (var text :
                answers == null || answers.isEmpty() ? new String[0] : answers.split(",", -1)) {
            var pair = ANSWER.matcher(text);
            if (!pair.matches()
                    || parsed.put(pair.group(1), Meaning.valueOf(pair.group(2))) != null) {
                throw ProblemException.invalid(
                        "answers",
                        "must name each question once with its answer, as in 3fa9c1d2e0b47a65:CREDIT");
            }
        }
        return parsed;
    }

    /// The questions about a bank's spreadsheet.
    ///
    /// @param questions up to 120 questions; the required and open ones come first
    record StatementQuestions(List<StatementQuestion> questions) {}
}
