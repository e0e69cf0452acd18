package com.winemall.product.pos;

import com.winemall.contracts.ProductId;
import com.winemall.product.wine.Barcode;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The numbers by which a line names its wine. A text is empty if the line lacks it.
record WineNumber(@Nullable ProductId id, String sku, String barcode) {

    private static final int CASE_CODE_DIGITS = 14;
    private static final int SMALL_ITEM_DIGITS = 8;

    /// Leading zeros are left out, because spreadsheets drop them.
    String skuKey() {
        return Barcode.key(sku).toLowerCase(Locale.ROOT);
    }

    String barcodeKey() {
        return Barcode.key(Barcode.read(barcode).orElse(barcode));
    }

    /// GS1 gives codes of 14 digits only to outer packaging.
    boolean hasBarcodeOfCase() {
        return barcodeKey().length() == CASE_CODE_DIGITS;
    }

    /// GS1 gives codes of 8 digits only to small items, so a case can only have that of its
    /// bottles.
    boolean hasBarcodeOfBottle() {
        return barcodeKey().length() <= SMALL_ITEM_DIGITS;
    }

    String displayText() {
        return id != null ? id.toString() : sku.isEmpty() ? barcode : sku;
    }
}
