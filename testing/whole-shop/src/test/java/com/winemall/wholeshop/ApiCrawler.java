package com.winemall.wholeshop;

import com.winemall.local.client.MallClient.MallResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Reads everything that a shop has stored, through the GET operations of
/// `docs/reference/openapi.yaml`, so that a row that the code cannot read shows.
final class ApiCrawler {

    private static final Path DOCUMENT = Path.of("../../docs/reference/openapi.yaml");

    private final ShopCalls shop;
    private final String customer;
    private final List<String> templates;

    /// @param customer the access token for the operations that staff may not call
    ApiCrawler(ShopCalls shop, String customer) throws IOException {
        this.shop = shop;
        this.customer = customer;
        JsonNode document =
                JsonMapper.shared()
                        .valueToTree(new Yaml().<Object>load(Files.readString(DOCUMENT)));
        templates =
                document.get("paths")
                        .propertyStream()
                        .filter(it -> it.getValue().has("get") && !needsQuery(it.getValue()))
                        .map(Map.Entry::getKey)
                        .toList();
    }

    private static boolean needsQuery(JsonNode path) {
        return path.at("/get/parameters")
                .valueStream()
                .anyMatch(it ->
                        it.get("in").asString().equals("query")
                                && it.path("required").asBoolean(false));
    }

    /// Calls each operation that has no required parameter.
    ///
    /// @param period the query for the sales report, which needs either that or a sale
    List<MallResponse> readLists(String period) {
        return templates.stream()
                .filter(it -> !it.contains("{"))
                .map(it -> read(it.equals("/api/reports/sales") ? it + period : it))
                .toList();
    }

    /// Calls each operation that needs only an ID, for each resource that the lists have.
    List<MallResponse> readResources() {
        List<MallResponse> responses = new ArrayList<>();
        for (var list :
                List.of("products", "sales", "coupon-campaigns", "invoices", "notifications")) {
            responses.addAll(readEach("/api/" + list, "/id", list));
        }
        responses.addAll(readEach("/api/orders?scope=all", "/id", "orders|sagas"));
        responses.addAll(readEach("/api/customers/directory", "/account/id", "users|customers"));
        return responses;
    }

    /// @param id the pointer to the ID in an element of the list
    /// @param resources a pattern for the path segment before the ID
    private List<MallResponse> readEach(String list, String id, String resources) {
        var operations =
                templates.stream()
                        .filter(it -> it.matches("/api/(" + resources + ")/\\{\\w+}[^{]*"))
                        .toList();
        return shop.list(list).stream()
                .map(it -> it.at(id).asString())
                .flatMap(value -> operations.stream().map(it -> it.replaceAll("\\{\\w+}", value)))
                .map(this::read)
                .toList();
    }

    private MallResponse read(String path) {
        var response = shop.client().get(path, shop.admin());
        return response.status() == 403 ? shop.client().get(path, customer) : response;
    }
}
