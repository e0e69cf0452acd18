package com.winemall.order.settings;

import static com.winemall.order.Concurrently.atOnce;
import static com.winemall.order.Concurrently.inBackground;
import static com.winemall.order.PassingTime.awaitAsTimePasses;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.Language;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.order.OrderEvent.OrderRefunded;
import com.winemall.contracts.order.SettingsChanged.NewBankAccount;
import com.winemall.contracts.topic.Topics;
import com.winemall.order.Client;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import com.winemall.order.shop.DataLossGate;
import com.winemall.settings.language.Languages;
import com.winemall.starter.settings.SettingsReadModel;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import com.winemall.test.TestTopic;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.json.JsonMapper;

@OrderServiceTest
class SettingsIT {

    private static final String TO_ADDRESS =
            """
            {"type":"DELIVERY","address":{"recipient":"Kim","phone":"010-2345-6789","postalCode":"04524","line1":"Seoul"}}\
            """;

    private static final String ZONES =
            """
            {"offered":true,"cost":0,"countries":[],"zones":[
             {"name":"Mainland","countries":["KR"],"postalCodes":[],"prices":[{"cost":3000}]},
             {"name":"Jeju","countries":["KR"],"postalCodes":["63000 .. 63644"],
              "prices":[{"upTo":2,"cost":6000},{"upTo":12,"cost":9000}]}]}
            """;

    @AutoClose private final Shop shop;

    private final DataLossGate gate;
    private final SettingsReadModel readModel;
    private final JdbcClient jdbc;

    SettingsIT(
            DataLossGate gate,
            @LocalServerPort int port,
            SettingsReadModel readModel,
            JdbcClient jdbc) {
        this.gate = gate;
        this.shop = new Shop(port);
        this.readModel = readModel;
        this.jdbc = jdbc;
    }

    /// Other tests rely on the values of the properties.
    @AfterEach
    void reset_all_changes() {
        jdbc.sql("delete from settings_change").update();
        readModel.store("{\"version\":%d}".formatted(readModel.get().version() + 1));
        readModel.refresh();
    }

    @Test
    void a_change_is_in_force_at_once_and_is_recorded_and_published() {
        assertThat(shop.admin.get("/api/settings").number("/settings/delivery/cost"))
                .isEqualTo(3_000);

        try (var topic = TestTopic.open(Topics.ORDER_SETTINGS)) {
            long version = save("delivery", costing(4_500)).expect(200).number("/settings/version");

            assertThat(shop.visitor.get("/api/fulfilment").number("deliveryCost")).isEqualTo(4_500);
            var published = topic.await(it -> it.version() == version);
            assertThat(readModel.read(published.document())).isEqualTo(readModel.get());
            assertThat(shop.visitor.asService().get("/shop-settings?after=0").content())
                    .isEqualTo(published.document());
        }
        var change = shop.admin.get("/api/settings/changes").expect(200);
        assertThat(change.text("/content/0/section")).isEqualTo("DELIVERY");
        assertThat(change.text("/content/0/changedBy")).isEqualTo(shop.admin.id().toString());
        assertThat(change.number("/content/0/before/cost")).isEqualTo(3_000);
        assertThat(change.number("/content/0/after/cost")).isEqualTo(4_500);
    }

    @Test
    void free_delivery_is_reached_and_lost_by_a_box_as_a_whole() {
        save("delivery", "{\"offered\":true,\"cost\":3000,\"freeFrom\":100000,\"countries\":[]}")
                .expect(200);
        var first =
                shop.pay(
                        shop.accept(
                                shop.order(",\"fulfilment\":" + TO_ADDRESS).orderId(), 0, 3_000));
        var added = shop.accept(shop.placed(), 0, 0);
        shop.customer
                .put("/api/orders/" + added + "/box", "{\"orderId\":\"%s\"}".formatted(first))
                .expect(200);

        shop.pay(added);
        assertThat(shop.saga.await(first, OrderRefunded.class))
                .extracting(OrderRefunded::amount, OrderRefunded::delivery)
                .containsExactly(3_000L, 3_000L);

        shop.customer.post(added, "cancellation", "{}").expect(202);
        shop.saga.cancel(added, CancelReason.CUSTOMER_REQUEST);
        assertThat(shop.saga.await(added, OrderRefunded.class).amount()).isEqualTo(77_000);
        assertThat(shop.get(added).number("keptForBox")).isEqualTo(3_000);
        assertThat(shop.brokenChecks()).isEmpty();

        shop.customer.post(first, "cancellation", "{}").expect(202);
        shop.saga.cancel(first, CancelReason.CUSTOMER_REQUEST);
        assertThat(shop.saga.await(2, first, OrderRefunded.class).getLast().amount())
                .isEqualTo(80_000);
        assertThat(shop.saga.await(2, added, OrderRefunded.class).getLast().amount())
                .isEqualTo(3_000);
        assertThat(shop.brokenChecks()).isEmpty();
    }

