package com.winemall.simulators.payments;

import com.winemall.simulators.payments.CheckoutSession.State;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.HexFormat;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

@Component
class CheckoutSessionRepository {

    private static final int KEY_BYTES = 16;

    private final JdbcClient database;
    private final JsonMapper json;
    private final Clock clock;
    private final SecureRandom random = new SecureRandom();

    CheckoutSessionRepository(JdbcClient database, JsonMapper json, Clock clock) {
        this.database = database;
        this.json = json;
        this.clock = clock;
    }

    CheckoutSession open(CheckoutSession.Request requested) {
        var session =
                new CheckoutSession(
                        key(),
                        requested.orderId(),
                        requested.amount(),
                        requested.currency(),
                        requested.test(),
                        requested.returnTo(),
                        State.OPEN,
                        clock.instant());
        save(session);
        return session;
    }

    private String key() {
        var bytes = new byte[KEY_BYTES];
        random.nextBytes(bytes);
        return CheckoutSession.KEY_PREFIX + HexFormat.of().formatHex(bytes);
    }

    /// A decision is final.
    @Transactional
    Optional<CheckoutSession> decide(String key, State decision) {
        return find(key)
                .map(session -> {
                    if (session.state() != State.OPEN) {
                        return session;
                    }
                    var decided = session.decided(decision, clock.instant());
                    save(decided);
                    return decided;
                });
    }

    Optional<CheckoutSession> find(String key) {
        return database.sql("select document from checkout_session where key = ?")
                .param(key)
                .query((row, _) -> json.readValue(row.getString(1), CheckoutSession.class))
                .optional();
    }

    private void save(CheckoutSession session) {
        database.sql("insert or replace into checkout_session values (?, ?)")
                .params(session.key(), json.writeValueAsString(session))
                .update();
    }
}
