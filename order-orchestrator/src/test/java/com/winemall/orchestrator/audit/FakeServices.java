package com.winemall.orchestrator.audit;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.winemall.audit.Check;
import com.winemall.audit.order.AuditTimingApi.AuditTiming;
import com.winemall.audit.order.NoticedDataLoss;
import com.winemall.audit.order.OrderFindings;
import com.winemall.orchestrator.audit.rules.Fact;
import com.winemall.orchestrator.audit.rules.Fact.Balance;
import com.winemall.orchestrator.audit.rules.Fact.LiveHold;
import com.winemall.orchestrator.audit.rules.Fact.LiveRedemption;
import com.winemall.orchestrator.audit.rules.Fact.OrderEmails;
import com.winemall.orchestrator.audit.rules.Fact.OrderFact;
import com.winemall.orchestrator.audit.rules.FactList;
import com.winemall.orchestrator.audit.rules.ReadModelRule;
import com.winemall.starter.clients.Instances;
import com.winemall.starter.clients.ServiceClientFactory;
import com.winemall.starter.clients.ShopService;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.springframework.web.client.RestClient;
import tools.jackson.databind.json.JsonMapper;

/// The services that the audit reads, with lists that the test fills.
final class FakeServices implements AutoCloseable {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final HttpServer server;
    private final Map<String, SortedMap<String, Object>> lists = new HashMap<>();
    private final Map<String, List<?>> checks = new HashMap<>();
    private final List<String> secrets = new CopyOnWriteArrayList<>();
    private final Set<String> authorizations = ConcurrentHashMap.newKeySet();
    private final Set<UUID> changed = ConcurrentHashMap.newKeySet();
    private final List<NoticedDataLoss> audited = new CopyOnWriteArrayList<>();
    private volatile AuditTiming timing = new AuditTiming(Set.of(), false);
    private volatile Consumer<String> beforeResponse = _ -> {};

    FakeServices() {
        try {
            server =
                    HttpServer.create(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        list("/orders/audit/orders");
        list("/orders/audit/balances");
        list("/products/audit/live-holds");
        list("/orders/audit/sales");
        list("/products/audit/sale-units");
        list("/coupons/audit/live-redemptions");
        list("/notifications/audit/order-emails");
        ReadModelRule.ALL.stream()
                .flatMap(rule -> Stream.of(rule.source(), rule.readModel()))
                .distinct()
                .forEach(facts -> list(pathOf(facts)));
        for (var service :
                List.of("/users", "/orders", "/products", "/coupons", "/notifications")) {
            checks.put(service, List.of());
            server.createContext(
                    service + "/audit/changes",
                    exchange -> respond(exchange, JSON.writeValueAsBytes(changed)));
            server.createContext(
                    service + "/audit/checks",
                    exchange -> respond(exchange, JSON.writeValueAsBytes(checks.get(service))));
        }
        server.createContext(
                "/users/auditor/token",
                exchange -> {
                    secrets.add(JSON.readTree(exchange.getRequestBody()).get("secret").asString());
                    respond(
                            exchange,
                            JSON.writeValueAsBytes(
                                    Map.of(
                                            "accessToken",
                                            "good",
                                            "tokenType",
                                            "Bearer",
                                            "expiresIn",
                                            600)));
                });
        server.createContext(
                "/orders/audit/findings",
                exchange -> {
                    audited.addAll(
                            JSON.readValue(exchange.getRequestBody(), OrderFindings.class)
                                    .audited());
                    respond(exchange, new byte[0]);
                });
        server.createContext(
                "/orders/lookups/audit-timing",
                exchange -> respond(exchange, JSON.writeValueAsBytes(timing)));
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.start();
    }

    ServiceClientFactory clients() {
        var address = "http://127.0.0.1:" + server.getAddress().getPort();
        return new ServiceClientFactory(
                service -> Instances.valueOf(address + pathOf(service)),
                "key",
                RestClient.builder());
    }

    void reports(String service, Check check) {
        checks.put("/" + service, List.of(check));
    }

    void reports(AuditTiming response) {
        timing = response;
    }

    /// The data losses that were reported to order-service as audited.
    List<NoticedDataLoss> audited() {
        return List.copyOf(audited);
    }

    void stubFact(OrderFact order) {
        put("/orders/audit/orders", order);
    }

    void stubFact(Balance balance) {
        put("/orders/audit/balances", balance);
    }

    void stubFact(LiveHold hold) {
        put("/products/audit/live-holds", hold);
    }

    void stubFact(LiveRedemption redemption) {
        put("/coupons/audit/live-redemptions", redemption);
    }

    void stubFact(OrderEmails emails) {
        put("/notifications/audit/order-emails", emails);
    }

    void stubFact(FactList list, ReadModelAudit.Items items) {
        lists.get(pathOf(list)).put(items.id().toString(), items);
    }

    private static String pathOf(ShopService service) {
        return "/" + service.name().toLowerCase(Locale.ROOT);
    }

    private static String pathOf(FactList list) {
        return pathOf(list.service()) + "/audit/" + list.name();
    }

    void stubFact(SaleAudit.Sale sale) {
        lists.get("/orders/audit/sales").put(sale.saleId().toString(), sale);
    }

    void stubFact(SaleAudit.Units units) {
        lists.get("/products/audit/sale-units").put(units.saleId().toString(), units);
    }

    /// The services name these ids, and no others, as changed.
    void haveChanged(Collection<UUID> ids) {
        changed.clear();
        changed.addAll(ids);
    }

    void losesHold(OrderFact order) {
        lists.get("/products/audit/live-holds").remove(order.orderId().toString());
    }

    /// @param action gets the path of each request before the response is sent
    void beforeResponse(Consumer<String> action) {
        beforeResponse = action;
    }

    /// The secrets with which tokens were requested.
    List<String> secrets() {
        return List.copyOf(secrets);
    }

    /// The `Authorization` headers of the other requests.
    Set<String> authorizations() {
        return Set.copyOf(authorizations);
    }

    /// Requests to this path fail from now on.
    void dies(String path) {
        server.removeContext(path);
    }

    @Override
    public void close() {
        server.stop(0);
    }

    private void put(String path, Fact fact) {
        lists.get(path).put(fact.orderId().toString(), fact);
    }

    private void list(String path) {
        SortedMap<String, Object> list = new ConcurrentSkipListMap<>();
        lists.put(path, list);
        server.createContext(
                path,
                exchange -> {
                    var query = exchange.getRequestURI().getQuery();
                    beforeResponse.accept(path + "?" + query);
                    respond(exchange, JSON.writeValueAsBytes(page(list, query)));
                });
    }

    private static List<Object> page(SortedMap<String, Object> list, String query) {
        if (query.startsWith("ids=")) {
            return list.keySet().stream()
                    .filter(query.substring(0, query.indexOf('&'))::contains)
                    .map(list::get)
                    .toList();
        }
        var after = query.replaceAll(".*after=([^&]*).*", "$1");
        int limit = Integer.parseInt(query.replaceAll(".*limit=([^&]*).*", "$1"));
        return list.tailMap(after + "\0").values().stream().limit(limit).toList();
    }

    private void respond(HttpExchange exchange, byte[] body) throws IOException {
        var authorization = exchange.getRequestHeaders().getFirst("Authorization");
        if (authorization != null) {
            authorizations.add(authorization);
        }
        try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
