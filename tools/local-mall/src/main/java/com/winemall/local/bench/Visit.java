package com.winemall.local.bench;

import static com.winemall.local.bench.Tab.between;
import static com.winemall.local.bench.Tab.now;

import com.winemall.local.client.CustomerFactory.Login;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/// What one customer's browser sends to the shop, from opening the page of a sale to paying.
/// `RealPageIT` records Chromium, and fails if this class sends anything else.
final class Visit {

    private static final int ATTEMPTS = 4;
    private static final int REFRESH_ATTEMPTS = 40;
    private static final int REFRESH_BACKOFF_SECONDS_MAX = 5;
    private static final int CHECKOUT_ATTEMPTS = 6;
    private static final int PAYMENT_ATTEMPTS = 10;
    private static final long LOGIN_TIMEOUT = 120_000;
    private static final int LOGIN_PAUSE_SECONDS_MAX = 5;
    private static final long RESPONSE_TIMEOUT = 40_000;
    private static final long OPENS_WITHIN = 10_000;
    private static final long ORDER_POLL_INTERVAL = 10_000;
    private static final long POSITION_POLL_INTERVAL = 20_000;
    private static final int POSITIONS_PUSHED = 200;
    private static final Pattern POSITION = Pattern.compile("\"position\":(\\d+)");
    private static final long ORDER_TIMEOUT = 100_000;
    private static final String STORES = "/api/stores";

    /// How a customer comes to be logged in.
    enum Arrival {
        WITH_TOKEN,
        /// The access token has expired since the last visit.
        REFRESHING,
        WITH_PASSWORD
    }

    private final Sale sale;
    private final String choice;
    private final Tab tab;
    private final Results results;
    private final HttpClient provider;

    /// The first store, if the document has named one.
    private @Nullable String store;

    /// The order may be pushed before the response that names it.
    private boolean isPayable;

    private boolean hasCheckout;

    private boolean pollsPosition;

    /// @param provider the HTTP client for the payment provider's page
    Visit(Choice choice, Tab tab, Results results, HttpClient provider) {
        this.sale = choice.sale();
        this.choice = choice.fields();
        this.tab = tab;
        this.results = results;
        this.provider = provider;
    }

    /// Loads the page with an empty cache, and connects it.
    ///
    /// @return false if the customer has joined the waitlist on the waiting room's small page
    ///   instead
    boolean open(Login login, Arrival arrival, List<String> assets) {
        switch (arrival) {
            case WITH_TOKEN -> tab.setCookie("access", login.accessToken());
            case REFRESHING -> {
                tab.setCookie("refresh", Objects.requireNonNull(login.refreshToken()));
                tab.setCookie("session", "1");
            }
            case WITH_PASSWORD -> {
                long arrivedAt = now();
                logIn(login, assets);
                results.logins.addSince(arrivedAt);
            }
        }
        long startedAt = now();
        var document = tab.get(sale.page()).text();
        if (document.contains("<fieldset data-release=")) {
            joinOnWaitlistPage(document, arrival, startedAt);
            return false;
        }
        if (arrival != Arrival.WITH_PASSWORD) {
            assets.forEach(tab::get);
        }
        var refreshKey = UUID.randomUUID().toString();
        long refreshAgainAt = arrival == Arrival.REFRESHING ? refresh(refreshKey, 1) : 0;
        sale.resources().stream()
                .filter(path -> !document.contains('"' + path + '"'))
                .forEach(tab::get);
        int stores = document.indexOf('"' + STORES + '"');
        store = stores < 0 ? null : field(document.substring(stores), "id");
        results.loads.addSince(startedAt);
        tab.connect(List.of(sale.state(), "/api/holiday"));
        retryRefresh(refreshKey, refreshAgainAt);
        return true;
    }

    /// @param firstRetryAt 0 if the refresh has succeeded
    private void retryRefresh(String key, long firstRetryAt) {
        long retryAt = firstRetryAt;
        for (int attempt = 1; retryAt != 0; attempt++) {
            if (attempt == REFRESH_ATTEMPTS) {
                throw new IllegalStateException("token refresh failed");
            }
            tab.idleUntil(retryAt);
            retryAt = refresh(key, attempt + 1);
        }
    }

    /// Sends what `waitlist/index.ts` does.
    private void joinOnWaitlistPage(String document, Arrival arrival, long startedAt) {
        Assets.inDocument(document).forEach(tab::get);
        results.loads.addSince(startedAt);
        long clickAt = now() + between(SaleBench.REACTION_MIN, SaleBench.REACTION_MAX);
        var refreshKey = UUID.randomUUID().toString();
        retryRefresh(refreshKey, arrival == Arrival.REFRESHING ? refresh(refreshKey, 1) : 0);
        tab.idleUntil(clickAt);
        var key = Map.of("Idempotency-Key", UUID.randomUUID().toString());
        var entry = tab.call("POST", sale.entries(), "{" + choice + "}", key, 1).text();
        if (!entry.contains("WAITLISTED")) {
            throw new IllegalStateException(
                    "an entry on the waitlist page is " + field(entry, "outcome"));
        }
    }

