package com.winemall.contracts.user;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EmailSyntaxTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a@b.kr",
                "anna@example.com",
                "Anna.Lee+wine@mail.Example.co.kr",
                "o'hara_{x}~!#$%&*/=?^`|-@example.test",
                "admin@winemall.local",
                "x@xn--9t4b11yi5a.xn--3e0b707e",
                "123@1-2.com"
            })
    void addresses_are_taken_as_they_are_written(String text) {
        assertThat(EmailSyntax.normalize(text)).contains(text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "@",
                "anna",
                "anna@",
                "@example.com",
                "anna@example",
                "anna@@example.com",
                "anna@ex@ample.com",
                ".anna@example.com",
                "anna.@example.com",
                "an..na@example.com",
                "anna@.example.com",
                "anna@example..com",
                "anna@-example.com",
                "anna@example-.com",
                "anna@example.c",
                "anna@127.0.0.1",
                "an na@example.com",
                " anna@example.com",
                "anna@example.com\n",
                "anna@example.com\r\nBcc: all@example.com",
                "Anna <anna@example.com>",
                "anna@example.com,bob@example.com",
                "안나@example.com",
                "anna@straße.de",
                "anna@château..example",
                "anna@chât eau.example",
                "anna@château.example＠example.com",
                "anna@example.com\u0000"
            })
    void other_text_is_not_an_address(String text) {
        assertThat(EmailSyntax.isValid(text)).isFalse();
    }

    @Test
    void an_address_has_254_characters_at_most_and_64_before_the_at() {
        var host = "@" + "a".repeat(60) + "." + "b".repeat(60) + "." + "c".repeat(60) + ".test";

        assertThat(EmailSyntax.isValid("x".repeat(64) + host)).isTrue();
        assertThat(EmailSyntax.isValid("x".repeat(65) + host)).isFalse();
        assertThat(EmailSyntax.isValid("x".repeat(64) + "@" + "a.".repeat(94) + "kr")).isFalse();
        assertThat(EmailSyntax.isValid("a.".repeat(200_000) + "@example.com")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "Contact@château.example, Contact@xn--chteau-xta.example",
        "contact@CHÂTEAU.example, contact@xn--chteau-xta.example",
        "x@테스트.한국, x@xn--9t4b11yi5a.xn--3e0b707e"
    })
    void an_international_domain_becomes_punycode(String typed, String expected) {
        assertThat(EmailSyntax.normalize(typed)).contains(expected);
    }
}
