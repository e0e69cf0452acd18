import { t } from "./translate";

/** Closing the shop for some days. */
export const holidays = {
  shopOpen: t("The shop is open", "영업 중입니다"),
  shopClosed: t("The shop is closed", "휴무 중입니다"),
  noHolidays: t("No holidays are planned.", "예정된 휴무가 없습니다."),
  closedBetween: (from: string, until: string) =>
    t(
      `No new orders from ${from} until ${until}. Customers see this message:`,
      `${from}부터 ${until}까지 새 주문을 받지 않습니다. 고객 안내 문구:`,
    ),
  closedUntil: (until: string) =>
    t(
      `The shop is closed, and takes no new orders until ${until}.`,
      `휴무 중입니다. ${until}까지 새 주문을 받지 않습니다.`,
    ),
  openEarlier: t("Open it earlier", "휴무 일찍 끝내기"),
  openShop: t("Open the shop now", "지금 영업 재개하기"),
  noHolidaysAfterAll: t("Cancel these holidays", "휴무 취소하기"),
  closeShop: t("Close the shop", "휴무 설정하기"),
  changeHolidays: t("Change the holidays", "휴무 변경"),
  saveHolidays: t("Save the holidays", "휴무 저장하기"),
  closingDetail: t(
    "Customers can browse the wines, but cannot order or enter a release. Existing orders, payments and refunds go on. The closed days are added to the time that customers have to pick up, to return wine and to take an allocation, and to long payment deadlines. The shop reopens automatically afterwards.",
    "고객은 와인을 볼 수 있지만 주문이나 선착순 응모는 할 수 없습니다. 기존 주문과 결제, 환불은 그대로 진행됩니다. 수령, 반품, 배정 구매 기한과 긴 결제 기한은 휴무 기간만큼 연장됩니다. 휴무가 끝나면 자동으로 영업을 재개합니다.",
  ),
  firstDayClosed: t("First day closed", "휴무 시작일"),
  lastDayClosed: t("Last day closed", "휴무 마지막 날"),
  whyClosed: (name: string) => t(`Message to customers, in ${name}`, `고객 안내 문구 (${name})`),
  wrongHolidays: t(
    "Enter a message and a last day. The last day must be within a year, and not before the first day.",
    "안내 문구를 입력하고, 마지막 날은 시작일 이후 1년 이내로 정해 주세요.",
  ),
  releasesInHolidays: (names: string) =>
    t(
      `These releases keep their schedule, but take no entries while the shop is closed: ${names}`,
      `다음 선착순 판매는 일정이 바뀌지 않으며 휴무 중에는 응모를 받지 않습니다: ${names}`,
    ),
};
