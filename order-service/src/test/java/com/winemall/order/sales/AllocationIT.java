package com.winemall.order.sales;

import static com.winemall.order.Concurrently.atOnce;
import static com.winemall.order.PassingTime.awaitAsTimePasses;
import static com.winemall.order.Shop.WINDOW;
import static com.winemall.starter.database.jdbc.SqlTimes.utc;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.winemall.audit.AuditFacts;
import com.winemall.audit.repair.Resync;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.contracts.order.SaleNotice;
import com.winemall.contracts.order.SaleNotice.AllocationEnding;
import com.winemall.contracts.order.SaleNotice.AllocationOffered;
import com.winemall.contracts.order.SaleNotice.AllocationRequestNotGranted;
import com.winemall.contracts.order.SaleNotice.AllocationWithdrawn;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.topic.Topics;
import com.winemall.firstcome.batches.EntryBatchHandler;
import com.winemall.firstcome.pool.AdmissionAttempt;
import com.winemall.firstcome.redis.WatermarkTracker;
import com.winemall.order.Client;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.Shop;
import com.winemall.order.TestResponse;
import com.winemall.order.orders.core.payments.PaymentProvider.Dispute;
import com.winemall.order.orders.core.payments.PaymentProvider.DisputeStatus;
import com.winemall.order.providers.InMemoryPaymentProvider;
import com.winemall.order.shop.UserClient.User;
import com.winemall.starter.jobs.PollingJob;
import com.winemall.test.TestClock;
import com.winemall.test.TestTopic;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Allocations over HTTP. The test plays the saga, the [Warehouse] product-service.
@OrderServiceTest
class AllocationIT {

    private static final long PRICE = 29_000;

    private final InMemoryUserClient users;
    private final JdbcClient jdbc;
    @AutoClose private final Shop shop;
    @AutoClose private final Merchant merchant;

    @AutoClose
    private final TestTopic<SaleNotice> notices =
            TestTopic.open(Topics.ORDER_NOTICES, SaleNotice.class);

    private final Warehouse warehouse;
    private final Client admin;
    private final User kim;
    private final User lee;
    private final User park;

    /// The one that was planned last.
    private SaleId id;

    AllocationIT(@LocalServerPort int port, InMemoryUserClient users, JdbcClient jdbc) {
        this.users = users;
        this.jdbc = jdbc;
        shop = new Shop(port);
        admin = shop.admin;
        merchant = new Merchant(admin, jdbc);
        warehouse = merchant.warehouse;
        warehouse.has(merchant.wine, 100);
        kim = users.add("Kim", true);
        lee = users.add("Lee", true);
        park = users.add("Park", true);
    }

    @AfterEach
    void the_audit_holds() {
        assertThat(brokenRules()).isEmpty();
    }

    @Test
    void the_merchants_words_reach_the_customers_on_the_list_and_no_visitor() {
        var seenByVisitors = plan(5, ",\"message\":\"A good year.\"");
        merchant.change(id, "{\"message\":\"A great year.\"}").expect(200);
        list(kim, 3);

        var offer = (AllocationOffered) notices.await(it -> it.customerId().equals(kim.id()));

        assertThat(tuple(offer.shares().getFirst().productId(), offer.message()))
                .isEqualTo(tuple(merchant.wine, "A great year."));
        assertThat(admin.get("/api/allocations/" + id).text("message")).isEqualTo("A great year.");
        assertThat(seenByVisitors.content()).contains("Spring").doesNotContain("year");
    }

    @Test
    void a_share_offers_what_its_requests_would_get() {
        plan(5, "");
        list(kim, 2);
        grant(kim, 1).expect(201);

        assertThat(ownAllocation(kim).get("actions").toString())
                .isEqualTo(
                        "{\"order\":{\"allowed\":true},\"leave\":{\"allowed\":true},\"requestMore\":{\"allowed\":true},"
                                + "\"withdrawRequest\":{\"allowed\":false,\"reason\":\"NO_EFFECT\"}}");
        take(kim, 1, "first").expect(201);
        request(kim, 1).expect(200);
        assertThat(reasonAgainst("order"))
                .isEqualTo("ALREADY_ENTERED")
                .isEqualTo(take(kim, 1, "second").code());

        merchant.command(id, "close");
        assertThat(reasonAgainst("order"))
                .isEqualTo("SALE_CLOSED")
                .isEqualTo(take(kim, 1, "third").code());
        assertThat(reasonAgainst("leave"))
                .isEqualTo("SALE_CLOSED")
                .isEqualTo(as(kim).delete(sale("/entries/me")).code());
        await().until(() -> ownAllocation(kim).path("granted").asInt() == 1);
        assertThat(reasonAgainst("withdrawRequest"))
                .isEqualTo("ALLOCATION_REQUEST_GRANTED")
                .isEqualTo(as(kim).delete(sale("/allocation-requests/me")).code());
    }

