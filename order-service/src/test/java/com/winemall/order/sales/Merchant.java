package com.winemall.order.sales;

import static com.winemall.order.PassingTime.awaitAsTimePasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.order.Answer;
import com.winemall.order.Client;
import com.winemall.test.TestClock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;

/// An operator who runs sale events of a new wine, and the [Warehouse] that has it.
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
        var answer = admin.post("/api/events", plan.or(wine).json()).expect(201);
        assertThat(answer.text("status")).isEqualTo("SCHEDULED");
        var event = new SaleId(UUID.fromString(answer.text("id")));
        planned.add(event);
        return event;
    }

    SaleId opened(SalePlanJson plan) {
        var event = created(plan);
        assertThat(command(event, "open").expect(200).text("status")).isEqualTo("OPEN");
        return event;
    }

    /// @param what such as `open` or `pause`
    Answer command(SaleId event, String what) {
        return admin.post("/api/events/" + event + "/" + what);
    }

    Answer change(SaleId event, String body) {
        return admin.patch("/api/events/" + event, body);
    }

    Answer endAt(SaleId event, Instant end) {
        return change(event, "{\"endsAt\":\"%s\"}".formatted(end));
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

    Answer delete(SaleId event) {
        return admin.delete("/api/events/" + event);
    }

    /// As any visitor reads it.
    Answer view(SaleId event) {
        return admin.withToken(null).get("/api/events/" + event);
    }

    void awaitStatus(SaleId event, String status) {
        awaitAsTimePasses()
                .untilAsserted(() -> assertThat(view(event).text("status")).isEqualTo(status));
    }

    /// @return its [SaleStatus], which tells more than the status in answers
    String storedStatus(SaleId event) {
        return jdbc.sql("select status from sale where id = ?")
                .param(event.value())
                .query(String.class)
                .single();
    }

    void awaitStored(SaleId event, String status) {
        awaitAsTimePasses().untilAsserted(() -> assertThat(storedStatus(event)).isEqualTo(status));
    }

    /// Ends this test's events, so that their pools do not slow the next tests down.
    @Override
    public void close() {
        try (warehouse) {
            planned.stream()
                    .filter(event -> command(event, "close").status() == 409)
                    .forEach(event ->
                            admin.post(
                                    "/api/events/" + event + "/cancellation",
                                    "{\"message\":\"The test is over.\"}"));
        }
    }
}