    @Test
    void a_text_is_kept_in_each_language_of_the_shop_and_in_no_other() {
        var intro = Languages.text(language -> "Welcome, in " + language);
        var latin = Language.of("la");

        save("branding", introducedBy(intro.with(latin, "Salve"))).expect(200);

        assertThat(readModel.get().branding().intro()).isEqualTo(intro);
        save("branding", introducedBy(intro.with(latin, "a".repeat(401)))).expect(400);
    }

    @Test
    void the_merchant_chooses_the_languages_and_the_first_is_the_main_one() {
        save("languages", "{\"offered\":[\"fr\",\"en\",\"fr\"]}").expect(200);

        assertThat(readModel.get().offeredLanguages())
                .containsExactly(Language.of("fr"), Language.ENGLISH);
    }

    @Test
    void a_version_without_german_is_kept_from_starting_only_while_german_is_offered() {
        var guard =
                jdbc.sql(
                                "select query from version_guard join flyway_schema_history on script = migration where script like '%guard_german.sql'")
                        .query(String.class)
                        .single();
        var blocks = jdbc.sql("select exists (" + guard + ")").query(Boolean.class);

        save("languages", "{\"offered\":[\"en\",\"de\"]}").expect(200);
        assertThat(blocks.single()).isTrue();

        save("languages", "{\"offered\":[\"en\"]}").expect(200);
        assertThat(blocks.single()).isFalse();
    }

    @Test
    void of_editors_who_save_one_section_only_the_first_succeeds() {
        long seen = readModel.get().version();

        var responses = atOnce(4, i -> save("delivery", seen, costing(4_000 + i)));

        assertThat(responses)
                .extracting(TestResponse::status)
                .containsExactlyInAnyOrder(200, 409, 409, 409);
        save("delivery", seen, costing(5_000)).assertProblem(409, "SETTINGS_CHANGED");
        save("delivery", seen, costing(readModel.get().delivery().cost())).expect(200);
        save("vat", seen, "{\"percent\":5.5}").expect(200);
        assertThat(
                        jdbc.sql("select version from settings_change order by version")
                                .query(Long.class)
                                .list())
                .hasSize(2)
                .allMatch(it -> it > seen)
                .endsWith(readModel.get().version());
    }

    @Test
    void after_a_data_loss_the_stored_settings_replace_a_lost_change_under_a_higher_version() {
        long kept = save("delivery", costing(4_100)).number("/settings/version");
        var document = readModel.stored().orElseThrow();
        long lost = save("delivery", costing(4_200)).number("/settings/version");
        jdbc.sql("update shop_settings set version = ?, document = ?")
                .params(kept, document)
                .update();
        jdbc.sql("delete from settings_change where version = ?").param(lost).update();

        try (var topic = TestTopic.open(Topics.ORDER_SETTINGS)) {
            jdbc.sql("select record_data_loss()").query().singleRow();

            var republished = topic.await(it -> it.version() > lost);
            assertThat(readModel.read(republished.document()).delivery().cost()).isEqualTo(4_100);
            awaitAsTimePasses().until(() -> readModel.get().delivery().cost() == 4_100);
            assertThat(save("delivery", costing(4_300)).number("/settings/version"))
                    .isGreaterThan(republished.version());
        } finally {
            jdbc.sql("delete from database_data_loss").update();
            awaitAsTimePasses().until(() -> !gate.isSellingStopped());
        }
    }

