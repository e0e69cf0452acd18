package com.winemall.user.domain;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.Language;
import com.winemall.tokens.Role;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class UserTest {

    private static final Instant CREATED = Instant.parse("2026-03-01T12:00:00Z");
    private static final Instant CONFIRMED = Instant.parse("2026-09-01T12:00:00Z");
    private static final EmailAddress EMAIL = new EmailAddress("jane@example.com");

    private final User user =
            new User(
                    new UUID(1, 1),
                    new NewUser(EMAIL, "Jane", "hash", Language.ENGLISH, Role.CUSTOMER, false),
                    CREATED);

    @Test
    void an_account_counts_from_the_confirmation_of_its_address() {
        user.confirmEmail(EMAIL, CONFIRMED);

        assertThat(user.confirmedAt()).isEqualTo(CONFIRMED);
    }

    @Test
    void an_imported_account_counts_from_its_import_once_it_is_claimed() {
        user.markImported();
        assertThat(user.confirmedAt()).isNull();

        user.claim();
        user.confirmEmail(EMAIL, CONFIRMED);

        assertThat(user.confirmedAt()).isEqualTo(CREATED);
    }

    @Test
    void a_first_identification_keeps_the_limit_of_a_mailbox_that_had_an_account() {
        user.countFrom(CONFIRMED);

        user.identifyAsAdult(new byte[] {1}, null, false);

        assertThat(user.period().from()).isEqualTo(CONFIRMED);
    }

    @Test
    void confirming_a_former_mailbox_does_not_shorten_the_wait_of_a_known_person() {
        var afterTokensOfEarlierAccount = CONFIRMED.plusSeconds(900);
        user.identifyAsAdult(new byte[] {1}, afterTokensOfEarlierAccount, false);

        user.countFrom(CONFIRMED);

        assertThat(user.period().from()).isEqualTo(afterTokensOfEarlierAccount);
    }
}
