package com.winemall.user.imports;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.winemall.spreadsheets.ColumnChoice;
import com.winemall.spreadsheets.ColumnMapping;
import com.winemall.spreadsheets.SpreadsheetReader;
import com.winemall.starter.clients.api.user.ImportedAddress;
import com.winemall.user.domain.ConsentStatement;
import com.winemall.user.imports.ImportReport.CustomerRemark;
import java.nio.charset.Charset;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CustomerFileTest {

    private static final ZoneId SEOUL = ZoneId.of("Asia/Seoul");
    private static final Instant NOW = Instant.parse("2026-12-01T00:00:00Z");
    private static final Instant MARCH = Instant.parse("2024-03-01T00:00:00Z");

    private final ImportReport report = new ImportReport();

    @Test
    void mailchimp_has_the_date_of_each_consent_and_tags_in_quotation_marks() {
        var rows =
                read(
                        """
                        Email Address,First Name,Last Name,Bottles 2026,MEMBER_RATING,OPTIN_TIME,CONFIRM_TIME,UNSUB_TIME,LEID,NOTES,TAGS
                        mina@example.com,Mina,Example,3,2,2024-03-01 09:00:00,2024-03-02 09:00:00,,1,Likes Barolo,"\""Club"",""Burgundy"\""
                        jun@example.com,Jun,Example,,4,2024-03-01 09:00:00,,2025-01-01 10:00:00,2,,
                        """,
                        UTF_8);

        assertThat(rows)
                .extracting(
                        CustomerRow::name,
                        CustomerRow::groups,
                        CustomerRow::note,
                        CustomerRow::consentAt,
                        CustomerRow::optsOut)
                .containsExactly(
                        tuple(
                                "Mina Example",
                                List.of("Club", "Burgundy"),
                                "Likes Barolo",
                                MARCH,
                                false),
                        tuple("Jun Example", List.of(), "", null, true));
        assertThat(remarks()).isEmpty();
    }

    @Test
    void a_row_with_text_only_in_an_ignored_column_is_reported() {
        var rows = read("Email,Phone\nmina@example.com,\n,+821012345678\n,", UTF_8);

        assertThat(rows).hasSize(1);
        assertThat(remarks()).containsExactly(Remark.NO_ADDRESS);
    }

    @Test
    void shopify_has_no_date_so_its_consents_are_not_imported() {
        var rows =
                read(
                        """
                        Customer ID,First Name,Last Name,Email,Accepts Email Marketing,Default Address Company,Phone,Accepts SMS Marketing,Total Spent,Total Orders,Note,Tax Exempt,Tags
                        '71,민아,김,mina@example.com,yes,,,no,120.00,2,,no,"club, wholesale"
                        '72,Jun,Lee,,no,,+821012345678,yes,0.00,0,,no,
                        """,
                        UTF_8);

        assertThat(rows)
                .extracting(CustomerRow::name, CustomerRow::groups, CustomerRow::consentAt)
                .containsExactly(tuple("김민아", List.of("club", "wholesale"), null));
        assertThat(remarks()).containsExactly(Remark.NO_ADDRESS, Remark.CONSENT_WITHOUT_DATE);
    }

    @Test
    void the_merchants_statement_dates_the_consents_of_shopify_and_keeps_each_no() {
        var file =
                """
                Customer ID,First Name,Last Name,Email,Accepts Email Marketing,Default Address Company,Default Address Address1,Default Address Address2,Default Address City,Default Address Province Code,Default Address Country Code,Default Address Zip,Default Address Phone,Phone,Accepts SMS Marketing,Total Spent,Total Orders,Note,Tax Exempt,Tags
                '700,Noé,Prova,s0@example.com,no,,1 rue de l'Exemple,,Lyon,,FR,'69002,,,no,0.50,0,Prefers magnums,no,"club, Login with Shop, Shop"
                '701,Noé,Exemple,s1@example.com,yes,,1 rue de l'Exemple,,Lyon,,FR,'69002,,,no,13.50,1,,no,
                '702,Léa,Exemple,s2@example.com,yes,,1 rue de l'Exemple,,Lyon,,FR,'69002,,,no,26.50,2,,no,
                """;

        assertThat(decisions(file)).containsExactly("says no", "agrees", "agrees");
        assertThat(remarks()).isEmpty();
        assertThat(read(file, UTF_8)).extracting(CustomerRow::consentAt).containsOnlyNulls();
        assertThat(remarks()).containsOnly(Remark.CONSENT_WITHOUT_DATE);
    }

    @Test
    void a_delivery_address_is_completed_and_one_that_cannot_be_right_is_named() {
        var file =
                """
                E-Mail;Firma;Straße;Hausnummer;PLZ;Ort;Land;Telefon
                a@example.com;;Am Markt;3;1067;Dresden;;0351 123
                b@example.com;Cave SA;rue Haute;1;69002;Lyon;Frankreich;
                c@example.com;;;;55116;Mainz;DE;
                d@example.com;;Ring;1;1010;Wien;Atlantis;
                e@example.com;;Ring;1;Mainz;55116;D;
                """;

        assertThat(read(file, UTF_8))
                .extracting(CustomerRow::address)
                .containsExactly(
                        new ImportedAddress(
                                "Am Markt 3", null, "01067", "Dresden", "DE", "0351 123"),
                        new ImportedAddress("1 rue Haute", "Cave SA", "69002", "Lyon", "FR", ""),
                        null,
                        null,
                        null);
        assertThat(remarks()).containsExactly(Remark.NO_STREET, Remark.UNUSABLE_DELIVERY_ADDRESS);
    }

    @Test
    void cafe24_is_in_cp949_and_its_date_of_joining_is_no_consent() {
        var rows =
                read(
                        """
                        아이디,이름,회원등급,이메일,SMS 수신여부,e메일 수신여부,e메일 최근 수신 동의 일자,회원 가입일
                        mina,김민아,단골,mina@example.com,F,T,2024-03-01 09:00:00,2020-01-01
                        jun,이준,일반회원,jun@example.com,T,F,2024-03-01 09:00:00,2020-01-01
                        sora,박소라,일반회원,sora@example.com,T,T,,2020-01-01
                        """,
                        Charset.forName("x-windows-949"));

        assertThat(rows)
                .extracting(
                        CustomerRow::name,
                        CustomerRow::groups,
                        CustomerRow::consentAt,
                        CustomerRow::optsOut)
                .containsExactly(
                        tuple("김민아", List.of("단골"), MARCH, false),
                        tuple("이준", List.of("일반회원"), null, true),
                        tuple("박소라", List.of("일반회원"), null, false));
    }

    @Test
    void rows_with_the_same_address_are_merged_and_a_no_wins() {
        var rows =
                read(
                        """
                        Email,Group,Newsletter,Consent date
                        mina@example.com,Club,yes,2024-03-01
                        Mina@example.com,Trade,no,
                        """,
                        UTF_8);

        assertThat(rows)
                .extracting(CustomerRow::groups, CustomerRow::consentAt, CustomerRow::saysNo)
                .containsExactly(tuple(List.of("Club", "Trade"), null, true));
        assertThat(remarks()).containsExactly(Remark.REPEATED);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Status | unsubscribed",
                "Status | Opted out",
                "Newsletter,Status | yes,cleaned",
                "Newsletter,Accepts Marketing | no,yes",
                "Status,UNSUB_TIME | subscribed,2025-01-01 10:00:00",
                "UNSUB_TIME | 1/2/25",
                "Unsubscribed | TRUE"
            })
    void an_opt_out_in_any_column_wins_over_the_date_of_a_consent(String titles, String cells) {
        var file = "Email,OPTIN_TIME,%s\nmina@example.com,2024-03-01,%s".formatted(titles, cells);

        assertThat(decisions(file)).containsExactly("opts out");
    }

    @Test
    void mailchimps_lists_in_one_sheet_have_their_opt_outs_in_two_columns() {
        var file =
                """
                Email Address,First Name,Last Name,MEMBER_RATING,OPTIN_TIME,OPTIN_IP,CONFIRM_TIME,UNSUB_TIME,UNSUB_CAMPAIGN_TITLE,UNSUB_REASON,CLEAN_TIME,LEID,EUID,NOTES,TAGS
                mina@example.com,Mina,Example,2,2024-03-01 09:00:00,,,,,,,1,a,,
                jun@example.com,Jun,Example,2,2024-03-01 09:00:00,,,2025-01-01 10:00:00,Winter,NORMAL,,2,b,,
                sora@example.com,Sora,Example,1,2024-03-01 09:00:00,,,,,,2025-01-01 10:00:00,3,c,,
                """;

        assertThat(decisions(file)).containsExactly("agrees", "opts out", "opts out");
    }

    @Test
    void klaviyo_suppresses_subscribers_and_its_answer_about_sms_does_not_count() {
        var file =
                """
                Email,Klaviyo ID,First Name,Last Name,Email Marketing Consent,Email Marketing Consent Timestamp,Email Suppressions,SMS Marketing Consent
                mina@example.com,01A,Mina,Example,SUBSCRIBED,2024-03-01 09:00:00,[],UNSUBSCRIBED
                jun@example.com,01B,Jun,Example,UNSUBSCRIBED,2024-03-01 09:00:00,,SUBSCRIBED
                sora@example.com,01C,Sora,Example,SUBSCRIBED,2024-03-01 09:00:00,SPAM_COMPLAINT,
                noa@example.com,01D,Noa,Example,NEVER_SUBSCRIBED,,,
                """;

        assertThat(decisions(file)).containsExactly("agrees", "opts out", "opts out", "neither");
        assertThat(remarks()).isEmpty();
    }

    @Test
    void woocommerce_has_no_consents_and_its_newsletter_mailpoet_has_two_statuses() {
        var customers =
                """
                Name,Username,Last Active,Sign Up,Email,Orders,Total Spend,AOV,Country / Region,City,Region,Postal Code
                Mina Example,mina,2025-01-01T10:00:00,2024-03-01T09:00:00,mina@example.com,2,120,60,FR,Lyon,,69002
                """;
        var subscribers =
                """
                Email,First name,Last name,Subscription time,Confirmation time,List status,Global status,List
                mina@example.com,Mina,Example,2024-03-01 08:00:00,2024-03-01 09:00:00,subscribed,subscribed,News
                jun@example.com,Jun,Example,2024-03-01 08:00:00,2024-03-01 09:00:00,unsubscribed,subscribed,News
                sora@example.com,Sora,Example,2024-03-01 08:00:00,,subscribed,unconfirmed,News
                """;

        assertThat(decisions(customers)).containsExactly("neither");
        assertThat(decisions(subscribers)).containsExactly("agrees", "opts out", "neither");
        assertThat(remarks()).containsExactly(Remark.NO_STREET);
    }

    @Test
    void an_answer_that_is_not_understood_gets_a_remark_and_gives_no_consent() {
        var file = "Email,Newsletter,Status,OPTIN_TIME\nmina@example.com,yes,paused,2024-03-01";

        assertThat(decisions(file)).containsExactly("neither");
        assertThat(remarks()).containsExactly(Remark.UNKNOWN_ANSWER);
    }

    @Test
    void an_answer_that_is_not_understood_also_counts_against_another_row_of_its_address() {
        var file = "Email,Newsletter\nmina@example.com,yes\nmina@example.com,paused";

        assertThat(decisions(file)).containsExactly("neither");
        assertThat(read(file, UTF_8)).singleElement().matches(CustomerRow::hasUnknownAnswer);
    }

    @ParameterizedTest
    @CsvSource({"O, X", "o, x", "○, ×", "네, 아니요", "Oui, Non", "Ja, Nein"})
    void a_circle_agrees_and_a_cross_says_no_like_their_words(String yes, String no) {
        var file = "Email,Newsletter\nmina@example.com,%s\njun@example.com,%s".formatted(yes, no);

        assertThat(decisions(file)).containsExactly("agrees", "says no");
        assertThat(remarks()).isEmpty();
    }

    @Test
    void a_no_is_an_opt_out_only_with_a_date() {
        var file =
                "Email,Newsletter,Consent date\na@example.com,no,2024-03-01 09:00\nb@example.com,no,";

        assertThat(read(file, UTF_8))
                .extracting(CustomerRow::optedOutAt)
                .containsExactly(MARCH, null);
    }

    @Test
    void a_language_that_the_shop_lacks_is_named() {
        assertThat(read("Email,Language\na@example.com,Klingon", UTF_8)).hasSize(1);
        assertThat(remarks()).containsExactly(Remark.UNKNOWN_LANGUAGE);
    }

    @Test
    void a_cross_among_the_unsubscribed_may_be_a_tick_and_so_opts_out() {
        var file = "Email,Newsletter,Unsubscribed\nmina@example.com,yes,X\njun@example.com,yes,no";

        assertThat(decisions(file)).containsExactly("opts out", "agrees");
    }

    @Test
    void leaving_a_column_out_sets_a_no_aside_but_not_that_a_customer_has_unsubscribed() {
        var file = "Email,Newsletter\nmina@example.com,no\njun@example.com,unsubscribed";

        assertThat(decisions(file, new ColumnChoice(1, "email:1", null)))
                .containsExactly("neither", "opts out");
    }

    @ParameterizedTest
    @CsvSource({
        "2024-03-01 09:00:00, 2024-03-01T00:00:00Z",
        "2024-03-01T09:00:00-05:00, 2024-03-01T14:00:00Z",
        "2024-03-01 09:00:00 +0100, 2024-03-01T08:00:00Z",
        "2024. 3. 1., 2024-02-29T15:00:00Z",
        "2024년 3월 1일, 2024-02-29T15:00:00Z",
        "20240301, 2024-02-29T15:00:00Z",
        "25/11/2026, 2026-11-24T15:00:00Z",
        "11/25/2026 9:00 PM, 2026-11-25T12:00:00Z",
        "1.3.2024 9:00, 2024-03-01T00:00:00Z"
    })
    void a_date_is_read_in_the_shops_zone_unless_it_has_an_offset(String text, Instant at) {
        assertThat(consentTimes(text)).containsExactly(at);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "3/1/2024",
                "2024-02-30",
                "2027-01-01",
                "1970-01-01",
                "0000-00-00 00:00:00",
                "yes"
            })
    void an_ambiguous_impossible_or_future_date_is_not_read(String text) {
        assertThat(consentTimes(text)).containsOnlyNulls();
        assertThat(remarks()).containsExactly(Remark.UNREADABLE_DATE);
    }

    @Test
    void one_date_shows_the_order_of_day_and_month_for_its_column() {
        assertThat(consentTimes("1/3/2024 9:00", "25/11/2026")).startsWith(MARCH);
        assertThat(consentTimes("3/1/2024 9:00", "11/25/2026")).startsWith(MARCH);
    }

    @ParameterizedTest
    @CsvSource({
        "Deleted, yes, true",
        "is_blocked, 1, true",
        "deleted_at, 2025-01-01, true",
        "Active, FALSE, true",
        "Account state, Banned, true",
        "Status, deleted, true",
        "탈퇴여부, T, true",
        "Supprimé, ✓, true",
        "Deleted, no, false",
        "deleted_at, 0000-00-00, false",
        "Last Active, 0, false",
        "Status, inactive, false"
    })
    void any_column_can_mark_a_customer_as_inactive(String title, String cell, boolean isInactive) {
        var file = "Email,Name,%s\nmina@example.com,Mina,%s".formatted(title, cell);

        assertThat(read(file, UTF_8))
                .extracting(CustomerRow::isInactive)
                .containsExactly(isInactive);
    }

    @ParameterizedTest
    @CsvSource({
        "Do not email, 1, neither",
        "HasOptedOutOfEmail, true, neither",
        "Mailing, unsubscribed, neither",
        "Do not email, 0, agrees",
        "SMS opt-out, yes, agrees",
        "Unsubscribe link, https://example.com/u, agrees"
    })
    void an_opt_out_under_an_unknown_title_gives_no_consent(
            String title, String cell, String decision) {
        var file = "Email,Newsletter,%s\nmina@example.com,yes,%s".formatted(title, cell);

        assertThat(decisions(file)).containsExactly(decision);
        assertThat(remarks().contains(Remark.UNKNOWN_ANSWER)).isEqualTo(decision.equals("neither"));
    }

    private List<CustomerRow> read(String file, Charset encoding) {
        var mapped =
                ColumnMapping.read(
                        CustomerFile.LAYOUT,
                        SpreadsheetReader.read(file.getBytes(encoding)),
                        ColumnChoice.NONE);
        return new CustomerFile(SEOUL, "DE", NOW, null, report).read(mapped);
    }

    private List<Instant> consentTimes(String... dates) {
        var file = new StringBuilder("Email,Consent date");
        for (int i = 0; i < dates.length; i++) {
            file.append("\nc%d@example.com,%s".formatted(i, dates[i]));
        }
        return read(file.toString(), UTF_8).stream().map(CustomerRow::consentAt).toList();
    }

    private List<String> decisions(String file) {
        return decisions(file, ColumnChoice.NONE);
    }

    /// Reads the file with a statement, which must turn no other answer than "yes" into a consent.
    private List<String> decisions(String file, ColumnChoice choice) {
        var statement = new ConsentStatement("Checkout", LocalDate.of(2026, 1, 1), "Lee Jun", NOW);
        var mapped =
                ColumnMapping.read(
                        CustomerFile.LAYOUT, SpreadsheetReader.read(file.getBytes(UTF_8)), choice);
        var rows = new CustomerFile(SEOUL, "DE", NOW, statement, report).read(mapped);
        return rows.stream().map(CustomerFileTest::decision).toList();
    }

    private static String decision(CustomerRow row) {
        if (row.consentAt() != null) {
            return "agrees";
        }
        return row.optsOut() ? "opts out" : row.saysNo() ? "says no" : "neither";
    }

    private List<Remark> remarks() {
        return report.summary().remarks().stream().map(CustomerRemark::remark).toList();
    }
}
