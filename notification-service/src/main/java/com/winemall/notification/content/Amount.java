package com.winemall.notification.content;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;

/// An amount of money, in the smallest unit of the shop's currency.
public record Amount(@JsonValue long units) {

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public Amount {}

    public Amount times(int quantity) {
        return new Amount(Math.multiplyExact(units, (long) quantity));
    }
}
