package com.winemall.gateway.overload;

import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.gateway.client.Client;
import com.winemall.gateway.overload.TicketSigner.Claims;
import java.net.InetAddress;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class TicketSignerTest {

    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
    private static final Claims CLAIMS =
            new Claims(new Ticket(1, -2, 3), false, NOW.plusSeconds(60));
    private static final Client OWNER = at("2001:db8::1");

    private final TicketSigner signer = new TicketSigner(List.of("old"));
    private final String cookie = signer.sign(CLAIMS, OWNER);

    @Test
    void another_gateway_accepts_the_cookie_while_it_has_the_key() {
        assertThat(new TicketSigner(List.of("new", "old")).verify(cookie, OWNER, NOW))
                .isEqualTo(CLAIMS);
        assertThat(new TicketSigner(List.of("new")).verify(cookie, OWNER, NOW)).isNull();
    }

    @Test
    void the_cookie_is_valid_only_in_its_network_and_until_it_expires() {
        assertThat(signer.verify(cookie, at("2001:db8::2"), NOW)).isEqualTo(CLAIMS);
        assertThat(signer.verify(cookie, at("2001:db8:1::1"), NOW)).isNull();
        assertThat(signer.verify(cookie, OWNER, CLAIMS.expiresAt())).isNull();
    }

    @Test
    void a_changed_or_truncated_cookie_is_rejected() {
        for (int i = 0; i < cookie.length(); i++) {
            var forged = new StringBuilder(cookie);
            forged.setCharAt(i, cookie.charAt(i) == 'A' ? 'B' : 'A');

            assertThat(signer.verify(forged.toString(), OWNER, NOW)).isNull();
            assertThat(signer.verify(cookie.substring(0, i), OWNER, NOW)).isNull();
        }
    }

    private static Client at(String address) {
        return new Client(null, InetAddress.ofLiteral(address));
    }
}
