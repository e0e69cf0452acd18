import java.util.List;
import java.util.UUID;
import org.openapitools.client.ApiClient;
import org.openapitools.client.ApiException;
import org.openapitools.client.api.OrderApi;
import org.openapitools.client.api.ProductApi;
import org.openapitools.client.model.Line;
import org.openapitools.client.model.NewOrder;
import org.openapitools.client.model.Problem;
import tools.jackson.databind.DeserializationFeature;

/// A customer's program that knows the shop only through a generated client. `GeneratedClient` runs
/// it with the shop's address, an access token, the name of a wine, and `FAIL` or `IGNORE` for the
/// fields that its client does not know.
class OrderAndList {

    public static void main(String[] arguments) throws ApiException {
        var client = new ApiClient();
        client.updateBaseUri(arguments[0]);
        client.setRequestInterceptor(
                request -> request.header("Authorization", "Bearer " + arguments[1]));
        client.setObjectMapper(
                client.getObjectMapper()
                        .rebuild()
                        .configure(
                                DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                                arguments[3].equals("FAIL"))
                        .build());
        var orders = new OrderApi(client);

        // Parameters are set by name, so that a new optional one does not break this program.
        var search = ProductApi.APIProductSearchRequest.newBuilder().q(arguments[2]).build();
        var wine = new ProductApi(client).productSearch(search).getContent().getFirst();
        for (int bottles = 1; bottles <= 3; bottles++) {
            var order =
                    new NewOrder()
                            .addLinesItem(new Line().productId(wine.getId()).quantity(bottles));
            var answer = orders.orderPlaceWithHttpInfo(order, "wait=30", "order-" + bottles);
            System.out.println(
                    "placed: " + answer.getStatusCode() + " " + answer.getData().getStatus());
        }

        System.out.println("by page: " + bottles(orders, 0, null) + bottles(orders, 1, null));
        var first = OrderApi.APIOrderListRequest.newBuilder().size(1).build();
        var newest = orders.orderList(first).getContent().getFirst();
        System.out.println("after the newest: " + bottles(orders, 0, newest.getId()));

        try {
            orders.orderFind(UUID.randomUUID());
        } catch (ApiException e) {
            var problem = client.getObjectMapper().readValue(e.getResponseBody(), Problem.class);
            System.out.println("unknown: " + problem.getCode());
        }
    }

    /// The quantities of a page of two orders.
    private static List<Integer> bottles(OrderApi orders, int page, UUID after)
            throws ApiException {
        var request = OrderApi.APIOrderListRequest.newBuilder().page(page).size(2).after(after);
        return orders.orderList(request.build()).getContent().stream()
                .map(order -> order.getLines().getFirst().getQuantity())
                .toList();
    }
}
