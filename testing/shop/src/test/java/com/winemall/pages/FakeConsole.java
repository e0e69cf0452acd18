package com.winemall.pages;

import static com.winemall.pages.FakeShop.OBJECT;
import static com.winemall.pages.FakeShop.json;
import static com.winemall.pages.FakeShop.pageOf;
import static com.winemall.pages.FakeShop.problem;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.springframework.core.io.ClassPathResource;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.function.server.ServerResponse;

import reactor.core.publisher.Mono;

import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The API of the operators' console, with the data of `shop/console.json`. There, `@-42` is a time
/// 42 seconds ago.
final class FakeConsole {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final Pattern TIME = Pattern.compile("\"@(-?\\d+)\"");
    private static final List<String> FILTERS = List.of("status", "state");

    /// The lists that each release and each wine has. They are empty unless the data has rows.
    private static final Pattern OWN_LISTS =
            Pattern.compile(
                    "/api/(events/[^/]+/(entries|holders|wishes)|products/[^/]+/movements)");

    /// The received actions, such as `/api/sagas/1/cancel {reason=…}`.
    final List<String> actions = new CopyOnWriteArrayList<>();

    private volatile Answers answers = read();

    /// @param more lists of the shop that actions change
    void open(Map<String, List<Map<String, Object>>> more) {
        actions.clear();
        answers = read();
        more.forEach((path, rows) -> answers.lists().put(path, new CopyOnWriteArrayList<>(rows)));
    }

