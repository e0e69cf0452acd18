package com.winemall.order.orders.persistence;

import static com.winemall.starter.database.jdbc.SqlTable.column;
import static com.winemall.starter.database.jdbc.SqlTimes.instant;
import static com.winemall.starter.database.jdbc.SqlTimes.instantOrNull;

import com.winemall.contracts.OrderId;
import com.winemall.contracts.PaymentMethod;
import com.winemall.order.orders.core.payments.Payment;
import com.winemall.order.orders.core.payments.PaymentStatus;
import com.winemall.order.orders.core.provider.PaymentToken;
import com.winemall.starter.database.jdbc.SqlTable;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

/// Payments as rows of `payment`.
final class PaymentRowMapper {

    static final SqlTable<Payment> TABLE =
            new SqlTable<>(
                    "payment",
                    "order_id",
                    List.of(
                            column("order_id", "uuid", Payment::orderId),
                            column("amount", "bigint", Payment::amount),
                            column("status", "text", Payment::status),
                            column("attempt", "integer", Payment::attempt),
                            column(
                                    "token",
                                    "text",
                                    it -> it.token() == null ? null : it.token().value()),
                            column("authorize_until", "timestamptz", Payment::authorizeUntil),
                            column("captured_at", "timestamptz", Payment::capturedAt),
                            column("due_at", "timestamptz", Payment::dueAt),
                            column("failures", "integer", Payment::failures),
                            column("last_error", "text", Payment::lastError),
                            column("updated_at", "timestamptz", Payment::updatedAt),
                            column("refunded", "bigint", Payment::refunded),
                            column("reference", "text", Payment::reference),
                            column("test", "boolean", Payment::test),
                            column("method", "text", Payment::method)));

    static final String COLUMNS = TABLE.names();

    private PaymentRowMapper() {}

    static Payment payment(ResultSet row, int number) throws SQLException {
        var token = row.getString("token");
        return new Payment(
                new OrderId(row.getObject("order_id", UUID.class)),
                row.getLong("amount"),
                PaymentStatus.valueOf(row.getString("status")),
                row.getInt("attempt"),
                token == null ? null : new PaymentToken(token),
                instant(row, "authorize_until"),
                instantOrNull(row, "captured_at"),
                instantOrNull(row, "due_at"),
                row.getInt("failures"),
                row.getString("last_error"),
                instant(row, "updated_at"),
                row.getLong("refunded"),
                row.getString("reference"),
                row.getBoolean("test"),
                PaymentMethod.valueOf(row.getString("method")));
    }
}
