import { number } from "../../common/format";
import { t } from "./translate";

/** The report of what was sold. */
export const reports = {
  report: {
    earned: t("What it earned", "판매 실적 보기"),
    titleOf: (sale: string) => t(`What “${sale}” earned`, `“${sale}” 판매 실적`),
    allSales: t("Show all orders", "전체 주문 보기"),
    period: t("Period", "기간"),
    show: t("Show", "조회"),
    thisMonth: t("This month", "이번 달"),
    lastMonth: t("Last month", "지난달"),
    thisYear: t("This year", "올해"),
    badPeriod: t(
      "Choose a period of at most a year, whose last day is not before its first.",
      "종료일이 시작일보다 빠르지 않은 1년 이내의 기간을 선택해 주세요.",
    ),
    rule: t(
      "Payments and refunds count on the day that the money moved, so the total is that of the accountant's file under Payments.",
      "결제와 환불은 처리된 날짜를 기준으로 집계하므로, 합계는 결제 메뉴의 결제·환불 내역 파일과 같습니다.",
    ),
    download: t("Download as Excel", "엑셀로 내려받기"),
    total: t("Total", "합계"),
    orders: t("Paid orders", "결제 건수"),
    bottles: t("Bottles", "병 수"),
    discounts: t("Discounts", "할인"),
    paid: t("Paid", "결제 금액"),
    returned: t("Refunded", "환불 금액"),
    gross: t("Gross", "합계 금액"),
    vat: t("VAT", "부가세"),
    net: t("Net", "공급가액"),
    perDay: t("Gross sales per day", "일별 매출"),
    byWine: t("By wine", "와인별"),
    byCustomer: t("By customer", "고객별"),
    byRelease: t("By release", "판매 행사별"),
    wine: t("Wine", "와인"),
    customer: t("Customer", "고객"),
    release: t("Release or allocation", "선착순 판매·배정"),
    delivery: t("Delivery", "배송비"),
    other: t("Other amounts", "기타 금액"),
    outsideSales: t("Other orders", "일반 주문"),
    formerCustomer: t("Former customer", "탈퇴한 고객"),
    nothing: t("Nothing was paid or refunded.", "결제나 환불 내역이 없습니다."),
    more: (rows: number) => t(`Show ${number(rows)} more`, `${number(rows)}개 더 보기`),
    onlyBest: (shown: number, all: number) =>
      t(
        `These are the first ${number(shown)} of ${number(all)}. The Excel file has all of them.`,
        `전체 ${number(all)}개 중 상위 ${number(shown)}개입니다. 전체 목록은 엑셀 파일에 있습니다.`,
      ),
  },
};
