package com.winemall.simulation;

import com.winemall.contracts.DeliveryPrice;
import com.winemall.order.orders.core.Order;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.settings.DeliveryZone;
import com.winemall.settings.Tariff;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Where the [SimulatedShop] hands an order over, with the prices that the merchant advertises.
enum Place {
    STORE("pick-up", Fulfilment.pickup(World.STORE.id())),
    SEOUL("delivery to Seoul", World.TO_ADDRESS),
    JEJU(
            "delivery to Jeju",
            Fulfilment.delivery(new Fulfilment.Address("Kim", "010", "63122", "Jeju", null, "KR")));

    static final Tariff TARIFF =
            new Tariff(
                    List.of(
                            new DeliveryZone(
                                    "Mainland",
                                    List.of("KR"),
                                    List.of(),
                                    List.of(new DeliveryPrice(null, 3_000)),
                                    150_000L),
                            new DeliveryZone(
                                    "Jeju",
                                    List.of("KR"),
                                    List.of("63"),
                                    List.of(
                                            new DeliveryPrice(2, 6_000),
                                            new DeliveryPrice(6, 9_000),
                                            new DeliveryPrice(null, Place.COST_MAX)),
                                    600_000L)));

    static final long COST_MAX = 14_000;

    @SuppressWarnings("ImmutableEnumChecker")
    final Fulfilment way;

    private final String label;

    Place(String label, Fulfilment way) {
        this.label = label;
        this.way = way;
    }

    static Place of(Order order) {
        var address = order.fulfilment() == null ? null : order.fulfilment().address();
        return Stream.of(values())
                .filter(it -> Objects.equals(it.way.address(), address))
                .findAny()
                .orElseThrow();
    }

    /// @param counted the bottles that count for free delivery
    long costOf(Bottles sent, Bottles counted) {
        int bottles = sent.wines().stream().mapToInt(it -> it.bottles() * sent.count(it)).sum();
        if (bottles == 0) {
            return 0;
        }
        return switch (this) {
            case STORE -> 0;
            case SEOUL -> counted.listPrice() >= 150_000 ? 0 : 3_000;
            case JEJU ->
                    counted.listPrice() >= 600_000
                            ? 0
                            : bottles <= 2 ? 6_000 : bottles <= 6 ? 9_000 : COST_MAX;
        };
    }

    @Override
    public String toString() {
        return label;
    }
}
