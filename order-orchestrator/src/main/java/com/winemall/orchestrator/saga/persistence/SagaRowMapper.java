package com.winemall.orchestrator.saga.persistence;

import static com.winemall.starter.database.jdbc.SqlTimes.instantOrNull;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.winemall.contracts.CommandId;
import com.winemall.contracts.order.OrderEvent.OrderPlaced;
import com.winemall.orchestrator.saga.Saga;
import com.winemall.orchestrator.saga.Saga.Cancellation;
import com.winemall.orchestrator.saga.Saga.Pending;
import com.winemall.orchestrator.saga.Saga.Reservation;
import com.winemall.orchestrator.saga.SagaState;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/// Maps the rows of `saga`, joined with `saga_order`.
@Component
class SagaRowMapper {

    /// The columns of `saga` that [#saga] reads besides `order_placed`. A prepared `select *` would
    /// fail after a column is added.
    static final String COLUMNS =
            "definition_version, state, reservation, data, due_at, paused, order_version, version";

    private final JsonMapper json = JsonMapper.builder().build();

    String write(Object value) {
        return json.writeValueAsString(value);
    }

    <T> T read(String text, Class<T> type) {
        return json.readValue(text, type);
    }

    @Nullable String reservation(Saga saga) {
        var reservation = saga.reservation();
        return reservation == null ? null : write(reservation);
    }

    String data(Saga saga) {
        return write(
                new Data(
                        saga.startedSteps(),
                        saga.pending(),
                        saga.lastRepliedCommand(),
                        saga.discount(),
                        saga.promoCodeMinimum(),
                        saga.paymentDueAt(),
                        saga.cancellation()));
    }

    Saga saga(ResultSet row) throws SQLException {
        var data = read(row.getString("data"), Data.class);
        var reservation = row.getString("reservation");
        return new Saga(
                row.getInt("definition_version"),
                read(row.getString("order_placed"), OrderPlaced.class),
                SagaState.valueOf(row.getString("state")),
                data.startedSteps(),
                data.pending(),
                instantOrNull(row, "due_at"),
                data.lastRepliedCommand(),
                reservation == null ? null : read(reservation, Reservation.class),
                data.discount(),
                data.promoCodeMinimum(),
                data.paymentDueAt(),
                data.cancellation(),
                row.getBoolean("paused"),
                row.getLong("order_version"),
                row.getLong("version"));
    }

    /// The JSON in the column `data`. Some queries name its fields, too.
    @JsonInclude(JsonInclude.Include.NON_NULL)
    private record Data(
            List<String> startedSteps,
            @Nullable Pending pending,
            @Nullable CommandId lastRepliedCommand,
            long discount,
            @Nullable Long promoCodeMinimum,
            @Nullable Instant paymentDueAt,
            @Nullable Cancellation cancellation) {}
}
