package com.winemall.order.backoffice.workbooks;

import com.winemall.spreadsheets.XlsxWriter;

/// The headings of the workbooks' columns. `TrackingFile` reads the packing list back by those of
/// the order, the carrier and the tracking number.
public enum Heading {
    ORDER_NUMBER("Order number", "주문번호", 14),
    ORDER_ID("Full order ID", "전체 주문 ID", 38),
    PLACED_AT("Ordered at", "주문 일시", 20),
    AT("Date and time", "일시", 20),
    DAY("Day", "날짜", 12),
    STATUS("Status", "상태", 18),
    REASON("Why it ended", "종료 사유", 24),
    HOLD("On hold", "보류 사유", 20),
    KIND("Kind", "구분", 22),
    BUYER("Buyer", "구매자", 22),
    EMAIL("Email address", "이메일", 28),
    WINES("Wines", "와인", 50),
    WINE("Wine", "와인", 44),
    SKU("Your number", "자체 상품 코드", 16),
    RELEASE("Release or allocation", "선착순 판매·배정", 36),
    ORDERS("Paid orders", "결제 건수", 12),
    QUANTITY("Quantity", "수량", 10),
    BOTTLES("Bottles", "병 수", 10),
    UNIT_PRICE("Unit price", "단가", 14),
    SUBTOTAL("Price of the wines", "상품 금액", 18),
    DISCOUNT("Discount", "할인", 14),
    COUPON("Coupon", "쿠폰", 18),
    DELIVERY_COST("Delivery cost", "배송비", 14),
    PAID("Paid", "결제 금액", 16),
    RETURNED("Refunded", "환불 금액", 16),
    NET("Net", "공급가액", 16),
    VAT("VAT", "부가세", 14),
    GROSS("Gross", "합계 금액", 16),
    VAT_RATE("VAT rate (%)", "부가세율(%)", 13),
    CURRENCY("Currency", "통화", 10),
    FULFILMENT("Delivery or pick-up", "수령 방법", 18),
    STORE("Store", "매장", 20),
    RECIPIENT("Recipient", "받는 분", 20),
    PHONE("Phone", "전화번호", 16),
    POSTAL_CODE("Post code", "우편번호", 10),
    ADDRESS("Address", "주소", 44),
    COUNTRY("Country", "국가", 9),
    NOTE("Note for the courier", "배송 메모", 28),
    BOX("In the box of order", "합포장 주문번호", 18),
    PACKED_AT("Packed at", "포장 일시", 20),
    CARRIER("Carrier", "택배사", 16),
    TRACKING_NUMBER("Tracking number", "운송장번호", 22),
    REFERENCE("Provider's reference", "결제사 거래 번호", 32),
    FIRST_DAY("First day", "시작일", 12),
    LAST_DAY("Last day", "종료일", 12);

    private final String en;
    private final String ko;
    private final int width;

    Heading(String en, String ko, int width) {
        this.en = en;
        this.ko = ko;
        this.width = width;
    }

    XlsxWriter.Column column(Words words) {
        return new XlsxWriter.Column(words.of(en, ko), width);
    }
}
