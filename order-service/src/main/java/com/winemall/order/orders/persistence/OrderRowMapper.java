package com.winemall.order.orders.persistence;

import static com.winemall.starter.database.jdbc.SqlTable.column;
import static com.winemall.starter.database.jdbc.SqlTimes.instant;
import static com.winemall.starter.database.jdbc.SqlTimes.instantOrNull;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.CustomerId;
import com.winemall.contracts.DeliveryRate;
import com.winemall.contracts.OrderId;
import com.winemall.contracts.PriceRequest;
import com.winemall.contracts.PromoCode;
import com.winemall.contracts.SaleId;
import com.winemall.contracts.WhenOutOfStock;
import com.winemall.contracts.order.Parcel;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.fulfilment.FulfilmentHold;
import com.winemall.order.orders.core.fulfilment.Pickup;
import com.winemall.order.orders.core.fulfilment.Shipment;
import com.winemall.order.orders.core.order.Checkout;
import com.winemall.order.orders.core.order.OfflinePayment;
import com.winemall.order.orders.core.order.Order;
import com.winemall.order.orders.core.order.Order.Cancellation;
import com.winemall.order.orders.core.order.OrderBuilder;
import com.winemall.order.orders.core.order.OrderOrigin;
import com.winemall.order.orders.core.order.OrderStatus;
import com.winemall.order.orders.core.order.Placement;
import com.winemall.order.orders.core.pricing.Bill;
import com.winemall.order.orders.core.pricing.BillingBasis;
import com.winemall.order.orders.core.pricing.Conditions;
import com.winemall.order.orders.core.pricing.LineItem;
import com.winemall.order.orders.core.pricing.VatRate;
import com.winemall.starter.database.jdbc.SqlTable;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/// Orders as rows of `customer_order`.
final class OrderRowMapper {

    private static final JsonMapper JSON = JsonMapper.shared();

    static final SqlTable<Order> PLACED =
            new SqlTable<>(
                    "customer_order",
                    "id",
                    List.of(
                            column("id", "uuid", Order::id),
                            column("customer_id", "uuid", Order::customerId),
                            column("status", "text", Order::status),
                            column("lines", "jsonb", it -> json(it.lines())),
                            column("promo_code", "text", it -> it.checkout().promoCode()),
                            column("mailbox_hash", "text", it -> it.checkout().mailboxHash()),
                            column(
                                    "price_request",
                                    "jsonb",
                                    it ->
                                            it.checkout().priceRequest() == null
                                                    ? null
                                                    : json(it.checkout().priceRequest())),
                            column(
                                    "held_for_blocked_mailbox",
                                    "boolean",
                                    Order::isHeldForBlockedMailbox),
                            column("minimum_bottles", "integer", Order::minimumBottles),
                            column("when_out_of_stock", "text", Order::whenOutOfStock),
                            column(
                                    "placed_by",
                                    "uuid",
                                    it -> convert(it.checkout().placedBy(), Order.Staff::id)),
                            column(
                                    "placed_by_name",
                                    "text",
                                    it -> convert(it.checkout().placedBy(), Order.Staff::name)),
                            column("origin", "text", Order::origin),
                            column("sale_id", "uuid", Order::saleId),
                            column("replaces", "uuid", Order::replaces),
                            column("reinstates", "uuid", it -> it.offline().reinstates()),
                            column("offline_payment", "jsonb", it -> json(it.offlinePayment())),
                            column("basis", "jsonb", OrderRowMapper::basisJson),
                            column("wait_until", "timestamptz", Order::waitUntil),
                            column(
                                    "unattended_payment_seconds",
                                    "bigint",
                                    it ->
                                            convert(
                                                    it.unattendedPaymentWindow(),
                                                    Duration::toSeconds)),
                            column("due_at", "timestamptz", Order::dueAt),
                            column("version", "bigint", Order::version),
                            column("placed_at", "timestamptz", Order::placedAt),
                            column("updated_at", "timestamptz", Order::updatedAt),
                            column(
                                    "delivery_rate",
                                    "jsonb",
                                    it -> json(it.conditions().delivery())),
                            column("vat_percent", "numeric", it -> it.conditions().vatPercent()),
                            column("vat_zone", "text", it -> it.conditions().vat().zone()),
                            column("is_export", "boolean", it -> it.conditions().vat().isExport()),
                            column(
                                    "withdrawal_days",
                                    "integer",
                                    it -> it.conditions().withdrawalDays()),
                            column("traceparent", "text", it -> it.checkout().traceparent()),
                            column("fulfilment", "jsonb", it -> json(it.fulfilment())),
                            column("gift_message", "text", it -> it.checkout().giftMessage()),
                            column("confirmed_age", "integer", it -> it.checkout().confirmedAge()),
                            column("terms_version", "text", it -> it.checkout().termsVersion())));