    @Test
    void the_same_grant_from_a_second_tab_is_refused() {
        plan(5, "");
        list(kim, 1);
        var grant = "{\"email\":\"%s\",\"quantity\":2,\"grantedBefore\":0}".formatted(kim.email());

        admin.post(sale("/allocations/grants"), grant).expect(201);
        admin.post(sale("/allocations/grants"), grant).assertProblem(409, "GRANTED_MEANWHILE");

        assertThat(shares("grantedManually")).containsExactly("2");
        grant(lee, 2).expect(201);
        assertThat(admin.get("/api/allocations/" + id).text("/items/0/actions/grant/reason"))
                .isEqualTo("OVER_ALLOCATED")
                .isEqualTo(grant(park, 1).code());
    }

    @Test
    void a_stored_request_survives_a_share_that_is_lowered_and_restored() {
        plan(5, "");
        list(kim, 2);
        request(kim, 2).expect(200);

        list(kim, 0).expect(200);
        list(kim, 2).expect(200);

        assertThat(shares("requested")).containsExactly("2");
    }

    @Test
    void a_customer_is_notified_and_takes_a_part_and_later_the_rest() {
        plan(5, "");
        list(kim, 3, lee, 2);

        var offer = notices.await(it -> it.customerId().equals(kim.id()));
        var first = take(kim, 2, "first");
        var repeated = take(kim, 2, "first");
        var whileUnpaid = take(kim, 1, "second");
        pay(first.orderId(), kim, 2);
        var tooMany = take(kim, 2, "third");
        var rest = take(kim, 1, "fourth");

        assertThat(offer)
                .isInstanceOfSatisfying(
                        AllocationOffered.class,
                        it ->
                                assertThat(
                                                tuple(
                                                        it.shares().getFirst().quantity(),
                                                        it.shares().getFirst().price(),
                                                        it.shares().getFirst().unitMl()))
                                        .isEqualTo(tuple(3, PRICE, 750)));
        first.expect(201);
        assertThat(repeated.expect(201).body()).isEqualTo(first.body());
        assertThat(take(kim, 1, "first").code()).isEqualTo("IDEMPOTENCY_KEY_REUSED");
        assertThat(whileUnpaid.code()).isEqualTo("ALREADY_ENTERED");
        assertThat(tooMany.text("/errors/0/message")).isEqualTo("must be at most 1");
        rest.expect(201);
        assertThat(take(park, 1, "stranger").code()).isEqualTo("INELIGIBLE");
        assertThat(placed(kim).saleId()).isEqualTo(id);
        assertThat(ownAllocation(kim).path("taken").asInt()).isEqualTo(3);
        assertThat(ownAllocation(kim).path("orders").findValuesAsString("paid"))
                .containsExactly("true", "false");
        assertThat(as(park).get("/api/allocations/me").body()).isEmpty();
        assertThat(as(kim).get(sale("/entries/me")).text("orderId"))
                .isEqualTo(rest.text("orderId"));
        assertThat(merchant.view(id).number("remaining")).isEqualTo(2);
        assertThat(admin.get("/api/sales?size=100").values("id")).doesNotContain(id.toString());
    }

    @Test
    void two_wines_have_one_list_one_email_and_one_order() {
        var white = planTwoWines();
        var row = "[{\"email\":\"%s\",\"quantities\":%s}]";
        var tooMany = admin.put(sale("/allocations"), row.formatted(lee.email(), "[1,5]"));
        admin.put(sale("/allocations"), row.formatted(lee.email(), "[1]")).expect(400);
        list(lee, 1).expect(400);
        assertThat(shares("quantity")).isEmpty();
        csv("PUT", "", kim.email() + "\t2\t3\n" + lee.email() + "\t\t1").expect(200);
        var offer = (AllocationOffered) notices.await(it -> it.customerId().equals(kim.id()));

        var entry =
                "{\"items\":[{\"productId\":\"%s\",\"quantity\":%d},{\"productId\":\"%s\",\"quantity\":%d}]}";
        var tooFew = as(kim).post(sale("/entries"), entry.formatted(merchant.wine, 0, white, 2));
        for (var invalid :
                List.of(
                        entry.formatted(white, 1, white, 2),
                        entry.formatted(UUID.randomUUID(), 1, white, 2),
                        entry.formatted(merchant.wine, 1, white, 4),
                        entry.formatted(merchant.wine, 0, white, 0),
                        "{\"items\":[{}]}",
                        "{\"items\":[null]}")) {
            as(kim).post(sale("/entries"), invalid).expect(400);
        }
        var taken = as(kim).post(sale("/entries"), entry.formatted(merchant.wine, 1, white, 2));
        as(kim).put(sale("/allocation-requests/me?productId=" + white), "{\"quantity\":2}")
                .expect(200);
        var file = admin.with("Accept", "text/csv").get(sale("/allocations")).content();

        assertThat(tooMany.expect(409).text("productId")).isEqualTo(white.toString());
        assertThat(offer.shares()).map(it -> it.quantity()).containsExactly(2, 3);
        assertThat(tuple(tooFew.code(), tooFew.text("minimumBottles")))
                .isEqualTo(tuple("BELOW_MINIMUM", "3"));
        var stored = (ObjectNode) as(kim).get(sale("/entries/me")).body();
        assertThat(stored.remove("actions").at("/order/reason").asString())
                .isEqualTo("ALREADY_ENTERED");
        assertThat(taken.expect(201).body()).isEqualTo(stored);
        assertThat(placed(kim).lines())
                .map(it -> it.productId())
                .containsExactly(merchant.wine, white);
        assertThat(as(kim).get("/api/allocations/me").body()).hasSize(1);
        assertThat(ownAllocation(kim).path("items").findValuesAsString("taken"))
                .containsExactly("1", "2");
        assertThat(ownAllocation(kim).path("items").findValuesAsString("requested"))
                .containsExactly("0", "2");
        assertThat(csv("PUT", "", file).expect(200).at("items").findValuesAsString("listed"))
                .containsExactly("2", "4");
        assertThat(notices.messages())
                .filteredOn(it -> it.customerId().equals(kim.id()))
                .hasSize(1);
    }

