package com.winemall.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
}