    @Test
    void orders_that_are_placed_while_the_delivery_cost_changes_keep_their_own() {
        List<OrderId> orders = new ArrayList<>();
        for (long cost : List.of(2_000L, 4_000L, 1_000L)) {
            var change = inBackground(() -> save("delivery", costing(cost)).expect(200));
            orders.addAll(atOnce(6, _ -> placedForDelivery()));
            change.join();
            orders.add(placedForDelivery());
        }
        save("delivery", costing(9_000)).expect(200);

        // The saga charges what the order's event says.
        var charged =
                orders.stream()
                        .map(order ->
                                Objects.requireNonNull(
                                                shop.saga
                                                        .await(order, OrderPlaced.class)
                                                        .delivery())
                                        .lowestPrice())
                        .toList();
        for (int i = 0; i < orders.size(); i++) {
            shop.saga.send(
                    Shop.completed(orders.get(i), Shop.DISCOUNT, charged.get(i), Shop.WINDOW));
        }
        for (int i = 0; i < orders.size(); i++) {
            shop.customer.awaitStatus(orders.get(i), "NOTPAYED");
            var chosenAgain =
                    shop.customer
                            .put("/api/orders/" + orders.get(i) + "/fulfilment", TO_ADDRESS)
                            .expect(200);
            assertThat(chosenAgain.number("/conditions/deliveryCost")).isEqualTo(charged.get(i));
            assertThat(chosenAgain.number("total")).isEqualTo(Shop.TOTAL + charged.get(i));
        }
        shop.pay(orders.getLast());

        assertThat(charged).contains(2_000L, 4_000L, 1_000L).doesNotContain(9_000L);
        await().untilAsserted(() -> assertThat(shop.brokenChecks()).isEmpty());
    }

    @Test
    void an_order_pays_what_was_quoted_for_its_zone() {
        save("delivery", ZONES).expect(200);
        var quotes = "/api/addresses/quotes";
        var order = shop.paymentRequested();
        var toJeju = TO_ADDRESS.replace("\"04524\"", "\"63122\",\"town\":\"Jeju\"");
        var query = "{\"postalCode\":\"63122\",\"orderId\":\"%s\"}".formatted(order);

        var ofCart =
                shop.customer.post(
                        quotes, "{\"postalCode\":\"63122\",\"bottles\":13,\"subtotal\":1}");
        var ofOrder = shop.customer.post(quotes, query);
        var unchosen = shop.get(order);
        shop.customer.put("/api/orders/" + order + "/fulfilment", toJeju).expect(200);
        shop.pay(order);

        assertThat(ofCart.number("cost")).isEqualTo(15_000);
        assertThat(ofOrder.number("cost")).isEqualTo(9_000);
        assertThat(ofOrder.number("total")).isEqualTo(Shop.TOTAL + 9_000);
        assertThat(unchosen.number("/totalWith/pickup")).isEqualTo(Shop.TOTAL);
        assertThat(unchosen.number("/totalWith/delivery")).isEqualTo(Shop.TOTAL + 3_000);
        var paid = shop.get(order);
        assertThat(paid.number("total")).isEqualTo(Shop.TOTAL + 9_000);
        assertThat(paid.number("/conditions/deliveryCost")).isEqualTo(6_000);
        assertThat(paid.text("/fulfilment/address/town")).isEqualTo("Jeju");
        shop.admin.post(quotes, query).expect(404);
        shop.customer
                .post(quotes, "{\"country\":\"US\",\"bottles\":1,\"subtotal\":1}")
                .assertProblem(409, "COUNTRY_NOT_SERVED");
        await().untilAsserted(() -> assertThat(shop.brokenChecks()).isEmpty());
    }

    @ParameterizedTest
    @CsvSource({
        "Jeju, Mainland, name",
        ".., /, postalCodes",
        "63000 .. 63644, 0..9, postalCodes",
        "'\"63000 .. 63644\"', '', countries",
        "63644, 62000, postalCodes",
        "9000, 5000, prices",
        ":12, :2, prices",
        "6000, 99, prices"
    })
    void an_invalid_zone_is_rejected(String valid, String invalid, String field) {
        assertThat(save("delivery", ZONES.replace(valid, invalid)).invalidField())
                .isEqualTo("value.zones[1]." + field);
    }

