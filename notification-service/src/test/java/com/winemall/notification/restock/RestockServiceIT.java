package com.winemall.notification.restock;

import static com.winemall.notification.ExternalServices.ORDERS;
import static com.winemall.notification.ExternalServices.OUTCOMES;
import static com.winemall.notification.ExternalServices.PRODUCTS;
import static com.winemall.notification.ExternalServices.SES;
import static com.winemall.notification.ExternalServices.SHOP_URL;
import static com.winemall.notification.ExternalServices.USERS;
import static com.winemall.test.TestTokens.admin;
import static com.winemall.test.TestTokens.customer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.f4b6a3.uuid.UuidCreator;
import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.LocalizedText;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.ReplenishmentId;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.Shortage;
import com.winemall.contracts.order.OrderEvent;
import com.winemall.contracts.order.OrderEvent.OrderCancelRequested;
import com.winemall.contracts.order.OrderEvent.OrderDelivered;
import com.winemall.contracts.order.OrderEvent.OrderPaid;
import com.winemall.contracts.order.OrderEvent.OrderRefunded;
import com.winemall.contracts.order.OrderEvent.OrderShipped;
import com.winemall.contracts.order.OrderEvent.PaymentAuthorized;
import com.winemall.contracts.order.OrderEvent.PaymentExtended;
import com.winemall.contracts.order.Parcel;
import com.winemall.contracts.order.PaymentMethod;
import com.winemall.contracts.order.Purchase;
import com.winemall.contracts.outcome.OrderOutcome.OrderCanceled;
import com.winemall.contracts.outcome.OrderOutcome.OrderCompleted;
import com.winemall.contracts.pricing.PricedLine;
import com.winemall.contracts.product.ProductEvent.AdResumptionRequested;
import com.winemall.contracts.product.ProductEvent.AdSuspensionRequested;
import com.winemall.contracts.product.ProductEvent.ReplenishmentFailed;
import com.winemall.contracts.product.ProductEvent.StockDepleted;
import com.winemall.contracts.product.ProductEvent.StockReplenished;
import com.winemall.contracts.user.AccountState;
import com.winemall.contracts.user.MarketingDecision;
import com.winemall.contracts.user.UserEvent;
import com.winemall.contracts.user.UserEvent.CustomerDeleted;
import com.winemall.contracts.user.UserEvent.CustomerRegistered;
import com.winemall.notification.NotificationTest;
import com.winemall.notification.email.EmailLockRepository;
import com.winemall.notification.email.EmailRepository;
import com.winemall.notification.email.UnsentEmailRepository;
import com.winemall.notification.provider.ses.SesServer;
import com.winemall.notification.restock.RestockNoticeService.RestockSettings;
import com.winemall.notification.sending.EmailSending;
import com.winemall.notification.template.TestLinks;
import com.winemall.test.TestClock;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.client.RestTestClient;
import org.springframework.transaction.support.TransactionOperations;

/// Restock notices, payment reminders and emails to staff.
@NotificationTest
class RestockServiceIT {

    private static final AccountState CONFIRMED = new AccountState(List.of(), false, false, null);

    private static final String LINK = SHOP_URL + "/api/restock-subscriptions/unsubscribe?token=";

    private final RestTestClient http;
    private final JdbcClient jdbc;
    private final EmailSending sending;
    private final TransactionOperations transaction;
    private final RestockNoticeService notices;
    private final RestockSubscriptionRepository restockSubscriptions;
    private final EmailRepository emails;

    /// Each test has a customer and a wine of its own.
    private final CustomerId jane = new CustomerId(UuidCreator.getTimeOrderedEpoch());

    private final ProductId wine = new ProductId(UuidCreator.getTimeOrderedEpoch());

    RestockServiceIT(
            @LocalServerPort int port,
            JdbcClient jdbc,
            TransactionOperations transaction,
            RestockNoticeService notices,
            RestockSubscriptionRepository restockSubscriptions,
            EmailRepository emails,
            EmailSending sending) {
        this.sending = sending;
        this.jdbc = jdbc;
        this.transaction = transaction;
        this.notices = notices;
        this.restockSubscriptions = restockSubscriptions;
        this.emails = emails;
        http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
    }

    @AfterEach
    void all_invariants_hold() {
        http.get()
                .uri("/audit/checks")
                .header(HttpHeaders.AUTHORIZATION, "Bearer " + admin(jane))
                .exchange()
                .expectStatus()
                .isOk()
                .expectBody()
                .jsonPath("$[?(@.holds == false)]")
                .isEmpty();
    }

    // For those who work for the shop.

    @Test
    void stock_manager_and_ad_manager_get_one_email_for_each_event() {
        var stockManager = "stock." + wine + "@winemall.test";
        var adManager = "ads." + wine + "@winemall.test";
        var now = TestClock.now();
        var failed =
                new ReplenishmentFailed(
                        wine,
                        4,
                        new ReplenishmentId(wine.value()),
                        LocalizedText.of("Barolo"),
                        60,
                        10,
                        "HTTP 503",
                        stockManager,
                        now);
        var suspended =
                new AdSuspensionRequested(wine, 2, LocalizedText.of("Barolo"), adManager, now);
        var resumed =
                new AdResumptionRequested(wine, 6, LocalizedText.of("Barolo"), adManager, now);
        var otherReplenishment = new ReplenishmentId(jane.value());

        for (int i = 0; i < 3; i++) {
            PRODUCTS.send("failed", failed);
            PRODUCTS.send("suspended", suspended);
            PRODUCTS.send("resumed", resumed);
        }
        PRODUCTS.send(
                new ReplenishmentFailed(
                        wine,
                        8,
                        otherReplenishment,
                        LocalizedText.of("Barolo"),
                        60,
                        10,
                        "HTTP 503",
                        null,
                        now));

        sending.await()
                .untilAsserted(() -> {
                    assertThat(SES.emailsTo(stockManager))
                            .extracting(SesServer.Request::subject)
                            .containsExactly("[Test Cellar] 공급처 발주 실패: Barolo");
                    assertThat(SES.emailsTo(adManager))
                            .extracting(SesServer.Request::subject)
                            .containsExactlyInAnyOrder(
                                    "[Test Cellar] 광고 중단 요청: Barolo",
                                    "[Test Cellar] 광고 재개 요청: Barolo");
                });
        assertThat(SES.emailsTo(stockManager).getFirst().text()).contains("HTTP 503", "10회");
        assertThat(
                        jdbc.sql("select count(*) from email where cause like :cause")
                                .param("cause", wine + "/product/%")
                                .query(Long.class)
                                .single())
                .isEqualTo(3);
    }

