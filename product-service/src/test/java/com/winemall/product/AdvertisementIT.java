package com.winemall.product;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.OrderLine;
import com.winemall.contracts.ProductId;
import com.winemall.contracts.product.ProductCommand;
import com.winemall.contracts.product.ProductEvent;
import com.winemall.contracts.product.ProductEvent.AdResumptionRequested;
import com.winemall.contracts.product.ProductEvent.AdSuspensionRequested;
import com.winemall.contracts.product.ProductEvent.StockDepleted;
import com.winemall.contracts.product.ProductEvent.StockReplenished;
import com.winemall.contracts.reply.SagaReply;
import com.winemall.contracts.reply.StockReply.StockReleased;
import com.winemall.contracts.reply.StockReply.StockReserved;
import com.winemall.contracts.topic.Topics;
import com.winemall.product.stock.core.StockCommands;
import com.winemall.test.TestClock;
import com.winemall.test.TestTokens;
import com.winemall.test.TestTopic;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.client.RestTestClient;

@ProductServiceTest
class AdvertisementIT {

    private static final String AD_MANAGER = "ads@winemall.test";

    private final JdbcClient jdbc;
    private final RestTestClient http;
    private final Wines wines;
    private final TestTopic<ProductCommand> commands = TestTopic.open(Topics.PRODUCT_COMMANDS);
    private final TestTopic<SagaReply> replies = TestTopic.open(Topics.ORCHESTRATOR_REPLIES);
    private final TestTopic<ProductEvent> events = TestTopic.open(Topics.PRODUCT_EVENTS);

    AdvertisementIT(JdbcClient jdbc, @LocalServerPort int port) {
        this.jdbc = jdbc;
        this.http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
        this.wines = new Wines(http, TestTokens.admin(new CustomerId(UUID.randomUUID())));
    }

    @AfterEach
    void close() {
        commands.close();
        replies.close();
        events.close();
    }

    @Test
    void ads_are_suspended_when_a_wine_is_sold_out_and_resumed_later() {
        var wine = advertised(2);
        assertThat(isAdvertised(wine)).isTrue();

        var order = take(wine, 2);
        var suspended = events.await(event -> isAbout(wine, event, AdSuspensionRequested.class));

        assertThat(suspended)
                .isInstanceOfSatisfying(
                        AdSuspensionRequested.class,
                        event -> {
                            assertThat(event.adManagerEmail()).isEqualTo(AD_MANAGER);
                            assertThat(event.title().en()).startsWith("Domaine Test Clos de Test");
                            assertThat(event.at()).isBeforeOrEqualTo(TestClock.now());
                        });
        assertThat(isAdvertised(wine)).isFalse();
        release(order, wine, 2);
        assertThat(isAdvertised(wine)).as("it may be gone again in a moment").isFalse();
        tenMinutesPass();
        events.await(event -> isAbout(wine, event, AdResumptionRequested.class));
        assertThat(isAdvertised(wine)).isTrue();

        assertThat(published(wine))
                .containsExactly(
                        StockDepleted.class,
                        AdSuspensionRequested.class,
                        StockReplenished.class,
                        AdResumptionRequested.class);
        assertThat(events.messages().stream().filter(event -> event.productId().equals(wine)))
                .extracting(ProductEvent::version)
                .doesNotHaveDuplicates()
                .isSorted();
    }

    @Test
    void a_wine_that_is_available_briefly_causes_one_message() {
        var wine = advertised(1);
        for (int i = 0; i < 5; i++) {
            release(take(wine, 1), wine, 1);
        }
        var last = take(wine, 1);
        tenMinutesPass();
        assertThat(isSuspended(wine)).as("time counts only while it is available").isTrue();
        release(last, wine, 1);
        events.await(6, event -> isAbout(wine, event, StockReplenished.class));

        assertThat(isAdvertised(wine)).isFalse();
        assertThat(published(wine))
                .containsOnlyOnce(AdSuspensionRequested.class)
                .doesNotContain(AdResumptionRequested.class);

        tenMinutesPass();
        await().until(() -> isAdvertised(wine));
        take(wine, 1);
        events.await(2, event -> isAbout(wine, event, AdSuspensionRequested.class));
    }