    @Test
    void a_range_with_a_hyphen_is_saved_as_a_range() {
        var saved = save("delivery", ZONES.replace("63000 .. 63644", "62-63")).expect(200);
        var query = "{\"postalCode\":\"63122\",\"bottles\":1,\"subtotal\":1}";

        assertThat(saved.text("/settings/delivery/zones/1/postalCodes/0")).isEqualTo("62..63");
        assertThat(shop.customer.post("/api/addresses/quotes", query).number("cost"))
                .isEqualTo(6_000);
    }

    @Test
    void a_preview_shows_how_zones_are_understood_and_saves_nothing() {
        var before = readModel.get();
        var drafts =
                """
                {"place":{"country":"GB","postalCode":"po3 5aa"},"zones":[
                 {"countries":["GB"],"postalCodes":["po30-po41"]},
                 {"countries":["GB"],"postalCodes":["63"]},
                 {"countries":["GB"],"postalCodes":[]},
                 {"countries":["GB"],"postalCodes":["PO41..PO42"]}]}
                """;

        var preview = shop.admin.post("/api/settings/delivery/previews", drafts).expect(200);

        assertThat(preview.body())
                .isEqualTo(
                        JsonMapper.shared()
                                .readTree(
                                        """
                                        {"place":{"valid":true,"zone":2},"zones":[
                                         {"conflictsWith":3,"inVatArea":[],"postalCodes":[
                                          {"typed":"po30-po41","range":{"first":"PO30","last":"PO41"},"level":"DISTRICT"}]},
                                         {"inVatArea":[],"postalCodes":[{"typed":"63"}]},
                                         {"inVatArea":[],"postalCodes":[]},
                                         {"conflictsWith":0,"inVatArea":[],"postalCodes":[
                                          {"typed":"PO41..PO42","range":{"first":"PO41","last":"PO42"},"level":"DISTRICT"}]}]}
                                        """));
        assertThat(readModel.get()).isEqualTo(before);
    }

    @Test
    void a_paid_order_keeps_its_vat_and_its_days_for_a_withdrawal() {
        save("vat", "{\"percent\":5.5}").expect(200);
        var order = shop.paid();

        save("vat", "{\"percent\":20}").expect(200);
        save("region", region("Asia/Seoul", "KRW")).expect(200);

        assertThat(shop.get(order).text("/conditions/vatPercent")).isEqualTo("5.5");
        assertThat(shop.get(order).number("/conditions/withdrawalDays")).isEqualTo(7);
        assertThat(shop.get(shop.placed()).number("/conditions/withdrawalDays")).isEqualTo(30);
    }

    @Test
    void a_rate_of_vat_is_saved_together_with_its_region_or_not_at_all() {
        shop.placed();
        save("vat", "{\"percent\":5}").expect(200);
        var withVat = ",\"vatPercent\":20}";

        save("region", region("Europe/Paris", "KRW").replace("}", withVat))
                .assertProblem(409, "REGION_FIXED");
        assertThat(shop.admin.get("/api/settings").number("/settings/vat/percent")).isEqualTo(5);

        var saved = save("region", region("Asia/Seoul", "KRW").replace("}", withVat)).expect(200);
        assertThat(saved.number("/settings/vat/percent")).isEqualTo(20);
        assertThat(saved.number("/settings/region/withdrawalDays")).isEqualTo(30);
        assertThat(saved.at("/proposals").toString()).contains("Europe/Paris");
    }

    @Test
    void currency_and_zone_are_fixed_once_an_order_exists() {
        shop.placed();

        save("region", region("Asia/Seoul", "EUR")).assertProblem(409, "REGION_FIXED");
        save("region", region("Europe/Paris", "KRW")).assertProblem(409, "REGION_FIXED");
        assertThat(shop.admin.get("/api/settings").text("regionFixed")).isEqualTo("true");
    }

