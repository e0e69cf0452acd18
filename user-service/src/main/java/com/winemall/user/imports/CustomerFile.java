package com.winemall.user.imports;

import com.winemall.contracts.Language;
import com.winemall.settings.language.Languages;
import com.winemall.spreadsheets.ImportField;
import com.winemall.spreadsheets.ImportLayout;
import com.winemall.spreadsheets.MappedFile;
import com.winemall.spreadsheets.UnmappedColumns;
import com.winemall.spreadsheets.cells.DateReader;
import com.winemall.starter.clients.api.user.ImportedAddress;
import com.winemall.user.domain.ConsentStatement;
import com.winemall.user.domain.EmailAddress;
import com.winemall.user.group.CustomerGroupService;
import com.winemall.user.validation.PersonName;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads the rows of a list of customers. Pure: no clock, no I/O.
final class CustomerFile {

    private static final ImportLayout WITHOUT_ADDRESS =
            ImportLayout.of(
                    "customers",
                    ImportField.required("email").recognisedBy(EmailAddress::isValid),
                    ImportField.optional("name"),
                    ImportField.optional("lastName"),
                    ImportField.optional("language"),
                    ImportField.optional("groups"),
                    ImportField.optional("note"),
                    ImportField.optional("consent"),
                    ImportField.optional("consentAt").withContent(ImportField.Content.DATE),
                    ImportField.optional("unsubscribedAt").withContent(ImportField.Content.DATE));

    static final ImportLayout LAYOUT =
            WITHOUT_ADDRESS.withFields(
                    Stream.concat(WITHOUT_ADDRESS.fields().stream(), AddressColumns.FIELDS.stream())
                            .toList());

    /// How export tools write that a customer has not unsubscribed: `[]` or `0000-00-00`, for
    /// example.
    private static final Pattern PLACEHOLDER = Pattern.compile("(?i)[-0:. \\[\\]]+|null|n/a");

    private static final Pattern OPT_OUT_TITLE =
            Pattern.compile(
                    "unsub|opt(?:ed)?out|donot(?:e?mail|contact|market)|blocklist|bounced|complained"
                            + "|desabonn|desinscri|abgemeldet|수신거부");

    /// Such a column is about another channel, or has a link that every subscriber gets.
    private static final Pattern UNRELATED_TITLE =
            Pattern.compile("sms|phone|whatsapp|push|문자|전화|link|url|token");

    private static final Pattern BLANKS = Pattern.compile("\\s+");
    private static final Pattern HANGUL = Pattern.compile("\\p{IsHangul}+");
    private static final Pattern BETWEEN_GROUPS = Pattern.compile("[,;\"\\n]");

    /// Some tools write an empty date as a day in 1900 or 1970.
    private static final Instant EARLIEST = Instant.parse("1990-01-01T00:00:00Z");

    private final ZoneId zone;
    private final AddressColumns addresses;
    private final Instant now;
    private final @Nullable ConsentStatement statement;
    private final ImportReport report;

    // A file repeats its dates and languages.
    private final Map<String, Optional<Instant>> timesRead = new HashMap<>();
    private final Map<String, Optional<Language>> languagesRead = new HashMap<>();

    /// @param zone the time zone of the dates in the file
    /// @param country the country of an address that names none
    /// @param statement the statement that covers the consents for which the file has no date
    /// @param report the report that collects parse errors
    CustomerFile(
            ZoneId zone,
            String country,
            Instant now,
            @Nullable ConsentStatement statement,
            ImportReport report) {
        this.zone = zone;
        this.addresses = new AddressColumns(country);
        this.now = now;
        this.statement = statement;
        this.report = report;
    }

    /// Returns one row for each valid address.
    List<CustomerRow> read(MappedFile file) {
        Map<String, CustomerRow> byAddress = new LinkedHashMap<>();
        var unmapped = new UnmappedColumns(file, "consent");
        var dates = datesOf(file);
        for (var cells : file.allRows()) {
            if (!EmailAddress.isValid(cells.get("email"))) {
                remark(Remark.NO_ADDRESS, cells);
                continue;
            }
            var row = row(cells, file.has("consent"), unmapped.cells(cells), dates);
            if (byAddress.containsKey(row.email().key())) {
                remark(Remark.REPEATED, cells);
            }
            byAddress.merge(row.email().key(), row, CustomerRow::and);
        }
        for (var cells : file.skippedRows()) {
            if (EmailAddress.isValid(cells.get("email"))) {
                var email = new EmailAddress(cells.get("email"));
                var answers = answers(cells, file.has("consent"));
                byAddress.merge(
                        email.key(),
                        CustomerRow.skipped(
                                cells.number(),
                                email,
                                optedOutAt(cells, answers, dates),
                                saysNo(answers)),
                        CustomerRow::and);
            }
        }
        return List.copyOf(byAddress.values());
    }

