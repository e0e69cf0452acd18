package com.winemall.order.sales;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.ProductId;
import com.winemall.contracts.SaleId;
import com.winemall.order.Answer;
import com.winemall.order.Client;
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

    /// Lets a time of a ballot come now.
    ///
    /// @param term such as `drawAt`
    void reach(SaleId ballot, String term) {
        jdbc.sql(
                        "update sale set ballot_terms = ballot_terms || jsonb_build_object(?::text, ?::text) where offer_id = ?")
                .params(term, Instant.now().toString(), ballot.value())
                .update();
        jdbc.sql(
                        "update ballot set due_at = null, progress = progress - 'dueAt' where offer_id = ?")
                .param(ballot.value())
                .update();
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
        await().untilAsserted(() -> assertThat(view(event).text("status")).isEqualTo(status));
    }

    /// @return its [SaleStatus], which tells more than the status in answers
    String storedStatus(SaleId event) {
        return jdbc.sql("select status from sale where id = ?")
                .param(event.value())
                .query(String.class)
                .single();
    }

    void awaitStored(SaleId event, String status) {
        await().untilAsserted(() -> assertThat(storedStatus(event)).isEqualTo(status));
    }

    /// Keeps the timers of this test's events from slowing the next tests down. An ended event
    /// would be looked at several times a second for ever, because no saga decides its orders.
    @Override
    public void close() {
        try (warehouse) {
            planned.forEach(event -> command(event, "close"));
            jdbc.sql(
                            """
                            update sale set due_at = now() + interval '1 day'
                            where status in ('SETTLED', 'RETURNING')
                              and due_at < now() + interval '1 minute'
                            """)
                    .update();
        }
    }
}
