import { t } from "./translate";

/** The audit. The Korean sentences of its rules are in auditRules.json. */
export const audit = {
  alwaysHolds: t("What must always hold", "항상 맞아야 하는 것"),
  holding: (holding: number, all: number) => t(`${holding} of ${all}`, `${all}개 중 ${holding}개`),
  checkedAt: (at: string) => t(`Checked at ${at}`, `${at}에 확인`),
  checkNow: t("Check now", "지금 확인"),
  allHold: t("All rules hold", "모든 규칙이 맞습니다"),
  holds: t("holds", "맞음"),
  isBroken: t("broken", "어긋남"),
};