    @Test
    void a_closed_store_takes_no_new_orders_and_hands_over_its_earlier_ones() {
        var store = UUID.randomUUID();
        var there = ",\"fulfilment\":{\"type\":\"PICKUP\",\"storeId\":\"%s\"}".formatted(store);
        var before = shop.admin.get("/api/settings").at("/settings/pickup/stores").toString();
        var others = before.substring(1, before.length() - 1);
        save("pickup", pickup(true, others + "," + store(store, false))).expect(200);
        var order = shop.pay(shop.accept(shop.order(there).expect(202).orderId()));

        save("pickup", pickup(true, others)).assertProblem(409, "STORE_IN_USE");
        save("pickup", pickup(true, others + "," + store(store, true))).expect(200);

        shop.order(there).expect(400);
        assertThat(shop.customer.get("/api/stores").content()).doesNotContain(store.toString());
        assertThat(shop.customer.get("/api/stores?all=true").content()).contains(store.toString());
        save("pickup", pickup(false, others + "," + store(store, true))).expect(200);
        assertThat(shop.admin.post(order, "readiness").expect(200).text("/pickup/storeId"))
                .isEqualTo(store.toString());
        assertThat(
                        save("delivery", "{\"offered\":false,\"cost\":0,\"countries\":[]}")
                                .invalidField())
                .isEqualTo("value.offered");
    }

    @Test
    void a_store_that_moves_notifies_its_customers_and_a_removed_one_can_still_be_read() {
        var id = UUID.randomUUID();
        var there = ",\"fulfilment\":{\"type\":\"PICKUP\",\"storeId\":\"%s\"}".formatted(id);
        var before = shop.admin.get("/api/settings").at("/settings/pickup/stores").toString();
        var others = before.substring(1, before.length() - 1);
        save("pickup", pickup(true, others + "," + store(id, false))).expect(200);
        var order = shop.pay(shop.accept(shop.order(there).expect(202).orderId()));

        save("pickup", pickup(true, others + "," + store(id, true))).expect(200);
        save("pickup", pickup(true, others + "," + store(id, false).replace("Daegu", "Ulsan")))
                .expect(200);

        assertThat(
                        shop.saga
                                .await(order, OrderEvent.PickupStoreRelocated.class)
                                .storeAddress()
                                .en())
                .isEqualTo("Ulsan");

        shop.customer.post(order, "cancellation").expect(202);
        shop.customer.awaitStatus(order, "CANCELLED");
        save("pickup", pickup(true, others)).expect(200);
        save("pickup", pickup(true, others).replace("P14D", "P15D")).expect(200);

        assertThat(shop.customer.get("/api/stores?all=true").content())
                .contains(id.toString(), "Ulsan", "\"removed\":true");
        assertThat(shop.customer.get("/api/stores").content()).doesNotContain(id.toString());
        shop.order(there).expect(400);
    }

    @Test
    void the_contract_has_the_days_for_a_withdrawal_from_before_a_change() {
        var order = shop.paymentRequested();
        save("region", region("Asia/Seoul", "KRW")).expect(200);

        shop.pay(order);

        assertThat(readModel.get().law().withdrawalDays()).isEqualTo(30);
        assertThat(shop.saga.await(order, OrderEvent.OrderPaid.class).purchase().withdrawalDays())
                .isEqualTo(7);
    }

    @Test
    void the_age_is_confirmed_with_the_order_or_on_the_way_to_its_payment() {
        var early = shop.order(",\"confirmedAge\":19").expect(202).orderId();
        var late = shop.accept(shop.placed());
        var sessions = "/api/orders/" + late + "/payment-sessions";

        shop.customer.post(sessions, "{\"confirmedAge\":12}").expect(400);
        shop.customer.post(sessions, "{\"confirmedAge\":19}").expect(201);

        assertThat(shop.get(early).number("confirmedAge")).isEqualTo(19);
        assertThat(shop.get(late).number("confirmedAge")).isEqualTo(19);
    }

    @Test
    void an_order_names_only_terms_that_the_shop_has_published() {
        var version =
                save("terms", "{\"ko\":\"하나\",\"en\":\"One\"}")
                        .text("/settings/texts/terms/version");
        var invented = "\"termsVersion\":\"1999-01-01\"";

        shop.order(",\"termsVersion\":\"%s\"".formatted(version)).expect(202);

        assertThat(shop.order("," + invented).invalidField()).isEqualTo("termsVersion");
        assertThat(
                        shop.customer
                                .post(
                                        shop.paymentRequested(),
                                        "payment-sessions",
                                        "{" + invented + "}")
                                .invalidField())
                .isEqualTo("termsVersion");
    }

