package com.winemall.user.imports;

import com.winemall.contracts.Language;
import com.winemall.settings.CurrentSettings;
import com.winemall.settings.language.Languages;
import com.winemall.spreadsheets.ColumnChoice;
import com.winemall.spreadsheets.ColumnChoiceService;
import com.winemall.spreadsheets.FilePreview;
import com.winemall.starter.web.Caller;
import com.winemall.starter.web.ProblemCodes;
import com.winemall.starter.web.ProblemException;
import com.winemall.starter.web.heavy.HeavyWork;
import com.winemall.starter.web.heavy.Workload;
import com.winemall.user.UserProblem;
import com.winemall.user.domain.ConsentStatement;
import com.winemall.user.group.CustomerGroupService;
import com.winemall.user.validation.ShopLanguage;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import java.time.Clock;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/// Imports customers from a file. A row that cannot be used does not stop the others.
@RestController
@RequestMapping("/api/users/imports")
class CustomerImportController {

    private static final Logger log = LoggerFactory.getLogger(CustomerImportController.class);

    /// More groups than this mean that the wrong column was chosen for them.
    private static final int GROUPS_PER_FILE_MAX = 100;

    private static final int PLACE_LENGTH_MAX = 200;

    private final ImportCustomersHandler handler;
    private final ColumnChoiceService choices;
    private final CurrentSettings settings;
    private final Clock clock;

    CustomerImportController(
            ImportCustomersHandler handler,
            ColumnChoiceService choices,
            CurrentSettings settings,
            Clock clock) {
        this.handler = handler;
        this.choices = choices;
        this.settings = settings;
        this.clock = clock;
    }

    @Operation(
            summary = "Preview a customer file's columns",
            description =
                    """
                    Returns the column mapping and the first rows' values, without importing
                    anything. The fields are
                    `email`, which is required, `name`, `lastName`, `language`, `groups`, `note`,
                    `consent`, `consentAt` and `unsubscribedAt`, and for the delivery address
                    `company`, `street`, `houseNumber`, `line2`, `postalCode`, `town`, `country` and
                    `phone`.
                    """)
    @RolesAllowed("ADMIN")
    @HeavyWork(Workload.IMPORT)
    @PostMapping(path = "/columns", consumes = MediaType.APPLICATION_OCTET_STREAM_VALUE)
    FilePreview customerColumns(ColumnChoice choice, @RequestBody byte[] file) {
        return choices.preview(
                CustomerFile.LAYOUT,
                choices.open(file, choice),
                choice,
                mapped -> CustomerValues.of(mapped, reader(null, new ImportReport()).read(mapped)));
    }

