package com.winemall.local.faults;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.sun.net.httpserver.HttpExchange;
import com.winemall.local.client.MallClient;
import com.winemall.local.client.UnexpectedResponseException;
import com.winemall.local.components.LocalBar;
import com.winemall.local.components.MallHome;
import com.winemall.local.components.Settings;
import com.winemall.local.ports.Port;
import com.winemall.local.ports.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/// Serves the fault injection page, which the `frontend` module builds, and its endpoints. Watching
/// sagas and placing orders need no login. `GET /state`, `POST /outages` and `POST /KILL/kafka`,
/// likewise for each other [Fault], need an administrator's.
///
/// Runs in its own process, so that it can restart what it has killed. It accepts requests from its
/// own page only.
final class FaultPanel {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private static final Map<String, String> FILES =
            Map.of("/", "text/html", "/faults.css", "text/css", "/faults.js", "text/javascript");

    private static final String POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self';"
                    + " img-src data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private static final Pattern INJECTION =
            Pattern.compile(
                    Stream.of(Fault.values())
                            .map(Fault::name)
                            .collect(joining("|", "/(", ")/(.+)")));

    /// The read-only endpoints of the saga view, which are proxied with the administrator's token.
    private static final Pattern SAGA_VIEW =
            Pattern.compile(
                    "/api/(orders/pending|sagas/summary|sagas/[0-9a-f-]{36}|products/[0-9a-f-]{36}/stock)");

    /// Cookie with the access token of the console's login.
    private static final String CONSOLE_LOGIN = "access";

    /// Cookie with the panel's key.
    private static final String OWN_LOGIN = "faults";

    private final MallClient mall;
    private final AdminTokenCache admin;
    private final Path page;
    private final Ports ports;
    private final FaultInjector faults;
    private final Experiment experiment;
    private final ProviderOutage outage;
    private final Set<String> hosts;
    private final String key = randomKey();

    /// @param port its own
    FaultPanel(MallHome home, int port) {
        var settings = Settings.load(home).orElse(Settings.DEFAULT);
        this.ports = settings.ports();
        this.mall = new MallClient(ports.address(Port.GATEWAY));
        this.faults = new FaultInjector(home, ports);
        this.page = home.build().resolve("frontend/target/faults");
        this.admin = new AdminTokenCache(mall, Clock.systemUTC());
        this.experiment = new Experiment(mall, admin, faults, settings, Clock.systemUTC());
        this.outage = new ProviderOutage(mall, admin, faults, settings, Clock.systemUTC());
        this.hosts = Set.of("localhost:" + port, "127.0.0.1:" + port);
        experiment.start();
    }

    void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            var response = responseOrFailure(exchange);
            var headers = exchange.getResponseHeaders();
            headers.set("Content-Type", response.type() + "; charset=utf-8");
            headers.set("Content-Security-Policy", POLICY);
            headers.set("Cache-Control", "no-store");
            var body = response.body().getBytes(UTF_8);
            exchange.sendResponseHeaders(response.status(), body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private PanelResponse responseOrFailure(HttpExchange exchange) {
        try {
            return response(exchange);
        } catch (UncheckedIOException | UnexpectedResponseException | IllegalStateException e) {
            return PanelResponse.text(503, Objects.toString(e.getMessage()));
        }
    }

    private PanelResponse response(HttpExchange exchange) {
        var path = exchange.getRequestURI().getPath();
        if (!isFromOwnPage(exchange)) {
            return PanelResponse.text(403, "Requests must come from the fault injection page");
        }
        var file = FILES.get(path);
        if (file != null) {
            return new PanelResponse(
                    200, file, read(path.equals("/") ? "index.html" : path.substring(1)));
        }
        if (exchange.getRequestMethod().equals("GET") && SAGA_VIEW.matcher(path).matches()) {
            var response = mall.get(path, admin.get());
            return PanelResponse.json(response.status(), response.body());
        }
        return switch (exchange.getRequestMethod() + " " + path) {
            case "GET /local-bar.js" ->
                    new PanelResponse(200, "text/javascript", LocalBar.script(ports));
            case "POST /experiment" -> PanelResponse.json(200, experiment.poll());
            case "POST /customers/start" -> PanelResponse.json(200, experiment.setOrdering(true));
            case "POST /customers/stop" -> PanelResponse.json(200, experiment.setOrdering(false));
            case "GET /outage" ->
                    PanelResponse.json(
                            200, Collections.singletonMap("progress", outage.progress()));
            case "POST /coupon-failures" -> PanelResponse.json(202, experiment.failCouponStep());
            default -> controlProcesses(exchange, path);
        };
    }

    private PanelResponse controlProcesses(HttpExchange exchange, String path) {
        if (!isAdministrator(exchange)) {
            return PanelResponse.text(401, "" + ports.gateway());
        }
        if (path.equals("/state")) {
            return PanelResponse.json(200, Map.of("processes", faults.targets()));
        }
        if (path.equals("/outages") && exchange.getRequestMethod().equals("POST")) {
            return PanelResponse.json(202, outage.start());
        }
        var injection = INJECTION.matcher(path);
        if (!exchange.getRequestMethod().equals("POST") || !injection.matches()) {
            return PanelResponse.text(404, "Page not found");
        }
        return faults.inject(Fault.valueOf(injection.group(1)), injection.group(2))
                ? PanelResponse.json(200, Map.of())
                : PanelResponse.text(409, "The process state has changed");
    }

    /// The host is checked because other sites can have names that lead to this machine.
    private boolean isFromOwnPage(HttpExchange exchange) {
        var headers = exchange.getRequestHeaders();
        var host = headers.getFirst("Host");
        return host != null
                && hosts.contains(host)
                && (exchange.getRequestMethod().equals("GET")
                        || ("http://" + host).equals(headers.getFirst("Origin")));
    }

    /// Browsers send the cookies of a host to all its ports, so the console's login counts here,
    /// too. Then the panel's own cookie is enough: no login can be checked while the mall is down.
    private boolean isAdministrator(HttpExchange exchange) {
        if (key.equals(cookie(exchange, OWN_LOGIN))) {
            return true;
        }
        var token = cookie(exchange, CONSOLE_LOGIN);
        if (token == null) {
            return false;
        }
        var role = mall.get("/api/users/me", token).body().path("role").asString("");
        if (!role.equals("ADMIN")) {
            return false;
        }
        exchange.getResponseHeaders()
                .add("Set-Cookie", OWN_LOGIN + "=" + key + "; Path=/; HttpOnly; SameSite=Strict");
        return true;
    }

    private static @Nullable String cookie(HttpExchange exchange, String name) {
        var cookies = exchange.getRequestHeaders().getFirst("Cookie");
        return cookies == null
                ? null
                : Stream.of(cookies.split("; ", -1))
                        .filter(cookie -> cookie.startsWith(name + "="))
                        .map(cookie -> cookie.substring(name.length() + 1))
                        .findFirst()
                        .orElse(null);
    }

    private static String randomKey() {
        var bytes = new byte[16];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private String read(String file) {
        try {
            return Files.readString(page.resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private record PanelResponse(int status, String type, String body) {

        static PanelResponse json(int status, Object body) {
            return new PanelResponse(status, "application/json", JSON.writeValueAsString(body));
        }

        static PanelResponse text(int status, String text) {
            return new PanelResponse(status, "text/plain", text);
        }
    }
}
