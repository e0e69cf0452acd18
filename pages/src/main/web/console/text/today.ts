import { number } from "../../common/format";
import { s, t } from "./translate";

/** The first page: the sales of the day, and what waits for a decision. */
export const today = {
  today: {
    answers: t("The shop is running.", "쇼핑몰이 운영 중입니다."),
    sales: t("Sales today", "오늘 매출"),
    paidFor: (orders: number) =>
      t(`paid for ${number(orders)} order${s(orders)}`, `결제 ${number(orders)}건`),
    returned: (amount: string) => t(`${amount} refunded`, `환불 ${amount}`),
    yesterday: (amount: string, orders: number) =>
      t(
        `Yesterday: ${amount} for ${number(orders)} order${s(orders)}`,
        `어제: ${amount}, ${number(orders)}건`,
      ),
    toPack: t("To pack", "포장할 주문"),
    startPacking: t("Start packing", "포장하러 가기"),
    packed: t("packed, not sent yet", "포장 완료, 발송 전"),
    oldest: (at: string) => t(`Oldest payment: ${at}`, `가장 오래된 주문의 결제: ${at}`),
    onHold: (orders: number) =>
      t(`${orders} more on hold: do not send`, `보류 ${orders}건은 발송 금지`),
    toDecide: t("Needs a decision", "결정이 필요한 일"),
    nothingToDecide: t("Nothing needs your attention.", "결정할 일이 없습니다."),
    returns: (count: number) =>
      t(`${count} return${s(count)} to receive`, `돌려받을 반품 ${count}건`),
    differences: (count: number) =>
      t(
        `${count} difference${s(count)} from the payment provider's records`,
        `결제사 장부와 다른 결제 ${count}건`,
      ),
    paused: (name: string) => t(`${name}: paused`, `${name}: 일시 중지됨`),
    short: (name: string) => t(`${name}: bottles are missing`, `${name}: 수량 부족`),
    kept: (name: string) =>
      t(`${name}: decide what to do with the leftovers`, `${name}: 남은 수량 처리 필요`),
  },
};
