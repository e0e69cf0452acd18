package com.winemall.user.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class EmailAddressTest {

    @Test
    void an_international_domain_is_stored_as_punycode() {
        assertThat(new EmailAddress("Anna@château.example").value())
                .isEqualTo("Anna@xn--chteau-xta.example");
    }

    @Test
    void other_text_is_not_an_address() {
        assertThatThrownBy(() -> new EmailAddress("안나@example.com"))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void case_does_not_count_in_any_language() {
        assertThat(new EmailAddress("ISTANBUL@Example.com").key())
                .isEqualTo("istanbul@example.com");
    }
}
