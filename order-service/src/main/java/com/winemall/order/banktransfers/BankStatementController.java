package com.winemall.order.banktransfers;

import com.winemall.settings.CurrentSettings;
import com.winemall.spreadsheets.ColumnChoice;
import com.winemall.spreadsheets.ColumnChoiceService;
import com.winemall.spreadsheets.FilePreview;
import com.winemall.spreadsheets.SpreadsheetReader;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
class BankStatementController {

    private static final Logger log = LoggerFactory.getLogger(BankStatementController.class);

    private final UploadStatementHandler uploading;
    private final ColumnChoiceService choices;
    private final CurrentSettings settings;

    BankStatementController(
            UploadStatementHandler uploading,
            ColumnChoiceService choices,
            CurrentSettings settings) {
        this.uploading = uploading;
        this.choices = choices;
        this.settings = settings;
    }

    @Operation(
            summary = "Preview a bank statement's columns",
            description =
                    """
                    Returns the column mapping for a spreadsheet without importing it. camt.053
                    statements need no mapping.
                    """)
    @RolesAllowed("SUPPORT")
    @PostMapping(
            path = "/api/bank-statements/columns",
            consumes = MediaType.APPLICATION_OCTET_STREAM_VALUE)
    FilePreview columns(ColumnChoice choice, @RequestBody byte[] file) {
        return choices.preview(StatementSheet.LAYOUT, SpreadsheetReader.read(file), choice);
    }

    @Operation(
            summary = "Import a bank statement",
            description =
                    """
                    Matches a statement's credits to orders. The body is a camt.053 statement, a ZIP
                    archive of them, or a spreadsheet, with up to 5,000 credits. A spreadsheet
                    requires the fields `date`, `amount` and `remittance`, and can include `time`,
                    `debit`, `currency`, `payer`, `moreRemittance`, `type` and `account`.

                    The import records no payments. It stores new credits and reversals for review
                    at `GET /api/bank-transfers`, and returns row counts. Previously imported
                    transfers count as `known`, even across file formats. Debits, pending credits,
                    credits older than 90 days, and credits to another account that reference no
                    order are skipped.
                    """)
    @RolesAllowed("SUPPORT")
    @ProblemCodes("409 NO_BANK_ACCOUNT")
    @PostMapping(path = "/api/bank-statements", consumes = MediaType.APPLICATION_OCTET_STREAM_VALUE)
    UploadedStatement upload(Caller caller, ColumnChoice choice, @RequestBody byte[] file) {
        var account = settings.get().paymentMethods().account();
        if (account == null) {
            throw new ProblemException(
                    TransferProblem.NO_BANK_ACCOUNT,
                    "Enter the account for transfers first: PUT /api/settings/ways-to-pay");
        }
        var content = SpreadsheetReader.unpacked(file);
        var statement = CamtFile.read(content).orElseGet(() -> readSheet(content, choice));
        var uploaded = uploading.handle(statement, account, caller);
        log.atInfo()
                .addKeyValue("callerId", caller.id())
                .addKeyValue("matched", uploaded.matched())
                .addKeyValue("unmatched", uploaded.unmatched())
                .addKeyValue("known", uploaded.known())
                .log("bank statement uploaded");
        return uploaded;
    }

    private BankStatement readSheet(byte[] file, ColumnChoice choice) {
        var rows = SpreadsheetReader.read(file);
        var mapped = choices.read(StatementSheet.LAYOUT, rows, choice);
        var shop = settings.get();
        var statement =
                new StatementSheet(mapped, rows, shop.region().currency(), shop.law().country())
                        .read();
        choices.remember(mapped);
        return statement;
    }
}