    @Test
    void the_audit_expects_one_offer_for_two_wines_and_the_repair_sends_it(
            @Autowired @Qualifier("dueOffers") AuditFacts due,
            @Autowired @Qualifier("offerResync") Resync repair) {
        planTwoWines();
        csv("PUT", "", kim.email() + " 2 3").expect(200);
        var email = "ALLOCATION_OFFERED " + kim.id();

        var expected =
                jdbc.sql("select unnest(items) from (" + due.query() + ") as due")
                        .params(
                                Map.of(
                                        "after",
                                        new UUID(0, 0),
                                        "all",
                                        false,
                                        "ids",
                                        new String[] {id.toString()},
                                        "limit",
                                        9))
                        .param("now", utc(TestClock.now()))
                        .query(String.class)
                        .list();
        repair.action().accept(new Resync.Gap(id.value(), Set.of(email), 0, 0));

        assertThat(expected).containsExactly(email);
        var again = notices.await(it -> it.saleId().equals(id) && it.ticket() == 2);
        assertThat(((AllocationOffered) again).shares()).hasSize(2);
    }

    /// @return the second wine
    private ProductId planTwoWines() {
        var white = new ProductId(UUID.randomUUID());
        warehouse.has(white, 4);
        var body =
                """
                {"kind":"ALLOCATION","name":"Spring","minimumBottles":3,"startsAt":"%s","endsAt":"%s",
                 "items":[{"productId":"%s","quantity":5},{"productId":"%s","quantity":4}]}
                """
                        .formatted(
                                TestClock.now(),
                                TestClock.now().plus(Duration.ofDays(7)),
                                merchant.wine,
                                white);
        id = new SaleId(UUID.fromString(admin.post("/api/sales", body).expect(201).text("id")));
        awaitStatus("OPEN");
        return white;
    }

    @Test
    void a_stranger_is_rejected_without_waiting_for_the_lock(
            @Autowired TransactionOperations transaction) {
        plan(3, "");
        list(kim, 3);

        transaction.executeWithoutResult(_ -> {
            jdbc.sql("select id from sale where id = ? for no key update")
                    .param(id.value())
                    .query()
                    .singleRow();
            assertThat(take(park, 1, "first").code()).isEqualTo("INELIGIBLE");
            assertThat(request(park, 1).code()).isEqualTo("INELIGIBLE");
        });
    }

    @Test
    void a_customer_does_not_wait_for_another_one_who_is_taking_a_share(
            @Autowired SaleChangeService saleChanges) {
        plan(4, "");
        list(kim, 2, lee, 2);

        var response = saleChanges.changeShare(id, kim.id(), _ -> take(lee, 2, "first"));

        assertThat(response.orElseThrow().status()).isEqualTo(201);
    }

    private EntryBatchHandler.Replies send(Map<String, Object> batch) {
        var json = JsonMapper.shared();
        var lines =
                admin.withToken(null)
                        .asService()
                        .postForLines("/batches/entries", json.writeValueAsString(batch));
        return json.readValue(lines.next(), EntryBatchHandler.Replies.class);
    }

    @Test
    void the_entries_of_a_side_batch_share_a_commit_and_see_each_other(
            @Autowired WatermarkTracker watermarks) {
        plan(4, "");
        list(kim, 1, lee, 1);
        var entries =
                Stream.of(kim, park, lee, kim)
                        .map(it -> Map.of("poolId", id.toString(), "token", as(it).token()))
                        .toList();
        var watermark = new WatermarkTracker.Watermark(UUID.randomUUID(), TestClock.now());

        var first = send(Map.of("entries", entries, "watermark", watermark, "backlog", List.of()));
        watermarks.report(watermark, Duration.ZERO);
        var aside = send(Map.of("entries", entries, "backlog", List.of()));

        assertThat(first.replies())
                .extracting(EntryBatchHandler.Reply::waitsFor)
                .containsOnly(AdmissionAttempt.Wait.SIDE_BATCH);
        assertThat(aside.replies())
                .extracting(it -> it.response().status())
                .containsExactly(201, 403, 201, 409);
        assertThat(
                        jdbc.sql(
                                        "select distinct xmin::text from allocation_log where allocation_id = ? and action = 'TAKEN'")
                                .param(id.value())
                                .query(String.class)
                                .list())
                .hasSize(1);
    }