    static final SqlTable<Order> CHANGED =
            new SqlTable<>(
                    "customer_order",
                    "id",
                    List.of(
                            column("id", "uuid", Order::id),
                            column("customer_id", "uuid", Order::customerId),
                            column("status", "text", Order::status),
                            column("reason", "text", Order::reason),
                            column("lines", "jsonb", it -> json(it.lines())),
                            column("subtotal", "bigint", it -> it.bill().subtotal()),
                            column("discount", "bigint", it -> it.bill().discount()),
                            column("delivery_cost", "bigint", it -> it.bill().deliveryCost()),
                            column(
                                    "delivery_rate",
                                    "jsonb",
                                    it -> json(it.conditions().delivery())),
                            column("vat_percent", "numeric", it -> it.conditions().vatPercent()),
                            column("vat_zone", "text", it -> it.conditions().vat().zone()),
                            column("is_export", "boolean", it -> it.conditions().vat().isExport()),
                            column("total", "bigint", Order::total),
                            column("notified_at", "timestamptz", Order::notifiedAt),
                            column("payment_due_at", "timestamptz", Order::paymentDueAt),
                            column(
                                    "is_customer_at_provider",
                                    "boolean",
                                    it -> it.grace().isCustomerAtProvider()),
                            column("grace_ends_at", "timestamptz", it -> it.grace().endsAt()),
                            column("offline_payment", "jsonb", it -> json(it.offlinePayment())),
                            column("money_balance", "bigint", it -> it.offline().moneyBalance()),
                            column("is_reopened", "boolean", it -> it.offline().isReopened()),
                            column("is_corrected", "boolean", it -> it.offline().isCorrected()),
                            column("reinstated_as", "uuid", it -> it.offline().reinstatedAs()),
                            column("position", "integer", Order::position),
                            column(
                                    "cancel_reason",
                                    "text",
                                    it -> convert(it.cancellation(), Cancellation::reason)),
                            column(
                                    "cancel_note",
                                    "text",
                                    it -> convert(it.cancellation(), Cancellation::note)),
                            column(
                                    "cancel_message",
                                    "text",
                                    it -> convert(it.cancellation(), Cancellation::message)),
                            column(
                                    "carrier",
                                    "text",
                                    it -> convert(it.handover().shipment(), Shipment::carrier)),
                            column(
                                    "parcels",
                                    "jsonb",
                                    it ->
                                            json(
                                                    convert(
                                                            it.handover().shipment(),
                                                            Shipment::parcels))),
                            column(
                                    "withdrawn_numbers",
                                    "jsonb",
                                    it ->
                                            it.handover().withdrawnNumbers().isEmpty()
                                                    ? null
                                                    : json(it.handover().withdrawnNumbers())),
                            column("fulfilment", "jsonb", it -> json(it.fulfilment())),
                            column(
                                    "address_changed_at",
                                    "timestamptz",
                                    it -> it.handover().addressChangedAt()),
                            column("erased_country", "text", it -> it.handover().erasedCountry()),
                            column("shipped_at", "timestamptz", it -> it.handover().shippedAt()),
                            column("box_id", "uuid", it -> it.handover().boxId()),
                            column(
                                    "sent_to_cellar_at",
                                    "timestamptz",
                                    it -> it.handover().sentToCellarAt()),
                            column("packed_at", "timestamptz", it -> it.handover().packedAt()),
                            column(
                                    "contents_changed_at",
                                    "timestamptz",
                                    it -> it.handover().contentsChangedAt()),
                            column("basis", "jsonb", OrderRowMapper::basisJson),
                            column(
                                    "deadline_counts_from",
                                    "timestamptz",
                                    Order::deadlineCountsFrom),
                            column("kept_for_box", "bigint", it -> it.billing().keptForBox()),
                            column("refunded", "boolean", Order::isRefunded),
                            column("units_kept", "jsonb", it -> json(it.billing().unitsKept())),
                            column("pickup", "jsonb", it -> json(it.handover().pickup())),
                            column("received_at", "timestamptz", it -> it.handover().receivedAt()),
                            column("payment_hold", "text", Order::paymentHold),
                            column("held_for_review", "boolean", Order::isHeldForReview),
                            column(
                                    "held_for_blocked_mailbox",
                                    "boolean",
                                    Order::isHeldForBlockedMailbox),
                            column("claimed_at", "timestamptz", Order::claimedAt),
                            column("is_short", "boolean", Order::isShort),
                            column("held_for_withdrawal", "boolean", Order::isHeldForWithdrawal),
                            column("in_doubt", "boolean", Order::isInDoubt),
                            column("gift_message", "text", it -> it.checkout().giftMessage()),
                            column("confirmed_age", "integer", it -> it.checkout().confirmedAge()),
                            column("terms_version", "text", it -> it.checkout().termsVersion()),
                            column("due_at", "timestamptz", Order::dueAt),
                            column("saga_version", "bigint", Order::sagaVersion),
                            column("version", "bigint", Order::version),
                            column("updated_at", "timestamptz", Order::updatedAt)));