    /// Refreshes the login as `session.ts` does: after a failure, the page goes on without a token.
    ///
    /// @return when to retry the request; 0 if it has succeeded
    private long refresh(String key, int attempt) {
        var response = tab.send("POST", "/api/session/refresh", "", Map.of("Idempotency-Key", key));
        if (response.status() / 100 == 2) {
            return 0;
        }
        var failure = "POST /api/session/refresh returned " + response.status();
        if (!response.isTemporary()) {
            throw new IllegalStateException(failure);
        }
        results.recordRetry(failure);
        int backoff = Math.min(attempt, REFRESH_BACKOFF_SECONDS_MAX);
        return now() + 1000L * Math.max(backoff, response.retryAfter()) + between(0, 1000);
    }

    private void logIn(Login login, List<String> assets) {
        var document = tab.get("/login").text();
        assets.forEach(tab::get);
        Stream.of("/api/holiday", "/api/login-providers")
                .filter(path -> !document.contains('"' + path + '"'))
                .forEach(tab::get);
        var credentials = Map.of("email", login.email(), "password", login.password());
        sendWithRetry("POST", "/api/session", JsonMapper.shared().writeValueAsString(credentials));
        sendWithRetry("GET", "/api/users/me", null);
    }

    /// Retries a request as `useAuthRetry.tsx` does.
    private void sendWithRetry(String method, String path, @Nullable String body) {
        long deadline = now() + LOGIN_TIMEOUT;
        for (int attempt = 1; ; attempt++) {
            var response = tab.send(method, path, body, Map.of());
            if (response.status() / 100 == 2) {
                return;
            }
            var failure = method + " " + path + " returned " + response.status();
            if (!response.isTemporary()
                    || response.text().contains("LOGIN_LOCKED")
                    || now() >= deadline) {
                throw new IllegalStateException(failure);
            }
            results.recordRetry(failure);
            long seconds =
                    Math.max(Math.min(attempt, LOGIN_PAUSE_SECONDS_MAX), response.retryAfter());
            waitFor(1000 * seconds + between(0, 1000));
        }
    }

    /// Presses the button, and waits for the response and, after a win, until the order can be
    /// paid.
    ///
    /// @param clickAt all times are measured from this moment, even if the generator is late
    /// @return the id of the order; null unless the customer has won a bottle
    @Nullable String click(long clickAt) {
        tab.idleUntil(clickAt);
        var response = enter();
        boolean hasWon = response.status() == 201;
        if (!hasWon
                && !response.body()
                        .contains(response.status() == 409 ? "SOLD_OUT" : "WAITLISTED")) {
            throw new IllegalStateException(
                    "entry returned " + response.status() + " " + field(response.body(), "code"));
        }
        results.responses.addSince(clickAt);
        pollsPosition =
                sale.isRelease()
                        && positionIn(response.body())
                                > (sale.hasSeveralWines() ? 0 : POSITIONS_PUSHED);
        if (!tab.isConnected() && !(hasWon && sale.isRelease())) {
            tab.get(sale.state());
        }
        var order = hasWon && sale.isRelease() ? field(response.body(), "orderId") : null;
        if (order != null) {
            awaitPayable(order, response.isPushed(), now() + ORDER_TIMEOUT);
        }
        if (hasWon) {
            results.wins.addSince(clickAt);
        }
        return order;
    }

    /// Keeps the page open. Like `useEntry.ts`, it polls a waitlist position that is not pushed.
    void stayUntil(long time) {
        long interval = between(POSITION_POLL_INTERVAL, 2 * POSITION_POLL_INTERVAL);
        while (pollsPosition && now() + interval < time) {
            waitFor(interval);
            tab.get(sale.entries() + "/me");
        }
        tab.idleUntil(time);
    }

    /// Returns 0 for a customer who is on no waitlist.
    private static int positionIn(String response) {
        int start = response.indexOf("\"position\":");
        if (start < 0) {
            return 0;
        }
        var position = POSITION.matcher(response);
        return position.find(start) ? Integer.parseInt(position.group(1)) : 0;
    }

    private EntryResponse enter() {
        var key =
                Long.toString(between(0, Long.MAX_VALUE - 1), 36)
                        + "-"
                        + Long.toString(between(0, Long.MAX_VALUE - 1), 36);
        int attempt = 1;
        while (true) {
            var response = enterOnce(key);
            boolean isOpening = now() - sale.start().toEpochMilli() < OPENS_WITHIN;
            if (response.status() == 409
                    && isOpening
                    && response.body().contains("SALE_NOT_OPEN")) {
                results.recordRetry("entry returned SALE_NOT_OPEN");
                waitFor(between(250, 500));
            } else if ((response.status() == 0 || response.status() >= 502) && attempt < ATTEMPTS) {
                results.recordRetry("entry returned " + response.status());
                waitFor(1000L * Math.max(attempt++, 2));
            } else {
                return response;
            }
        }
    }

