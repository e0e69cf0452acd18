package com.winemall.simulation;

import com.winemall.contracts.ProductId;
import java.util.UUID;
import java.util.stream.Stream;

/// The wines of the [SimulatedShop], with their prices in won.
enum Wine {
    RIESLING("Riesling", 30_000),
    /// Its price leaves remainders when a discount is split.
    RIOJA("Rioja", 33_333),
    BAROLO("Barolo", 100_000),
    CHABLIS("case of six Chablis", 180_000),
    MEURSAULT("Meursault", 300_000);

    final long price;
    private final String label;

    Wine(String label, long price) {

        this.label = label;
        this.price = price;
    }

    ProductId id() {
        return new ProductId(new UUID(0, price));
    }

    int bottles() {
        return this == CHABLIS ? 6 : 1;
    }

    static Wine of(ProductId id) {
        return Stream.of(values()).filter(it -> it.id().equals(id)).findAny().orElseThrow();
    }

    @Override
    public String toString() {
        return label;
    }
}
