import java.math.BigDecimal;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import org.openapitools.client.ApiClient;
import org.openapitools.client.ApiException;
import org.openapitools.client.api.CancellationApi;
import org.openapitools.client.api.EntryApi;
import org.openapitools.client.api.SaleApi;
import org.openapitools.client.api.ProductApi;
import org.openapitools.client.api.RefundApi;
import org.openapitools.client.model.Cancellation;
import org.openapitools.client.model.SalePatch;
import org.openapitools.client.model.NewEntry;
import org.openapitools.client.model.NewSale;
import org.openapitools.client.model.NewProduct;
import org.openapitools.client.model.NewRefund;
import org.openapitools.client.model.OfferedMethod;
import org.openapitools.client.model.ProductChange;
import org.openapitools.client.model.ProductsChange;
import org.openapitools.client.model.Score;
import org.openapitools.client.model.Tier;
import org.openapitools.client.model.PaymentMethodForm;

/// A program that sends requests whose optional lists it has not set. `GeneratedClientIT` runs it
/// with the shop's address, the access tokens of an administrator and of a customer, and the id of
/// a paid order.
class ChangeWithoutLists {

    public static void main(String[] arguments) throws ApiException {
        var admin = client(arguments[0], arguments[1]);
        var customer = client(arguments[0], arguments[2]);

        var wine = changeWine(new ProductApi(admin));
        refundAndCancel(admin, UUID.fromString(arguments[3]));
        planAndEnter(new SaleApi(admin), new EntryApi(customer), wine);
    }

    private static ApiClient client(String shop, String token) {
        var client = new ApiClient().setBasePath(shop).setReadTimeout(60_000);
        client.setBearerToken(token);
        return client;
    }

    private static UUID changeWine(ProductApi wines) throws ApiException {
        var score = new Score().critic("Example").points(new BigDecimal(92)).outOf(100);
        var wine =
                new NewProduct()
                        .name("With lists")
                        .producer("WineMall")
                        .type(NewProduct.TypeEnum.RED)
                        .country("France")
                        .price(39_000L)
                        .initialStock(12)
                        .addGrapesItem("Merlot")
                        .addPairingsItem("Lamb")
                        .addScoresItem(score);
        var id = wines.productAdd(wine, null).getId();

        wines.productChange(id, new ProductChange().price(41_000L));
        print("one price", wines, id);
        wines.productChangeInBulk(
                new ProductsChange().addIdsItem(id).change(new ProductChange().price(42_000L)));
        print("several prices", wines, id);
        wines.productChange(id, new ProductChange().pairings(List.of()));
        print("no pairings", wines, id);
        return id;
    }

    private static void print(String step, ProductApi wines, UUID id) throws ApiException {
        var wine = wines.productFind(id);
        System.out.printf(
                "%s: %d %s %s %s%n",
                step,
                wine.getPrice(),
                wine.getGrapes(),
                wine.getPairings(),
                wine.getScores().stream().map(Score::getCritic).toList());
    }

    private static void refundAndCancel(ApiClient admin, UUID order) throws ApiException {
        var amount = new NewRefund().amount(5_000L).reason("A torn label").restock(false);
        var refund = new RefundApi(admin).refundRefund(order, amount, null);
        System.out.println("refunded: " + refund.getAmount());

        var whole = new Cancellation().reason("Ordered twice");
        var cancelled = new CancellationApi(admin).cancellationCancel(order, null, whole);
        System.out.println("cancelled: " + cancelled.getReason());
    }

    private static void planAndEnter(SaleApi sales, EntryApi entries, UUID wine)
            throws ApiException {
        var start = OffsetDateTime.now().plusHours(1).truncatedTo(ChronoUnit.SECONDS);
        var release =
                new NewSale()
                        .name("Planned")
                        .productId(wine)
                        .quantity(3)
                        .startsAt(start)
                        .endsAt(start.plusHours(1));
        var plain = sales.saleCreate(release, null);
        System.out.println("planned: " + plain.getQuantity());

        release.addTiersItem(new Tier().grade(Tier.GradeEnum.VIP).opensAt(start))
                .addTiersItem(new Tier().opensAt(start.plusMinutes(10)))
                .addPaymentMethodsItem(new PaymentMethodForm().method(PaymentMethodForm.MethodEnum.PROVIDER));
        var tiered = sales.saleCreate(release, null).getId();
        var renamed = sales.saleChange(tiered, new SalePatch().name("Renamed"), null);
        System.out.printf(
                "renamed: %s, %d tiers, %s%n",
                renamed.getName(),
                renamed.getTiers().size(),
                renamed.getPaymentMethods().stream().map(OfferedMethod::getMethod).toList());

        sales.saleOpen(plain.getId());
        var entry = entries.entryEnter(plain.getId(), null, null, new NewEntry().quantity(1));
        System.out.println("entered: " + entry.getOutcome());
    }
}
