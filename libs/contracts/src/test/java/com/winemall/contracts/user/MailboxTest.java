package com.winemall.contracts.user;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MailboxTest {

    @ParameterizedTest
    @CsvSource({
        "Kim+wine@Example.com, kim@example.com",
        "k.i.m+a+b@gmail.com, kim@gmail.com",
        "K.im@GoogleMail.com, kim@gmail.com",
        "k.im@example.com, k.im@example.com",
        "k.im@mail.gmail.com, k.im@mail.gmail.com"
    })
    void tags_never_count_and_dots_count_everywhere_but_at_gmail(String address, String mailbox) {
        assertThat(Mailbox.of(address)).isEqualTo(mailbox);
    }
}
