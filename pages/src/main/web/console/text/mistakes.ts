import { t } from "./translate";

/** Deleting a wine, a release or an allocation that was made by mistake. */
export const mistakes = {
  undo: {
    delete: t("Delete", "삭제"),
    title: (name: string) => t(`Delete “${name}”?`, `“${name}” 항목을 삭제할까요?`),
    done: (name: string) => t(`“${name}” was deleted.`, `“${name}” 항목을 삭제했습니다.`),
    wine: t(
      "Use this for a wine that was added by mistake and never ordered. Its stock, ledger and photo are deleted too. You cannot undo this.",
      "잘못 등록했고 주문된 적이 없는 와인만 삭제할 수 있습니다. 재고, 장부, 사진도 함께 지워지며 되돌릴 수 없습니다.",
    ),
    release: t(
      "Use this for a release that was planned by mistake and has no customers. Its bottles go back into stock, and can be bought if the wine is on sale. You cannot undo this.",
      "잘못 만들었고 참여한 고객이 없는 판매만 삭제할 수 있습니다. 확보한 와인은 재고로 돌아가며, 판매 중인 와인이면 일반 판매됩니다. 되돌릴 수 없습니다.",
    ),
    allocation: t(
      "Use this for an allocation that was created by mistake and has no orders. Customers with an open offer are told that it is withdrawn. Its bottles go back into stock, and can be bought if the wine is on sale. You cannot undo this.",
      "잘못 만들었고 주문이 없는 배정만 삭제할 수 있습니다. 안내 메일을 받고 결정 중인 고객에게는 철회 메일이 나갑니다. 확보한 와인은 재고로 돌아가며, 판매 중인 와인이면 일반 판매됩니다. 되돌릴 수 없습니다.",
    ),
  },
};
