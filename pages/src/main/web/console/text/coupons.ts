import { number } from "../../common/format";
import { s, t } from "./translate";

/** Coupon campaigns. */
export const coupons = {
  campaigns: t("Campaigns", "쿠폰 행사"),
  noCampaigns: t("There are no campaigns.", "쿠폰 행사가 없습니다."),
  coupons: t("Coupons", "쿠폰 수"),
  discount: t("Discount", "할인"),
  until: t("Valid until", "유효 기간"),
  issueMore: t("Issue more", "더 발행"),
  issueTitle: (name: string) => t(`Issue more of “${name}”?`, `“${name}” 쿠폰을 더 발행할까요?`),
  issueDetail: t(
    "Customers in the queue get them first, in order.",
    "줄을 선 분들이 순서대로 먼저 받습니다.",
  ),
  closeCampaign: t("Close", "행사 마감"),
  campaignClosed: t("closed", "마감"),
  closeCampaignTitle: (name: string) =>
    t(`Close “${name}” for good?`, `“${name}” 행사를 완전히 마감할까요?`),
  notGivenOut: (left: number) =>
    t(
      `No more coupons will be issued; ${number(left)} are left`,
      `쿠폰을 더 주지 않습니다. ${number(left)}장이 남았습니다`,
    ),
  queueEnds: (waiting: number) =>
    t(
      `${number(waiting)} customer${s(waiting)} in the queue will be told that none are left`,
      `줄을 선 ${number(waiting)}명은 받지 못하고, 그렇게 안내를 받습니다`,
    ),
  discountsStay: t(
    "Orders that use a coupon keep their discount",
    "쿠폰을 쓴 주문은 할인을 유지합니다",
  ),
  revoke: (given: number) =>
    t(
      `Also revoke the unused coupons among the ${number(given)} already issued`,
      `고객이 받은 ${number(given)}장 중 쓰지 않은 쿠폰도 무효로 하기`,
    ),
  newCampaign: t("New campaign", "새 쿠폰 행사"),
  startCampaign: t("Start campaign", "행사 시작하기"),
  amountOff: t("Amount", "금액"),
  percentOff: t("Percent", "퍼센트"),
  value: t("How much", "얼마나"),
  minimum: t("Minimum order", "최소 주문 금액"),
};