    // Restocks.

    @Test
    void a_minor_gets_the_emails_about_an_order_but_no_notice() {
        USERS.send(
                new UserEvent.CustomerChanged(
                        jane,
                        2,
                        address(jane),
                        "Jane",
                        "en",
                        TestClock.now(),
                        new AccountState(List.of(), false, false, null, true, null, null)));
        OUTCOMES.send(lost(jane, newOrder(), TestClock.now()));
        awaitEmails(jane, "OUT_OF_STOCK", 1);

        PRODUCTS.send(replenished(3, TestClock.now()));

        await().until(() -> emails(jane, "RESTOCK") == 1);
        await().until(() -> statusOf(jane, "RESTOCK").equals("WITHDRAWN"));
    }

    @Test
    void a_customer_who_opted_out_of_marketing_gets_only_a_notice_that_they_subscribe_to() {
        register(jane, "en");
        OUTCOMES.send(lost(jane, newOrder(), TestClock.now()));
        awaitEmails(jane, "OUT_OF_STOCK", 1);
        var optOut = new MarketingDecision(false, TestClock.now(), false, "token");
        USERS.send(
                new UserEvent.CustomerChanged(
                        jane,
                        2,
                        address(jane),
                        "Jane",
                        "en",
                        TestClock.now(),
                        new AccountState(List.of(), false, false, optOut)));
        awaitEmails(jane, "CONSENT_WITHDRAWN", 1);
        var other = newProduct();

        OUTCOMES.send(lost(jane, other, newOrder(), TestClock.now()));
        PRODUCTS.send(replenished(3, TestClock.now()));
        awaitEmails(jane, "OUT_OF_STOCK", 2);
        awaitVersion(3);

        assertThat(subscriptions(other)).isZero();
        assertThat(emails(jane, "RESTOCK")).isZero();
        put(wine).expectStatus().is2xxSuccessful();
        PRODUCTS.send(replenished(5, TestClock.now()));
        awaitEmails(jane, "RESTOCK", 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ko", "en"})
    void a_subscription_gets_one_email_in_three_restocks(String locale) {
        register(jane, locale);
        var order = newOrder();
        OUTCOMES.send("lost", lost(jane, order, TestClock.now()));
        awaitEmails(jane, "OUT_OF_STOCK", 1);

        PRODUCTS.send("first", replenished(1, TestClock.now()));
        awaitEmails(jane, "RESTOCK", 1);
        PRODUCTS.send(new StockDepleted(wine, 2, "Barolo", TestClock.now()));
        PRODUCTS.send("first", replenished(1, TestClock.now()));
        OUTCOMES.send("lost", lost(jane, order, TestClock.now()));
        PRODUCTS.send(replenished(3, TestClock.now()));
        PRODUCTS.send(replenished(5, TestClock.now()));
        awaitVersion(5);

        assertThat(emails(jane, "RESTOCK")).isEqualTo(1);
        assertThat(isSubscribed()).isFalse();
        assertThat(emails(jane, "OUT_OF_STOCK")).isEqualTo(1);
        var email = restockEmailTo(jane);
        assertThat(email.subject())
                .isEqualTo(
                        locale.equals("ko")
                                ? "[Test Cellar] 재입고 안내: Barolo"
                                : "[Test Cellar] Back in stock: Barolo");
        assertThat(email.text()).contains(SHOP_URL + "/products/" + wine);
        var headers = email.body().at("/Content/Simple/Headers");
        assertThat(headers.at("/1/Name").asString()).isEqualTo("List-Unsubscribe");
        assertThat(headers.at("/1/Value").asString()).isEqualTo("<" + linkIn(email) + ">");
        assertThat(headers.at("/2/Name").asString()).isEqualTo("List-Unsubscribe-Post");
        assertThat(headers.at("/2/Value").asString()).isEqualTo("List-Unsubscribe=One-Click");
    }

    @Test
    void an_order_ends_only_the_notice_of_its_customer() {
        var kim = newCustomer();
        for (var customer : List.of(jane, kim)) {
            register(customer, "en");
            put(customer, wine).expectStatus().isNoContent();
        }

        OUTCOMES.send(completed(newOrder(), TestClock.now().plusSeconds(300), false));
        await().until(() -> subscriptions() == 1);
        PRODUCTS.send(replenished(1, TestClock.now()));

        awaitEmails(kim, "RESTOCK", 1);
        assertThat(emails(jane, "RESTOCK")).as("she has ordered the wine").isZero();
    }

    @Test
    void a_shop_can_allow_more_emails(
            @Autowired UnsentEmailRepository unsentEmails, @Autowired EmailLockRepository locks) {
        var twice = noticesWith(new RestockSettings(false, 2), unsentEmails, locks);
        put(wine).expectStatus().isNoContent();

        for (int version = 1; version <= 3; version++) {
            var restock = replenished(version, TestClock.now());
            transaction.executeWithoutResult(_ -> twice.announce(List.of(restock)));
        }

        assertThat(emails(jane, "RESTOCK")).isEqualTo(2);
    }

    @Test
    void an_outcome_that_arrives_again_does_not_end_a_later_notice() {
        register(jane, "en");
        var order = new OrderId(UuidCreator.getTimeOrderedEpoch(TestClock.now().minusSeconds(60)));
        var completed = completed(order, TestClock.now().plusSeconds(300), false);
        OUTCOMES.send(completed);
        await().until(() -> emails(jane, "PAYMENT_REQUEST") == 1);
        put(wine).expectStatus().isNoContent();

        OUTCOMES.send(completed);
        OUTCOMES.sendAfter(completed, lost(jane, newProduct(), newOrder(), TestClock.now()));
        awaitEmails(jane, "OUT_OF_STOCK", 1);

        assertThat(isSubscribed()).isTrue();
    }

    @Test
    void without_the_setting_only_customers_who_subscribe_get_a_notice(
            @Autowired UnsentEmailRepository unsentEmails, @Autowired EmailLockRepository locks) {
        var optInOnly = noticesWith(new RestockSettings(false, 1), unsentEmails, locks);

        transaction.executeWithoutResult(
                _ -> optInOnly.outOfStock(List.of(lost(jane, newOrder(), TestClock.now()))));

        assertThat(subscriptions()).isZero();
    }

    @Test
    void a_restock_after_the_order_is_announced_in_any_order_of_arrival() {
        register(jane, "en");
        var order = newOrder();
        var canceledAt = TestClock.now();
        PRODUCTS.send(replenished(1, canceledAt.plusSeconds(2)));
        awaitVersion(1);

        OUTCOMES.send(lost(jane, order, canceledAt));
        awaitEmails(jane, "RESTOCK", 1);

        PRODUCTS.send(replenished(2, canceledAt.plusSeconds(4)));
        awaitVersion(2);
        assertThat(emails(jane, "RESTOCK")).isEqualTo(1);
    }

    @Test
    void a_restock_before_the_order_is_not_announced_but_the_next_one_is() {
        register(jane, "en");
        var restock = TestClock.now().minusSeconds(60);
        OUTCOMES.send(lost(jane, newOrder(), TestClock.now()));
        awaitEmails(jane, "OUT_OF_STOCK", 1);

        PRODUCTS.send(replenished(1, restock));
        awaitVersion(1);
        assertThat(emails(jane, "RESTOCK")).as("it was gone again when she ordered").isZero();
        OUTCOMES.send(lost(jane, newOrder(), TestClock.now()));
        awaitEmails(jane, "OUT_OF_STOCK", 2);
        assertThat(emails(jane, "RESTOCK")).isZero();
        PRODUCTS.send(replenished(2, TestClock.now()));

        awaitEmails(jane, "RESTOCK", 1);
    }

    @Test
    void a_restock_between_the_order_and_its_cancellation_is_announced() {
        var placed = TestClock.now().minusSeconds(60);
        var order = new OrderId(UuidCreator.getTimeOrderedEpoch(placed));
        register(jane, "en");
        PRODUCTS.send(replenished(1, placed.plusSeconds(30)));
        awaitVersion(1);

        OUTCOMES.send(lost(jane, order, placed.plusSeconds(50)));

        awaitEmails(jane, "RESTOCK", 1);
        assertThat(isSubscribed()).isFalse();
    }

    @Test
    void concurrent_orders_and_restocks_lead_to_one_email_each()
            throws InterruptedException, ExecutionException {
        var wines = IntStream.range(0, 60).mapToObj(_ -> newProduct()).toList();
        var canceledAt = TestClock.now().truncatedTo(ChronoUnit.MICROS);
        try (var threads = Executors.newFixedThreadPool(3)) {
            for (var one : wines) {
                var start = new CyclicBarrier(3);
                var restock =
                        new StockReplenished(
                                one, 1, LocalizedText.of("Barolo"), 5, canceledAt.plusSeconds(1));
                var lost =
                        IntStream.range(0, 4)
                                .mapToObj(_ -> lost(newCustomer(), one, newOrder(), canceledAt))
                                .toList();
                var first = threads.submit(() -> lose(start, lost.subList(0, 2)));
                var second = threads.submit(() -> lose(start, lost.subList(2, 4)));
                var announcement =
                        threads.submit(() -> {
                            start.await();
                            transaction.executeWithoutResult(
                                    _ -> notices.announce(List.of(restock)));
                            return null;
                        });
                first.get();
                second.get();
                announcement.get();
            }
        }

        for (var one : wines) {
            assertThat(restockEmails(one)).isEqualTo(4);
            assertThat(subscriptions(one)).isZero();
        }
    }

    @Test
    @Tag("nightly")
    void thousands_of_subscribers_get_one_email_each() {
        var canceledAt = TestClock.now();
        var lost =
                IntStream.range(0, 5_050)
                        .mapToObj(_ -> lost(newCustomer(), wine, newOrder(), canceledAt))
                        .toList();
        transaction.executeWithoutResult(_ -> notices.outOfStock(lost));
        assertThat(subscriptions()).isEqualTo(5_050);

        var restock = replenished(1, canceledAt.plusSeconds(1));
        PRODUCTS.send("first", restock);
        PRODUCTS.send("first", restock);
        awaitVersion(1);

        assertThat(restockEmails(wine)).isEqualTo(5_050);
    }

    @Test
    void a_deleted_customer_has_no_subscriptions() {
        register(jane, "en");
        OUTCOMES.send(lost(jane, newOrder(), TestClock.now()));
        await().until(() -> subscriptions() == 1);

        USERS.send(new CustomerDeleted(jane, 2, TestClock.now()));

        await().until(() -> subscriptions() == 0);
        OUTCOMES.send(lost(jane, newOrder(), TestClock.now()));
        await().until(() -> emails(jane, "OUT_OF_STOCK") == 2);
        assertThat(subscriptions()).isZero();
    }

    // Subscribing by hand.

    @Test
    void a_customer_subscribes_and_unsubscribes() {
        register(jane, "en");

        assertThat(isSubscribed()).isFalse();
        put(wine).expectStatus().isNoContent();
        put(wine).expectStatus().isNoContent();
        assertThat(isSubscribed()).isTrue();
        delete(wine).expectStatus().isNoContent();
        delete(wine).expectStatus().isNoContent();
        assertThat(isSubscribed()).isFalse();
        PRODUCTS.send(replenished(1, TestClock.now()));
        awaitVersion(1);
        assertThat(emails(jane, "RESTOCK")).isZero();

        put(wine).expectStatus().isNoContent();
        // A restock shortly before the request may arrive after it.
        PRODUCTS.send(replenished(2, TestClock.now().minusSeconds(5)));

        awaitEmails(jane, "RESTOCK", 1);
    }

    @Test
    void a_customer_has_at_most_a_thousand_subscriptions() {
        jdbc.sql(
                        """
                        insert into restock_subscription (product_id, customer_id, state, since)
                        select gen_random_uuid(), :id, 'SUBSCRIBED', now()
                        from generate_series(1, 999)
                        """)
                .param("id", jane.value())
                .update();
        put(newProduct()).expectStatus().isNoContent();

        put(wine)
                .expectStatus()
                .isEqualTo(409)
                .expectBody()
                .jsonPath("$.code")
                .isEqualTo("TOO_MANY_SUBSCRIPTIONS");

        assertThat(subscriptions()).isZero();
    }

    @Test
    void a_user_sees_which_products_they_are_subscribed_to() {
        var other = new ProductId(UuidCreator.getTimeOrderedEpoch());
        put(wine);
        put(other);
        delete(other);

        get("/api/restock-subscriptions").json("[{\"productId\":\"%s\"}]".formatted(wine));
        get("/api/products/" + wine + "/restock-subscription").json("{\"subscribed\":true}");
        get("/api/products/" + other + "/restock-subscription").json("{\"subscribed\":false}");
    }

    @Test
    void only_users_subscribe_and_only_to_products() {
        var uri = "/api/products/" + wine + "/restock-subscription";
        for (var method : List.of(HttpMethod.GET, HttpMethod.PUT, HttpMethod.DELETE)) {
            http.method(method).uri(uri).exchange().expectStatus().isUnauthorized();
            http.method(method)
                    .uri("/api/products/wine/restock-subscription")
                    .header(HttpHeaders.AUTHORIZATION, "Bearer " + customer(jane))
                    .exchange()
                    .expectStatus()
                    .isBadRequest()
                    .expectBody()
                    .jsonPath("$.code")
                    .isEqualTo("INVALID_REQUEST");
        }
        assertThat(subscriptions()).isZero();
    }

    // Links.

    @ParameterizedTest
    @ValueSource(strings = {"ko", "en"})
    void an_unsubscribe_link_ends_notices_until_the_customer_subscribes_again(String locale) {
        register(jane, locale);
        var link = linkIn(publishRestock());
        boolean korean = locale.equals("ko");

        assertThat(open(link)).contains(korean ? "해지하시겠습니까?" : "Stop emails");
        assertThat(confirm(link)).contains(korean ? "알림이 해지되었습니다" : "You are unsubscribed");
        assertThat(confirm(link)).contains(korean ? "이미 해지되었습니다" : "You are already unsubscribed");

        // Losing again does not subscribe, whichever of the two is consumed first.
        OUTCOMES.send(lost(jane, newOrder(), TestClock.now()));
        awaitEmails(jane, "OUT_OF_STOCK", 2);
        PRODUCTS.send(replenished(2, TestClock.now().plusSeconds(1)));
        awaitVersion(2);
        OUTCOMES.send(lost(jane, newOrder(), TestClock.now()));
        awaitEmails(jane, "OUT_OF_STOCK", 3);
        assertThat(emails(jane, "RESTOCK")).isEqualTo(1);

        put(wine).expectStatus().isNoContent();
        PRODUCTS.send(replenished(3, TestClock.now().plusSeconds(1)));
        awaitEmails(jane, "RESTOCK", 2);
    }

    @Test
    void an_email_client_can_unsubscribe_with_one_click() {
        register(jane, "en");
        put(wine).expectStatus().isNoContent();
        var other = newProduct();
        put(other).expectStatus().isNoContent();
        var link = pathOf(jane);

        http.post()
                .uri(link)
                .contentType(MediaType.APPLICATION_FORM_URLENCODED)
                .body("List-Unsubscribe=One-Click")
                .exchange()
                .expectStatus()
                .isOk()
                .expectHeader()
                .contentType("text/html;charset=UTF-8");
        http.post().uri(link).exchange().expectStatus().isOk();

        assertThat(subscriptions()).isZero();
        assertThat(subscriptions(other)).as("another wine").isEqualTo(1);
        assertThat(confirm(link)).contains("You are already unsubscribed");
    }

    @Test
    void opening_the_link_does_not_unsubscribe() {
        register(jane, "en");
        put(wine).expectStatus().isNoContent();

        assertThat(open(pathOf(jane))).contains("Stop emails about this wine?");
        http.head().uri(pathOf(jane)).exchange().expectStatus().isOk();

        assertThat(subscriptions()).isEqualTo(1);
    }

    @Test
    void a_forged_link_changes_nothing() {
        put(wine).expectStatus().isNoContent();
        var good = pathOf(jane);
        var token = good.substring(good.indexOf('=') + 1);
        var others = pathOf(newCustomer());
        var base = "/api/restock-subscriptions/unsubscribe";
        var forged =
                List.of(
                        base,
                        base + "?token=",
                        base + "?token=x",
                        base + "?token=" + token.substring(1),
                        base + "?token=" + token + "A",
                        base
                                + "?token="
                                + (token.charAt(0) == 'B' ? "C" : "B")
                                + token.substring(1),
                        base + "?token=" + token + "&token=" + token,
                        base
                                + "?token="
                                + token.substring(0, 43)
                                + others.substring(others.length() - 43));

        for (var link : forged) {
            for (var method : List.of(HttpMethod.GET, HttpMethod.POST)) {
                http.method(method)
                        .uri(link)
                        .exchange()
                        .expectStatus()
                        .isBadRequest()
                        .expectHeader()
                        .contentType(MediaType.APPLICATION_PROBLEM_JSON)
                        .expectBody()
                        .jsonPath("$.code")
                        .isEqualTo("INVALID_LINK");
            }
        }
        assertThat(subscriptions()).isEqualTo(1);
    }

    @Test
    void the_link_withdraws_an_email_that_is_not_sent_yet() {
        // Without the customer's address the email is not sent yet.
        OUTCOMES.send(lost(jane, newOrder(), TestClock.now()));
        await().until(() -> subscriptions() == 1);
        PRODUCTS.send(replenished(1, TestClock.now()));
        await().until(() -> emails(jane, "RESTOCK") == 1);

        confirm(pathOf(jane));

        assertThat(statusOf(jane, "RESTOCK")).isEqualTo("WITHDRAWN");
    }

    @Test
    void a_deleted_customer_can_still_follow_the_link() {
        register(jane, "en");
        var link = linkIn(publishRestock());
        USERS.send(new CustomerDeleted(jane, 2, TestClock.now()));
        await().until(() ->
                jdbc.sql("select deleted from customer where id = :id")
                        .param("id", jane.value())
                        .query(Boolean.class)
                        .single());

        assertThat(confirm(link)).contains("이미 해지되었습니다");

        assertThat(
                        jdbc.sql(
                                        "select count(*) from restock_subscription where customer_id = :id")
                                .param("id", jane.value())
                                .query(Long.class)
                                .single())
                .isZero();
    }

    // What becomes of orders.

    @ParameterizedTest
    @ValueSource(strings = {"ko", "en"})
    void a_customer_gets_an_email_for_each_step_of_a_paid_order(String locale) {
        register(jane, locale);
        var order = newOrder();
        var now = TestClock.now();

        ORDERS.send("paid", new OrderPaid(order, 5, jane, 2, 170_000, now, purchase(2, 170_000)));
        ORDERS.send("paid", new OrderPaid(order, 5, jane, 2, 170_000, now, purchase(2, 170_000)));
        ORDERS.send(
                new OrderShipped(
                        order,
                        6,
                        jane,
                        "CJ",
                        now,
                        false,
                        List.of(new Parcel("12-34", null)),
                        List.of()));
        ORDERS.send(new OrderDelivered(order, 7, jane, now));
        ORDERS.send(
                new OrderRefunded(
                        order, 8, jane, 170_000, now, null, null, false, List.of(), List.of(), null,
                        null, null, null, null, null, null));

        awaitEmails(jane, "ORDER_REFUNDED", 1);
        awaitEmails(jane, "ORDER_SHIPPED", 1);
        awaitEmails(jane, "ORDER_PAID", 1);
        boolean korean = locale.equals("ko");
        assertThat(SES.emailsTo(address(jane)))
                .hasSize(3)
                .anyMatch(email -> email.text().contains(korean ? "결제 금액: 170,000원" : "₩170,000"))
                .anyMatch(email ->
                        email.text().contains(korean ? "운송장 번호: 12-34" : "Tracking number: 12-34"))
                .anyMatch(email ->
                        email.text().contains(korean ? "환불 금액: 170,000원" : "Amount refunded"));
    }

    @Test
    void a_timed_out_order_has_its_deadline_in_the_email() {
        register(jane, "en");
        var order = newOrder();
        var dueAt = Instant.parse("2026-03-05T05:05:37Z");
        OUTCOMES.send(completed(order, dueAt, false));
        OUTCOMES.send(ended(order, CancelReason.PAYMENT_TIMEOUT));

        awaitEmails(jane, "ORDER_TIMED_OUT", 1);

        assertThat(SES.emailsTo(address(jane)))
                .anyMatch(email ->
                        email.text()
                                .contains(
                                        "We did not receive your payment by Thursday, 5 March 2026,"
                                                + " 14:05 (Korean Standard Time)"));
    }

    @Test
    void a_filled_backorder_has_an_email_of_its_own() {
        register(jane, "en");

        OUTCOMES.send(completed(newOrder(), TestClock.now().plusSeconds(1), true));

        awaitEmails(jane, "RESERVED_AFTER_WAIT", 1);
        assertThat(SES.emailsTo(address(jane)).getFirst().subject()).contains("is now available");
    }

    @Test
    void a_winner_who_goes_on_to_pay_is_not_asked_to() {
        register(jane, "en");
        var order = newOrder();
        var now = TestClock.now().truncatedTo(ChronoUnit.SECONDS);
        OUTCOMES.send(won(order, now.plusSeconds(300)));
        await().until(() -> emails(jane, "PAYMENT_REQUEST") == 1);

        ORDERS.send(
                new OrderEvent.PaymentPageOpened(
                        order, 3, now.plusSeconds(60), now.plusSeconds(300)));
        await().until(() -> requestToPayDueAt(order).equals(now.plusSeconds(180)));
        ORDERS.send(new PaymentAuthorized(order, 5, now));

        await().until(() -> statusOf(jane, "PAYMENT_REQUEST").equals("WITHDRAWN"));
    }

    @Test
    void a_winner_who_abandons_the_checkout_or_has_a_day_to_pay_is_asked_to_pay() {
        register(jane, "en");

        OUTCOMES.send(won(newOrder(), TestClock.now().plusSeconds(300)));
        OUTCOMES.send(won(newOrder(), TestClock.now().plus(Duration.ofDays(1))));
        await().until(() -> emails(jane, "PAYMENT_REQUEST") == 2);
        awaitEmails(jane, "PAYMENT_REQUEST", 1);

        TestClock.RUNNING.advance(Duration.ofMinutes(2));

        awaitEmails(jane, "PAYMENT_REQUEST", 2);
    }

    @Test
    void a_catalogue_buyer_is_asked_to_pay_only_after_abandoning_the_checkout() {
        register(jane, "en");
        var paid = newOrder();
        var abandoned = newOrder();
        var now = TestClock.now();
        OUTCOMES.send(completed(paid, now.plusSeconds(300), false));
        OUTCOMES.send(completed(abandoned, now.plusSeconds(300), false));
        await().until(() -> emails(jane, "PAYMENT_REQUEST") == 2);
        assertThat(requestToPayDueAt(paid)).isAfterOrEqualTo(now.plusSeconds(120));

        ORDERS.send(new OrderPaid(paid, 5, jane, 2, 170_000, now, purchase(2, 170_000)));
        awaitEmails(jane, "ORDER_PAID", 1);
        TestClock.RUNNING.advance(Duration.ofMinutes(2));

        awaitEmails(jane, "PAYMENT_REQUEST", 1);
        assertThat(SES.emailsTo(address(jane))).hasSize(2);
        assertThat(SES.emailsTo(address(jane)).getLast().text()).contains(abandoned.toString());
        assertThat(emails(jane, "PAYMENT_REMINDER")).isZero();
    }

    @Test
    void transfer_instructions_replace_a_payment_request_that_arrives_after_them() {
        register(jane, "en");
        var order = newOrder();
        var now = TestClock.now();
        ORDERS.send(
                new OrderEvent.PaymentMethodChosen(
                        order,
                        3,
                        jane,
                        PaymentMethod.TRANSFER,
                        170_000,
                        now.plus(Duration.ofDays(3)),
                        null,
                        null,
                        null,
                        null,
                        now,
                        List.of()));
        await().until(() -> emails(jane, "PAYMENT_INSTRUCTIONS") == 1);

        OUTCOMES.send(completed(order, now.plusSeconds(300), false));
        await().until(() -> emails(jane, "PAYMENT_REQUEST") == 1);
        TestClock.RUNNING.advance(Duration.ofMinutes(2));

        await().until(() -> statusOf(jane, "PAYMENT_REQUEST").equals("WITHDRAWN"));
    }

    @Test
    void a_catalogue_order_has_a_reminder_if_its_window_is_long_or_becomes_long() {
        register(jane, "en");
        var now = TestClock.now();
        var tomorrow = now.plus(Duration.ofDays(1));
        var extended = newOrder();
        OUTCOMES.send(completed(newOrder(), tomorrow, false));
        OUTCOMES.send(completed(extended, now.plusSeconds(300), false));
        await().until(() -> emails(jane, "PAYMENT_REQUEST") == 2);
        assertThat(emails(jane, "PAYMENT_REMINDER")).isOne();

        ORDERS.send(
                new OrderEvent.PaymentRequestRevised(
                        extended,
                        4,
                        jane,
                        PaymentMethod.PROVIDER,
                        170_000,
                        tomorrow,
                        null,
                        null,
                        now,
                        List.of(),
                        0,
                        null,
                        null));

        await().until(() -> emails(jane, "PAYMENT_REMINDER") == 2);
    }

    // Reminders, for customers who were served after a wait.

    @Test
    void a_customer_who_has_not_paid_is_reminded_a_minute_before_the_deadline() {
        register(jane, "en");
        var order = newOrder();
        var dueAt = TestClock.now().plusSeconds(600).truncatedTo(ChronoUnit.MICROS);

        OUTCOMES.send(completed(order, dueAt, true));
        awaitEmails(jane, "RESERVED_AFTER_WAIT", 1);

        assertThat(statusOf(jane, "PAYMENT_REMINDER")).isEqualTo("PENDING");
        assertThat(
                        jdbc.sql(
                                        "select due_at from email where cause = :order and kind = 'PAYMENT_REMINDER'")
                                .param("order", order.toString())
                                .query(OffsetDateTime.class)
                                .single()
                                .toInstant())
                .isEqualTo(dueAt.minusSeconds(60));

        TestClock.RUNNING.advanceTo(dueAt.minusSeconds(60));

        awaitEmails(jane, "PAYMENT_REMINDER", 1);
        assertThat(SES.emailsTo(address(jane)).getLast().subject()).contains("Please pay by");
    }

    @Test
    void more_time_to_pay_moves_the_reminder_and_the_deadline_in_later_emails() {
        register(jane, "en");
        var order = newOrder();
        var dueAt = TestClock.now().plusSeconds(600).truncatedTo(ChronoUnit.MICROS);
        var later = Instant.parse("2096-03-05T05:05:37Z");
        OUTCOMES.send(completed(order, dueAt, true));
        await().until(() -> emails(jane, "PAYMENT_REMINDER") == 1);

        ORDERS.send(new PaymentExtended(order, 3, later));

        await().untilAsserted(() ->
                assertThat(
                                jdbc.sql(
                                                """
                                                select due_at
                                                from email
                                                where cause = :order and kind = 'PAYMENT_REMINDER'
                                                """)
                                        .param("order", order.toString())
                                        .query(OffsetDateTime.class)
                                        .single()
                                        .toInstant())
                        .isEqualTo(later.minusSeconds(60)));
        OUTCOMES.send(ended(order, CancelReason.PAYMENT_TIMEOUT));
        awaitEmails(jane, "ORDER_TIMED_OUT", 1);
        assertThat(SES.emailsTo(address(jane)))
                .anyMatch(email -> email.text().contains("payment by Monday, 5 March 2096, 14:05"));
    }

    @Test
    void there_is_no_reminder_for_an_order_that_is_paid_or_cancelled() {
        register(jane, "en");
        var paid = newOrder();
        var authorized = newOrder();
        var cancelling = newOrder();
        var canceled = newOrder();
        var dueAt = TestClock.now().plusSeconds(600);
        for (var order : List.of(paid, authorized, cancelling, canceled)) {
            OUTCOMES.send(completed(order, dueAt, true));
        }
        await().until(() -> emails(jane, "PAYMENT_REMINDER") == 4);
        awaitEmails(jane, "RESERVED_AFTER_WAIT", 4);

        ORDERS.send(
                new OrderPaid(paid, 5, jane, 2, 170_000, TestClock.now(), purchase(2, 170_000)));
        ORDERS.send(new PaymentAuthorized(authorized, 4, TestClock.now()));
        ORDERS.send(
                new OrderCancelRequested(
                        cancelling, 4, CancelReason.CUSTOMER_REQUEST, null, TestClock.now(), null));
        OUTCOMES.send(ended(canceled, CancelReason.OPERATOR));

        await().until(() -> withdrawn(jane) == 4);
        assertThat(SES.emailsTo(address(jane)))
                .noneMatch(email -> email.subject().contains("Please pay by"));
        http.get()
                .uri("/api/notifications?status=WITHDRAWN&orderId=" + paid)
                .header(HttpHeaders.AUTHORIZATION, "Bearer " + admin(jane))
                .exchange()
                .expectBody()
                .jsonPath("$.content[0].kind")
                .isEqualTo("PAYMENT_REMINDER");
    }

    @Test
    void there_is_no_request_to_pay_or_reminder_if_the_payment_arrives_before_the_order() {
        register(jane, "en");
        var paid = newOrder();
        var authorized = newOrder();
        ORDERS.send(
                new OrderPaid(paid, 5, jane, 2, 170_000, TestClock.now(), purchase(2, 170_000)));
        ORDERS.send(new PaymentAuthorized(authorized, 4, TestClock.now()));
        await().until(() ->
                jdbc.sql("select count(*) from settled_cause where cause in (:causes)")
                                .param("causes", List.of(paid.toString(), authorized.toString()))
                                .query(Long.class)
                                .single()
                        == 2);

        var dueAt = TestClock.now().plusSeconds(600);
        OUTCOMES.send(completed(paid, dueAt, true));
        OUTCOMES.send(completed(authorized, dueAt, true));

        await().until(() -> withdrawn(jane) == 2);
        assertThat(
                        count(
                                "select count(*) from email where customer_id = :id and kind = :kind and status = 'WITHDRAWN'",
                                jane.value(),
                                "RESERVED_AFTER_WAIT"))
                .isEqualTo(2);
    }

    @Test
    void there_is_no_reminder_within_two_minutes_of_the_deadline() {
        register(jane, "en");

        OUTCOMES.send(completed(newOrder(), TestClock.now().plusSeconds(119), true));

        awaitEmails(jane, "RESERVED_AFTER_WAIT", 1);
        assertThat(emails(jane, "PAYMENT_REMINDER")).isZero();
    }

    // Given, when.

    private RestockNoticeService noticesWith(
            RestockSettings settings,
            UnsentEmailRepository unsentEmails,
            EmailLockRepository locks) {
        return new RestockNoticeService(
                restockSubscriptions, emails, unsentEmails, settings, TestClock.RUNNING, locks);
    }

    private Void lose(CyclicBarrier start, List<OrderCanceled> orders) throws Exception {
        start.await();
        transaction.executeWithoutResult(_ -> notices.outOfStock(orders));
        return null;
    }

    private SesServer.Request publishRestock() {
        OUTCOMES.send(lost(jane, newOrder(), TestClock.now()));
        awaitEmails(jane, "OUT_OF_STOCK", 1);
        PRODUCTS.send(replenished(1, TestClock.now()));
        awaitEmails(jane, "RESTOCK", 1);
        return restockEmailTo(jane);
    }

    private void register(CustomerId customer, String locale) {
        USERS.send(
                new CustomerRegistered(
                        customer,
                        1,
                        address(customer),
                        "Jane",
                        locale,
                        TestClock.now(),
                        CONFIRMED));
        await().until(() ->
                jdbc.sql("select count(*) from customer where id = :id")
                                .param("id", customer.value())
                                .query(Long.class)
                                .single()
                        == 1);
    }

    private StockReplenished replenished(long version, Instant at) {
        return new StockReplenished(wine, version, LocalizedText.of("Barolo"), 5, at);
    }

    private OrderCanceled lost(CustomerId customer, OrderId order, Instant at) {
        return lost(customer, wine, order, at);
    }

    private static OrderCanceled lost(
            CustomerId customer, ProductId product, OrderId order, Instant at) {
        return new OrderCanceled(
                order,
                3,
                customer,
                CancelReason.STOCK_OUT,
                List.of(new Shortage(product, LocalizedText.of("Barolo"), 2, 0)),
                null,
                null,
                at);
    }

    private OrderCanceled ended(OrderId order, CancelReason reason) {
        return new OrderCanceled(order, 9, jane, reason, List.of(), null, null, TestClock.now());
    }

    private Instant requestToPayDueAt(OrderId order) {
        return jdbc.sql(
                        "select due_at from email where cause = :order and kind = 'PAYMENT_REQUEST'")
                .param("order", order.toString())
                .query(OffsetDateTime.class)
                .single()
                .toInstant();
    }

    private OrderCompleted won(OrderId order, Instant dueAt) {
        return completed(order, dueAt, false, new SaleId(new UUID(0, 1)));
    }

    private OrderCompleted completed(OrderId order, Instant dueAt, boolean fromBackorder) {
        return completed(order, dueAt, fromBackorder, null);
    }

    private OrderCompleted completed(
            OrderId order, Instant dueAt, boolean fromBackorder, @Nullable SaleId sale) {
        return new OrderCompleted(
                order,
                2,
                jane,
                List.of(new PricedLine(wine, LocalizedText.of("Barolo"), 90_000, 2)),
                null,
                180_000,
                10_000,
                170_000,
                fromBackorder,
                dueAt,
                null,
                sale,
                null,
                null,
                null,
                null);
    }

    private RestTestClient.BodyContentSpec get(String uri) {
        return http.get()
                .uri(uri)
                .header(HttpHeaders.AUTHORIZATION, "Bearer " + customer(jane))
                .exchange()
                .expectStatus()
                .isOk()
                .expectBody();
    }

    private RestTestClient.ResponseSpec put(ProductId product) {
        return put(jane, product);
    }

    private RestTestClient.ResponseSpec put(CustomerId customer, ProductId product) {
        return call(HttpMethod.PUT, customer, product);
    }

    private RestTestClient.ResponseSpec delete(ProductId product) {
        return call(HttpMethod.DELETE, jane, product);
    }

    private boolean isSubscribed() {
        var response =
                call(HttpMethod.GET, jane, wine)
                        .expectStatus()
                        .isOk()
                        .expectBody(String.class)
                        .returnResult()
                        .getResponseBody();
        assertThat(response).matches("\\{\"subscribed\":(true|false)}");
        return response.contains("true");
    }

    private RestTestClient.ResponseSpec call(
            HttpMethod method, CustomerId customer, ProductId product) {
        return http.method(method)
                .uri("/api/products/{id}/restock-subscription", product)
                .header(HttpHeaders.AUTHORIZATION, "Bearer " + customer(customer))
                .exchange();
    }

    /// As a browser does, without a token of a login.
    private String open(String link) {
        return page(HttpMethod.GET, link);
    }

    private String confirm(String link) {
        return page(HttpMethod.POST, link);
    }

    private String page(HttpMethod method, String link) {
        return http.method(method)
                .uri(link.replace(SHOP_URL, ""))
                .accept(MediaType.TEXT_HTML, MediaType.ALL)
                .exchange()
                .expectStatus()
                .isOk()
                .expectHeader()
                .contentType("text/html;charset=UTF-8")
                .expectBody(String.class)
                .returnResult()
                .getResponseBody();
    }

    // Then.

    /// Where a link to end this wine's emails leads.
    private String pathOf(CustomerId customer) {
        return TestLinks.at(SHOP_URL).to(customer, wine).toString().replace(SHOP_URL, "");
    }

    private static String linkIn(SesServer.Request email) {
        var text = email.text();
        int start = text.indexOf(LINK);
        return text.substring(start, text.indexOf('\n', start));
    }

    private static SesServer.Request restockEmailTo(CustomerId customer) {
        return SES.emailsTo(address(customer)).stream()
                .filter(email -> email.text().contains(LINK))
                .findFirst()
                .orElseThrow();
    }

    /// Waits until so many emails of a kind have been sent.
    private void awaitEmails(CustomerId customer, String kind, int count) {
        sending.await()
                .alias(count + " emails " + kind)
                .until(() ->
                        count(
                                        """
                                        select count(*) from email
                                        where customer_id = :id and kind = :kind and status = 'SENT'
                                        """,
                                        customer.value(),
                                        kind)
                                == count);
    }

    private void awaitVersion(long version) {
        await("the restock of version " + version)
                .atMost(Duration.ofSeconds(60))
                .until(() ->
                        jdbc.sql("select version from restock where product_id = :id")
                                .param("id", wine.value())
                                .query(Long.class)
                                .optional()
                                .orElse(0L)
                                .equals(version));
    }

    private long emails(CustomerId customer, String kind) {
        return count(
                "select count(*) from email where customer_id = :id and kind = :kind",
                customer.value(),
                kind);
    }

    private long withdrawn(CustomerId customer) {
        return count(
                """
                select count(*) from email
                where customer_id = :id and kind = :kind and status = 'WITHDRAWN'
                """,
                customer.value(),
                "PAYMENT_REMINDER");
    }

    private String statusOf(CustomerId customer, String kind) {
        return jdbc.sql("select status from email where customer_id = :id and kind = :kind")
                .param("id", customer.value())
                .param("kind", kind)
                .query(String.class)
                .single();
    }

    private long count(String sql, UUID id, String kind) {
        return jdbc.sql(sql).param("id", id).param("kind", kind).query(Long.class).single();
    }

    private long restockEmails(ProductId product) {
        return jdbc.sql("select count(*) from email where cause like :prefix")
                .param("prefix", product + "/restock/%")
                .query(Long.class)
                .single();
    }

    private long subscriptions() {
        return subscriptions(wine);
    }

    private long subscriptions(ProductId product) {
        return jdbc.sql(
                        """
                        select count(*) from restock_subscription
                        where product_id = :id and state = 'SUBSCRIBED'
                        """)
                .param("id", product.value())
                .query(Long.class)
                .single();
    }

    private static String address(CustomerId customer) {
        return customer + "@example.com";
    }

    private static OrderId newOrder() {
        return new OrderId(UuidCreator.getTimeOrderedEpoch(TestClock.now()));
    }

    private static ProductId newProduct() {
        return new ProductId(UuidCreator.getTimeOrderedEpoch());
    }

    private static CustomerId newCustomer() {
        return new CustomerId(UuidCreator.getTimeOrderedEpoch());
    }

    private static Purchase purchase(int units, long total) {
        var line =
                new PricedLine(
                        new ProductId(new UUID(0, 1)),
                        LocalizedText.of("Margaux"),
                        total / units,
                        units);
        return new Purchase(
                List.of(line),
                0,
                null,
                null,
                null,
                false,
                null,
                null,
                null,
                7,
                null,
                null,
                null,
                null);
    }
}
