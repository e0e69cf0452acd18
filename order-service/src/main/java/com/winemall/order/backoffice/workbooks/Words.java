package com.winemall.order.backoffice.workbooks;

import com.winemall.contracts.CancelReason;
import com.winemall.contracts.LocalizedText;
import com.winemall.order.orders.core.Fulfilment;
import com.winemall.order.orders.core.FulfilmentHold;
import com.winemall.order.orders.core.OrderStatus;
import jakarta.servlet.http.HttpServletRequest;
import org.springframework.http.HttpHeaders;

/// The words of a workbook in the language of its reader.
public record Words(boolean isKorean) {

    /// A request without `Accept-Language` gets English, whatever the server's own language is.
    static Words of(HttpServletRequest request) {
        return new Words(
                request.getHeader(HttpHeaders.ACCEPT_LANGUAGE) != null
                        && request.getLocale().getLanguage().equals("ko"));
    }

    public String of(String en, String ko) {
        return isKorean ? ko : en;
    }

    public String of(LocalizedText text) {
        return of(text.en(), text.ko());
    }

    public String of(OrderStatus value) {
        return switch (value) {
            case PENDING -> of("Being checked", "확인 중");
            case RESERVED -> of("In the queue", "입고 대기");
            case NOTPAYED -> of("Awaiting payment", "결제 대기");
            case PAYING -> of("Processing payment", "결제 중");
            case PREPARING -> of("Paid, in the shop", "상품 준비 중");
            case SHIPPING -> of("Shipped", "배송 중");
            case DELIVERED -> of("Delivered", "배송 완료");
            case READY -> of("Ready for pick-up", "수령 대기");
            case COLLECTED -> of("Picked up", "수령 완료");
            case STOCK_OUT -> of("Out of stock", "재고 부족");
            case TIMEOUT -> of("Not paid in time", "결제 기한 초과");
            case CANCELLED -> of("Cancelled", "취소");
        };
    }

    public String of(CancelReason value) {
        return switch (value) {
            case STOCK_OUT -> of("Out of stock", "재고 부족");
            case COUPON_REJECTED -> of("Coupon refused", "쿠폰 거절");
            case PRODUCT_NOT_FOUND -> of("No such wine", "없는 와인");
            case PAYMENT_TIMEOUT -> of("Not paid in time", "결제 기한 초과");
            case CUSTOMER_REQUEST -> of("Cancelled by the customer", "고객 취소");
            case OPERATOR -> of("Cancelled by the shop", "판매자 취소");
            case INELIGIBLE -> of("The customer was not eligible", "구매 자격 없음");
            case OVERDUE -> of("Not completed in time", "처리 기한 초과");
            case STOCK_LOST -> of("The stock was no longer held", "확보한 재고 만료");
            case WAIT_EXPIRED -> of("Waited too long for stock", "입고 대기 기한 초과");
        };
    }

    public String of(FulfilmentHold value) {
        return switch (value) {
            case TEST_PAYMENT -> of("Test payment", "테스트 결제");
            case DISPUTE -> of("Payment disputed", "결제 이의 제기");
            case CHARGEBACK -> of("Charged back", "차지백");
            case REVIEW -> of("To be reviewed", "검토 필요");
            case IN_DOUBT -> of("In doubt", "점검 중");
        };
    }

    public String of(Fulfilment.Type value) {
        return switch (value) {
            case PICKUP -> of("Pick-up", "방문 수령");
            case DELIVERY -> of("Delivery", "배송");
        };
    }

    /// Returns the name of a row that has the cost of delivery in place of a wine.
    public String delivery() {
        return of("Delivery", "배송비");
    }
}
