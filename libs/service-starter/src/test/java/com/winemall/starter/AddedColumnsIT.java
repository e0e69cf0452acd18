package com.winemall.starter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.winemall.contracts.CustomerId;
import com.winemall.contracts.topic.Topics;
import com.winemall.test.AddedColumns;
import com.winemall.test.ServiceTest;
import com.winemall.test.TestTokens;
import com.winemall.test.TestTopic;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.web.server.LocalServerPort;

/// Messages, stored responses and dead letters while a newer version's migration adds columns.
@ServiceTest
@Tag("nightly")
class AddedColumnsIT {

    private final DataSource database;
    private final Http admin;

    AddedColumnsIT(DataSource database, @LocalServerPort int port) {
        this.database = database;
        this.admin = Http.at(port).withToken(TestTokens.admin(new CustomerId(UUID.randomUUID())));
    }

    @Test
    void no_request_fails_while_columns_are_added() {
        var retried = admin.with("Idempotency-Key", UUID.randomUUID().toString());
        var created = retried.post("/effects", "{\"note\":\"once\",\"quantity\":1}");
        var discard = "/dead-letters/" + deadLetter() + "/discard";

        AddedColumns.assertHarmless(
                database,
                () -> {
                    var again = retried.post("/effects", "{\"note\":\"once\",\"quantity\":1}");
                    assertThat(again.status()).isIn(201, 409);
                    var discarded = admin.post(discard, "{\"reason\":\"a test\"}");
                    assertThat(discarded.status()).as(discarded.body()).isEqualTo(200);
                });

        assertThat(created.status()).isEqualTo(201);
    }

    private String deadLetter() {
        var key = UUID.randomUUID().toString();
        try (var commands = TestTopic.open(Topics.COUPON_COMMANDS)) {
            commands.sendRaw(key, new byte[0], Map.of("ce_type", "Unknown"));
        }
        var letters =
                await().until(
                                () -> admin.get("/dead-letters?q=" + key).json().get("content"),
                                found -> !found.isEmpty());
        return letters.get(0).get("id").asString();
    }
}
