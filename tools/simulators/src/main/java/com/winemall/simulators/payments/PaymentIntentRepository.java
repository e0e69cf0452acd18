package com.winemall.simulators.payments;

import com.winemall.simulators.web.FaultInjector;
import com.winemall.simulators.web.IdempotencyKeys;
import com.winemall.simulators.web.Problems;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

/// Payment intents, and the response to each request. Nothing is ever deleted.
@Component
class PaymentIntentRepository {

    private static final int CHANGES_MAX = 1000;

    private final JdbcClient database;
    private final JsonMapper json;
    private final Clock clock;
    private final CheckoutSessionRepository sessions;
    private final FaultInjector faultInjector;

    PaymentIntentRepository(
            JdbcClient database,
            JsonMapper json,
            Clock clock,
            CheckoutSessionRepository sessions,
            FaultInjector faultInjector) {
        this.database = database;
        this.json = json;
        this.clock = clock;
        this.sessions = sessions;
        this.faultInjector = faultInjector;
    }

    /// One request and its response.
    ///
    /// @param intent the resulting intent; null if the request was rejected and changed nothing
    /// @param rejection the rejection reason; null if the money has moved
    record StoredCall(
            String key,
            String request,
            @Nullable PaymentIntent intent,
            @Nullable Rejection rejection) {}

    /// @param replayed whether this replays a stored response, with no new effect
    record Result(StoredCall call, boolean replayed) {}

    /// @param next the cursor of the next page; null on the last one
    record Changes(List<PaymentIntent> content, @Nullable String next) {}

    /// Minor units of all intents together.
    record Totals(long authorized, long captured, long voided, long refunded, long intents) {}

    /// Moves money if the status of the intent allows it. A retry gets the stored response.
    @Transactional
    Result move(String key, String intentId, MoneyMovement movement) {
        var request = intentId + ": " + movement.signature();
        var earlier = find(key);
        if (earlier.isPresent()) {
            if (!earlier.get().request().equals(request)) {
                throw IdempotencyKeys.keyReused();
            }
            return new Result(earlier.get(), true);
        }
        var decision = decide(intentId, movement);
        var call = new StoredCall(key, request, decision.intent(), decision.rejection());
        save(call);
        return new Result(call, false);
    }

    /// Takes the money without a request from the shop, as iDEAL does. The session is declined if
    /// the order's intent has money already, or is closed.
    @Transactional
    Optional<CheckoutSession> chargeImmediately(String sessionKey) {
        var session = sessions.find(sessionKey).orElse(null);
        if (session == null || session.state() != CheckoutSession.State.OPEN) {
            return Optional.ofNullable(session);
        }
        var id = session.orderId();
        var before = intent(id).orElse(null);
        if (before != null && before.status() != PaymentIntent.Status.REQUIRES_PAYMENT) {
            return sessions.decide(sessionKey, CheckoutSession.State.DECLINED);
        }
        var now = clock.instant();
        var currency = session.currency() == null ? null : session.currency().getCurrencyCode();
        var authorize =
                new MoneyMovement.Authorize(
                        session.amount(), 1, sessionKey, currency, session.test());
        var authorized = PaymentIntent.decide(id, before, authorize, null, now).intent();
        var captured =
                PaymentIntent.decide(
                        id, authorized, new MoneyMovement.Capture(session.amount()), null, now);
        put("payment_intent", id, Objects.requireNonNull(captured.intent()));
        return sessions.decide(sessionKey, CheckoutSession.State.CHARGED);
    }

    /// What the customer's bank does by itself.
    @Transactional
    PaymentIntent change(
            String id, BiFunction<PaymentIntent, Instant, PaymentIntent.Decision> change) {
        var before =
                intent(id).orElseThrow(() -> Problems.notFound("There is no such payment intent"));
        var decision = change.apply(before, clock.instant());
        if (decision.rejection() != null) {
            throw decision.rejection().problem();
        }
        var after = Objects.requireNonNull(decision.intent());
        put("payment_intent", id, after);
        return after;
    }

