import type { DeadLetter } from "../api";
import { t } from "./translate";

/** Messages that failed. */
export const deadLetters = {
  error: t("Error", "오류"),
  findLetter: t("Error, order, type or payload", "오류, 주문, 종류, 내용"),
  noLetters: t("No messages have failed.", "실패한 메시지가 없습니다."),
  letterStates: {
    WAITING: t("Waiting", "대기"),
    REDRIVEN: t("Retried successfully", "처리됨"),
    DISCARDED: t("Discarded", "버림"),
  } satisfies Record<DeadLetter["status"], string>,
  redrive: t("Try again", "다시 시도"),
  failedAgain: t("Failed again", "다시 실패"),
  discard: t("Discard", "버리기"),
  discardTitle: t("Discard without processing?", "처리하지 않고 버릴까요?"),
  discardDetail: t(
    "What the message asks for will not happen.",
    "메시지가 요청한 일은 일어나지 않습니다.",
  ),
  redriveAll: t("Retry all", "모두 다시 시도"),
  redriveAllTitle: t("Retry all?", "모두 다시 시도할까요?"),
  discardAll: t("Discard all", "모두 버리기"),
  allDetail: t(
    "This applies to all messages that match the search, including those on other pages. Keep this page open until it is done.",
    "다른 쪽에 있는 것도 포함해 검색에 맞는 모든 메시지입니다. 끝날 때까지 이 화면을 열어 두십시오.",
  ),
  ofAll: (done: string, failed: string, all: string) =>
    t(`${done} done, ${failed} failed, of ${all}`, `${all}건 중 ${done}건 처리, ${failed}건 실패`),
};
