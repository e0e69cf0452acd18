import { t } from "./translate";

/** Words that many lists and forms share. */
export const lists = {
  partAway: t(
    "This part of the shop is not responding. The list will reload automatically.",
    "응답이 없습니다. 다시 연결되면 목록이 저절로 나타납니다.",
  ),
  all: t("All", "모두"),
  find: t("Find", "찾기"),
  newRows: (count: number, list: string) => t(`${count} new: ${list}`, `${list} ${count}건 추가`),
  showNew: (count: number) =>
    count > 0 ? t(`+${count}: show new ones`, `+${count}: 새 항목 보기`) : t("Tidy up", "정리"),
  tidyUp: t("Tidy up", "정리"),

  state: t("Status", "상태"),
  anyState: t("Any status", "모든 상태"),
  reason: t("Reason", "이유"),
  anyReason: t("Any reason", "모든 이유"),
  reasonHint: t(
    "For staff only. Customers do not see it.",
    "내부 기록용이며 고객에게는 보이지 않습니다",
  ),
  forCustomer: t("Message to the customer", "고객 안내 문구"),
  forCustomerHint: t(
    "Shown on the order page and in the email",
    "주문 페이지와 이메일에 표시됩니다",
  ),
  since: t("Since", "시작"),
  action: t("Action", "작업"),
  keep: t("Go back", "그대로 두기"),
  figures: t("Show as a table", "표로 보기"),
  at: t("Time", "시각"),
  minutes: (count: number) => t(`${count} min`, `${count}분`),
  time: (count: number) => t(`attempt ${count}`, `${count}번째`),
  runbook: t("What to do", "대처 방법"),
};