    private PaymentIntent.Decision decide(String id, MoneyMovement movement) {
        var now = clock.instant();
        var before = intent(id).orElse(null);
        if (!(movement instanceof MoneyMovement.Authorize authorize)) {
            return PaymentIntent.decide(id, before, movement, null, now);
        }
        if (before != null
                && before.status() == PaymentIntent.Status.CAPTURED
                && isChargedSession(id, authorize.token())) {
            // The confirmation of an immediate payment only reports it.
            return new PaymentIntent.Decision(before, null);
        }
        var authorized =
                PaymentIntent.decide(id, before, movement, cardRejection(id, authorize), now);
        return authorized.rejection() == null && faultInjector.chargesAtOnce()
                ? PaymentIntent.decide(
                        id,
                        authorized.intent(),
                        new MoneyMovement.Capture(authorize.amount()),
                        null,
                        now)
                : authorized;
    }

    private boolean isChargedSession(String id, String token) {
        return sessions.find(token)
                .filter(it ->
                        it.orderId().equals(id) && it.state() == CheckoutSession.State.CHARGED)
                .isPresent();
    }

    private @Nullable Rejection cardRejection(String id, MoneyMovement.Authorize authorize) {
        var token = authorize.token();
        if (!token.startsWith(CheckoutSession.KEY_PREFIX)) {
            return Card.of(token).rejection(authorize.expectsTest());
        }
        var session = sessions.find(token).orElse(null);
        return session == null
                ? Rejection.TOKEN_UNKNOWN
                : session.rejection(id, authorize.amount(), clock.instant());
    }

    boolean hasResult(String key) {
        return find(key).isPresent();
    }

    Optional<PaymentIntent> intent(String id) {
        return database.sql("select document from payment_intent where id = ?")
                .param(id)
                .query((row, _) -> intentOf(row.getString(1)))
                .optional();
    }

    /// Ordered by id.
    ///
    /// @param after the id before the first one; empty for the start
    List<PaymentIntent> intents(String after, int limit) {
        return database.sql("select document from payment_intent where id > ? order by id limit ?")
                .params(after, limit)
                .query((row, _) -> intentOf(row.getString(1)))
                .list();
    }

    /// Returns the intents that changed in this period, oldest first.
    ///
    /// @param cursor the previous page's cursor; empty for the first page
    Changes changes(Instant from, Instant until, String cursor) {
        int at = cursor.indexOf(' ');
        var time = at < 0 ? from.toString() : cursor.substring(0, at);
        var id = cursor.substring(at + 1);
        var page =
                database.sql(
                                """
                                select document from payment_intent
                                where document ->> 'updatedAt' >= :time
                                  and document ->> 'updatedAt' < :until
                                  and (document ->> 'updatedAt' > :time or id > :id)
                                order by document ->> 'updatedAt', id
                                limit :limit
                                """)
                        .param("time", time)
                        .param("until", until.toString())
                        .param("id", id)
                        .param("limit", CHANGES_MAX)
                        .query((row, _) -> intentOf(row.getString(1)))
                        .list();
        var last = page.size() < CHANGES_MAX ? null : page.getLast();
        return new Changes(page, last == null ? null : last.updatedAt() + " " + last.id());
    }

    Totals totals() {
        return database.sql(
                        """
                        select coalesce(sum(document ->> 'authorized'), 0) as authorized,
                               coalesce(sum(document ->> 'captured'), 0) as captured,
                               coalesce(sum(document ->> 'voided'), 0) as voided,
                               coalesce(sum(document ->> 'refunded'), 0) as refunded,
                               count(*) as intents
                        from payment_intent
                        """)
                .query(Totals.class)
                .single();
    }

    private Optional<StoredCall> find(String key) {
        return database.sql("select document from payment_call where key = ?")
                .param(key)
                .query((row, _) -> json.readValue(row.getString(1), StoredCall.class))
                .optional();
    }

    private void save(StoredCall call) {
        put("payment_call", call.key(), call);
        if (call.intent() != null) {
            put("payment_intent", call.intent().id(), call.intent());
        }
    }

    private void put(String table, String key, Object document) {
        database.sql("insert or replace into " + table + " values (?, ?)")
                .params(key, json.writeValueAsString(document))
                .update();
    }

    private PaymentIntent intentOf(String document) {
        return json.readValue(document, PaymentIntent.class);
    }
}