    @Test
    void ads_for_a_new_wine_without_stock_are_suspended_at_once() {
        var fresh = advertised(0);
        var later = wines.add(Map.of("initialStock", 0, "adManagerEmail", AD_MANAGER));

        for (int i = 0; i < 2; i++) {
            wines.change(later, Map.of("advertised", true)).expectStatus().isOk();
        }

        for (var wine : List.of(fresh, later)) {
            events.await(event -> isAbout(wine, event, AdSuspensionRequested.class));
            assertThat(isAdvertised(wine)).isFalse();
        }
        wines.receive(later, 1, "back").expectStatus().isOk();
        tenMinutesPass();
        events.await(event -> isAbout(later, event, AdResumptionRequested.class));
        assertThat(published(later))
                .containsExactly(
                        AdSuspensionRequested.class,
                        StockReplenished.class,
                        AdResumptionRequested.class);
    }

    @Test
    void no_email_to_the_ad_manager_about_a_wine_that_is_not_advertised() {
        var wine = wines.add(Map.of("initialStock", 1, "adManagerEmail", AD_MANAGER));

        release(take(wine, 1), wine, 1);

        events.await(event -> isAbout(wine, event, StockReplenished.class));
        assertThat(published(wine)).containsExactly(StockDepleted.class, StockReplenished.class);
    }

    @Test
    void a_wine_that_is_no_longer_advertised_causes_no_message() {
        var wine = advertised(1);
        var order = take(wine, 1);
        events.await(event -> isAbout(wine, event, AdSuspensionRequested.class));
        wines.change(wine, Map.of("advertised", false)).expectStatus().isOk();

        release(order, wine, 1);
        tenMinutesPass();
        await().until(() -> !isSuspended(wine));

        // The events of a wine keep their order, so a message would come before this one.
        take(wine, 1);
        events.await(2, event -> isAbout(wine, event, StockDepleted.class));
        assertThat(published(wine)).doesNotContain(AdResumptionRequested.class);
        assertThat(isAdvertised(wine)).isFalse();
    }

    private static void tenMinutesPass() {
        TestClock.RUNNING.advance(Duration.ofMinutes(10));
    }

    private boolean isSuspended(ProductId wine) {
        return jdbc.sql("select exists (select from ad_suspension where product_id = ?)")
                .param(wine.value())
                .query(Boolean.class)
                .single();
    }

    private ProductId advertised(int units) {
        return wines.add(
                Map.of("initialStock", units, "advertised", true, "adManagerEmail", AD_MANAGER));
    }

    private OrderId take(ProductId wine, int units) {
        var order = new OrderId(UUID.randomUUID());
        commands.send(StockCommands.reserve(order, null, new OrderLine(wine, units)));
        replies.await(reply -> reply instanceof StockReserved it && it.orderId().equals(order));
        return order;
    }

    private void release(OrderId order, ProductId wine, int units) {
        commands.send(StockCommands.release(order, new OrderLine(wine, units)));
        replies.await(reply -> reply instanceof StockReleased it && it.orderId().equals(order));
    }

    private boolean isAdvertised(ProductId wine) {
        return http.get()
                .uri("/api/products/{id}", wine)
                .exchange()
                .expectStatus()
                .isOk()
                .returnResult(Offered.class)
                .getResponseBody()
                .advertised();
    }

    private List<Class<?>> published(ProductId wine) {
        return events.messages().stream()
                .filter(event -> event.productId().equals(wine))
                .<Class<?>>map(Object::getClass)
                .toList();
    }

    private static boolean isAbout(
            ProductId wine, ProductEvent event, Class<? extends ProductEvent> type) {
        return type.isInstance(event) && event.productId().equals(wine);
    }

    private record Offered(boolean advertised) {}
}
