package com.winemall.orchestrator.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.audit.AuditApi;
import com.winemall.audit.AuditRule;
import com.winemall.audit.Check;
import com.winemall.audit.IdList;
import com.winemall.audit.repair.RepairApi;
import com.winemall.contracts.CustomerId;
import com.winemall.orchestrator.OrchestratorServiceTest;
import com.winemall.orchestrator.audit.rules.FactFilter;
import com.winemall.starter.clients.Instances;
import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.ShopService;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.RestClient;

/// The clients of the audit against the real controllers, which this service has like any other.
@OrchestratorServiceTest
class AuditApiIT {

    private final TestClock clock;
    private final ServiceClientFactory clients;

    AuditApiIT(TestClock clock, RestClient.Builder http, @LocalServerPort int port) {
        this.clock = clock;
        this.clients =
                new ServiceClientFactory(
                        _ -> Instances.valueOf("http://127.0.0.1:" + port), "key", http);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, FactFilter.IDS_MAX})
    void a_service_is_checked_with_as_many_suspects_as_a_run_may_have(int count) {
        var suspects = new IdList(Stream.generate(UUID::randomUUID).limit(count).toList());

        var checks = client(AuditApi.class).checks(clock.instant(), suspects);

        assertThat(checks).containsExactly(Check.of(AuditRule.PLACED_ORDER_HAS_SAGA, List.of()));
    }

    @Test
    void a_repair_without_a_plan_has_no_preview_and_is_not_run() {
        var repairs = client(RepairApi.class);
        var finding = new RepairApi.NamedFinding(AuditRule.EMAIL_IS_SENT_ONCE, UUID.randomUUID());

        assertThat(repairs.preview(finding)).isEmpty();
        assertThatThrownBy(() -> repairs.run("END_ORDER", "0".repeat(16), finding))
                .isInstanceOf(HttpClientErrorException.Conflict.class);
    }

    private <T> T client(Class<T> api) {
        var token = TestTokens.admin(new CustomerId(UUID.randomUUID()), clock.instant());
        return clients.withToken(api, ShopService.ORCHESTRATOR, "Bearer " + token);
    }
}