    /// The columns that `OrderRevision.editProgress` may change, and those derived from the status.
    static final SqlTable<Order> PROGRESSED =
            CHANGED.only(
                    "status",
                    "due_at",
                    "saga_version",
                    "is_customer_at_provider",
                    "payment_hold",
                    "version",
                    "updated_at",
                    "money_balance",
                    "refunded");

    /// Names all columns that are written. `select *` would fail when a newer version adds a column
    /// during a rolling update.
    static final String SELECT =
            Stream.of(PLACED, CHANGED)
                    .flatMap(table -> Stream.of(table.names().split(", ")))
                    .distinct()
                    .collect(Collectors.joining(", ", "select ", " from customer_order\n"));

    private OrderRowMapper() {}

    static Order order(ResultSet row, int number) throws SQLException {
        var bill =
                new Bill(
                        List.of(JSON.readValue(row.getString("lines"), LineItem[].class)),
                        row.getLong("subtotal"),
                        row.getLong("discount"),
                        row.getLong("delivery_cost"));
        var checkout =
                new Checkout(
                        convert(row.getString("promo_code"), PromoCode::new),
                        row.getString("mailbox_hash"),
                        row.getString("terms_version"),
                        row.getObject("confirmed_age", Integer.class),
                        row.getString("traceparent"),
                        placedBy(row),
                        row.getString("gift_message"),
                        convert(
                                row.getString("price_request"),
                                it -> JSON.readValue(it, PriceRequest.class)));
        return new OrderBuilder(
                        checkout,
                        bill,
                        OrderStatus.valueOf(row.getString("status")),
                        row.getLong("version"),
                        instant(row, "updated_at"))
                .reason(convert(row.getString("reason"), CancelReason::valueOf))
                .conditions(conditions(row))
                .position(row.getObject("position", Integer.class))
                .notifiedAt(instantOrNull(row, "notified_at"))
                .paymentDueAt(instantOrNull(row, "payment_due_at"))
                .grace(
                        row.getBoolean("is_customer_at_provider"),
                        instantOrNull(row, "grace_ends_at"))
                .offlinePayment(
                        convert(
                                row.getString("offline_payment"),
                                it -> JSON.readValue(it, OfflinePayment.class)))
                .cancellation(cancellation(row))
                .dueAt(instantOrNull(row, "due_at"))
                .sagaVersion(row.getLong("saga_version"))
                .fulfilment(fulfilment(row))
                .erasedCountry(row.getString("erased_country"))
                .shipment(shipment(row))
                .shippedAt(instantOrNull(row, "shipped_at"))
                .withdrawnNumbers(withdrawnNumbers(row))
                .pickup(convert(row.getString("pickup"), it -> JSON.readValue(it, Pickup.class)))
                .receivedAt(instantOrNull(row, "received_at"))
                .paymentHold(convert(row.getString("payment_hold"), FulfilmentHold::valueOf))
                .heldForReview(row.getBoolean("held_for_review"))
                .heldForBlockedMailbox(row.getBoolean("held_for_blocked_mailbox"))
                .claimedAt(instantOrNull(row, "claimed_at"))
                .isShort(row.getBoolean("is_short"))
                .heldForWithdrawal(row.getBoolean("held_for_withdrawal"))
                .inDoubt(row.getBoolean("in_doubt"))
                .addressChangedAt(instantOrNull(row, "address_changed_at"))
                .boxId(convert(row.getObject("box_id", UUID.class), OrderId::new))
                .sentToCellarAt(instantOrNull(row, "sent_to_cellar_at"))
                .packedAt(instantOrNull(row, "packed_at"))
                .refunded(row.getBoolean("refunded"))
                .unitsKept(
                        convert(
                                row.getString("units_kept"),
                                it -> List.of(JSON.readValue(it, Integer[].class))))
                .contentsChangedAt(instantOrNull(row, "contents_changed_at"))
                .keptForBox(row.getLong("kept_for_box"))
                .basis(basis(row))
                .deadlineCountsFrom(instantOrNull(row, "deadline_counts_from"))
                .replaces(convert(row.getObject("replaces", UUID.class), OrderId::new))
                .isReopened(row.getBoolean("is_reopened"))
                .isCorrected(row.getBoolean("is_corrected"))
                .reinstates(convert(row.getObject("reinstates", UUID.class), OrderId::new))
                .reinstatedAs(convert(row.getObject("reinstated_as", UUID.class), OrderId::new))
                .build(placement(row));
    }

