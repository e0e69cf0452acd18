import type { ComponentChildren as Words } from "preact";
import { inLanguage } from ".";
import { number, ordinal } from "../common/format";

/** The choices of a filter. */
export const choiceTexts = inLanguage({
  en: {
    find: "Find in this list",
    none: "There are no such wines.",
    some: (shown: number, total: number) => `The list shows ${number(shown)} of ${number(total)}.`,
    more: "Show more",
  },
  ko: {
    find: "목록에서 찾기",
    none: "해당하는 와인이 없습니다.",
    some: (shown, total) => `${number(total)}개 중 ${number(shown)}개를 표시했습니다.`,
    more: "더 보기",
  },
});

/** The page of a wine that is sold out. */
export const soldOutTexts = inLanguage({
  en: {
    title: "Sold out. What would you like to do?",
    reserve: (place: number) => `Join the queue. You would be ${ordinal(place)}`,
    reserveDetail:
      "When new bottles arrive, they go to the people in the queue, in order. When it is your turn, we will email you the payment deadline.",
    reserveButton: "Join the queue",
    couponDetail:
      "Your coupon is applied when it is your turn. If it is no longer valid by then, you can decide whether to pay the full price.",
    notify: "Just email me",
    notifyDetail:
      "We will email you once when it is back in stock, but we will not set a bottle aside for you.",
    subscribed: (email: string): Words => (
      <>
        We will email <b>{email}</b> when it is back in stock. After that, it is first come, first
        served.
      </>
    ),
    reserveInstead: "Join the queue instead",
    unsubscribe: "Do not email me",
  },
  ko: {
    title: "품절되었습니다. 대기나 재입고 알림을 신청하실 수 있습니다",
    reserve: (place) => `대기 신청 (${ordinal(place)})`,
    reserveDetail:
      "재입고되면 신청하신 순서대로 배정해 드립니다. 차례가 되면 결제 기한을 메일로 알려 드립니다.",
    reserveButton: "대기 신청",
    couponDetail:
      "쿠폰은 차례가 되었을 때 적용됩니다. 그때 사용할 수 없으면 할인 없이 구매할지 선택하실 수 있습니다.",
    notify: "재입고 알림 신청",
    notifyDetail: "재입고되면 메일로 한 번 알려 드립니다. 와인이 배정되지는 않습니다.",
    subscribed: (email) => (
      <>
        재입고되면 <b>{email}</b> 주소로 알려 드립니다. 판매는 선착순입니다.
      </>
    ),
    reserveInstead: "대기 신청으로 변경",
    unsubscribe: "알림 해제",
  },
});
