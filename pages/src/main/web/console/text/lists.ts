import { number } from "../../common/format";
import { t } from "./translate";

/** Words that many lists and forms share. */
export const lists = {
  partAway: t(
    "This part of the shop does not answer. The list comes back by itself.",
    "응답이 없습니다. 다시 연결되면 목록이 저절로 나타납니다.",
  ),
  all: t("All", "모두"),
  find: t("Find", "찾기"),
  newRows: (count: number, list: string) => t(`${count} new: ${list}`, `${list} ${count}건 추가`),
  showNew: (count: number) =>
    count > 0 ? t(`+${count}: show new ones`, `+${count}: 새 항목 보기`) : t("Tidy up", "정리"),
  tidyUp: t("Tidy up", "정리"),
  pages: t("Pages", "쪽"),
  pageOf: (page: number, pages: number) => `${number(page)} / ${number(pages)}`,
  newer: t("Newer", "이전 쪽"),
  older: t("Older", "다음 쪽"),
  state: t("State", "상태"),
  anyState: t("Any state", "모든 상태"),
  reason: t("Reason", "이유"),
  anyReason: t("Any reason", "모든 이유"),
  reasonHint: t(
    "For colleagues: customers do not see it",
    "내부 기록용이며 고객에게는 보이지 않습니다",
  ),
  forCustomer: t("Words for the customer", "고객 안내 문구"),
  forCustomerHint: t("On the order's page and in the email", "주문 페이지와 이메일에 표시됩니다"),
  since: t("Since", "시작"),
  action: t("Action", "작업"),
  keep: t("Leave it", "그대로 두기"),
  figures: t("Figures as a table", "표로 보기"),
  at: t("At", "시각"),
  minutes: (count: number) => t(`${count} min`, `${count}분`),
  time: (count: number) => t(`attempt ${count}`, `${count}번째`),
  runbook: t("What to do", "대처 방법"),
};
