package com.winemall.order;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Each table belongs to one module, and the SQL of other modules must not name it (ADR 13).
class TableOwnersTest {

    private static final Path SOURCES = Path.of("src/main/java/com/winemall/order");
    private static final Path MIGRATIONS = Path.of("src/main/resources/db/migration");

    /// The views `sale_order`, `granted_order` and `won_order` are what orders offer to sales, and
    /// `order_owner` what they offer to invoices. The tables of `libs/first-come` belong to sales.
    private static final Map<String, List<String>> TABLES =
            Map.of(
                    "orders",
                    List.of(
                            "customer_order",
                            "payment",
                            "money_entry",
                            "order_adjustment",
                            "refund",
                            "dispute",
                            "returned_money",
                            "withdrawn_payment",
                            "destination_change",
                            "hidden_address",
                            "duplicate_payment",
                            "withdrawal",
                            "withdrawal_statement",
                            "withdrawal_statement_quota",
                            "staff_action",
                            "order_note",
                            "staff_involvement",
                            "former_customer",
                            "account_block",
                            "order_network",
                            "declined_guest_order",
                            "unpaid_limit",
                            "shortage",
                            "projection_cursor",
                            "ordered_title",
                            "order_recipient",
                            "customer_spending",
                            "pack_size"),
                    "sales",
                    List.of(
                            "sale",
                            "sale_order",
                            "allocation_request",
                            "allocation_share",
                            "allocation_log",
                            "ballot",
                            "ballot_entry",
                            "ballot_lot",
                            "ballot_file",
                            "granted_order",
                            "won_order",
                            "won_order_change",
                            "sale_entry",
                            "staff_decision",
                            "sale_story",
                            "order_review",
                            "pool",
                            "pool_item",
                            "pool_second",
                            "pool_total",
                            "admission",
                            "lot",
                            "lottery"),
                    "providers",
                    List.of(
                            "payment_difference",
                            "payment_reconciliation",
                            "payment_webhook_receipt",
                            "lost_period"),
                    "invoices",
                    List.of(
                            "invoice",
                            "invoice_series",
                            "invoice_cursor",
                            "invoice_task",
                            "billing_address",
                            "order_owner"),
                    "backoffice",
                    List.of(
                            "booking_cursor",
                            "booking_figures",
                            "booking_line_figures",
                            "offline_email_start",
                            "shipped_bottles"),
                    "banktransfers",
                    List.of("bank_transfer", "bank_statement_answer"),
                    "settings",
                    List.of("settings_change", "shop_picture"),
                    "shop",
                    List.of(
                            "holiday_plan",
                            "past_holiday",
                            "shop_uptime",
                            "past_stop",
                            "audited_data_loss"));

    private static final Pattern STRING =
            Pattern.compile("(?s)\"\"\".*?\"\"\"|\"(?:[^\"\\\\\\n]|\\\\.)*+\"");
    private static final Pattern CREATED =
            Pattern.compile("create (?:table|view) (?:if not exists )?(\\w+)");
    private static final Pattern DROPPED = Pattern.compile("drop table (\\w+)");
    private static final Pattern READ = Pattern.compile("\\b(?:from|join)\\s+(\\w+)");
    private static final Pattern WRITTEN =
            Pattern.compile("\\b(?:insert into|update|delete from)\\s+(\\w+)");
    private static final Pattern MAPPED =
            Pattern.compile("(?:SqlTable(?:<\\w*>|\\.of)\\(\\s*|@Table\\(name = )\"(\\w+)\"");

    @Test
    void no_module_names_a_table_of_another_one() throws IOException {
        List<String> violations = new ArrayList<>();
        try (var files = Files.walk(SOURCES)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                violations.addAll(violations(SOURCES.relativize(file), Files.readString(file)));
            }
        }

        assertThat(violations).isEmpty();
    }

    @Test
    void planted_faults_are_found() {
        assertThat(
                        violations(
                                Path.of("sales/A.java"),
                                "sql(\"select 1 from sale join customer_order using (id)\")"))
                .containsExactly("A.java of sales reads customer_order");
        assertThat(violations(Path.of("providers/B.java"), "SqlTable.of(\n\"refund\", \"id\""))
                .containsExactly("B.java of providers writes refund");
        assertThat(
                        violations(
                                Path.of("backoffice/C.java"),
                                "\"\"\"\nupdate allocation_request set granted = 1 from sale\"\"\""))
                .containsExactly("C.java of backoffice writes allocation_request");
        assertThat(
                        violations(
                                Path.of("orders/D.java"),
                                "\"update customer_order set payment_hold = null\""))
                .containsExactly("D.java of orders writes customer_order");
    }

    @Test
    void every_table_has_an_owner() throws IOException {
        List<String> tables = new ArrayList<>();
        List<String> dropped = new ArrayList<>();
        try (var files = Files.walk(MIGRATIONS)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                var sql = Files.readString(file);
                tables.addAll(tables(CREATED, sql).toList());
                dropped.addAll(tables(DROPPED, sql).toList());
            }
        }
        tables.removeAll(dropped);

        assertThat(tables).contains("sale").allMatch(table -> ownerOf(table).isPresent());
    }

    /// backoffice may read all tables. Orders are written only through their `SqlTable`s.
    private static List<String> violations(Path file, String source) {
        var module = file.getName(0).toString();
        var name = file.getFileName() + " of " + module;
        var sql =
                STRING.matcher(source)
                        .results()
                        .map(MatchResult::group)
                        .collect(Collectors.joining(" "));
        Predicate<String> isForeign =
                table -> ownerOf(table).filter(owner -> !owner.equals(module)).isPresent();
        return Stream.of(
                        tables(READ, sql)
                                .filter(isForeign)
                                .filter(_ -> !module.equals("backoffice"))
                                .map(it -> name + " reads " + it),
                        tables(WRITTEN, sql)
                                .filter(isForeign.or("customer_order"::equals))
                                .map(it -> name + " writes " + it),
                        tables(MAPPED, source).filter(isForeign).map(it -> name + " writes " + it))
                .flatMap(Function.identity())
                .toList();
    }

    private static Stream<String> tables(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(it -> it.group(1)).distinct();
    }

    private static Optional<String> ownerOf(String table) {
        return TABLES.entrySet().stream()
                .filter(it -> it.getValue().contains(table))
                .map(Map.Entry::getKey)
                .findAny();
    }
}