    @Test
    void limits_and_the_age_check_apply_to_the_next_order() {
        save(
                        "limits",
                        "{\"bottlesMax\":2,\"lapsedOrdersMax\":0,\"pause\":\"PT1H\",\"backorderUnitsMax\":1}")
                .expect(200);
        assertThat(shop.order("").code()).isEqualTo("UNPAID_LIMIT_REACHED");

        save("age", "{\"adultCheck\":\"ORDER\"}").expect(200);
        shop.order("").assertProblem(403, "ADULT_CHECK_REQUIRED");
    }

    @Test
    void each_wording_of_the_terms_is_a_version_that_stays_readable() {
        var first =
                save("terms", "{\"ko\":\"하나\",\"en\":\"One\"}")
                        .text("/settings/texts/terms/version");
        save("privacy", "{\"ko\":\"비밀\",\"en\":\"Private\"}").expect(200);
        save("terms", "{\"ko\":\"둘\",\"en\":\"Two\"}").expect(200);

        var texts = save("terms", "{\"ko\":\"둘\",\"en\":\"Two\"}").at("/settings/texts");

        assertThat(texts.at("/terms/version").asString()).isNotEqualTo(first);
        assertThat(texts.at("/terms/earlierVersions").toString()).isEqualTo("[\"" + first + "\"]");
        assertThat(texts.at("/privacy/text/en").asString()).isEqualTo("Private");
        assertThat(shop.visitor.asService().get("/shop-texts/TERMS/" + first).text("ko"))
                .isEqualTo("하나");
    }

    @Test
    void other_services_can_read_terms_that_were_not_published_in_the_console() {
        var service = shop.visitor.asService();

        assertThat(service.get("/shop-texts/TERMS/template").text("fr")).startsWith("MODÈLE.");
        service.get("/shop-texts/TERMS/2020-01-01.1").expect(404);
    }

    @Test
    void a_notice_is_saved_once_and_its_artwork_must_have_been_uploaded() {
        var section = "{\"supplied\":[%s]}";
        var warning =
                "{\"kind\":\"HEALTH_WARNING\",\"content\":{\"ko\":\"경고\",\"en\":\"Warning\"}}";
        var banner = warning.replace("HEALTH_WARNING", "SALE_TO_MINORS");

        var twice = save("notices", section.formatted(warning + "," + warning)).expect(400);
        var noArtwork = save("notices", section.formatted(banner)).expect(400);
        var saved = save("notices", section.formatted(warning)).expect(200);

        assertThat(twice.text("/errors/0/field")).isEqualTo("value.supplied");
        assertThat(noArtwork.text("/errors/0/field")).isEqualTo("value.supplied[0].content");
        assertThat(saved.text("/settings/notices/supplied/0/content/ko")).isEqualTo("경고");
        assertThat(saved.text("/requiredNotices/0/display")).isEqualTo("TEXT");
    }

    @Test
    void the_name_of_a_lost_wording_is_not_given_again() {
        var name = "/settings/texts/terms/version";
        var lost = save("terms", "{\"ko\":\"하나\",\"en\":\"One\"}").text(name);
        reset_all_changes();

        try {
            jdbc.sql("select record_data_loss()").query().singleRow();
            // The database has recorded its own time, which is behind the advanced clock.
            jdbc.sql("update database_data_loss set noticed_at = ?")
                    .param(utc(TestClock.now()))
                    .update();
            var next = save("terms", "{\"ko\":\"둘\",\"en\":\"Two\"}").text(name);

            assertThat(next).isNotEqualTo(lost);
            assertThat(shop.visitor.asService().get("/shop-texts/TERMS/" + next).text("en"))
                    .isEqualTo("Two");
        } finally {
            jdbc.sql("delete from database_data_loss").update();
            awaitAsTimePasses().until(() -> !gate.isSellingStopped());
        }
    }

    @Test
    void an_uploaded_picture_can_become_the_logo() throws IOException {
        var file = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(4, 4, BufferedImage.TYPE_INT_ARGB), "png", file);
        var uploader = shop.admin.with("Content-Type", "image/png");

        var name =
                uploader.send("POST", "/api/settings/pictures", file.toByteArray())
                        .expect(200)
                        .text("name");