    @Test
    void staff_wait_for_a_customer_who_is_taking_a_share(@Autowired SaleChangeService saleChanges) {
        plan(4, "");
        list(kim, 2);
        var isWaiting =
                jdbc.sql(
                        """
                        select exists (
                            select from pg_locks join pg_database on pg_database.oid = database
                            where datname = current_database() and classid = 151 and not granted)
                        """);

        var closing =
                saleChanges.changeShare(
                        id,
                        kim.id(),
                        _ -> {
                            var request =
                                    CompletableFuture.supplyAsync(
                                            () -> merchant.command(id, "close"));
                            await().until(() -> isWaiting.query(Boolean.class).single());
                            return request;
                        });

        assertThat(closing.orElseThrow().join().text("status")).isEqualTo("CLOSED");
    }

    @Test
    void a_sale_that_has_ended_rejects_a_change_because_of_its_status() {
        plan(4, "");
        merchant.command(id, "close").expect(200);

        assertThat(merchant.change(id, "{\"name\":\"Later\"}").code()).isEqualTo("WRONG_STATUS");
    }

    @Test
    @Tag("nightly")
    void five_thousand_customers_take_their_shares_at_once() {
        warehouse.has(merchant.wine, 5_000);
        plan(5_000, "");
        var customers =
                IntStream.range(0, 5_000).mapToObj(i -> users.add("Guest " + i, true)).toList();
        csv(
                        "PUT",
                        "",
                        customers.stream()
                                .map(it -> it.email() + ",1")
                                .collect(Collectors.joining("\n")))
                .expect(200);
        var clients = customers.stream().map(this::as).toList();

        long start = System.nanoTime();
        var statuses =
                clients.stream()
                        .gather(
                                Gatherers.mapConcurrent(
                                        200, it -> it.post(sale("/entries"), "{}").status()))
                        .toList();

        System.out.printf(
                "5,000 shares were taken in %d ms%n",
                Duration.ofNanos(System.nanoTime() - start).toMillis());
        assertThat(statuses).containsOnly(201);
        assertThat(admin.get("/api/allocations/" + id).at("/totals/taken").asInt())
                .isEqualTo(5_000);
    }

    @Test
    void an_allocation_is_cancelled_like_a_release() {
        plan(6, ",\"leftover\":{\"to\":\"STAFF\"}");
        list(kim, 2, lee, 2);
        var paid = take(kim, 2, "first").orderId();
        pay(paid, kim, 2);
        request(lee, 2).expect(200);

        admin.post(sale("/cancellation"), "{\"message\":\"Corked.\"}").expect(200);

        as(kim).awaitStatus(paid, "CANCELLED");
        var done =
                awaitAsTimePasses()
                        .until(
                                () -> admin.get(sale("/cancellation")),
                                it -> it.at("/finished").asBoolean());
        assertThat(done.number("cancelled")).isEqualTo(1);
        assertThat(
                        notices.await(
                                2,
                                it ->
                                        it instanceof SaleNotice.SaleCancelled
                                                && it.saleId().equals(id)))
                .extracting(SaleNotice::customerId)
                .containsExactlyInAnyOrder(kim.id(), lee.id());
        assertThat(take(lee, 2, "late").code()).isEqualTo("SALE_CLOSED");
        assertThat(grant(park, 1).code()).isEqualTo("WRONG_STATUS");
        assertThat(merchant.view(id).text("cancellationMessage")).isEqualTo("Corked.");
        assertThat(ownAllocation(lee).path("cancellationMessage").asString()).isEqualTo("Corked.");
        assertThat(ownAllocation(lee).path("status").asString()).isEqualTo("CLOSED");
        shop.saga.cancel(paid, CancelReason.OPERATOR);
        awaitStatus("CLOSED");
        assertThat(log()).doesNotContain("GRANTED");
    }

    @Test
    void twenty_clicks_at_once_make_one_order() {
        plan(3, "");
        list(kim, 3);
        var client = as(kim);

        var responses = atOnce(20, _ -> client.post(sale("/entries"), "{\"quantity\":3}").status());

        assertThat(responses).containsOnly(201, 409).containsOnlyOnce(201);
    }

    @Test
    void an_order_that_is_not_paid_does_not_cost_the_share() {
        plan(2, "");
        list(kim, 2);

        lapse(take(kim, 2, "first").expect(201).orderId(), kim);

        take(kim, 2, "second").expect(201);
    }

    @Test
    void a_customer_who_was_taken_off_the_list_cannot_take_again() {
        plan(5, "");
        list(kim, 3);
        var order = take(kim, 2, "first").expect(201).orderId();

        list(lee, 1);
        lapse(order, kim);

        assertThat(take(kim, 2, "second").code()).isEqualTo("INELIGIBLE");
        assertThat(shares("quantity")).containsExactly("1", "0");
        assertThat(merchant.view(id).text("remaining")).isEqualTo("5");
    }

