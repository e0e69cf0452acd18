package com.winemall.notification.content;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;

/// An amount of money, in the smallest unit of the shop's currency.
public record Amount(@JsonValue long units) {

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public Amount {}

    /// Returns the price of a litre, if this is the price of so many millilitres.
    public Amount perLitre(int millilitres) {
        return new Amount(Math.round(units * 1000.0 / millilitres));
    }

    public Amount times(int quantity) {
        return new Amount(Math.multiplyExact(units, (long) quantity));
    }
}