    private static Answers read() {
        try {
            var text = new ClassPathResource("fake-shop/console.json").getContentAsString(UTF_8);
            var now = Instant.now();
            var timed =
                    TIME.matcher(text)
                            .replaceAll(it -> {
                                long seconds = Long.parseLong(it.group(1));
                                return "\"%s\"".formatted(now.plusSeconds(seconds));
                            });
            return JSON.readValue(timed, Answers.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<Map<String, Object>> list(String path) {
        return answers.lists().get(path);
    }

    void setList(String path, List<Map<String, Object>> rows) {
        answers.lists().put(path, rows);
    }

    void setResponse(String path, Object response) {
        answers.responses().put(path, response);
    }

    RouterFunction<ServerResponse> routes() {
        return RouterFunctions.route()
                .GET("/api/orders/{id}/refunds", request -> json(refunds(request.path())))
                .GET("/api/**", this::get)
                .POST("/api/keys", this::createKey)
                .POST("/api/audit/runs", _ -> startAudit())
                .POST("/api/databases/{service}/rewinds/{id}/resolution", this::resolveRewind)
                .route(request -> request.path().startsWith("/api/"), this::act)
                .build();
    }

    private List<Map<String, Object>> refunds(String path) {
        return answers.lists().getOrDefault(path, List.of());
    }

    private Mono<ServerResponse> get(ServerRequest request) {
        var path = request.path();
        if (answers.responses().containsKey(path)) {
            return json(answers.responses().get(path));
        }
        var all = answers.lists().get(path);
        if (all == null && OWN_LISTS.matcher(path).matches()) {
            all = List.of();
        }
        if (all == null) {
            return find(path)
                    .<Mono<ServerResponse>>map(FakeShop::json)
                    .orElseGet(() -> problem(HttpStatus.NOT_FOUND, "NOT_FOUND"));
        }
        var matching = all.stream().filter(row -> matches(row, request)).toList();
        int size = Integer.parseInt(request.queryParam("size").orElse("20"));
        Map<String, Object> page = new HashMap<>(pageOf(matching, 0, size));
        if (path.equals("/api/dead-letters")) {
            page.put("unavailable", List.of());
        }
        return json(page);
    }

    private static boolean matches(Map<String, Object> row, ServerRequest request) {
        return FILTERS.stream()
                        .allMatch(filter ->
                                request.queryParam(filter)
                                        .map(value -> value.equals(row.get(filter)))
                                        .orElse(true))
                && (request.queryParam("stuck").isEmpty() || row.containsKey("stuckReason"))
                && (!request.path().endsWith("/disputes")
                        || request.queryParam("orderId").stream()
                                .allMatch(row.get("orderId")::equals))
                && row.toString().contains(request.queryParam("q").orElse(""));
    }

    /// An item of a list, such as `/api/sagas/1`.
    private Optional<Map<String, Object>> find(String path) {
        int slash = path.lastIndexOf('/');
        var id = path.substring(slash + 1);
        return answers.lists().getOrDefault(path.substring(0, slash), List.of()).stream()
                .filter(item -> id.equals(item.getOrDefault("orderId", item.get("id"))))
                .findFirst();
    }

    /// Changes an item as the request or its action says, such as `/api/sagas/1/cancel`, or adds
    /// one to a list.
    private Mono<ServerResponse> act(ServerRequest request) {
        var path = request.path();
        int slash = path.lastIndexOf('/');
        var change = answers.actions().getOrDefault(OpenApiCheck.nameOf(request), Map.of());
        var item = find(path).or(() -> find(path.substring(0, slash)));
        return request.bodyToMono(OBJECT)
                .defaultIfEmpty(Map.of())
                .flatMap(body -> {
                    actions.add(path + " " + body);
                    if (request.method().equals(HttpMethod.DELETE)) {
                        return remove(path, item.orElseThrow());
                    }
                    if (path.endsWith("/receipts") || path.endsWith("/corrections")) {
                        return json(answers.responses().get(path.substring(0, slash) + "/stock"));
                    }
                    if (OpenApiCheck.nameOf(request).equals("callOffCallOff")) {
                        item.orElseThrow()
                                .putAll(
                                        Map.of(
                                                "status",
                                                "CLOSED",
                                                "calledOff",
                                                body.get("message")));
                        return json(answers.responses().get(path));
                    }
                    var changed = item.orElseGet(() -> add(path, body));
                    if (request.method().equals(HttpMethod.PATCH)) {
                        changed.putAll(body);
                    }
                    changed.putAll(change);
                    Map<String, Object> answer = new HashMap<>(changed);
                    if (OpenApiCheck.nameOf(request).equals("productChange")) {
                        answer.put("openOrders", List.of(FakeShop.UNPAID));
                    }
                    return ServerResponse.status(OpenApiCheck.statusOf(request)).bodyValue(answer);
                });
    }

    private Mono<ServerResponse> createKey(ServerRequest request) {
        return request.bodyToMono(OBJECT)
                .flatMap(body -> {
                    actions.add(request.path() + " " + body);
                    Map<String, Object> created = new HashMap<>(body);
                    created.putAll(Map.of("id", UUID.randomUUID(), "key", "wmk_example"));
                    return ServerResponse.status(HttpStatus.CREATED).bodyValue(created);
                });
    }

    private Mono<ServerResponse> startAudit() {
        var running = Map.of("checks", List.of(), "percentDone", 40);
        setResponse("/api/audit/latest", running);
        return ServerResponse.accepted().bodyValue(running);
    }

    void finishAudit() {
        setResponse(
                "/api/audit/latest",
                Map.of(
                        "ranAt",
                        Instant.now().toString(),
                        "checks",
                        answers.responses().get("/api/audit")));
    }

    private Mono<ServerResponse> resolveRewind(ServerRequest request) {
        var state =
                Map.of("service", request.pathVariable("service"), "differingClocks", List.of());
        return request.bodyToMono(OBJECT)
                .flatMap(body -> {
                    actions.add(request.path() + " " + body);
                    setResponse(
                            "/api/databases",
                            Map.of("databases", List.of(state), "unavailable", List.of()));
                    return json(state);
                });
    }

    private Mono<ServerResponse> remove(String path, Map<String, Object> item) {
        if ("ADMIN".equals(item.get("role"))) {
            return problem(HttpStatus.CONFLICT, "LAST_ADMINISTRATOR");
        }
        list(path.substring(0, path.lastIndexOf('/'))).remove(item);
        return ServerResponse.noContent().build();
    }

    private Map<String, Object> add(String path, Map<String, Object> body) {
        Map<String, Object> added = new HashMap<>(body);
        added.remove("restock");
        added.remove("leftover");
        if (path.equals("/api/events")) {
            // These fields have another form in the answer.
            added.keySet().removeAll(List.of("items", "ballot"));
            if (body.containsKey("items")) {
                added.putAll(FakeShop.list(body, "items").getFirst());
            }
        }
        answers.lists().computeIfAbsent(path, _ -> new CopyOnWriteArrayList<>()).add(added);
        return added;
    }

    /// @param responses by path
    /// @param lists by path; their items are found by id
    /// @param actions by `operationId`: the fields that they change
    record Answers(
            Map<String, Object> responses,
            Map<String, List<Map<String, Object>>> lists,
            Map<String, Map<String, Object>> actions) {

        /// Read by open pages while tests and actions change them.
        Answers {
            responses = new ConcurrentHashMap<>(responses);
            lists = new ConcurrentHashMap<>(lists);
            lists.replaceAll((_, rows) ->
                    rows.stream()
                            .<Map<String, Object>>map(ConcurrentHashMap::new)
                            .collect(Collectors.toCollection(CopyOnWriteArrayList::new)));
        }
    }
}
