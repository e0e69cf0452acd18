package com.winemall.order.sales;

import static com.winemall.order.PassingTime.awaitAsTimePasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.order.Client;
import com.winemall.order.TestResponse;
import com.winemall.test.TestClock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;

/// An operator who runs sales of a new wine, and the [Warehouse] that has it.
final class Merchant implements AutoCloseable {

    final Warehouse warehouse = new Warehouse();
    final ProductId wine = new ProductId(UUID.randomUUID());

    private final Client admin;
    private final JdbcClient jdbc;
    private final List<SaleId> planned = new ArrayList<>();

    Merchant(Client admin, JdbcClient jdbc) {
        this.admin = admin;
        this.jdbc = jdbc;
        warehouse.has(wine, 1_000);
    }

    SaleId created(SalePlanJson plan) {
        var response = admin.post("/api/sales", plan.or(wine).json()).expect(201);
        assertThat(response.text("status")).isEqualTo("SCHEDULED");
        var sale = new SaleId(UUID.fromString(response.text("id")));
        planned.add(sale);
        return sale;
    }

    SaleId opened(SalePlanJson plan) {
        var sale = created(plan);
        assertThat(command(sale, "open").expect(200).text("status")).isEqualTo("OPEN");
        return sale;
    }

    /// @param action such as `open` or `pause`
    TestResponse command(SaleId sale, String action) {
        return admin.post("/api/sales/" + sale + "/" + action);
    }

    TestResponse change(SaleId sale, String body) {
        return admin.patch("/api/sales/" + sale, body);
    }

    TestResponse endAt(SaleId sale, Instant end) {
        return change(sale, "{\"endsAt\":\"%s\"}".formatted(end));
    }

    /// @param term such as `drawAt`
    Instant timeOf(SaleId ballot, String term) {
        return view(ballot).time("/ballot/" + term);
    }

    /// Advances the clock to a time of a ballot.
    void reach(SaleId ballot, String term) {
        TestClock.RUNNING.advanceTo(timeOf(ballot, term));
    }

    void awaitStage(SaleId ballot, String stage) {
        awaitAsTimePasses().until(() -> stageOf(ballot), stage::equals);
    }

    String stageOf(SaleId ballot) {
        return view(ballot).body().at("/ballot/stage").asString();
    }

    TestResponse delete(SaleId sale) {
        return admin.delete("/api/sales/" + sale);
    }

    /// As any visitor reads it.
    TestResponse view(SaleId sale) {
        return admin.withToken(null).get("/api/sales/" + sale);
    }

    void awaitStatus(SaleId sale, String status) {
        awaitAsTimePasses()
                .untilAsserted(() -> assertThat(view(sale).text("status")).isEqualTo(status));
    }

    /// @return its [SaleStatus], which is more detailed than the status in responses
    String storedStatus(SaleId sale) {
        return jdbc.sql("select status from sale where id = ?")
                .param(sale.value())
                .query(String.class)
                .single();
    }

    void awaitStored(SaleId sale, String status) {
        awaitAsTimePasses().untilAsserted(() -> assertThat(storedStatus(sale)).isEqualTo(status));
    }

    /// Ends this test's sales, so that their pools do not slow the next tests down.
    @Override
    public void close() {
        try (warehouse) {
            planned.stream()
                    .filter(sale -> command(sale, "close").status() == 409)
                    .forEach(sale ->
                            admin.post(
                                    "/api/sales/" + sale + "/cancellation",
                                    "{\"message\":\"The test is over.\"}"));
        }
    }
}