        save(
                        "branding",
                        "{\"name\":\"Cave\",\"logo\":\"%s\",\"accent\":\"#7B1E3A\"}"
                                .formatted(name))
                .expect(200);
        assertThat(readModel.get().branding().logoPath())
                .matches("/api/shop/pictures/[0-9a-f]{32}\\.png");
        assertThat(readModel.get().branding().accent()).isEqualTo("#7b1e3a");
        assertThat(shop.visitor.asService().get("/shop-pictures/" + name).text("type"))
                .isEqualTo("image/png");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    delivery     | {"offered":true,"cost":99,"countries":[]}                             | cost
                    delivery     | {"offered":true,"cost":0,"countries":["XX"]}                          | countries
                    pickup       | {"offered":true,"collectWithin":"P14D","stores":[]}                   | stores
                    branding         | {"name":"Cave","logo":"unknown.png"}                                  | logo
                    branding         | {"name":"Cave","accent":"red"}                                        | accent
                    merchant     | {"name":"A","address":"B","phone":"1","email":"a@b.example","representative":"C","businessNumber":"2"} | mailOrderNumber
                    region       | {"country":"KR","zone":"Seoul","currency":"KRW","withdrawalDays":7}   | zone
                    region       | {"country":"KR","zone":"Asia/Seoul","currency":"KRW","withdrawalDays":6} | withdrawalDays
                    times-to-pay | {"paymentWindow":"PT5S","unattendedPaymentWindow":"PT24H"}                  | paymentWindow
                    languages    | {"offered":[]}                                                        | offered
                    languages    | {"offered":["fr","la"]}                                               | offered
                    payment-methods  | {"offered":[{"method":"TRANSFER"}],"atPickupWithin":"P2D","transferWithin":"P2D","account":{"bank":"B","number":"DE89 3704 0044 0532 0130 01","holder":"C"}} | account.number
                    payment-methods  | {"offered":[{"method":"PROVIDER"}],"onlineMethods":["CARD","SEPA_DEBIT"],"atPickupWithin":"P2D","transferWithin":"P2D"} | onlineMethods
                    payment-methods  | {"offered":[{"method":"PROVIDER"}],"onlineMethods":[],"atPickupWithin":"P2D","transferWithin":"P2D"} | onlineMethods
                    vat          | {"percent":-1}                                                        | percent
                    vat          | {"percent":5.555}                                                     | percent
                    vat          | {}                                                                    | percent
                    limits       | {"bottlesMax":"2","lapsedOrdersMax":0,"pause":"PT1H","backorderUnitsMax":1} | bottlesMax
                    limits       | {"bottlesMax":2.5,"lapsedOrdersMax":0,"pause":"PT1H","backorderUnitsMax":1} | bottlesMax
                    limits       | {"bottlesMax":2,"lapsedOrdersMax":1001,"pause":"PT1H","backorderUnitsMax":1} | lapsedOrdersMax
                    limits       | {"bottlesMax":2,"lapsedOrdersMax":0,"pause":null,"backorderUnitsMax":1} | pause
                    age          | {"adultCheck":"NEVER"}                                                | adultCheck
                    merchant     | {"email":"hélène@example.com"}                                        | email
                    merchant     | {"phone":"01234567890123456789012345678901234567890"}                 | phone
                    """)
    void an_unusable_value_is_named_and_changes_nothing(
            String section, String value, String field) {
        var before = readModel.get();

        assertThat(save(section, value).expect(400).invalidField()).isEqualTo("value." + field);
        readModel.refresh();
        assertThat(readModel.get()).isEqualTo(before);
    }

    @Test
    void only_a_new_bank_account_needs_a_recent_login_and_is_published_as_such() {
        var old = Client.newPerson(shop.admin.port(), TestTokens::adminWithOldLogin);
        var path = "/api/settings/payment-methods";
        var edit =
                """
                {"basedOn":%d,"value":{"offered":[{"method":"PROVIDER"}],"atPickupWithin":"P2D",
                 "transferWithin":"%s","account":{"bank":"Bank","number":"123","holder":"Cave"}}}
                """;
        var before = readModel.get();

        var rejection = old.put(path, edit.formatted(before.version(), "P2D")).expect(401);

        assertThat(rejection.text("code")).isEqualTo("INSUFFICIENT_USER_AUTHENTICATION");
        assertThat(readModel.get()).isEqualTo(before);
        try (var topic = TestTopic.open(Topics.ORDER_SETTINGS)) {
            long first =
                    shop.admin
                            .put(path, edit.formatted(before.version(), "P2D"))
                            .expect(200)
                            .number("/settings/version");
            long second =
                    old.put(path, edit.formatted(first, "P3D"))
                            .expect(200)
                            .number("/settings/version");

            assertThat(topic.await(it -> it.version() == first).newBankAccount())
                    .extracting(NewBankAccount::number, NewBankAccount::savedBy)
                    .containsExactly("123", "Tester");
            assertThat(topic.await(it -> it.version() == second).newBankAccount()).isNull();
        }
    }

    @Test
    void after_a_data_loss_nobody_is_asked_to_transfer_until_the_bank_account_is_confirmed() {
        var old = Client.newPerson(shop.admin.port(), TestTokens::adminWithOldLogin);
        var path = "/api/settings/payment-methods";
        var edit =
                """
                {"basedOn":%d,"value":{"offered":[{"method":"PROVIDER"},{"method":"TRANSFER"}],"atPickupWithin":"P2D",
                 "transferWithin":"P2D","account":{"bank":"Bank","number":"123","holder":"Cave"}%s}}
                """;
        shop.admin.put(path, edit.formatted(readModel.get().version(), "")).expect(200);
        var order = shop.paymentRequested();
        assertThat(shop.get(order, "/payment-methods").text("/account/number")).isEqualTo("123");

        try (var topic = TestTopic.open(Topics.ORDER_SETTINGS)) {
            // The database's own time is behind the advanced clock.
            jdbc.sql("insert into database_data_loss (lost_after, noticed_at) values (now(), ?)")
                    .param(utc(TestClock.now().plusMillis(1)))
                    .update();
            topic.await(it -> it.bankAccountSuspendedAt() != null);
        } finally {
            jdbc.sql("delete from database_data_loss").update();
            awaitAsTimePasses().until(() -> !gate.isSellingStopped());
        }
        readModel.refresh();
        shop.admin.put(path, edit.formatted(readModel.get().version(), "")).expect(200);

        assertThat(shop.get(order, "/payment-methods").content())
                .doesNotContain("TRANSFER", "account");
        var confirmation = edit.formatted(readModel.get().version(), ",\"accountSuspended\":false");
        old.put(path, confirmation).assertProblem(401, "INSUFFICIENT_USER_AUTHENTICATION");
        shop.admin.put(path, confirmation).expect(200);
        assertThat(shop.get(order, "/payment-methods").text("/account/number")).isEqualTo("123");
    }

    private OrderId placedForDelivery() {
        return shop.order(",\"fulfilment\":" + TO_ADDRESS).expect(202).orderId();
    }

    private TestResponse save(String section, String value) {
        return save(section, readModel.get().version(), value);
    }

    private TestResponse save(String section, long basedOn, String value) {
        return shop.admin.put(
                "/api/settings/" + section,
                "{\"basedOn\":%d,\"value\":%s}".formatted(basedOn, value));
    }

    private static String costing(long cost) {
        return "{\"offered\":true,\"cost\":%d,\"countries\":[]}".formatted(cost);
    }

    private static String region(String zone, String currency) {
        return "{\"country\":\"KR\",\"zone\":\"%s\",\"currency\":\"%s\",\"withdrawalDays\":30}"
                .formatted(zone, currency);
    }

    private static String pickup(boolean offered, String stores) {
        return "{\"offered\":%s,\"collectWithin\":\"P14D\",\"stores\":[%s]}"
                .formatted(offered, stores);
    }

    private static String store(UUID id, boolean closed) {
        var text = "{\"ko\":\"대구\",\"en\":\"Daegu\"}";
        return "{\"id\":\"%s\",\"name\":%s,\"address\":%s,\"hours\":%s,\"licence\":\"1\",\"closed\":%s}"
                .formatted(id, text, text, text, closed);
    }

    private static String introducedBy(LocalizedText intro) {
        return "{\"name\":\"Cave\",\"intro\":%s}"
                .formatted(JsonMapper.shared().writeValueAsString(intro));
    }
}
