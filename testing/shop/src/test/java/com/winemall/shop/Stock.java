package com.winemall.shop;

/// The bottles of a wine that are in the cellar.
///
/// @param available for sale from the shelf
/// @param held set aside for unpaid orders and for sales
public record Stock(int available, int held) {

    public static Stock available(int bottles) {
        return new Stock(bottles, 0);
    }

    public Stock andHeld(int bottles) {
        return new Stock(available, bottles);
    }
}