    /// Importing the same file again changes nothing.
    ///
    /// @param group the name of a group to add all customers to; created if necessary
    /// @param locale the language for rows without one; the default depends on the shop's country
    /// @param consentsGivenWhere where undated marketing consents were collected; requires
    ///   `consentsGivenUntil`
    /// @param consentsGivenUntil the last day on which undated consents were collected; requires
    ///   `consentsGivenWhere`
    /// @param dryRun whether to report the result without importing anything
    @Operation(
            summary = "Import customers",
            description =
                    """
                    The body is a file. The import is idempotent, sends no email and commits in
                    batches of 500 rows. All customers join the group named in `group`, which is
                    created if necessary. A file can name up to 100 groups. An imported account is
                    *unclaimed* until its owner verifies the email address. It can be in groups and
                    on allocation lists, but cannot log in.

                    `consentsGivenWhere` (up to 200 characters) and `consentsGivenUntil` (a date, no
                    later than today) must be sent together. They are the merchant's statement,
                    which allows undated consents to be imported. An opt-out withdraws consent even
                    if its row is skipped, unless the customer opted in through the shop more than a
                    day after its date. A "no" without a date gives no consent, and ends none.

                    The response includes the first 100 rows of each remark:

                    - A row is not imported with `NO_ADDRESS`, `SKIPPED` (by `skipRows`), `INACTIVE`,
                      `FORMER_ADDRESS`, `NOT_CONFIRMED` or `SAME_MAILBOX`.
                    - A row is partially imported with `UNUSABLE_NAME`, `CONSENT_WITHOUT_DATE`,
                      `UNREADABLE_DATE`, `UNKNOWN_ANSWER`, `AGREED_SINCE`, `DECIDED_SINCE`,
                      `NO_WITHOUT_DATE`, `UNKNOWN_LANGUAGE`, `NO_STREET`,
                      `UNUSABLE_DELIVERY_ADDRESS`, `GROUP_SKIPPED` or `NOTE_SKIPPED`.
                    - `REPEATED`, `CONSENT_ENDED`, `CONSENT_ENDED_BY_UNKNOWN_ANSWER` and
                      `OLD_CONSENT` are informational. An unrecognised consent value is treated as
                      an opt-out, so look for that remark in a dry run.
                    """)
    @RolesAllowed("ADMIN")
    @ProblemCodes({"409 EMAIL_TAKEN", "409 TOO_MANY_GROUPS"})
    @HeavyWork(Workload.IMPORT)
    @PostMapping(consumes = MediaType.APPLICATION_OCTET_STREAM_VALUE)
    ImportReport.ImportedCustomers importCustomers(
            Caller caller,
            @RequestParam(required = false) @Nullable String group,
            @RequestParam(required = false) @Nullable String locale,
            @RequestParam(required = false) @Nullable String consentsGivenWhere,
            @RequestParam(required = false) @Nullable LocalDate consentsGivenUntil,
            @RequestParam(defaultValue = "false") boolean dryRun,
            ColumnChoice choice,
            @RequestBody byte[] file) {
        var options =
                new ImportCustomersHandler.Options(groupName(group), language(locale), dryRun);
        var statement = statement(consentsGivenWhere, consentsGivenUntil, caller);
        var mapped = choices.read(CustomerFile.LAYOUT, choices.open(file, choice), choice);
        var report = new ImportReport();
        var rows = reader(statement, report).read(mapped);
        if (rows.stream().flatMap(row -> row.groups().stream()).distinct().count()
                > GROUPS_PER_FILE_MAX) {
            throw new ProblemException(
                    UserProblem.TOO_MANY_GROUPS,
                    "A file may name at most "
                            + GROUPS_PER_FILE_MAX
                            + " groups; choose another column for them, or none");
        }
        handler.handle(rows, options, report);
        if (!dryRun) {
            choices.save(mapped);
            log.atInfo()
                    .addKeyValue("added", report.added)
                    .addKeyValue("updated", report.updated)
                    .log("customers imported");
        }
        return report.summary();
    }

    private CustomerFile reader(@Nullable ConsentStatement statement, ImportReport report) {
        var shop = settings.get();
        return new CustomerFile(
                shop.zone(), shop.region().country(), clock.instant(), statement, report);
    }

    private @Nullable ConsentStatement statement(
            @Nullable String where, @Nullable LocalDate until, Caller caller) {
        if (where == null && until == null) {
            return null;
        }
        if (where == null
                || where.isBlank()
                || where.length() > PLACE_LENGTH_MAX
                || where.chars().anyMatch(Character::isISOControl)) {
            throw ProblemException.invalid(
                    "consentsGivenWhere",
                    "must have 1 to " + PLACE_LENGTH_MAX + " printable characters");
        }
        var now = clock.instant();
        if (until == null
                || !CustomerFile.isPlausible(
                        until.atStartOfDay(settings.get().zone()).toInstant(), now)) {
            throw ProblemException.invalid(
                    "consentsGivenUntil", "must be a day between 1990 and today");
        }
        return new ConsentStatement(where.strip(), until, caller.name(), now);
    }

    private static @Nullable String groupName(@Nullable String text) {
        if (text == null || text.isBlank()) {
            return null;
        }
        if (!CustomerGroupService.isValidName(text.strip())) {
            throw ProblemException.invalid(
                    "group",
                    "must have 1 to "
                            + CustomerGroupService.NAME_LENGTH_MAX
                            + " printable characters");
        }
        return text.strip();
    }

    private Language language(@Nullable String locale) {
        if (locale == null) {
            return settings.get().language();
        }
        return Languages.find(locale)
                .orElseThrow(() -> ProblemException.invalid("locale", ShopLanguage.MESSAGE));
    }
}
