import type { Finding } from "../api";
import { t } from "./translate";

/** The audit. The sentences of its rules come from the server. */
export const audit = {
  alwaysHolds: t("Consistency checks", "항상 맞아야 하는 것"),
  holding: (holding: number, all: number) => t(`${holding} of ${all}`, `${all}개 중 ${holding}개`),
  checkedAt: (at: string) => t(`Checked at ${at}`, `${at}에 확인`),
  checkChanges: t("Check only the changes", "바뀐 것만 확인"),
  checkNow: t("Check now", "지금 확인"),
  allHold: t("All rules hold", "모든 규칙이 맞습니다"),
  holds: t("holds", "맞음"),
  isBroken: t("broken", "어긋남"),
  findings: t("Findings", "발견 항목"),
  finding: t("What is wrong", "어긋난 내용"),
  findingStates: {
    OPEN: t("Open", "미처리"),
    ACKNOWLEDGED: t("Acknowledged", "확인 처리됨"),
    RESOLVED: t("Resolved", "해결됨"),
  } satisfies Record<Finding["status"], string>,
  noFindings: t("There are no such findings.", "해당하는 항목이 없습니다."),
  repair: t("Repair", "복구"),
  repairTitle: t("Repair this finding?", "이 항목을 복구할까요?"),
  repairsLoading: t("Looking at what can be done…", "가능한 복구 방법을 찾는 중…"),
  noRepairs: t(
    "The shop has no repair for this finding, or has nothing left to do. Check again, or correct the cause by hand and acknowledge the finding.",
    "이 항목에 맞는 복구 방법이 없거나 더 할 일이 없습니다. 다시 확인하거나, 원인을 직접 바로잡은 뒤 확인 처리하십시오.",
  ),
  repairsMissing: (services: string) =>
    t(
      `Repairs may be missing, because there was no answer from ${services}.`,
      `응답하지 않은 서비스가 있어 복구 방법이 빠졌을 수 있습니다: ${services}`,
    ),
  repairedBy: (by: string, at: string) => t(`Repaired by ${by} at ${at}`, `${at} 복구: ${by}`),
  acknowledge: t("Acknowledge", "확인 처리"),
  acknowledgeTitle: t("Accept this finding as it is?", "이 항목을 그대로 받아들일까요?"),
  acknowledgeDetail: t(
    "Nothing is corrected. The finding no longer raises an alert. If it is about an order, that order can be sent and refunded again.",
    "아무것도 고치지 않습니다. 이 항목은 더 이상 경보를 내지 않으며, 주문에 관한 항목이라면 그 주문을 다시 발송하고 환불할 수 있습니다.",
  ),
  acknowledgedBy: (by: string, at: string, reason: string) =>
    t(`Acknowledged by ${by} at ${at}: ${reason}`, `${at} 확인 처리(${by}): ${reason}`),
};