    @Test
    void a_list_with_an_invalid_row_or_too_many_bottles_changes_nothing() {
        plan(5, "");
        list(kim, 3);
        take(kim, 2, "first");
        var unconfirmed = users.add("Choi", false);
        var file =
                "Name;Email;Bottles\nKim;%s;2\nX;nobody@example.com;1\nChoi;%s;1\nKim;%s;1\nLee;%s;many\n"
                        .formatted(
                                kim.email(),
                                unconfirmed.email(),
                                kim.email().toUpperCase(Locale.ROOT),
                                lee.email());

        var wrong = csv("PUT", "", file);
        var preview = csv("POST", "/preview", file);
        var tooMany = list(kim, 3, lee, 3);
        var lessThanTaken = list(lee, 1, kim, 1);

        wrong.expect(400);
        assertThat(wrong.values("row")).containsExactly("3", "4", "5", "6");
        assertThat(preview.values("error"))
                .containsExactly("NO_USER", "NOT_CONFIRMED", "REPEATED", "NO_QUANTITY");
        assertThat(tooMany.code()).isEqualTo("OVER_ALLOCATED");
        assertThat(lessThanTaken.number("/errors/0/row")).isEqualTo(2);
        admin.put(sale("/allocations"), "[null,{}]").expect(400);
        as(kim).put(sale("/allocations"), "[]").expect(403);
        assertThat(shares("quantity")).containsExactly("3");
    }

    @Test
    void only_customers_whose_row_changes_are_notified_again() {
        plan(6, "");
        csv("PUT", "", "%s\t1\n%s\t2\n%s\t3".formatted(kim.email(), lee.email(), park.email()));

        list(kim, 1, lee, 4);

        assertThat(notices.await(5, it -> it.saleId().equals(id)))
                .extracting(
                        SaleNotice::customerId,
                        it ->
                                it instanceof AllocationOffered offer
                                        ? offer.shares().getFirst().quantity()
                                        : it.getClass())
                .containsExactlyInAnyOrder(
                        tuple(kim.id(), 1),
                        tuple(lee.id(), 2),
                        tuple(park.id(), 3),
                        tuple(lee.id(), 4),
                        tuple(park.id(), AllocationWithdrawn.class));
        assertThat(log())
                .containsExactly(
                        "ALLOTTED", "OPENED", "LISTED", "LISTED", "LISTED", "UNLISTED", "LISTED");
    }

    @Test
    void no_offer_is_sent_before_the_start_or_without_the_bottles() {
        var start = TestClock.now().plus(Duration.ofHours(1));
        var planned = plan(101, start, start.plusSeconds(60), "");
        list(kim, 3);

        var withoutBottles = merchant.command(id, "open");
        await().until(() -> merchant.change(id, "{\"quantity\":100}").status() == 200);

        assertThat(planned.text("reason")).isEqualTo("NOT_ENOUGH_STOCK");
        assertThat(withoutBottles.code()).isEqualTo("NOT_ENOUGH_STOCK");
        awaitStatus("OPEN");
        assertThat(log()).containsExactly("LISTED", "ALLOTTED", "OPENED");

        plan(3, start, start.plusSeconds(60), "");
        list(lee, 3);
        assertThat(take(lee, 1, "early").code()).isEqualTo("SALE_NOT_OPEN");
        assertThat(as(lee).get("/api/allocations/me").body()).isEmpty();
        assertThat(merchant.command(id, "open").text("status")).isEqualTo("OPEN");
        notices.await(it -> it.customerId().equals(lee.id()));
    }

    @Test
    void an_open_allocation_gets_more_or_fewer_bottles_and_only_more_time() {
        plan(5, "");

        assertThat(merchant.change(id, "{\"quantity\":101}").code()).isEqualTo("NOT_ENOUGH_STOCK");
        assertThat(merchant.change(id, "{\"quantity\":8}").text("quantity")).isEqualTo("8");
        assertThat(merchant.change(id, "{\"quantity\":7}").text("quantity")).isEqualTo("7");
        assertThat(merchant.change(id, "{\"quantity\":8}").text("quantity")).isEqualTo("8");
        assertThat(merchant.change(id, "{\"price\":1}").code()).isEqualTo("WRONG_STATUS");
        merchant.change(id, "{\"hasWaitlist\":true}").expect(400);
        merchant.endAt(id, TestClock.now().plusSeconds(60)).expect(409);
        merchant.endAt(id, TestClock.now().plus(Duration.ofDays(9))).expect(200);
        list(kim, 8).expect(200);
    }

    @Test
    void the_undecided_are_reminded_and_the_end_comes_by_itself() {
        plan(3, "");
        list(kim, 1, lee, 1, park, 1);
        var order = take(kim, 1, "first").expect(201).orderId();
        as(lee).delete(sale("/entries/me")).expect(204);

        TestClock.RUNNING.advance(Duration.ofDays(6));
        notices.await(it -> it instanceof AllocationEnding && it.saleId().equals(id));
        TestClock.RUNNING.advance(Duration.ofDays(1));
        awaitStatus("GRANTING");
        var late = take(park, 1, "late");
        assertThat(warehouse.isReturned(id)).as("while an order is not paid").isFalse();
        lapse(order, kim);

        assertThat(late.code()).isEqualTo("SALE_CLOSED");
        assertThat(notices.messages())
                .filteredOn(it -> it instanceof AllocationEnding && it.saleId().equals(id))
                .extracting(SaleNotice::customerId)
                .containsExactly(park.id());
        awaitStatus("CLOSED");
        assertThat(warehouse.isReturned(id)).isTrue();
    }

