package com.winemall.notification.content;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PersonalFieldTest {

    @Test
    void every_staff_message_about_an_order_is_erased_with_the_account() {
        var kinds =
                Stream.of(EmailKind.values())
                        .filter(EmailKind::isAboutOrder)
                        .filter(PersonalFieldTest::hasMessage)
                        .toList();

        assertThat(kinds)
                .contains(EmailKind.ORDER_CANCELED, EmailKind.ORDER_REFUNDED)
                .allSatisfy(kind ->
                        assertThat(PersonalField.of(kind))
                                .contains(new PersonalField(List.of("message"), null)));
    }

    private static boolean hasMessage(EmailKind kind) {
        return Stream.of(kind.contentType().getRecordComponents())
                .anyMatch(it -> it.getName().equals("message"));
    }
}