    private EntryResponse enterOnce(String key) {
        tab.sendFrame(
                "{\"type\":\"enter\",\"id\":1,\"path\":\""
                        + sale.entries()
                        + "\","
                        + (sale.isRelease() ? choice + "," : "")
                        + "\"key\":\""
                        + key
                        + "\"}");
        var frame =
                tab.isConnected()
                        ? tab.await(now() + RESPONSE_TIMEOUT, this::isEntryResponse)
                        : null;
        if (frame != null) {
            int status = frame.indexOf("\"status\":") + "\"status\":".length();
            return new EntryResponse(Integer.parseInt(frame, status, status + 3, 10), frame, true);
        }
        results.recordRetry("entry sent over HTTP");
        var response =
                tab.send(
                        "POST", sale.entries(), "{" + choice + "}", Map.of("Idempotency-Key", key));
        return new EntryResponse(response.status(), response.text(), false);
    }

    private boolean isEntryResponse(String frame) {
        updatePayable(frame);
        return frame.startsWith("{\"type\":\"response\"");
    }

    private boolean updatePayable(String frame) {
        isPayable |= frame.contains("\"NOTPAYED\"");
        hasCheckout |= frame.contains("\"checkout\":{");
        return isPayable;
    }

    private void awaitPayable(String order, boolean isPushed, long until) {
        var path = "/api/orders/" + order;
        if (!isPushed) {
            updatePayable(tab.get(path).text());
        }
        while (!isPayable) {
            if (now() > until) {
                throw new IllegalStateException("the order could not be paid in time");
            }
            tab.await(now() + ORDER_POLL_INTERVAL, this::updatePayable);
            // Either no frame has come, or a new connection was sent only the order's status.
            if (!hasCheckout) {
                updatePayable(tab.get(path).text());
            }
        }
        if (!hasCheckout) {
            tab.get(path + "/checkout");
        }
        if (store == null) {
            store = field(tab.get(STORES).text(), "id");
        }
    }

    /// Chooses the first store, pays on the provider's page, and comes back to the order's page.
    ///
    /// @param approving milliseconds that the customer spends on the provider's page
    void pay(String order, long approving) throws IOException, InterruptedException {
        var path = "/api/orders/" + order;
        long pressed = now();
        var session =
                tab.call(
                        "POST",
                        path + "/payment-sessions",
                        "{\"termsVersion\":\"template\",\"confirmedAge\":19,\"fulfilment\":{\"type\":\"PICKUP\",\"storeId\":\""
                                + store
                                + "\"}}",
                        Map.of(),
                        CHECKOUT_ATTEMPTS);
        results.checkouts.addSince(pressed);
        tab.disconnect();
        waitFor(approving);
        var returnUrl = approve(field(session.text(), "url"));

        long startedAt = now();
        var document = tab.get(returnUrl.getRawPath() + "?" + returnUrl.getRawQuery()).text();
        Stream.of("/api/holiday", STORES)
                .filter(it -> !document.contains('"' + it + '"'))
                .forEach(tab::get);
        var token = returnUrl.getQuery().split("[=&]", -1)[1];
        var response =
                tab.call(
                        "POST",
                        path + "/payment",
                        "{\"method\":\"CARD\",\"token\":\""
                                + token
                                + "\",\"expectedTotal\":"
                                + JsonMapper.shared()
                                        .readTree(session.text())
                                        .get("amount")
                                        .asLong()
                                + "}",
                        Map.of("Idempotency-Key", order),
                        PAYMENT_ATTEMPTS);
        // The payment is rejected if the provider's webhook has come first.
        boolean isRejected = response.status() == 409;
        var status = field((isRejected ? tab.get(path) : response).text(), "status");
        tab.connect(List.of("/api/holiday"));
        while (status.equals("PAYING") && now() < startedAt + ORDER_TIMEOUT) {
            var paid =
                    tab.await(
                            now() + ORDER_POLL_INTERVAL, frame -> frame.contains("\"PREPARING\""));
            boolean hasOrder = paid != null && paid.contains("\"order\":");
            status = hasOrder ? "PREPARING" : field(tab.get(path).text(), "status");
        }
        if (!status.equals("PREPARING")) {
            throw new IllegalStateException("a paid order is " + status);
        }
        results.payments.addSince(startedAt);
    }

    private URI approve(String page) throws IOException, InterruptedException {
        var approval =
                HttpRequest.newBuilder(URI.create(page + "/approval"))
                        .POST(HttpRequest.BodyPublishers.noBody());
        var response = provider.send(approval.build(), HttpResponse.BodyHandlers.discarding());
        return response.headers()
                .firstValue("Location")
                .map(URI::create)
                .orElseThrow(() ->
                        new IllegalStateException(
                                "the provider returned " + response.statusCode()));
    }

    private void waitFor(long millis) {
        tab.idleUntil(now() + millis);
    }

    /// The first string of this name; empty if there is none. A JSON parser would take the
    /// processors from the mall while it serves the buyers.
    private static String field(String json, String name) {
        var prefix = '"' + name + "\":\"";
        int start = json.indexOf(prefix) + prefix.length();
        return start < prefix.length() ? "" : json.substring(start, json.indexOf('"', start));
    }

    /// @param isPushed whether it came on the connection
    private record EntryResponse(int status, String body, boolean isPushed) {}
}