    /// The shop's country says nothing about a list, because many come from American tools.
    private DateReader datesOf(MappedFile file) {
        var cells =
                Stream.concat(file.rows().stream(), file.skippedRows().stream())
                        .flatMap(it -> Stream.of(it.get("consentAt"), it.get("unsubscribedAt")))
                        .filter(it -> !it.isEmpty());
        return DateReader.ofColumn(cells.distinct().toList(), LocalDate.ofInstant(now, zone));
    }

    private Optional<Instant> timeOf(String text, DateReader dates) {
        return timesRead.computeIfAbsent(
                text,
                _ ->
                        dates.instant(text, zone)
                                .map(it -> it.truncatedTo(ChronoUnit.SECONDS))
                                .filter(it -> isPlausible(it, now)));
    }

    static boolean isPlausible(Instant decidedAt, Instant now) {
        return decidedAt.isAfter(EARLIEST) && !decidedAt.isAfter(now);
    }

    private CustomerRow row(
            MappedFile.Row cells,
            boolean hasConsentColumn,
            List<UnmappedColumns.Cell> others,
            DateReader dates) {
        var answers = answers(cells, hasConsentColumn);
        var optedOutAt = optedOutAt(cells, answers, dates);
        boolean hasUnknownAnswer =
                answers.contains(ConsentAnswer.UNKNOWN)
                        || (optedOutAt == null
                                && others.stream().anyMatch(CustomerFile::mayOptOut));
        if (hasUnknownAnswer) {
            remark(Remark.UNKNOWN_ANSWER, cells);
        }
        boolean isUnanswered = hasConsentColumn && cells.get("consent").isEmpty();
        boolean hasDate = !cells.get("consentAt").isEmpty();
        boolean agrees =
                optedOutAt == null
                        && !hasUnknownAnswer
                        && !isUnanswered
                        && (answers.isEmpty()
                                ? hasDate
                                : answers.equals(Set.of(ConsentAnswer.YES)));
        return new CustomerRow(
                cells.number(),
                new EmailAddress(cells.get("email")),
                name(cells),
                language(cells),
                groups(cells),
                cells.get("note"),
                address(cells),
                agrees ? consentAt(cells, dates) : null,
                agrees && !hasDate ? statement : null,
                optedOutAt,
                saysNo(answers),
                hasUnknownAnswer,
                others.stream().anyMatch(it -> isInactive(it, cells)),
                false);
    }

    /// An opt-out under a title that we do not know counts as an unknown answer, which the preview
    /// lists.
    private static boolean mayOptOut(UnmappedColumns.Cell cell) {
        return !UNRELATED_TITLE.matcher(cell.titleKey()).find()
                && (ConsentAnswer.of(cell.text()) == ConsentAnswer.UNSUBSCRIBED
                        || (OPT_OUT_TITLE.matcher(cell.titleKey()).find() && cell.isSet()));
    }

    /// In a column about marketing, `inactive` and `archived` describe only the subscription.
    private static boolean isInactive(UnmappedColumns.Cell cell, MappedFile.Row cells) {
        return cell.marksInactive()
                && !UNRELATED_TITLE.matcher(cell.titleKey()).find()
                && !(ConsentAnswer.of(cell.text()) == ConsentAnswer.UNDECIDED
                        && cells.all("consent").contains(cell.text()));
    }

    /// A file may have several columns about marketing, and all of them count. A merchant who
    /// chooses none of them sets their answers aside, except that a customer has unsubscribed.
    private static Set<ConsentAnswer> answers(MappedFile.Row cells, boolean hasConsentColumn) {
        return cells.all("consent").stream()
                .map(ConsentAnswer::of)
                .filter(it -> it != ConsentAnswer.ACTIVE)
                .filter(it -> hasConsentColumn || it == ConsentAnswer.UNSUBSCRIBED)
                .collect(Collectors.toSet());
    }

    private static boolean saysNo(Set<ConsentAnswer> answers) {
        return answers.stream().anyMatch(ConsentAnswer::isNo);
    }

