package com.winemall.simulation;

import com.winemall.contracts.pricing.DeliveryPrice;
import com.winemall.order.orders.core.fulfilment.Fulfilment;
import com.winemall.order.orders.core.order.Order;
import com.winemall.settings.delivery.DeliveryZone;
import com.winemall.settings.delivery.Tariff;
import com.winemall.settings.delivery.ZoneVat;
import com.winemall.settings.delivery.ZoneVat.Kind;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Where the [SimulatedShop] hands an order over, with the prices and the VAT of that place.
enum Place {
    STORE("pick-up", Fulfilment.pickup(World.STORE.id())),
    SEOUL("delivery to Seoul", World.TO_ADDRESS),
    JEJU(
            "delivery to Jeju",
            Fulfilment.delivery(new Fulfilment.Address("Kim", "010", "63122", "Jeju", null, "KR"))),
    BERLIN(
            "delivery to Berlin",
            Fulfilment.delivery(
                    new Fulfilment.Address("Kim", "010", "10115", "Berlin", null, "DE"))),
    TOKYO(
            "delivery to Tokyo",
            Fulfilment.delivery(
                    new Fulfilment.Address("Kim", "010", "100-0001", "Tokyo", null, "JP")));

    static final List<Place> ADDRESSES = List.of(SEOUL, JEJU, BERLIN, TOKYO);

    static final List<DeliveryZone> ZONES =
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
                            600_000L),
                    abroad("DE", new ZoneVat(Kind.OWN_RATE, BigDecimal.valueOf(19))),
                    abroad("JP", new ZoneVat(Kind.EXPORT, null)));

    static final Tariff TARIFF = new Tariff(ZONES);

    static final long COST_MAX = 14_000;

    @SuppressWarnings("ImmutableEnumChecker")
    final Fulfilment fulfilment;

    private final String label;

    Place(String label, Fulfilment fulfilment) {
        this.label = label;
        this.fulfilment = fulfilment;
    }

    /// These zones differ from the mainland only in their VAT.
    private static DeliveryZone abroad(String country, ZoneVat vat) {
        var prices = List.of(new DeliveryPrice(null, 3_000));
        return new DeliveryZone(country, List.of(country), List.of(), prices, 150_000L, vat);
    }

    /// Returns the country whose VAT applies.
    String country() {
        return fulfilment.address() == null ? "KR" : fulfilment.address().country();
    }

    BigDecimal vatPercent() {
        return switch (this) {
            case STORE, SEOUL, JEJU -> BigDecimal.TEN;
            case BERLIN -> BigDecimal.valueOf(19);
            case TOKYO -> BigDecimal.ZERO;
        };
    }

    static Place of(Order order) {
        var address = order.fulfilment() == null ? null : order.fulfilment().address();
        return Stream.of(values())
                .filter(it -> Objects.equals(it.fulfilment.address(), address))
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
            case SEOUL, BERLIN, TOKYO -> counted.listPrice() >= 150_000 ? 0 : 3_000;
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
