package com.winemall.order.settings;

import static com.winemall.order.Shop.BAROLO;
import static com.winemall.order.Shop.linesOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.winemall.contracts.OrderLine;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import com.winemall.order.settings.forms.Edit;
import com.winemall.order.settings.forms.ShopForms.RegionForm;
import com.winemall.starter.clients.api.StoredAmount;
import com.winemall.starter.settings.SettingsReadModel;
import com.winemall.starter.web.ProblemException;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;

@OrderServiceTest
class OpeningIT {

    private static final String ORDER = linesOf(new OrderLine(BAROLO, 1));
    private static final String OPEN = "{\"open\":true}";

    @AutoClose private final Shop shop;
    private final SettingsReadModel readModel;
    private final JdbcClient jdbc;

    OpeningIT(@LocalServerPort int port, SettingsReadModel readModel, JdbcClient jdbc) {
        this.shop = new Shop(port);
        this.readModel = readModel;
        this.jdbc = jdbc;
    }

    /// Other tests rely on the values of the properties.
    @AfterEach
    void reset_all_changes() {
        replaceSettings("{\"version\":%d}");
    }

    @Test
    void only_staff_can_order_before_the_opening() {
        beginAsANewShop();
        var sale = "/api/sales/" + UUID.randomUUID();
        var one = "{\"quantity\":1}";

        assertThat(
                        List.of(
                                shop.customer.post("/api/orders", ORDER),
                                shop.customer.post(sale + "/entries", one),
                                shop.customer.put(sale + "/allocation-requests/me", one)))
                .allSatisfy(response ->
                        assertThat(response.expect(409).code()).isEqualTo("SHOP_NOT_OPEN"));
        var trial = shop.admin.post("/api/orders", ORDER).expect(202);
        assertThat(shop.admin.get("/api/opening").text("/trialOrder/id"))
                .isEqualTo(trial.text("id"));
    }

    @Test
    void the_shop_opens_once_its_checklist_is_complete() {
        shop.paid();
        beginAsANewShop();
        save(
                        "merchant",
                        """
                        {"name":"Cave","representative":"Kim","address":"Seoul","phone":"02",
                         "email":"a@cave.test","businessNumber":"1","mailOrderNumber":"2"}\
                        """)
                .expect(200);

        var rejection = save("opening", OPEN).expect(409);
        assertThat(rejection.code()).isEqualTo("CHECKLIST_INCOMPLETE");
        assertThat(rejection.at("/gaps").valueStream().map(gap -> gap.asString()))
                .containsExactly(
                        "REGION", "FULFILMENT", "TERMS", "PRIVACY", "NOTICES", "AGE_CHECK");
        assertThat(shop.admin.get("/api/opening").text("/missingNotices/0"))
                .isEqualTo("HEALTH_WARNING");

        save(
                        "region",
                        "{\"country\":\"KR\",\"zone\":\"Asia/Seoul\",\"currency\":\"KRW\",\"withdrawalDays\":7}")
                .expect(200);
        save("delivery", "{\"offered\":true,\"cost\":3000,\"countries\":[]}").expect(200);
        save("terms", "{\"ko\":\"약관\",\"en\":\"Terms\"}").expect(200);
        save("privacy", "{\"ko\":\"방침\",\"en\":\"Privacy\"}").expect(200);
        save(
                        "notices",
                        "{\"supplied\":[{\"kind\":\"HEALTH_WARNING\",\"content\":{\"ko\":\"경고\",\"en\":\"Warning\"}}]}")
                .expect(200);
        save("age", "{\"adultCheck\":\"OFF\"}").expect(200);
        assertThat(shop.admin.get("/api/opening").at("/gaps")).isEmpty();
        assertThat(shop.admin.get("/api/opening/payments").text("state")).isEqualTo("WORKS");

        save("opening", OPEN).expect(200);
        shop.customer.post("/api/orders", ORDER).expect(202);
    }

    /// Other tests have placed orders, which would lock the currency.
    @Test
    void a_new_shop_with_a_price_in_won_does_not_change_to_euros_unconfirmed() {
        var withoutOrders =
                new SettingsRules(null, null, null, null, null) {
                    @Override
                    boolean isRegionFixed() {
                        return false;
                    }
                };
        var barolo = new StoredAmount(StoredAmount.Kind.WINE_PRICE, "Barolo", 19_000);
        var policy = new CurrencyChangePolicy(List.of(() -> List.of(barolo)));
        var controller =
                new RegionSettingsController(readModel, null, withoutOrders, policy, null, null);
        var france =
                new RegionForm(
                        "FR", "Europe/Paris", Currency.getInstance("EUR"), null, null, Map.of());

        assertThatThrownBy(() -> controller.saveRegion(null, new Edit<>(0L, france)))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        it -> assertThat(it.problem().code()).isEqualTo("AMOUNTS_NOT_CONFIRMED"));
    }

    private void beginAsANewShop() {
        replaceSettings("{\"version\":%d,\"opening\":{\"open\":false}}");
    }

    private void replaceSettings(String document) {
        jdbc.sql("delete from settings_change").update();
        readModel.store(document.formatted(readModel.get().version() + 1));
        readModel.refresh();
    }

    private TestResponse save(String section, String value) {
        return shop.admin.put(
                "/api/settings/" + section,
                "{\"basedOn\":%d,\"value\":%s}".formatted(readModel.get().version(), value));
    }
}
