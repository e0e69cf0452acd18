import type { Reason } from "../../common/api";
import { number } from "../../common/format";
import { s, t } from "./translate";

/** Finding a customer, what happened to their orders, and ordering for them. */
export const customers = {
  customers: {
    hint: t("Name, phone, email or order number", "이름, 전화번호, 이메일, 주문 번호"),
    howToFind: t(
      "Who is calling? Enter part of the name or email address, the last four digits of the phone number, or the number of an order or a parcel.",
      "이름이나 이메일의 일부, 전화번호 뒤 네 자리, 주문 번호 또는 운송장 번호를 입력하세요.",
    ),
    found: t("Customers found", "검색 결과"),
    none: t(
      "No customers match. We only know phone numbers from deliveries, so try the name or the email address.",
      "맞는 고객이 없습니다. 전화번호는 배송 주문에만 있으니 이름이나 이메일로 찾아보세요.",
    ),
    more: t(
      "There may be more matches. Keep typing to narrow the search.",
      "결과가 더 있을 수 있습니다. 더 자세히 입력하세요.",
    ),
    delivery: t("Found in a delivery to", "일치하는 배송 정보"),
    noAccount: t("This account does not exist or was deleted", "없거나 탈퇴한 계정입니다"),
    formerContact: (name: string, locale: string) =>
      t(
        `${name} has deleted their account. We keep this address only while we may owe them money. Write in ${locale === "ko" ? "Korean" : "English"}:`,
        `${name} 고객은 탈퇴했습니다. 이 주소는 환불할 금액이 남아 있을 수 있는 동안에만 보관합니다. ${locale === "ko" ? "한국어" : "영어"}로 연락하세요:`,
      ),
    limit: {
      title: t("Limit on unpaid bottles", "미결제 수량 한도"),
      applies: (bottles: number) =>
        t(
          `The customer can order ${number(bottles)} bottles before paying. Staff can order more for them.`,
          `결제 전에 ${number(bottles)}병까지 주문할 수 있습니다. 직원이 대신 주문할 때는 한도가 없습니다.`,
        ),
      raisedBy: (name: string, day: string) =>
        t(`${name} raised the limit on ${day}.`, `${day}에 ${name} 님이 한도를 올렸습니다.`),
      raise: t("Raise the limit", "한도 올리기"),
      bottles: t("Bottles, with those in cases", "병 수 (묶음 상품의 병 포함)"),
      save: t("Set this limit", "이 한도로 저장"),
      reset: t("Go back to the shop's limit", "기본 한도로 되돌리기"),
      resetNow: t("Apply the shop's limit", "기본 한도 적용"),
    },
    adult: t("age checked", "성인 인증 완료"),
    unconfirmed: t("address not confirmed", "이메일 미인증"),
    unconfirmedDetail: t(
      "Until this customer opens the link in our confirmation email, they cannot enter releases, join queues or claim coupons, and you cannot order for them. They can request a new link on their account page.",
      "인증 메일의 링크를 열기 전에는 선착순 판매, 대기, 쿠폰을 이용할 수 없고 대신 주문할 수도 없습니다. 인증 메일은 고객이 쇼핑몰에서 다시 받을 수 있습니다.",
    ),
    noOrders: t("This customer has no orders.", "주문 내역이 없습니다."),
    story: t("What happened", "진행 내용"),
    takenBy: t("Placed by staff", "접수한 직원"),
    placedBy: (name: string) =>
      t(`Placed by ${name} for the customer.`, `${name} 님이 대신 접수했습니다.`),

    stories: {
      PENDING: t("The stock is being checked.", "재고를 확인하고 있습니다."),
      PAYING: t("The payment is under way.", "결제를 처리하고 있습니다."),
      PREPARING: t("Paid, and not packed yet.", "결제되었고 아직 포장 전입니다."),
      DELIVERED: t("Paid and delivered.", "결제와 배송이 끝났습니다."),
      COLLECTED: t("Paid and picked up.", "결제 후 매장에서 수령했습니다."),
    },
    waits: (place: string) =>
      t(
        `${place} in the queue. We will email the customer when bottles arrive.`,
        `대기 ${place}입니다. 입고되면 메일로 안내합니다.`,
      ),
    toPay: (due: string) =>
      t(
        `Set aside until ${due}. The link to pay is in our email.`,
        `${due}까지 확보해 둡니다. 결제 링크는 메일에 있습니다.`,
      ),
    notPaid: (due: string) =>
      t(
        `Not paid by ${due}, so the wine went to other customers.`,
        `${due}까지 결제하지 않아 다른 고객에게 넘어갔습니다.`,
      ),
    packed: t("Paid and packed, but not shipped yet.", "포장을 마쳤고 아직 발송 전입니다."),
    shipped: (carrier: string, numbers: string) =>
      t(`Sent with ${carrier}: ${numbers}.`, `${carrier} 발송: ${numbers}.`),
    ready: (due: string) =>
      t(
        `Can be picked up until ${due}, with the code in our email.`,
        `${due}까지 메일의 번호로 수령할 수 있습니다.`,
      ),
    notCollected: (due: string) =>
      t(
        `Not picked up by ${due}, so it was cancelled and refunded.`,
        `${due}까지 수령하지 않아 취소 후 환불 대상이 되었습니다.`,
      ),
    refunded: t("Refunded in full after it had left the shop.", "출고 후 전액 환불 처리했습니다."),
    endings: {
      STOCK_OUT: t(
        "Too few bottles were left. Nothing was charged.",
        "재고가 부족했습니다. 결제된 금액은 없습니다.",
      ),
      COUPON_REJECTED: t(
        "The coupon was not valid for this order. Nothing was charged.",
        "이 주문에 쓸 수 없는 쿠폰이었습니다. 결제된 금액은 없습니다.",
      ),
      PRODUCT_NOT_FOUND: t(
        "The wine was not on sale. Nothing was charged.",
        "판매하지 않는 와인이었습니다. 결제된 금액은 없습니다.",
      ),
      PAYMENT_TIMEOUT: t("Not paid in time.", "기한 안에 결제하지 않았습니다."),
      CUSTOMER_REQUEST: t("The customer cancelled it.", "고객이 취소했습니다."),
      OPERATOR: t("The shop cancelled it.", "매장에서 취소했습니다."),
      INELIGIBLE: t("This account could not buy it.", "구매 대상이 아닌 계정입니다."),
      OVERDUE: t(
        "Our systems took too long. This was not the customer's fault.",
        "쇼핑몰의 처리가 늦어져 취소되었습니다.",
      ),
      STOCK_LOST: t(
        "The payment arrived after the bottles had gone to other customers, so it is refunded.",
        "와인이 다른 고객에게 넘어간 뒤 결제되어 결제를 취소합니다.",
      ),
      WAIT_EXPIRED: t(
        "No bottles came in while it was in the queue.",
        "대기 기간 안에 입고되지 않았습니다.",
      ),
    } satisfies Record<Reason, string>,

    events: t("Releases and allocations", "선착순 판매와 배정"),
    noEvents: t("This customer has not taken part in any.", "참여 내역이 없습니다."),
    opened: (at: string, units: number) =>
      t(`${at}, ${number(units)} unit${s(units)} in all`, `${at}, 총 ${number(units)}개`),
    verdicts: {
      toPay: (units: number) => t(`${units} to pay for`, `${units}개 결제 대기`),
      bought: (units: number) => t(`bought ${units}`, `${units}개 구매`),
      none: t("no bottles", "구매 못 함"),
      noneYet: t("no bottles so far", "현재까지 구매 못 함"),
    },
    gotBottles: (at: string, units: number) =>
      units > 0
        ? t(`Got ${units} unit${s(units)} at ${at}.`, `${at}에 ${units}개를 확보했습니다.`)
        : t(`Ordered at ${at}.`, `${at}에 주문했습니다.`),
    soldOut: (at: string) =>
      t(`Arrived at ${at}, when it was sold out.`, `${at}에 신청했으나 품절이었습니다.`),
    lastSold: (at: string) =>
      t(`The last bottle had gone at ${at}.`, `마지막 병은 ${at}에 나갔습니다.`),
    inQueue: (at: string, place: string) =>
      t(
        `Arrived at ${at}, when all bottles were taken, and is ${place} in the queue for any that become available.`,
        `${at}에 신청했으나 남은 수량이 없어 취소분 대기 ${place}입니다.`,
      ),
    notServed: (at: string, place: string) =>
      t(
        `Arrived at ${at}, when all bottles were taken, and queued. Too few became available, and the customer was still ${place} when the queue ended.`,
        `${at}에 신청했으나 남은 수량이 없어 대기했습니다. 취소분이 모자라 ${place}에서 대기가 끝났습니다.`,
      ),
    tooEarly: (at: string, opening: string) =>
      t(
        `Arrived too early, at ${at}: it opened at ${opening}.`,
        `시작 전인 ${at}에 신청했습니다. 시작 시각은 ${opening}입니다.`,
      ),
    notOpen: (at: string) =>
      t(
        `Arrived at ${at}, while it was paused or only open to VIP customers.`,
        `${at}에 신청했으나 일시 중지 또는 VIP 전용 시간이었습니다.`,
      ),
    attempts: {
      LEFT: (at: string) =>
        t(
          `Joined the queue at ${at}, and left it before a bottle came back.`,
          `${at}에 대기를 시작했다가 차례가 오기 전에 나갔습니다.`,
        ),
      ALREADY_ENTERED: (at: string) =>
        t(
          `Asked for more at ${at}, but had an unpaid order or had reached the limit.`,
          `${at}에 다시 신청했으나 미결제 주문이 있거나 1인 한도에 도달했습니다.`,
        ),
      INELIGIBLE: (at: string) =>
        t(
          `Refused at ${at}: this account could not take part. If a person has several accounts, only one counts.`,
          `${at}에 신청했으나 참여 대상이 아닙니다. 한 사람의 계정이 여러 개이면 하나만 참여할 수 있습니다.`,
        ),
      EVENT_CLOSED: (at: string) =>
        t(`Arrived at ${at}, when it was over.`, `마감 뒤인 ${at}에 신청했습니다.`),
    },
    noAttempt: t(
      "There is no record of an attempt from this account. The customer may not have been signed in or verified, or may have closed the page in the waiting room.",
      "이 계정의 신청 기록이 없습니다. 로그인이나 인증 전이었거나 대기실에서 화면을 닫았을 수 있습니다.",
    ),
    offered: (units: number, due: string) =>
      units > 0
        ? t(
            `Offered ${units} unit${s(units)}, to be ordered by ${due}.`,
            `${due}까지 구매할 수 있도록 ${units}개를 배정했습니다.`,
          )
        : t(
            `On the list without a share, so could only make a wish until ${due}.`,
            `배정 수량 없이 ${due}까지 희망 수량만 신청할 수 있습니다.`,
          ),
    removed: t("The shop took this customer off the list.", "매장에서 명단에서 제외했습니다."),
    declined: t("The customer declined the offer.", "고객이 배정을 사양했습니다."),
    notTaken: t("The customer did not take the offer in time.", "기한 안에 구매하지 않았습니다."),
    wish: (wished: number, granted: number, isOver: boolean) =>
      t(`Wished for ${wished} more: `, `${wished}개 추가 신청: `) +
      (granted > 0
        ? t(`${granted} granted.`, `${granted}개 승인.`)
        : isOver
          ? t(
              "none granted. Wishes are only met from leftover bottles.",
              "승인되지 않았습니다. 남는 수량만 배정합니다.",
            )
          : t("decided at the end, from what is left over.", "마감 후 남는 수량에서 배정합니다.")),
    calledOff: (message: string) =>
      t(`The shop called it off: “${message}”`, `매장에서 판매를 철회했습니다: “${message}”`),

    noCoupons: t(
      "This customer has no coupons and is not queueing for any.",
      "보유하거나 대기 중인 쿠폰이 없습니다.",
    ),
    couponUsed: t("Used for", "사용한 주문:"),
    couponEnded: (day: string) => t(`Ended on ${day}.`, `${day}에 끝났습니다.`),
    couponAwaited: (place: string) => t(`${place} in the queue for it.`, `대기 ${place}입니다.`),
    couponValid: (day: string) =>
      t(`Not used; valid until ${day}.`, `미사용, ${day}까지 유효합니다.`),

    orderFor: t("Order for this customer", "고객 대신 주문하기"),
    orderDetail: t(
      "The customer gets an email with a link, chooses pick-up or delivery, reads the terms and pays there. Never take card details on the phone.",
      "고객이 메일의 링크에서 수령 방법을 고르고 약관을 확인한 뒤 결제합니다. 전화로 카드 정보를 받지 마세요.",
    ),
    priceAndStock: (price: string, left: number) =>
      t(`${price}, ${number(left)} left`, `${price}, 재고 ${number(left)}`),
    removeLine: t("Remove", "빼기"),
    queue: t(
      "Too few are left: join the queue for this wine",
      "재고가 부족합니다: 입고 대기로 접수",
    ),
    tooFew: t(
      "One of the wines does not have enough stock. Order it separately to join its queue.",
      "재고가 부족한 와인이 있습니다. 입고 대기는 따로 주문하세요.",
    ),
    couponCode: t("Coupon code, if the customer has one", "쿠폰 번호 (고객이 알려 준 경우)"),
    asked: (name: string) =>
      t(`${name} has asked for this order`, `${name} 님이 이 주문을 요청했습니다`),
    place: (amount: string) => t(`Order for ${amount}`, `${amount} 주문하기`),
    /** The storefront has texts for these refusals too, but those address the customer. */
    refusals: {
      ADULT_CHECK_REQUIRED: t(
        "This customer has not passed the age check, and staff cannot do it for them. Ask them to sign in and identify themselves.",
        "성인 인증을 하지 않은 고객입니다. 직원이 대신할 수 없으니 로그인 후 본인 인증을 하도록 안내하세요.",
      ),
      CUSTOMER_NOT_FOUND: t("This account was deleted.", "탈퇴한 계정입니다."),
      EMAIL_NOT_CONFIRMED: t(
        "This customer has not confirmed their email address.",
        "이메일을 인증하지 않은 고객입니다.",
      ),
      RESERVATION_LIMIT_REACHED: t(
        "One customer cannot queue for this many bottles.",
        "한 고객이 대기할 수 있는 수량을 넘습니다.",
      ),
      ORDERING_PAUSED: t(
        "This customer has left several orders unpaid, so new orders are paused for a while.",
        "미결제로 끝난 주문이 많아 잠시 주문할 수 없는 고객입니다.",
      ),
    } as Record<string, string>,
  },
};
