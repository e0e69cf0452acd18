import { s, t } from "./translate";

/** The page that says whether all is well. */
export const system = {
  checking: t("Checking…", "확인하고 있습니다"),
  verdict: (faults: string[]) =>
    faults.length === 0
      ? t("All is well", "모두 정상입니다")
      : t(
          `${faults.join(", ").replace(/^./, (first) => first.toUpperCase())}. Everything else is fine`,
          `${faults.join(", ")}. 나머지는 정상입니다`,
        ),
  silent: (service: string) => t(`${service} is not responding`, `${service} 응답 없음`),
  broken: (rules: number) => t(`${rules} rule${s(rules)} broken`, `규칙 ${rules}개 어긋남`),
  stuck: (orders: number) => t(`${orders} order${s(orders)} stuck`, `멈춘 주문 ${orders}건`),
  letters: (count: number) => t(`${count} message${s(count)} failed`, `실패 메시지 ${count}건`),
  mailsFailed: (count: number) =>
    t(`${count} email${s(count)} not delivered`, `보내지 못한 메일 ${count}통`),
  updatesItself: t("This page updates automatically", "자동으로 갱신됩니다"),
  perMinute: t("Orders finished per minute", "분당 끝난 주문"),
  outcomes: {
    paid: t("paid", "결제"),
    notPaidInTime: t("not paid in time", "시간 초과"),
    outOfStock: t("out of stock", "재고 부족"),
    cancelled: t("cancelled", "취소"),
  },
  inProgress: t("Orders in progress", "진행 중인 주문"),
  lowStock: t("Low stock", "재고가 적은 와인"),
  nextEvents: t("Next releases", "다음 선착순 판매"),
};
