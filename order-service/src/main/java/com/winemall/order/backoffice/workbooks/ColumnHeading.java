package com.winemall.order.backoffice.workbooks;

import com.winemall.spreadsheets.export.XlsxWriter;

/// The headings of the workbooks' columns. `TrackingFile` reads the packing list back by those of
/// the order, the carrier and the tracking number.
public enum ColumnHeading {
    ORDER_NUMBER(14),
    ORDER_ID(38),
    PLACED_AT(20),
    AT(20),
    DAY(12),
    STATUS(18),
    REASON(24),
    HOLD(20),
    KIND(22),
    BUYER(22),
    EMAIL(28),
    WINES(50),
    WINE(44),
    SKU(16),
    RELEASE(36),
    ORDERS(12),
    QUANTITY(10),
    BOTTLES(10),
    LITRES(12),
    BOTTLES_REFUNDED(24),
    LITRES_REFUNDED(22),
    BOTTLES_WITHOUT_SIZE(30),
    UNIT_PRICE(14),
    SUBTOTAL(18),
    DISCOUNT(14),
    COUPON(18),
    DELIVERY_COST(14),
    PAID(16),
    RETURNED(16),
    NET(16),
    VAT(14),
    GROSS(16),
    VAT_RATE(13),
    EXPORT(13),
    CURRENCY(10),
    FULFILMENT(18),
    STORE(20),
    RECIPIENT(20),
    PHONE(16),
    POSTAL_CODE(10),
    TOWN(16),
    ADDRESS(44),
    COUNTRY(9),
    NOTE(28),
    BOX(18),
    PACKED_AT(20),
    CARRIER(16),
    TRACKING_NUMBER(22),
    REFERENCE(32),
    INVOICE_NUMBER(22),
    PAYMENT_METHOD(18),
    OFFLINE_PAYMENT(18),
    RECEIVED(18),
    MEANS(22),
    RECORDED_BY(22),
    FIRST_DAY(12),
    LAST_DAY(12);

    private final int width;

    ColumnHeading(int width) {

        this.width = width;
    }

    XlsxWriter.Column column(WorkbookTexts texts) {
        return new XlsxWriter.Column(texts.of("heading." + name()), width);
    }
}
