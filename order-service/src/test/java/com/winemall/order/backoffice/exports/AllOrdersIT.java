package com.winemall.order.backoffice.exports;

import static com.winemall.order.Concurrently.atOnce;
import static com.winemall.order.Concurrently.inBackground;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.ProductId;
import com.winemall.order.Client;
import com.winemall.order.OrderServiceTest;
import com.winemall.order.TestResponse;
import com.winemall.starter.jobs.PollingJob;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionOperations;

/// The list of all orders that staff read.
@OrderServiceTest
class AllOrdersIT {

    private final JdbcClient jdbc;
    private final TransactionOperations transaction;
    private final ProductId wine = new ProductId(UUID.randomUUID());
    private final Client kim;
    private final Client lee;
    private final Client staff;

    AllOrdersIT(JdbcClient jdbc, TransactionOperations transaction, @LocalServerPort int port) {
        this.jdbc = jdbc;
        this.transaction = transaction;
        this.kim = Client.customer(port);
        this.lee = Client.customer(port);
        this.staff = Client.staff(port, "SUPPORT");
    }

    @Test
    void staff_see_the_orders_of_all_customers_oldest_first() {
        var first = place(kim);
        var second = place(lee);

        var page = list("&q=" + wine);

        assertThat(ids(page)).containsExactly(first, second);
        assertThat(page.text("/content/1/customerId")).isEqualTo(lee.id().toString());
        assertThat(page.number("/page/totalElements")).isEqualTo(2);
        assertThat(ids(list("&status=PENDING&q=" + lee.id()))).containsExactly(second);
        assertThat(ids(list("&q=" + first.toUpperCase(Locale.ROOT)))).containsExactly(first);
        assertThat(ids(list("&q=" + first.substring(28, 32) + "%20" + first.substring(32))))
                .containsExactly(first);
        assertThat(ids(list("&status=SHIPPING&q=" + wine))).isEmpty();
    }

    @Test
    void staff_can_request_the_newest_orders_first() {
        var first = place(kim);
        var second = place(lee);
        var newestFirst = "&newestFirst=true&q=" + wine;

        assertThat(ids(list(newestFirst))).containsExactly(second, first);
        assertThat(ids(list(newestFirst + "&after=" + second))).containsExactly(first);
    }

    @Test
    void a_title_is_found_before_and_after_the_projection_has_read_it(
            @Autowired @Qualifier("orderProjectionJob") PollingJob projection) {
        var order = UUID.randomUUID().toString();
        var search = "&newestFirst=true&size=1&q=LMAVIV";
        store(order);

        assertThat(ids(list(search))).containsExactly(order);
        await().until(() ->
                transaction.execute(_ -> projection.handleDue(2_000)) == 0
                        && jdbc.sql(
                                        "select exists (select from ordered_title where product_id = ?)")
                                .param(wine.value())
                                .query(Boolean.class)
                                .single());
        assertThat(ids(list(search))).containsExactly(order);
    }

    @Test
    void a_frequent_wine_is_listed_to_its_last_page() {
        var orders = IntStream.range(0, 210).mapToObj(_ -> UUID.randomUUID().toString()).toList();
        transaction.executeWithoutResult(_ -> orders.forEach(this::store));
        var search = "&newestFirst=true&size=100&from=2020-01-01&q=" + wine;

        var pages = IntStream.range(0, 3).mapToObj(page -> list(search + "&page=" + page)).toList();

        assertThat(pages).flatMap(AllOrdersIT::ids).containsExactlyElementsOf(orders.reversed());
        assertThat(pages.getFirst().number("/page/totalElements")).isEqualTo(210);
    }

    @Test
    void customers_cannot_see_the_orders_of_others() {
        kim.get("/api/orders?scope=all").expect(403);
    }

    @Test
    void a_reader_gets_each_order_once_while_new_ones_are_placed() {
        List<String> seen = new ArrayList<>();
        var placing = inBackground(() -> atOnce(120, i -> place(i % 2 == 0 ? kim : lee)));

        while (!placing.isDone()) {
            readOn(seen);
        }
        while (readOn(seen)) {}

        assertThat(seen)
                .doesNotHaveDuplicates()
                .containsExactlyInAnyOrderElementsOf(placing.join());
    }

    @Test
    void an_order_that_is_committed_late_is_not_skipped() {
        var before = place(kim);
        var late = UUID.randomUUID().toString();
        List<String> after = new ArrayList<>();

        transaction.executeWithoutResult(_ -> {
            store(late);
            after.add(place(lee));
            assertThat(ids(list("&q=" + wine))).containsExactly(before);
        });

        assertThat(ids(list("&after=" + before + "&q=" + wine)))
                .containsExactly(late, after.getFirst());
    }

    @Test
    void a_list_cannot_continue_after_an_unknown_order() {
        var response = get("&after=" + UUID.randomUUID(), "application/json");

        assertThat(response.expect(400).invalidField()).isEqualTo("after");
    }

    @Test
    void customers_page_through_their_own_orders() {
        var first = place(kim);
        var second = place(kim);
        place(kim);

        var nextPage = kim.get("/api/orders?size=1&after=" + second);

        assertThat(ids(nextPage)).containsExactly(first);
    }

    @Test
    void a_file_has_all_orders_that_match() {
        var orders = IntStream.range(0, 30).mapToObj(_ -> place(kim)).toList();

        var response = get("&q=" + wine, "text/csv").expect(200);

        assertThat(response.header("Content-Type")).startsWith("text/csv");
        assertThat(response.header("Content-Disposition"))
                .isEqualTo("attachment; filename=\"orders.csv\"");
        var lines = response.content().lines().toList();
        assertThat(lines).hasSize(31);
        assertThat(lines.getFirst()).contains("id,placedAt,status");
        for (int i = 0; i < orders.size(); i++) {
            assertThat(lines.get(i + 1)).startsWith('"' + orders.get(i)).contains("\"2 × " + wine);
        }
    }

    /// Reads the next page.
    ///
    /// @return whether there was one
    private boolean readOn(List<String> seen) {
        var after = seen.isEmpty() ? "" : "&after=" + seen.getLast();
        var next = ids(list("&size=7&q=" + wine + after));
        seen.addAll(next);
        return !next.isEmpty();
    }

    private String place(Client customer) {
        return customer.order(wine, 2).text("id");
    }

    /// Stores an ended order without its saga.
    private void store(String id) {
        jdbc.sql(
                        """
                        insert into customer_order (
                            id, customer_id, status, reason, lines, when_out_of_stock, wait_until,
                            version, placed_at, updated_at,
                            delivery_rate, withdrawal_days)
                        select :id::uuid, :customer, 'CANCELLED', 'OPERATOR',
                               jsonb_build_array(jsonb_build_object(
                                   'productId', :wine::text, 'title', jsonb_build_object('en', 'Almaviva'), 'unitPrice', 1000,
                                   'quantity', 1, 'discount', 0, 'writtenOff', 0, 'goodwill', 0,
                                   'saving', 0)),
                               'CANCEL', now(), 1, now(), now(), '{"prices":[{"cost":0}]}', 7
                        """)
                .param("id", id)
                .param("customer", kim.id().value())
                .param("wine", wine.toString())
                .update();
    }

    private TestResponse list(String query) {
        return get(query, "application/json").expect(200);
    }

    private TestResponse get(String query, String accept) {
        return staff.with("Accept", accept).get("/api/orders?scope=all" + query);
    }

    private static List<String> ids(TestResponse page) {
        return page.at("content").valueStream().map(it -> it.get("id").asString()).toList();
    }
}
