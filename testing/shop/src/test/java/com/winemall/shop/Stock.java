package com.winemall.shop;

/// The bottles of a wine that are in the cellar.
///
/// @param available the bottles available in the catalogue
/// @param held the bottles reserved for unpaid orders and sales
public record Stock(int available, int held) {

    public static Stock available(int bottles) {
        return new Stock(bottles, 0);
    }

    public Stock andHeld(int bottles) {
        return new Stock(available, bottles);
    }
}