    @Test
    void what_is_not_taken_goes_to_the_requests_in_the_order_of_the_list() {
        var last = users.add("Choi", true);
        plan(1, ",\"paymentWindow\":\"PT48H\"");
        list(kim, 1, lee, 0, park, 0, last, 0);
        Stream.of(last, park, lee)
                .forEach(it -> assertThat(request(it, 2).status()).isEqualTo(200));

        merchant.command(id, "close");
        var first = placed(lee);
        var withdrawn = as(lee).delete(sale("/allocation-requests/me"));
        lapse(first.orderId(), lee);
        pay(placed(park).orderId(), park, 1);

        assertThat(first.paymentWindow()).isEqualTo(Duration.ofDays(2));
        assertThat(withdrawn.code()).isEqualTo("ALLOCATION_REQUEST_GRANTED");
        assertThat(as(park).get(sale("/allocation-requests/me")).text("granted")).isEqualTo("1");
        awaitStatus("CLOSED");
        var notGranted =
                notices.await(
                        it -> it instanceof AllocationRequestNotGranted && it.saleId().equals(id));
        assertThat(notGranted.customerId()).isEqualTo(last.id());
        assertThat(shares("granted")).containsExactly("0", "0", "1", "0");
    }

    @Test
    void staff_grant_the_leftover_manually_and_then_put_it_on_sale() {
        plan(4, ",\"leftover\":{\"to\":\"STAFF\"}");
        list(kim, 3);
        assertThat(grant(lee, 2).code())
                .as("the share is not free yet")
                .isEqualTo("OVER_ALLOCATED");
        merchant.command(id, "close");
        awaitStatus("KEPT");

        pay(grant(lee, 2).expect(201).orderId(), lee, 2);
        awaitStatus("KEPT");
        var file = admin.with("Accept", "text/csv").get(sale("/allocations")).content();
        assertThat(warehouse.isReturned(id)).isFalse();
        admin.put("/api/allocations/" + id + "/leftover", "{\"to\":\"SALE\"}");

        assertThat(file).contains("\"%s\",\"Lee\",0,0,\"false\",0,0,2,2".formatted(lee.email()));
        awaitStatus("CLOSED");
        assertThat(grant(lee, 1).code()).isEqualTo("WRONG_STATUS");
    }

    @Test
    void the_leftover_goes_to_the_release_that_the_merchant_chose() {
        var start = TestClock.now().plus(Duration.ofDays(9));
        var release =
                merchant.created(SalePlanJson.plan().startsAt(start).endsAt(start.plusSeconds(60)));
        var unknown = plan(4, leftoverTo(UUID.randomUUID()));
        plan(4, leftoverTo(release));
        warehouse.passesOn(4, 14);

        merchant.command(id, "close");

        assertThat(unknown.invalidField()).isEqualTo("leftover.targetReleaseId");
        awaitStatus("CLOSED");
        assertThat(warehouse.targetReleaseOf(id)).isEqualTo(release);
        assertThat(merchant.view(release).text("quantity")).isEqualTo("14");
    }

    @Test
    void a_list_is_suggested_from_what_customers_have_paid() {
        plan(4, "");
        list(kim, 1, lee, 3);
        pay(take(kim, 1, "first").expect(201).orderId(), kim, 1);
        pay(take(lee, 3, "first").expect(201).orderId(), lee, 3);
        plan(100, "");

        var suggested = admin.get(sale("/allocations/suggestion?perCustomer=999"));

        var emails = List.of(kim.email(), lee.email());
        assertThat(suggested.text("rule")).startsWith("100 units in proportion");
        assertThat(suggested.at("rows"))
                .filteredOn(row -> emails.contains(row.path("email").asString()))
                .extracting(row -> row.path("name").asString(), row -> row.path("spent").asLong())
                .containsExactly(tuple("Lee", 3 * PRICE), tuple("Kim", PRICE));
        admin.get(sale("/allocations/suggestion?months=0")).expect(400);
    }

    @Test
    void an_imported_customer_gets_an_offer_before_claiming_the_account() {
        var imported = users.addUnclaimed("Choi");
        plan(4, "");

        list(kim, 1, imported, 3);

        assertThat(notices.await(it -> it.customerId().equals(imported.id())))
                .isInstanceOf(AllocationOffered.class);
    }

    @Test
    void the_list_of_customers_is_sorted_by_what_they_bought() {
        plan(4, "");
        list(kim, 1, lee, 3);
        pay(take(lee, 3, "first").expect(201).orderId(), lee, 3);
        pay(take(kim, 1, "first").expect(201).orderId(), kim, 1);
        var directory = "/api/customers/directory?group=" + users.addGroup(park, kim, lee);

        assertThat(admin.get(directory + "&sort=SPENT").at("content"))
                .extracting(
                        row -> row.at("/account/name").asString(),
                        row -> row.at("/spending/spent").asLong())
                .containsExactly(tuple("Lee", 3 * PRICE), tuple("Kim", PRICE), tuple("Park", 0L));
        assertThat(admin.get(directory + "&sort=LAST_ORDER").values("name"))
                .containsExactly("Kim", "Lee", "Park");
        assertThat(admin.get(directory + "&size=2&page=1").values("name")).containsExactly("Lee");
        assertThat(admin.get("/api/customers/" + lee.id() + "/spending").number("orders"))
                .isEqualTo(1);
    }

