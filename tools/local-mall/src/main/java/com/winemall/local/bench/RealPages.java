package com.winemall.local.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.winemall.local.client.CustomerFactory.Login;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A few pages in an installed Chromium, which take part beside the generated ones. They are driven
/// by the DevTools protocol, so that the benchmark needs no library for it.
final class RealPages implements AutoCloseable, WebSocket.Listener {

    private static final List<String> NAMES =
            List.of(
                    "chromium-headless-shell",
                    "chromium",
                    "chromium-browser",
                    "google-chrome",
                    "google-chrome-stable");
    private static final JsonMapper JSON = JsonMapper.shared();
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration TOKEN_LIFETIME = Duration.ofMinutes(30);

    private final Process browser;
    private final Results results;
    private final Map<Integer, CompletableFuture<JsonNode>> replies = new ConcurrentHashMap<>();
    private final AtomicInteger ids = new AtomicInteger();
    private final StringBuilder message = new StringBuilder();
    private final WebSocket socket;

    /// @param profile an empty directory
    RealPages(Path executable, Path profile, Results results) throws IOException {
        List<String> command =
                new ArrayList<>(List.of(executable.toString(), "--user-data-dir=" + profile));
        command.addAll(
                List.of(
                        "--headless",
                        "--disable-gpu",
                        "--remote-debugging-port=0",
                        "--no-first-run",
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--disable-sync"));
        if (System.getProperty("user.name").equals("root")) {
            command.add("--no-sandbox");
        }
        this.results = results;
        this.browser = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = browser.inputReader();
        var address =
                output.lines()
                        .filter(line -> line.contains("ws://"))
                        .findFirst()
                        .map(line -> URI.create(line.substring(line.indexOf("ws://"))))
                        .orElseThrow(() -> new IOException(executable + " did not start"));
        // The browser would stand still once the pipe is full.
        Thread.ofPlatform().daemon().start(() -> output.lines().forEach(_ -> {}));
        this.socket =
                HttpClient.newHttpClient().newWebSocketBuilder().buildAsync(address, this).join();
    }

    static Optional<Path> installed() {
        var directories = System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1);
        return NAMES.stream()
                .flatMap(name -> Stream.of(directories).map(directory -> Path.of(directory, name)))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /// Opens the page as this customer, presses its button at that time, and records what happens.
    ///
    /// @return whether the customer has won
    boolean visit(URI shop, Sale sale, Login login, long clickAt) throws IOException {
        var context =
                call(null, "Target.createBrowserContext", Map.of())
                        .path("browserContextId")
                        .asString();
        var expiry = Instant.now().plus(TOKEN_LIFETIME).getEpochSecond();
        var cookies =
                List.of(
                        Map.of(
                                "name",
                                "access",
                                "value",
                                login.accessToken(),
                                "url",
                                shop.toString()),
                        Map.of(
                                "name",
                                "session",
                                "value",
                                Long.toString(expiry),
                                "url",
                                shop.toString()));
        call(null, "Storage.setCookies", Map.of("browserContextId", context, "cookies", cookies));
        var target =
                call(
                        null,
                        "Target.createTarget",
                        Map.of("browserContextId", context, "url", "about:blank"));
        var session =
                call(
                                null,
                                "Target.attachToTarget",
                                Map.of("targetId", target.path("targetId"), "flatten", true))
                        .path("sessionId")
                        .asString();
        call(session, "Runtime.enable", Map.of());
        if (sale.hasSeveralWines()) {
            call(session, "Page.enable", Map.of());
            call(
                    session,
                    "Page.addScriptToEvaluateOnNewDocument",
                    Map.of("source", Choice.oneOfEach(sale).script()));
        }
        call(session, "Page.navigate", Map.of("url", shop.resolve(sale.page()).toString()));
        Load.awaitMoment(
                System.nanoTime()
                        + Duration.ofMillis(clickAt - Tab.now()).minusSeconds(2).toNanos());
        awaitAdmission(session);
        var script =
                "(%s)(%s, %d)"
                        .formatted(
                                script(),
                                JSON.writeValueAsString(sale.isRelease() ? null : sale.name()),
                                clickAt);
        var seen =
                call(
                                session,
                                "Runtime.evaluate",
                                Map.of(
                                        "expression",
                                        script,
                                        "awaitPromise",
                                        true,
                                        "returnByValue",
                                        true))
                        .at("/result/value");
        if (!seen.has("responded")) {
            throw new IllegalStateException("a page in Chromium showed no result");
        }
        results.responses.add(seen.path("responded").asLong() - clickAt);
        if (seen.has("won")) {
            results.wins.add(seen.path("won").asLong() - clickAt);
        }
        return seen.has("won");
    }

    /// Each refresh of the waiting page would abort a script that runs in it.
    private void awaitAdmission(String session) {
        long deadline = Tab.now() + Tab.WAITING_ROOM_TIMEOUT;
        Map<String, Object> check =
                Map.of(
                        "expression",
                        "document.readyState != 'loading' && document.scripts.length > 0");
        while (!call(session, "Runtime.evaluate", check).at("/result/value").asBoolean(false)) {
            if (Tab.now() > deadline) {
                throw new IllegalStateException("not admitted from the waiting room");
            }
            Load.awaitMoment(System.nanoTime() + Duration.ofMillis(250).toNanos());
        }
    }

    private static String script() throws IOException {
        try (var stream = RealPages.class.getResourceAsStream("/bench/click.js")) {
            return new String(Objects.requireNonNull(stream).readAllBytes(), UTF_8);
        }
    }

    private JsonNode call(@Nullable String session, String method, Map<String, Object> parameters) {
        int id = ids.incrementAndGet();
        var reply = new CompletableFuture<JsonNode>();
        replies.put(id, reply);
        Map<String, Object> command =
                new HashMap<>(Map.of("id", id, "method", method, "params", parameters));
        if (session != null) {
            command.put("sessionId", session);
        }
        synchronized (ids) {
            socket.sendText(JSON.writeValueAsString(command), true).join();
        }
        return reply.orTimeout(2 * TIMEOUT.toSeconds(), TimeUnit.SECONDS).join().path("result");
    }

    @Override
    public @Nullable CompletionStage<?> onText(
            WebSocket from, CharSequence fragment, boolean isLast) {
        message.append(fragment);
        if (isLast) {
            var received = JSON.readTree(message.toString());
            message.setLength(0);
            var reply = replies.remove(received.path("id").asInt(0));
            if (reply != null) {
                reply.complete(received);
            } else if (received.path("method").asString("").equals("Runtime.exceptionThrown")) {
                results.error("a page in Chromium threw an exception");
            }
        }
        from.request(1);
        return null;
    }

    @Override
    public void close() {
        socket.abort();
        var processes =
                Stream.concat(browser.descendants(), Stream.of(browser.toHandle())).toList();
        processes.forEach(ProcessHandle::destroyForcibly);
        browser.onExit().join();
    }
}
