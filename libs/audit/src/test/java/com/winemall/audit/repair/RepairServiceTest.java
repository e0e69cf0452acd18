package com.winemall.audit.repair;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.audit.AuditRule;
import com.winemall.audit.RepairKind;
import com.winemall.contracts.LocalizedText;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.StaticListableBeanFactory;

class RepairServiceTest {

    @Test
    void a_finding_is_offered_only_the_repairs_that_its_rule_names() {
        var beans = new StaticListableBeanFactory();
        Stream.of(RepairKind.values())
                .forEach(it -> beans.addBean(it.name(), new AlwaysPossible(it)));
        var repairs = new RepairService(beans.getBeanProvider(Repair.class));

        var offered =
                repairs.preview(
                        new Repair.Request(
                                AuditRule.OUTCOME_HAS_EMAIL,
                                UUID.randomUUID(),
                                "Kim",
                                "Bearer token"));

        assertThat(offered)
                .extracting(RepairService.Preview::name)
                .containsExactlyInAnyOrder("PUBLISH_OUTCOME", "RESYNC");
    }

    private record AlwaysPossible(RepairKind kind) implements Repair {
        @Override
        public List<Plan> plans(Request request) {
            return List.of(new Plan(kind.name(), LocalizedText.of("Repair"), List.of(), () -> {}));
        }
    }
}
