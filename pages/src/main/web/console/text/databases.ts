import { s, t } from "./translate";

const SELLING = t(
  "Orders, entries and payments are stopped.",
  "주문, 응모, 결제가 중지되었습니다.",
);

/**
 * For each service, says what is stopped while its database has an unresolved rewind (a loss of
 * confirmed transactions).
 */
const EFFECTS: Record<string, string> = {
  "order-service": SELLING,
  "product-service": SELLING,
  "order-orchestrator": SELLING,
  "coupon-service": t("Coupons cannot be claimed or used.", "쿠폰을 받거나 사용할 수 없습니다."),
};

/** The notices about databases that went back in time, and about clocks that differ. */
export const databases = {
  databases: {
    rewound: (count: number) =>
      t(
        `${count} database${s(count)} went back in time`,
        `과거로 되돌아간 데이터베이스 ${count}개`,
      ),
    rewoundTitle: t("A database went back in time", "데이터베이스가 과거로 되돌아갔습니다"),
    lost: (service: string, after: string, before: string) =>
      t(
        `${service} has lost changes that were made between ${after} and ${before}.`,
        `${service}: ${after}부터 ${before} 사이의 변경 내용이 유실되었습니다.`,
      ),
    effect: (service: string) =>
      EFFECTS[service] ?? t("This does not stop selling.", "판매에는 영향을 주지 않습니다."),
    toAudit: t("See what the audit finds", "감사 결과 보기"),
    resolve: t("Mark as repaired", "복구 완료로 표시"),
    resolveTitle: t("Is everything repaired?", "모두 복구되었습니까?"),
    resolveDetail: (services: string) =>
      t(
        `This ends the alarm for ${services}, and the shop sells again at once. If the audit still has findings, bottles that are already sold may be sold a second time.`,
        `경보(${services})가 해제되고 즉시 판매가 재개됩니다. 감사에서 발견된 문제가 남아 있으면 이미 판매된 와인이 다시 판매될 수 있습니다.`,
      ),
    notYet: t("Not yet", "아직 아닙니다"),
    clocksTitle: t("Clocks differ", "시계가 서로 다릅니다"),
    clockDiffers: (server: string) => t(`the clock of ${server} differs`, `${server} 시계 어긋남`),
    clock: (server: string, service: string, by: string, isAhead: boolean) =>
      t(
        `The clock of ${server} is ${by} ${isAhead ? "ahead of" : "behind"} that of ${service}.`,
        `${server} 시계가 ${service} 시계보다 ${by} ${isAhead ? "빠릅니다" : "느립니다"}.`,
      ),
    clocksEffect: t(
      "Releases may open at the wrong time, and emails may be late.",
      "선착순 판매가 제시간에 열리지 않거나 메일이 늦어질 수 있습니다.",
    ),
  },
};
