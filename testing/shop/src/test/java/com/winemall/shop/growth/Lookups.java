package com.winemall.shop.growth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.shop.Login;
import com.winemall.shop.Shop;
import com.winemall.shop.Wine;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// Derives requests from `docs/reference/openapi.yaml`: each GET operation without filters, and
/// with each value of each filter. A parameter without example values fails the test.
final class Lookups {

    private static final String ALL = "scope=all";

    private final Shop shop;
    private final Login customer;

    /// Keyed by the name of a query parameter, or by the path segment before a path parameter.
    private final Map<String, List<String>> examples = new HashMap<>();

    Lookups(Shop shop, Originals originals) {
        this.shop = shop;
        this.customer = originals.order().customer().login();
        addOriginals(originals);
        addBackOfficeResources(originals.wine());
        addFilters();
    }

    List<Request> requests() {
        var paths =
                YAMLMapper.shared()
                        .readTree(Path.of("../../docs/reference/openapi.yaml"))
                        .get("paths");
        return paths.propertyStream()
                .filter(path -> path.getValue().has("get"))
                .flatMap(path -> requests(path.getKey(), path.getValue().get("get")))
                .toList();
    }

    private Stream<Request> requests(String template, JsonNode operation) {
        var path =
                Pattern.compile("([^/]+)/\\{\\w+}")
                        .matcher(template)
                        .replaceAll(it ->
                                it.group(1)
                                        + "/"
                                        + examplesOf(resource(template, it.group(1))).getFirst());
        var roles = operation.path("x-roles").valueStream().map(JsonNode::asString).toList();
        var login = roles.contains("ADMIN") ? shop.merchant().login() : customer;
        var queries = queries(operation);
        // The same filters apply to a customer's own orders and to those of the whole shop.
        boolean hasScopes = queries.stream().anyMatch(query -> query.contains(ALL));
        return queries.stream()
                .filter(query -> !query.contains(ALL))
                .flatMap(query ->
                        hasScopes
                                ? Stream.of(
                                        new Request(template, path, query, customer),
                                        new Request(template, path, query + "&" + ALL, login))
                                : Stream.of(new Request(template, path, query, login)));
    }

    private static String resource(String template, String segment) {
        return template.startsWith("/api/sales/{id}/allocations") ? "allocations" : segment;
    }

    private List<String> queries(JsonNode operation) {
        var parameters =
                operation
                        .path("parameters")
                        .valueStream()
                        .filter(it -> it.get("in").asString().equals("query"))
                        .toList();
        Map<String, String> required = new LinkedHashMap<>();
        parameters.stream()
                .filter(it -> isAlwaysSent(operation, it))
                .forEach(it -> required.put(it.get("name").asString(), valuesOf(it).getFirst()));
        List<Map<String, String>> queries = new ArrayList<>(List.of(required));
        for (var parameter : parameters) {
            for (var value : valuesOf(parameter)) {
                Map<String, String> query = new LinkedHashMap<>(required);
                query.put(parameter.get("name").asString(), value);
                queries.add(query);
            }
        }
        return queries.stream().map(Lookups::encode).distinct().toList();
    }

    /// The sales report needs a period, although its parameters are optional one by one.
    private static boolean isAlwaysSent(JsonNode operation, JsonNode parameter) {
        var name = parameter.get("name").asString();
        return parameter.path("required").asBoolean(false)
                || name.matches("exactTotal|limit|countLimit")
                || (name.matches("from|until")
                        && operation.get("operationId").asString().equals("salesReportSales"));
    }

    private static String encode(Map<String, String> query) {
        return query.entrySet().stream()
                .map(it -> it.getKey() + "=" + URLEncoder.encode(it.getValue(), UTF_8))
                .collect(joining("&", query.isEmpty() ? "" : "?", ""));
    }

