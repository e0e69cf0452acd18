package com.winemall.audit;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.LocalizedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.StaticListableBeanFactory;

class AuditRuleTest {

    @ParameterizedTest
    @ValueSource(strings = {"audit-rules", "audit-rules_ko"})
    void every_rule_has_a_sentence_and_every_sentence_a_rule(String file) throws IOException {
        assertThat(sentences(file).stringPropertyNames())
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(AuditRule.values()).map(AuditRule::name).toList());
    }

    @Test
    void only_rules_about_orders_hold_or_settle_an_order() {
        assertThat(AuditRule.values())
                .filteredOn(it -> it.holdsOrder() || it.repairs().contains(RepairKind.SETTLE_ORDER))
                .extracting(AuditRule::subjectKind)
                .containsOnly(SubjectKind.ORDER);
    }

    @Test
    void a_title_has_the_sentence_and_the_grace_period() throws IOException {
        var rule = AuditRule.ANNOUNCEMENT_BEGINS;

        assertThat(rule.title().ko())
                .contains(sentences("audit-rules_ko").getProperty(rule.name()), "300");
    }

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

    private static Properties sentences(String file) throws IOException {
        var texts = new Properties();
        try (var reader =
                Files.newBufferedReader(
                        Path.of("src/main/resources/messages", file + ".properties"))) {
            texts.load(reader);
        }
        texts.remove("withGrace");
        return texts;
    }

    private record AlwaysPossible(RepairKind kind) implements Repair {
        @Override
        public List<Plan> plans(Request request) {
            return List.of(new Plan(kind.name(), LocalizedText.of("Repair"), List.of(), () -> {}));
        }
    }
}
