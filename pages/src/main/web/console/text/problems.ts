import { t } from "./translate";

/** The refusals that only staff meet. They are here so that customers do not load them. */
export const problems = {
  problems: {
    OVER_ALLOCATED: t(
      "The allocation has too few free bottles for this.",
      "배정할 수 있는 수량이 부족합니다.",
    ),
    ORDER_ON_HOLD: t(
      "This order is on hold, and must not be sent or handed over.",
      "보류된 주문입니다. 발송하거나 전달할 수 없습니다.",
    ),
    REFUND_NOT_FAILED: t(
      "This refund has moved on. Please reload the page.",
      "환불 상태가 바뀌었습니다. 새로고침해 주세요.",
    ),
    NOT_ENOUGH_STOCK: t(
      "There are too few bottles for this release.",
      "이 판매에 필요한 와인이 부족합니다.",
    ),
    EVENT_NOT_CLOSED: t(
      "The last orders are still being placed. Please try again in a moment.",
      "마지막 주문을 처리하고 있습니다. 잠시 뒤 다시 시도해 주세요.",
    ),
    WISH_NOT_FOUND: t("The customer has taken this wish back.", "고객이 신청을 취소했습니다."),
    CUSTOMER_OWES_PAYMENTS: t(
      "This customer has too many unpaid orders.",
      "결제하지 않은 주문이 너무 많은 고객입니다.",
    ),
    PRODUCT_ORDERED: t(
      "Customers have ordered this wine, so it stays. Take it off sale instead.",
      "주문 이력이 있는 와인은 삭제할 수 없습니다. 대신 판매를 중단해 주세요.",
    ),
    PRODUCT_IN_EVENT: t(
      "A release or an allocation has this wine. Delete that first.",
      "선착순 판매나 배정에 쓰이는 와인입니다. 그것부터 삭제해 주세요.",
    ),
    PRODUCT_AT_FACTORY: t(
      "This wine was ordered from the factory, so it stays. Take it off sale instead.",
      "공장에 주문한 와인은 삭제할 수 없습니다. 대신 판매를 중단해 주세요.",
    ),
    EVENT_HAS_CUSTOMERS: t(
      "Customers have ordered or waited here, so it stays.",
      "주문했거나 대기한 고객이 있어 삭제할 수 없습니다.",
    ),
    EVENT_STILL_OPEN: t(
      "Customers may be entering. Close the release, and try again in a moment.",
      "고객이 참여하고 있을 수 있습니다. 판매를 마감하고 잠시 뒤 다시 시도해 주세요.",
    ),
    EVENT_IS_HEIR: t(
      "An allocation passes its rest on to this release. Change that first.",
      "배정에서 남는 수량을 받기로 한 판매입니다. 배정의 처리 방법부터 바꿔 주세요.",
    ),
    UNREADABLE_PHOTO: t(
      "The shop cannot read this file. Choose a photo in JPEG, PNG or WebP.",
      "읽을 수 없는 파일입니다. JPEG, PNG, WebP 사진을 골라 주세요.",
    ),
    NOT_DISPUTED: t(
      "This dispute is decided. Please reload the page.",
      "이미 종결된 이의 제기입니다. 새로고침해 주세요.",
    ),
  },
};