    private static Conditions conditions(ResultSet row) throws SQLException {
        return new Conditions(
                JSON.readValue(row.getString("delivery_rate"), DeliveryRate.class),
                new VatRate(
                        row.getString("vat_zone"),
                        row.getBigDecimal("vat_percent"),
                        row.getBoolean("is_export")),
                row.getInt("withdrawal_days"));
    }

    private static Placement placement(ResultSet row) throws SQLException {
        return new Placement(
                new OrderId(row.getObject("id", UUID.class)),
                new CustomerId(row.getObject("customer_id", UUID.class)),
                new Placement.Terms(
                        OrderOrigin.valueOf(row.getString("origin")),
                        WhenOutOfStock.valueOf(row.getString("when_out_of_stock")),
                        convert(row.getObject("sale_id", UUID.class), SaleId::new),
                        convert(
                                row.getObject("unattended_payment_seconds", Long.class),
                                Duration::ofSeconds),
                        row.getInt("minimum_bottles")),
                instant(row, "placed_at"),
                instant(row, "wait_until"));
    }

    private static Order.@Nullable Staff placedBy(ResultSet row) throws SQLException {
        var id = row.getObject("placed_by", UUID.class);
        return id == null
                ? null
                : new Order.Staff(new CustomerId(id), row.getString("placed_by_name"));
    }

    private static @Nullable Cancellation cancellation(ResultSet row) throws SQLException {
        var reason = convert(row.getString("cancel_reason"), CancelReason::valueOf);
        return reason == null
                ? null
                : new Cancellation(
                        reason, row.getString("cancel_note"), row.getString("cancel_message"));
    }

    static @Nullable Fulfilment fulfilment(ResultSet row) throws SQLException {

        return convert(row.getString("fulfilment"), it -> JSON.readValue(it, Fulfilment.class));
    }

    private static BillingBasis basis(ResultSet row) throws SQLException {
        var json = row.getString("basis");
        return json == null ? BillingBasis.NONE : JSON.readValue(json, BillingBasis.class);
    }

    private static @Nullable String basisJson(Order order) {
        return order.billing().basis().equals(BillingBasis.NONE)
                ? null
                : json(order.billing().basis());
    }

    private static List<String> withdrawnNumbers(ResultSet row) throws SQLException {
        var numbers = row.getString("withdrawn_numbers");
        return numbers == null ? List.of() : List.of(JSON.readValue(numbers, String[].class));
    }

    private static @Nullable Shipment shipment(ResultSet row) throws SQLException {
        var carrier = row.getString("carrier");
        if (carrier == null) {
            return null;
        }
        return new Shipment(
                carrier, List.of(JSON.readValue(row.getString("parcels"), Parcel[].class)));
    }

    private static @Nullable String json(@Nullable Object value) {
        return convert(value, JSON::writeValueAsString);
    }

    private static <S, T> @Nullable T convert(
            @Nullable S value, Function<S, @Nullable T> conversion) {
        return value == null ? null : conversion.apply(value);
    }
}