    private List<String> valuesOf(JsonNode parameter) {
        var name = parameter.get("name").asString();
        var schema = parameter.get("schema");
        var type = schema.path("type").toString();
        if (schema.findPath("enum").isArray()) {
            return schema.findPath("enum").valueStream().map(JsonNode::asString).toList();
        }
        if (type.contains("boolean")) {
            // An exact total has to count every row, so the pages do not request one.
            return name.equals("exactTotal") ? List.of("false") : List.of("true", "false");
        }
        return type.contains("integer") ? List.of("2") : examplesOf(name);
    }

    private List<String> examplesOf(String name) {
        assertThat(examples).as("example values").containsKey(name);
        return examples.get(name);
    }

    private void addOriginals(Originals originals) {
        var order = originals.order();
        var customerId = order.customer().id();
        add(order.id(), "orders", "sagas", "orderId", "after");
        add(customerId, "customers", "users", "customerId");
        add(customer.email(), "email", "recipient", "address");
        add(originals.wine().id(), "products", "productId", "ids", "variantsOf");
        add(originals.release().id(), "sales", "saleId");
        add(originals.campaign(), "coupon-campaigns");
        add(order.awaitInvoices(2).at("/0/id").asString(), "invoices");
        add(
                shop.merchant()
                        .read("/api/notifications?status=SENT&orderId=" + order.id())
                        .at("/content/0/id")
                        .asString(),
                "notifications");
        var number = order.id().substring(28);
        add(number, "code");
        examples.put(
                "q",
                List.of(
                        number,
                        order.id(),
                        customerId,
                        originals.release().id(),
                        customer.email(),
                        Originals.PHONE,
                        Originals.TRACKING_NUMBER,
                        "Jane Roe",
                        "Kim"));
    }

    private void addBackOfficeResources(Wine wine) {
        var allocation =
                shop.merchant()
                        .planSale(
                                wine,
                                1,
                                shop.now().plus(Duration.ofDays(1)),
                                Map.of("kind", "ALLOCATION"))
                        .id();
        var words = Map.of("en", "News");
        add(allocation, "allocations");
        create("announcements", Map.of("subject", words, "message", words, "saleId", allocation));
        create(
                "webhooks",
                Map.of(
                        "name",
                        "ERP",
                        "url",
                        "http://127.0.0.1:1/",
                        "topics",
                        List.of("ORDERS"),
                        "active",
                        false));
        create("price-changes", Map.of("ids", List.of(wine.id()), "rule", Map.of("percent", 5)));
        create("mixed-cases", Map.of("name", words, "price", 1, "parts", List.of(wine.line(2))));
        create("customer-groups", Map.of("name", "Club"));
        examples.put("group", examplesOf("customer-groups"));
        add(UUID.randomUUID().toString(), "findings", "jobs", "photo", "pages", "pictures");
    }

    /// The periods lie within the small history, so reports have the same result at both sizes.
    private void addFilters() {
        var today = LocalDate.ofInstant(shop.now(), ZoneOffset.UTC);
        add(today.minusDays(9).toString(), "from");
        add(today.minusDays(7).toString(), "until");
        add(YearMonth.from(today.minusMonths(1)).toString(), "month");
        add(shop.now().plus(Duration.ofHours(9)).toString(), "sendAt");
        add(shop.merchant().read("/api/orders/changes").get("cursor").asString(), "cursor");
        add("en", "language");
        add("EUR", "currency");
        add("2020", "vintage");
        add("price", "sort");
        add(
                "France",
                "country",
                "region",
                "grape",
                "producer",
                "find",
                "reason",
                "topic",
                "token",
                "version");
    }

    private void create(String resource, Map<String, ?> body) {
        add(shop.merchant().post("/api/" + resource, body).findPath("id").asString(), resource);
    }

    private void add(String example, String... names) {
        Stream.of(names).forEach(name -> examples.put(name, List.of(example)));
    }

    record Request(String template, String path, String query, Login login) {

        String name() {
            return template + query;
        }

        String target() {
            return path + query;
        }
    }
}