    @Test
    void a_long_list_of_customers_is_sorted_by_the_projection(
            @Autowired @Qualifier("orderProjectionJob") PollingJob projection,
            @Autowired TransactionOperations transaction) {
        plan(4, "");
        list(kim, 1, lee, 3);
        pay(take(lee, 3, "first").expect(201).orderId(), lee, 3);
        pay(take(kim, 1, "first").expect(201).orderId(), kim, 1);
        var others = Stream.generate(() -> users.add("Other", true)).limit(500);
        var group = users.addGroup(Stream.concat(others, Stream.of(kim, lee)).toArray(User[]::new));
        var directory = "/api/customers/directory?size=3&group=" + group + "&sort=";
        BiConsumer<String, List<String>> awaitNames =
                (sort, names) ->
                        await().untilAsserted(() -> {
                            transaction.executeWithoutResult(_ -> projection.handleDue(2_000));
                            assertThat(admin.get(directory + sort).values("name")).isEqualTo(names);
                        });

        awaitNames.accept("SPENT", List.of("Lee", "Kim", "Other"));
        awaitNames.accept("LAST_ORDER", List.of("Kim", "Lee", "Other"));

        admin.post(sale("/cancellation"), "{\"message\":\"Corked.\"}").expect(200);
        awaitNames.accept("SPENT", List.of("Other", "Other", "Other"));
    }

    @Test
    void a_long_list_without_a_filter_is_paged_in_the_projection() {
        var ids = IntStream.range(0, 501).mapToObj(i -> users.add("No. " + i, true).id()).toList();
        var buyers = ids.subList(0, 4).stream().map(it -> it.value().toString()).toList();
        var array = "{" + String.join(",", buyers) + "}";
        // They outspend the buyers of all other tests, in either payment mode.
        jdbc.sql(
                        """
                        insert into customer_spending (customer_id, test, spent, last_order_at)
                        select id, test, 1000000000000 + place, now()
                        from unnest(?::uuid[]) with ordinality as buyer (id, place),
                             (values (true), (false)) as payment_mode (test)
                        """)
                .param(array)
                .update();
        var page = "/api/customers/directory?sort=SPENT&size=2&page=";

        try {
            assertThat(admin.get(page + 0).values("name")).containsExactly("No. 3", "No. 2");
            assertThat(admin.get(page + 1).values("name")).containsExactly("No. 1", "No. 0");
        } finally {
            jdbc.sql("delete from customer_spending where customer_id = any(?::uuid[])")
                    .param(array)
                    .update();
        }
    }

    @Test
    void money_that_was_charged_back_was_not_spent(@Autowired InMemoryPaymentProvider provider) {
        plan(4, "");
        list(kim, 1, lee, 3);
        pay(take(kim, 1, "first").expect(201).orderId(), kim, 1);
        var disputed = take(lee, 3, "first").expect(201).orderId();
        pay(disputed, lee, 3);
        provider.dispute(
                disputed,
                new Dispute(
                        "dp_" + disputed,
                        DisputeStatus.LOST,
                        3 * PRICE,
                        "fraudulent",
                        null,
                        TestClock.now()));
        shop.report(disputed);
        await().untilAsserted(() ->
                assertThat(admin.get("/api/orders/" + disputed).text("hold"))
                        .isEqualTo("CHARGEBACK"));
        plan(100, "");

        var suggested = admin.get(sale("/allocations/suggestion?perCustomer=999"));

        assertThat(suggested.at("rows"))
                .extracting(row -> row.path("email").asString())
                .contains(kim.email())
                .doesNotContain(lee.email());
    }

    @Test
    void the_audit_finds_a_list_that_was_changed_behind_the_rules() {
        plan(2, "");
        list(kim, 2);
        take(kim, 2, "first");
        var change = "update allocation_share set quantity = ? where customer_id = ?";

        jdbc.sql(change).params(3, kim.id().value()).update();
        var promisedTooMuch = brokenRules();
        jdbc.sql(change).params(1, kim.id().value()).update();
        var tookTooMuch = brokenRules();
        jdbc.sql(change).params(2, kim.id().value()).update();

        assertThat(promisedTooMuch).singleElement().asString().contains("promised or sold more");
        assertThat(tookTooMuch).singleElement().asString().contains("than their allocation");
    }

    @Test
    void an_allocation_without_orders_is_deleted_and_its_offers_are_withdrawn() {
        plan(5, "");
        list(kim, 3);

        merchant.delete(id).expect(204);

        notices.await(it -> it instanceof AllocationWithdrawn && it.customerId().equals(kim.id()));
        await().until(() -> warehouse.isReturned(id));
        assertThat(as(kim).get("/api/allocations/me").body()).isEmpty();
        assertThat(take(kim, 1, "late").code()).isEqualTo("SALE_NOT_FOUND");
        assertThat(admin.get("/api/allocations").values("id")).doesNotContain(id.toString());
        assertThat(merchant.delete(id).code()).isEqualTo("SALE_NOT_FOUND");
    }

