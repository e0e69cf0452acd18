package com.winemall.allinone;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.starter.involvement.StaffInvolvement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.util.AntPathMatcher;
import org.yaml.snakeyaml.Yaml;

/// A staff write marks a ballot's outcome by default if its route names an order or a customer (ADR
/// 92). Every other one has to be listed here.
class StaffOperationsTest {

    /// These find their subjects in a body, a file or a row, and pass them to [StaffInvolvement].
    private static final String REPORTED =
            """
            bank-statements bank-transfers/{confirmations|dismissals} bank-transfers/*/{assignment|dismissal}
            payments/refunds/*/{retry|settlement} withdrawals/*/{receipt|rejection} shipments/imports
            withdrawal-statements/*/acceptance returns/*/{receipt|rejection}
            users/imports customer-groups/* customer-groups/*/{members|claim-links}
            staff staff/* staff/*/two-factor notifications/*/resend notifications/suppressions/*/lift
            audit/findings/*/{acknowledgement|repairs} dead-letters/*/{discard|redrive}
            """;

    /// What these do to a ballot is in its list, its terms or a line of its own.
    private static final String PUBLISHED =
            """
            sales sales/* sales/*/{cancellation|close|open|pause|resume|write-offs}
            products/stock-updates products/stock-updates/files products/*/{corrections|receipts}
            """;

    /// These only read, or single out no entrant.
    private static final String UNRELATED =
            """
            **/{columns|preview|previews} bank-statements/questions users/lookups users/directory/entries
            products products/* products/imports/** products/terms/** products/*/photo/** products/*/photos
            mixed-cases/** price-changes/** coupon-campaigns/** discount-codes/** discount-rules/**
            allocations/*/leftover sales/*/allocations/** sales/*/allocation-requests/*/grant sales/*/story
            announcements/** settings/** holiday opening/email keys/** webhooks/** customer-groups
            withdrawal-statements/*/closure orders/packing-list
            notifications/new-order-recipients audit/runs databases/*/data-losses/*/resolution
            """;

    @Test
    void each_staff_write_is_reported_or_has_a_reason_not_to_be() throws IOException {
        Map<String, Map<String, Map<String, Map<String, Object>>>> document =
                new Yaml().load(Files.readString(Path.of("../../docs/reference/openapi.yaml")));
        var routes =
                document.get("paths").entrySet().stream()
                        .filter(it ->
                                it.getValue().entrySet().stream()
                                        .anyMatch(StaffOperationsTest::isStaffWrite))
                        .map(Map.Entry::getKey)
                        .filter(it -> StaffInvolvement.subjectVariablesOf(it).isEmpty())
                        .toList();
        var patterns =
                Stream.of(REPORTED, PUBLISHED, UNRELATED)
                        .flatMap(it -> Stream.of(it.strip().split("\\s+")))
                        .map(it -> "/api/" + it.replace("{", "{name:"))
                        .toList();
        var matcher = new AntPathMatcher();

        assertThat(
                        routes.stream()
                                .filter(route ->
                                        patterns.stream()
                                                .noneMatch(it -> matcher.match(it, route))))
                .as("staff writes that are not classified")
                .isEmpty();
        assertThat(
                        patterns.stream()
                                .filter(it ->
                                        routes.stream()
                                                .noneMatch(route -> matcher.match(it, route))))
                .as("patterns without an operation")
                .isEmpty();
    }

    @Test
    void a_route_names_its_subjects() {
        assertThat(StaffInvolvement.subjectVariablesOf("/api/orders/{id}/money-entries/{entryId}"))
                .containsExactly("id");
        assertThat(StaffInvolvement.subjectVariablesOf("/api/users/{id}/guest-email"))
                .containsExactly("id");
        assertThat(StaffInvolvement.subjectVariablesOf("/api/sagas/{orderId}/pause"))
                .containsExactly("orderId");
        assertThat(StaffInvolvement.subjectVariablesOf("/api/products/{id}")).isEmpty();
    }

    private static boolean isStaffWrite(Map.Entry<String, Map<String, Object>> operation) {
        return !operation.getKey().equals("get")
                && operation.getValue().get("x-roles") instanceof List<?> roles
                && !roles.equals(List.of("CUSTOMER"));
    }
}