    /// An opt-out without a readable date counts from now, so that it ends every consent. A "no" is
    /// an opt-out only with a date, because it may be older than any consent, or mean "never
    /// asked".
    private @Nullable Instant optedOutAt(
            MappedFile.Row cells, Set<ConsentAnswer> answers, DateReader dates) {
        var ofAnswer =
                answers.contains(ConsentAnswer.UNSUBSCRIBED)
                        ? Optional.of(now)
                        : timeOf(cells.get("consentAt"), dates).filter(_ -> saysNo(answers));
        return cells.all("unsubscribedAt").stream()
                .filter(it ->
                        !PLACEHOLDER.matcher(it).matches()
                                && ConsentAnswer.of(it) != ConsentAnswer.NO)
                .map(it -> timeOf(it, dates).orElse(now))
                .max(Comparator.naturalOrder())
                .or(() -> ofAnswer)
                .orElse(null);
    }

    private @Nullable Instant consentAt(MappedFile.Row cells, DateReader dates) {
        var text = cells.get("consentAt");
        if (text.isEmpty() && statement != null) {
            return statement.givenUntil().atStartOfDay(zone).toInstant();
        }
        var at = timeOf(text, dates).orElse(null);
        if (at == null) {
            remark(text.isEmpty() ? Remark.CONSENT_WITHOUT_DATE : Remark.UNREADABLE_DATE, cells);
        }
        return at;
    }

    private @Nullable ImportedAddress address(MappedFile.Row cells) {
        if (!AddressColumns.hasAddress(cells)) {
            if (AddressColumns.hasAnyPart(cells)) {
                remark(Remark.NO_STREET, cells);
            }
            return null;
        }
        var address = addresses.read(cells).orElse(null);
        if (address == null) {
            remark(Remark.UNUSABLE_DELIVERY_ADDRESS, cells);
        }
        return address;
    }

    private @Nullable String name(MappedFile.Row cells) {
        var name =
                BLANKS.matcher(fullName(cells.get("name"), cells.get("lastName"))).replaceAll(" ");
        if (PersonName.Validator.isPrintable(name)) {
            return name;
        }
        if (!name.isEmpty()) {
            remark(Remark.UNUSABLE_NAME, cells);
        }
        return null;
    }

    /// A Korean name begins with the family name, and has no space.
    ///
    /// @param name the given name, or possibly the full name
    private static String fullName(String name, String last) {
        if (HANGUL.matcher(name + last).matches()) {
            return name.startsWith(last) && name.length() >= last.length() + 2 ? name : last + name;
        }
        return name.endsWith(" " + last) ? name : (name + " " + last).strip();
    }

    private @Nullable Language language(MappedFile.Row cells) {
        var text = cells.get("language");
        var language = languagesRead.computeIfAbsent(text, CustomerFile::languageCalled);
        if (language.isEmpty() && !text.isEmpty()) {
            remark(Remark.UNKNOWN_LANGUAGE, cells);
        }
        return language.orElse(null);
    }

    private static Optional<Language> languageCalled(String text) {
        var tag = text.replace('_', '-');
        return Stream.of(tag, tag.split("-", -1)[0])
                .flatMap(name -> Languages.all().stream().filter(it -> isCalled(it, name)))
                .findFirst();
    }

    /// Files name a language by its code, by its name in any language, or by its country.
    private static boolean isCalled(Language language, String name) {
        return language.code().equalsIgnoreCase(name)
                || Languages.countriesOf(language).contains(name.toUpperCase(Locale.ROOT))
                || Languages.all().stream()
                        .map(reader -> language.locale().getDisplayLanguage(reader.locale()))
                        .anyMatch(name::equalsIgnoreCase);
    }

    /// Mailchimp puts each of its tags in quotation marks.
    private List<String> groups(MappedFile.Row cells) {
        var names =
                BETWEEN_GROUPS
                        .splitAsStream(cells.get("groups"))
                        .map(String::strip)
                        .filter(it -> !it.isEmpty())
                        .distinct()
                        .toList();
        var usable = names.stream().filter(CustomerGroupService::isValidName).toList();
        if (usable.size() < names.size()) {
            remark(Remark.GROUP_SKIPPED, cells);
        }
        return usable;
    }

    private void remark(Remark remark, MappedFile.Row cells) {
        report.remark(remark, cells.number(), cells.get("email"));
    }
}