    @Test
    void a_customer_who_takes_a_share_in_the_same_moment_keeps_the_allocation_or_gets_no_order() {
        for (int round = 0; round < 6; round++) {
            var customer = users.add("Choi", true);
            plan(5, "");
            list(customer, 3);
            var later = CompletableFuture.delayedExecutor(5L * round, TimeUnit.MILLISECONDS);
            var deletion = CompletableFuture.supplyAsync(() -> merchant.delete(id), later);

            var taken = take(customer, 1, "race");

            if (deletion.join().status() == 204) {
                assertThat(taken.status()).isIn(403, 404);
                assertThat(as(customer).get("/api/orders").at("/content")).isEmpty();
            } else {
                assertThat(deletion.join().code()).isEqualTo("SALE_HAS_CUSTOMERS");
                taken.expect(201);
                assertThat(status()).isEqualTo("OPEN");
            }
        }
    }

    @Test
    void a_release_that_is_to_get_the_leftover_is_deleted_only_after_the_allocation() {
        var release = merchant.created(SalePlanJson.plan());
        plan(5, leftoverTo(release));

        assertThat(merchant.delete(release).code()).isEqualTo("SALE_IS_TARGET_RELEASE");
        merchant.delete(id).expect(204);
        merchant.delete(release).expect(204);
    }

    private List<String> brokenRules() {
        return shop.brokenChecks().stream()
                .filter(check -> check.contains("ALLOCATION") || check.contains("ADMISSION"))
                .toList();
    }

    private TestResponse plan(int quantity, String more) {
        return plan(quantity, TestClock.now(), TestClock.now().plus(Duration.ofDays(7)), more);
    }

    private TestResponse plan(int quantity, Instant start, Instant end, String more) {
        var body =
                """
                {"kind":"ALLOCATION","name":"Spring","productId":"%s","quantity":%d,"price":%d,
                 "startsAt":"%s","endsAt":"%s"%s}
                """
                        .formatted(merchant.wine, quantity, PRICE, start, end, more);
        var response = admin.post("/api/sales", body);
        if (response.status() == 201) {
            id = new SaleId(UUID.fromString(response.text("id")));
            await().until(() -> !status().equals("ALLOTTING"));
            return merchant.view(id);
        }
        return response;
    }

    private static String leftoverTo(Object release) {
        return ",\"leftover\":{\"to\":\"RELEASE\",\"targetReleaseId\":\"%s\"}".formatted(release);
    }

    /// @param rows a user and a quantity, in turn
    private TestResponse list(Object... rows) {
        var body =
                IntStream.range(0, rows.length / 2)
                        .mapToObj(i -> share((User) rows[2 * i], rows[2 * i + 1]))
                        .collect(Collectors.joining(",", "[", "]"));
        return admin.put(sale("/allocations"), body);
    }

    private static String share(User user, Object quantity) {
        return "{\"email\":\"%s\",\"quantity\":%s}".formatted(user.email(), quantity);
    }

    private TestResponse csv(String method, String path, String file) {
        return admin.with("Content-Type", "text/csv")
                .send(method, sale("/allocations" + path), file.getBytes(UTF_8));
    }

    private TestResponse take(User user, int quantity, String key) {
        return as(user).withKey(key).post(sale("/entries"), "{\"quantity\":" + quantity + "}");
    }

    private TestResponse request(User user, int quantity) {
        return as(user).put(sale("/allocation-requests/me"), "{\"quantity\":" + quantity + "}");
    }

    private TestResponse grant(User user, int quantity) {
        return admin.post(sale("/allocations/grants"), share(user, quantity));
    }

    private JsonNode ownAllocation(User user) {
        return as(user).get("/api/allocations/me").body().path(0);
    }

    private String reasonAgainst(String action) {
        return ownAllocation(kim).at("/actions/" + action + "/reason").asString();
    }

    private List<String> shares(String field) {
        return admin.get(sale("/allocations"))
                .body()
                .valueStream()
                .map(row -> row.path(field).asString())
                .toList();
    }

    private List<String> log() {
        return admin.get(sale("/allocations/log")).values("action").reversed();
    }

    private String status() {
        return admin.get("/api/allocations/" + id).text("status");
    }

    private void awaitStatus(String requested) {
        awaitAsTimePasses().untilAsserted(() -> assertThat(status()).isEqualTo(requested));
    }

    private OrderPlaced placed(User user) {
        return awaitAsTimePasses()
                .until(
                        () ->
                                shop.saga.received(
                                        OrderPlaced.class, it -> it.customerId().equals(user.id())),
                        it -> !it.isEmpty())
                .getFirst();
    }

    private void pay(OrderId order, User user, int quantity) {
        shop.saga.accept(
                order,
                new PricedLine(merchant.wine, LocalizedText.of("Almaviva"), PRICE, quantity),
                WINDOW);
        as(user).awaitStatus(order, "NOTPAYED");
        shop.pay(order, as(user));
    }

    private void lapse(OrderId order, User user) {
        shop.saga.cancel(order, CancelReason.PAYMENT_TIMEOUT);
        as(user).awaitStatus(order, "TIMEOUT");
    }

    private Client as(User user) {
        return shop.as(user.id());
    }

    private String sale(String path) {
        return "/api/sales/" + id + path;
    }
}
