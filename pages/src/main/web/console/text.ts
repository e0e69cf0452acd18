import type { Api, Reason, Order, OrderStatus, RefundState, SaleEvent } from "../common/api";
import { number, smallestUnit } from "../common/format";
import { language } from "../common/language";
import type { Role } from "../common/member";
import type {
  Allocation,
  CheckedRow,
  DeadLetter,
  Dispute,
  EntryOutcome,
  ImportedWines,
  LogEntry,
  LoggedAction,
  MailStatus,
  Movement,
  PaymentDifference,
  Replenishment,
  SagaAction,
  SagaState,
} from "./api";
import type { Area } from "./staff";

/** A text in both languages, side by side so that neither is forgotten. */
const t = (en: string, ko: string) => (language === "ko" ? ko : en);

const s = (count: number) => (count === 1 ? "" : "s");

/** The frequent ones, as Stripe names them. */
const DISPUTE_REASONS: Record<string, string> = {
  fraudulent: t("The cardholder did not pay this", "본인이 결제하지 않음"),
  product_not_received: t("The wine did not arrive", "상품을 받지 못함"),
  product_unacceptable: t("The wine was not as described", "상품이 설명과 다름"),
  credit_not_processed: t("A refund did not arrive", "환불을 받지 못함"),
  duplicate: t("Paid twice", "중복 결제"),
};

/** All texts of the console. */
export const text = {
  // The frame
  menu: t("Operations", "운영 메뉴"),
  areas: {
    overview: t("Today", "오늘"),
    customers: t("Customers", "고객"),
    packing: t("Packing", "포장"),
    pickup: t("Pick-up", "방문 수령"),
    returns: t("Returns", "반품"),
    payments: t("Payments", "결제"),
    orders: t("Orders", "주문"),
    events: t("Releases", "선착순 판매"),
    allocations: t("Allocations", "배정"),
    stock: t("Stock", "재고"),
    newWine: t("Add a wine", "와인 등록"),
    coupons: t("Coupons", "쿠폰"),
    holidays: t("Holidays", "휴무"),
    mails: t("Emails", "메일"),
    system: t("System", "시스템"),
    deadLetters: t("Dead letters", "실패 메시지"),
    audit: t("Audit", "점검"),
    staff: t("Staff", "직원"),
  } satisfies Record<Area, string>,
  faultPanel: t("Faults", "장애 실험"),
  signOut: t("Sign out", "로그아웃"),
  notStaff: t("This page is for staff", "직원용 화면입니다"),
  notStaffDetail: (email: string) =>
    t(
      `You are signed in as ${email}. An administrator can give this account a role.`,
      `${email} 계정으로 로그인했습니다. 관리자가 이 계정에 권한을 줄 수 있습니다.`,
    ),
  notFound: t("There is no such page", "없는 화면입니다"),
  away: t("The shop does not answer", "연결할 수 없습니다"),

  /** Only staff meet these, so customers do not load them. */
  problems: {
    OVER_ALLOCATED: t(
      "The allocation has too few free bottles for this.",
      "배정할 수 있는 수량이 부족합니다.",
    ),
    ORDER_ON_HOLD: t(
      "This order is on hold, and must not be sent or handed over.",
      "보류된 주문입니다. 발송하거나 전달할 수 없습니다.",
    ),
    REFUND_NOT_FAILED: t(
      "This refund has moved on. Please reload the page.",
      "환불 상태가 바뀌었습니다. 새로고침해 주세요.",
    ),
    NOT_ENOUGH_STOCK: t(
      "There are too few bottles for this release.",
      "이 판매에 필요한 와인이 부족합니다.",
    ),
    EVENT_NOT_CLOSED: t(
      "The last orders are still being placed. Please try again in a moment.",
      "마지막 주문을 처리하고 있습니다. 잠시 뒤 다시 시도해 주세요.",
    ),
    WISH_NOT_FOUND: t("The customer has taken this wish back.", "고객이 신청을 취소했습니다."),
    CUSTOMER_OWES_PAYMENTS: t(
      "This customer has too many unpaid orders.",
      "결제하지 않은 주문이 너무 많은 고객입니다.",
    ),
    PRODUCT_ORDERED: t(
      "Customers have ordered this wine, so it stays. Take it off sale instead.",
      "주문 이력이 있는 와인은 삭제할 수 없습니다. 대신 판매를 중단해 주세요.",
    ),
    PRODUCT_IN_EVENT: t(
      "A release or an allocation has this wine. Delete that first.",
      "선착순 판매나 배정에 쓰이는 와인입니다. 그것부터 삭제해 주세요.",
    ),
    PRODUCT_AT_FACTORY: t(
      "This wine was ordered from the factory, so it stays. Take it off sale instead.",
      "공장에 주문한 와인은 삭제할 수 없습니다. 대신 판매를 중단해 주세요.",
    ),
    EVENT_HAS_CUSTOMERS: t(
      "Customers have ordered or waited here, so it stays.",
      "주문했거나 대기한 고객이 있어 삭제할 수 없습니다.",
    ),
    EVENT_STILL_OPEN: t(
      "Customers may be entering. Close the release, and try again in a moment.",
      "고객이 참여하고 있을 수 있습니다. 판매를 마감하고 잠시 뒤 다시 시도해 주세요.",
    ),
    EVENT_IS_HEIR: t(
      "An allocation passes its rest on to this release. Change that first.",
      "배정에서 남는 수량을 받기로 한 판매입니다. 배정의 처리 방법부터 바꿔 주세요.",
    ),
    UNREADABLE_PHOTO: t(
      "The shop cannot read this file. Choose a photo in JPEG, PNG or WebP.",
      "읽을 수 없는 파일입니다. JPEG, PNG, WebP 사진을 골라 주세요.",
    ),
    NOT_DISPUTED: t(
      "This dispute is decided. Please reload the page.",
      "이미 종결된 이의 제기입니다. 새로고침해 주세요.",
    ),
  },

  // Lists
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

  today: {
    answers: t("The shop is running.", "쇼핑몰이 운영 중입니다."),
    sales: t("Sales today", "오늘 매출"),
    paidFor: (orders: number) =>
      t(`paid for ${number(orders)} order${s(orders)}`, `결제 ${number(orders)}건`),
    returned: (amount: string) => t(`${amount} refunded`, `환불 ${amount}`),
    yesterday: (amount: string, orders: number) =>
      t(
        `Yesterday: ${amount} for ${number(orders)} order${s(orders)}`,
        `어제: ${amount}, ${number(orders)}건`,
      ),
    toPack: t("To pack", "포장할 주문"),
    startPacking: t("Start packing", "포장하러 가기"),
    packed: t("packed, not sent yet", "포장 완료, 발송 전"),
    oldest: (at: string) => t(`The oldest was paid: ${at}`, `가장 오래된 주문의 결제: ${at}`),
    onHold: (orders: number) =>
      t(`${orders} more on hold: do not send`, `보류 ${orders}건은 발송 금지`),
    toDecide: t("Needs a decision", "결정이 필요한 일"),
    nothingToDecide: t("Nothing waits for you.", "결정할 일이 없습니다."),
    returns: (count: number) =>
      t(`${count} return${s(count)} to take back`, `돌려받을 반품 ${count}건`),
    differences: (count: number) =>
      t(
        `${count} difference${s(count)} to the payment provider's books`,
        `결제사 장부와 다른 결제 ${count}건`,
      ),
    paused: (name: string) => t(`${name}: paused`, `${name}: 일시 중지됨`),
    short: (name: string) => t(`${name}: bottles are missing`, `${name}: 수량 부족`),
    kept: (name: string) => t(`${name}: what becomes of the rest?`, `${name}: 남은 수량 처리 필요`),
  },

  customers: {
    hint: t("Name, phone, e-mail or order number", "이름, 전화번호, 이메일, 주문 번호"),
    howToFind: t(
      "Who is calling? Type a part of the name or the email address, the last four digits of the phone number, or the number of an order or a parcel.",
      "이름이나 이메일의 일부, 전화번호 뒤 네 자리, 주문 번호 또는 운송장 번호를 입력하세요.",
    ),
    found: t("Customers found", "검색 결과"),
    none: t(
      "No customer matches. Phone numbers are known only from deliveries: try the name or the email address.",
      "맞는 고객이 없습니다. 전화번호는 배송 주문에만 있으니 이름이나 이메일로 찾아보세요.",
    ),
    more: t(
      "There may be more. Type more of it.",
      "결과가 더 있을 수 있습니다. 더 자세히 입력하세요.",
    ),
    delivery: t("Found in a delivery to", "일치하는 배송 정보"),
    noAccount: t("No such account, or it was deleted", "없거나 탈퇴한 계정입니다"),
    adult: t("age checked", "성인 인증 완료"),
    unconfirmed: t("address not confirmed", "이메일 미인증"),
    unconfirmedDetail: t(
      "Until this customer opens the link in our confirmation email, releases, queues and coupons refuse them, and you cannot order for them. They can have the link sent again in the shop.",
      "인증 메일의 링크를 열기 전에는 선착순 판매, 대기, 쿠폰을 이용할 수 없고 대신 주문할 수도 없습니다. 인증 메일은 고객이 쇼핑몰에서 다시 받을 수 있습니다.",
    ),
    noOrders: t("This customer has not ordered.", "주문 내역이 없습니다."),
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
        `${place} in the queue. An email follows when bottles come in.`,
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
    packed: t("Paid and packed; it has not left yet.", "포장을 마쳤고 아직 발송 전입니다."),
    shipped: (carrier: string, numbers: string) =>
      t(`Sent with ${carrier}: ${numbers}.`, `${carrier} 발송: ${numbers}.`),
    ready: (due: string) =>
      t(
        `Can be picked up until ${due}, with the code in our email.`,
        `${due}까지 메일의 번호로 수령할 수 있습니다.`,
      ),
    notCollected: (due: string) =>
      t(
        `Not picked up by ${due}, so it was cancelled for a refund.`,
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
        "The shop's systems took too long: our fault.",
        "쇼핑몰의 처리가 늦어져 취소되었습니다.",
      ),
      STOCK_LOST: t(
        "The payment came after the bottles had gone to others, and is returned.",
        "와인이 다른 고객에게 넘어간 뒤 결제되어 결제를 취소합니다.",
      ),
      WAIT_EXPIRED: t(
        "No bottles came in while it was in the queue.",
        "대기 기간 안에 입고되지 않았습니다.",
      ),
    } satisfies Record<Reason, string>,

    events: t("Releases and allocations", "선착순 판매와 배정"),
    noEvents: t("This customer has taken part in none.", "참여 내역이 없습니다."),
    opened: (at: string, bottles: number) =>
      t(`${at}, ${number(bottles)} bottle${s(bottles)} in all`, `${at}, 총 ${number(bottles)}병`),
    verdicts: {
      toPay: (bottles: number) => t(`${bottles} to pay for`, `${bottles}병 결제 대기`),
      bought: (bottles: number) => t(`bought ${bottles}`, `${bottles}병 구매`),
      none: t("no bottle", "구매 못 함"),
      noneYet: t("no bottle so far", "현재까지 구매 못 함"),
    },
    gotBottles: (at: string, bottles: number) =>
      bottles > 0
        ? t(`Got ${bottles} bottle${s(bottles)} at ${at}.`, `${at}에 ${bottles}병을 확보했습니다.`)
        : t(`Ordered at ${at}.`, `${at}에 주문했습니다.`),
    soldOut: (at: string) =>
      t(`Came at ${at}, when it was sold out.`, `${at}에 신청했으나 품절이었습니다.`),
    lastSold: (at: string) =>
      t(`The last bottle had gone at ${at}.`, `마지막 병은 ${at}에 나갔습니다.`),
    inQueue: (at: string, place: string) =>
      t(
        `Came at ${at}, when all bottles were taken, and is ${place} in the queue for those that come back.`,
        `${at}에 신청했으나 남은 수량이 없어 취소분 대기 ${place}입니다.`,
      ),
    notServed: (at: string, place: string) =>
      t(
        `Came at ${at}, when all bottles were taken, and queued. Too few came back: the customer was still ${place} when the queue ended.`,
        `${at}에 신청했으나 남은 수량이 없어 대기했습니다. 취소분이 모자라 ${place}에서 대기가 끝났습니다.`,
      ),
    tooEarly: (at: string, opening: string) =>
      t(
        `Came too early, at ${at}: it opened at ${opening}.`,
        `시작 전인 ${at}에 신청했습니다. 시작 시각은 ${opening}입니다.`,
      ),
    notOpen: (at: string) =>
      t(
        `Came at ${at}, while it was paused or only open to VIP customers.`,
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
        t(`Came at ${at}, when it was over.`, `마감 뒤인 ${at}에 신청했습니다.`),
    },
    noAttempt: t(
      "No attempt of this account is recorded. Perhaps it was not signed in or not checked, or the page was closed in the waiting room.",
      "이 계정의 신청 기록이 없습니다. 로그인이나 인증 전이었거나 대기실에서 화면을 닫았을 수 있습니다.",
    ),
    offered: (bottles: number, due: string) =>
      bottles > 0
        ? t(
            `Offered ${bottles} bottle${s(bottles)}, to take by ${due}.`,
            `${due}까지 구매할 수 있도록 ${bottles}병을 배정했습니다.`,
          )
        : t(
            `On the list without a share: could only wish, until ${due}.`,
            `배정 수량 없이 ${due}까지 희망 수량만 신청할 수 있습니다.`,
          ),
    removed: t("The shop took this customer off the list.", "매장에서 명단에서 제외했습니다."),
    declined: t("The customer declined the offer.", "고객이 배정을 사양했습니다."),
    notTaken: t("The customer did not take the offer in time.", "기한 안에 구매하지 않았습니다."),
    wish: (wished: number, granted: number, isOver: boolean) =>
      t(`Wished for ${wished} more: `, `${wished}병 추가 신청: `) +
      (granted > 0
        ? t(`${granted} granted.`, `${granted}병 승인.`)
        : isOver
          ? t(
              "none granted. Wishes get only what is left over.",
              "승인되지 않았습니다. 남는 수량만 배정합니다.",
            )
          : t("decided at the end, from what is left over.", "마감 후 남는 수량에서 배정합니다.")),
    calledOff: (message: string) =>
      t(`The shop called it off: “${message}”`, `매장에서 판매를 철회했습니다: “${message}”`),

    noCoupons: t("No coupon, and none awaited.", "보유하거나 대기 중인 쿠폰이 없습니다."),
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
      "Of one wine too few are left. Order it by itself to join its queue.",
      "재고가 부족한 와인이 있습니다. 입고 대기는 따로 주문하세요.",
    ),
    couponCode: t("Coupon code, if the customer names one", "쿠폰 번호 (고객이 알려 준 경우)"),
    asked: (name: string) =>
      t(`${name} has asked for this order`, `${name} 님이 이 주문을 요청했습니다`),
    place: (amount: string) => t(`Order for ${amount}`, `${amount} 주문하기`),
    /** The storefront's words for these speak to the customer. */
    refusals: {
      ADULT_CHECK_REQUIRED: t(
        "This customer has not passed the age check, and staff cannot do it for them. Ask them to sign in and identify themselves.",
        "성인 인증을 하지 않은 고객입니다. 직원이 대신할 수 없으니 로그인 후 본인 인증을 하도록 안내하세요.",
      ),
      CUSTOMER_NOT_FOUND: t("This account was deleted.", "탈퇴한 계정입니다."),
      EMAIL_NOT_CONFIRMED: t(
        "This customer has not confirmed the email address.",
        "이메일을 인증하지 않은 고객입니다.",
      ),
      UNPAID_LIMIT_REACHED: t(
        "The customer would have too many unpaid bottles. Order fewer, or have an earlier order paid or cancelled.",
        "미결제 수량 한도를 넘습니다. 수량을 줄이거나 이전 주문을 결제 또는 취소해야 합니다.",
      ),
      RESERVATION_LIMIT_REACHED: t(
        "One customer cannot queue for so many bottles.",
        "한 고객이 대기할 수 있는 수량을 넘습니다.",
      ),
      ORDERING_PAUSED: t(
        "Several orders of this customer were not paid, so new ones are paused for a while.",
        "미결제로 끝난 주문이 많아 잠시 주문할 수 없는 고객입니다.",
      ),
    } as Record<string, string>,
  },

  // Is all well?
  checking: t("Checking…", "확인하고 있습니다"),
  verdict: (faults: string[]) =>
    faults.length === 0
      ? t("All is well", "모두 정상입니다")
      : t(
          `${faults.join(", ").replace(/^./, (first) => first.toUpperCase())}. Everything else is fine`,
          `${faults.join(", ")}. 나머지는 정상입니다`,
        ),
  silent: (service: string) => t(`${service} does not answer`, `${service} 응답 없음`),
  broken: (rules: number) => t(`${rules} rule${s(rules)} broken`, `규칙 ${rules}개 어긋남`),
  stuck: (orders: number) => t(`${orders} order${s(orders)} stuck`, `멈춘 주문 ${orders}건`),
  letters: (count: number) => t(`${count} message${s(count)} failed`, `실패 메시지 ${count}건`),
  mailsFailed: (count: number) =>
    t(`${count} email${s(count)} not delivered`, `보내지 못한 메일 ${count}통`),
  updatesItself: t("This page updates by itself", "자동으로 갱신됩니다"),
  perMinute: t("Orders finished per minute", "분당 끝난 주문"),
  outcomes: {
    paid: t("paid", "결제"),
    notPaidInTime: t("not paid in time", "시간 초과"),
    outOfStock: t("out of stock", "재고 부족"),
    cancelled: t("cancelled", "취소"),
  },
  inProgress: t("Orders in progress", "진행 중인 주문"),
  lowStock: t("Low stock", "재고가 적은 와인"),
  nextEvents: t("Next releases", "다음 선착순 판매"),

  // Orders
  toTakeBack: t("To take back", "돌려받을 와인"),
  nothingToTakeBack: t("No customer gives wine back.", "반품 신청이 없습니다."),
  takeBack: t("We have it", "돌려받음"),
  takeBackTitle: (count: number, wine: string) =>
    t(`Are ${count} × ${wine} back?`, `${wine} ${count}병을 돌려받으셨나요?`),
  takeBackDetail: t(
    "The customer is refunded at once. Check first that the bottles are unopened.",
    "바로 환불됩니다. 먼저 개봉하지 않은 와인인지 확인해 주세요.",
  ),
  backOnShelf: t("Sell it again", "다시 판매하기"),
  refunded: t("refunded", "환불됨"),
  order: t("Order", "주문"),
  findOrder: t("Order or coupon number, e-mail, wine", "주문·쿠폰 번호, 이메일, 와인"),
  noOrders: t("No order matches.", "맞는 주문이 없습니다."),
  noSuchOrder: t("There is no such order", "없는 주문입니다"),
  stuckOrders: t("Stuck orders", "멈춘 주문"),
  noneStuck: t("No order is stuck.", "멈춘 주문이 없습니다."),
  onlyStuck: t("Only stuck ones", "멈춘 것만"),
  isStuck: t("Stuck", "멈춤"),
  paused: t("paused by an operator", "운영자가 멈춤"),
  waitsFor: t("Waits for", "기다리는 곳"),
  asked: t("Asked", "요청"),
  placed: t("Placed", "접수"),
  orderWaits: (id: string, service: string | undefined) =>
    service
      ? t(`Order ${id} is waiting for ${service}`, `주문 ${id}: ${service} 응답 대기`)
      : t(`Order ${id} is paused`, `주문 ${id}: 멈춰 둠`),
  orderIs: (id: string, state: string) => t(`Order ${id}: ${state}`, `주문 ${id}: ${state}`),
  steps: t("Steps", "단계"),
  states: {
    ORDER_PENDING: t("placed", "접수"),
    CHECK_COUPON: t("check coupon", "쿠폰 확인"),
    CHECK_STOCK: t("set stock aside", "재고 확보"),
    AWAIT_STOCK: t("in the queue", "줄에서 대기"),
    APPLY_COUPON: t("apply coupon", "쿠폰 적용"),
    ORDER_COMPLETED: t("awaiting payment", "결제 대기"),
    COMMIT_STOCK: t("commit stock", "출고 확정"),
    ORDER_PAID: t("paid", "결제 완료"),
    ROLLBACK_COMMIT: t("taking stock back", "출고 되돌리는 중"),
    ROLLBACK_COUPON: t("returning coupon", "쿠폰 되돌리는 중"),
    ROLLBACK_STOCK: t("releasing stock", "재고 되돌리는 중"),
    ORDER_CANCELED: t("ended", "끝남"),
  } satisfies Record<SagaState, string>,
  orderStates: {
    PENDING: t("being checked", "확인 중"),
    RESERVED: t("in the queue", "줄에서 대기"),
    NOTPAYED: t("to be paid", "결제 대기"),
    PAYING: t("being paid", "결제 중"),
    PREPARING: t("to be packed", "포장할 것"),
    SHIPPING: t("on its way", "배송 중"),
    DELIVERED: t("delivered", "배송 완료"),
    READY: t("ready for pick-up", "찾아갈 수 있음"),
    COLLECTED: t("picked up", "찾아감"),
    STOCK_OUT: t("out of stock", "재고 부족"),
    TIMEOUT: t("not paid in time", "시간 초과"),
    CANCELLED: t("cancelled", "취소"),
  } satisfies Record<OrderStatus, string>,
  reasons: {
    STOCK_OUT: t("out of stock", "재고 부족"),
    COUPON_REJECTED: t("coupon refused", "쿠폰 거절"),
    PRODUCT_NOT_FOUND: t("no such wine", "없는 와인"),
    PAYMENT_TIMEOUT: t("not paid in time", "결제 시간 초과"),
    CUSTOMER_REQUEST: t("customer cancelled", "고객 취소"),
    OPERATOR: t("operator cancelled", "운영자 취소"),
    INELIGIBLE: t("not eligible", "대상 아님"),
    OVERDUE: t("took too long", "처리 지연"),
    STOCK_LOST: t("paid too late", "늦은 결제"),
    WAIT_EXPIRED: t("waited in vain", "대기 만료"),
  } satisfies Record<Reason, string>,
  whyStuck: t("Why it is stuck", "멈춘 이유"),
  pausedDetail: t(
    "An operator paused it. Nothing is sent until it is resumed; the log says why.",
    "운영자가 멈춰 두었습니다. 다시 시작할 때까지 아무것도 보내지 않습니다. 이유는 기록에 있습니다.",
  ),
  /** The words before and after the duration. */
  silentFor: (service: string): [string, string] => [
    t(`${service} has not answered for `, `${service}의 응답을 `),
    t("", " 동안 기다리고 있습니다"),
  ],
  askedTimes: (count: number) => t(`Asked ${count} time${s(count)}.`, `${count}번 요청했습니다.`),
  nextAt: (at: string) => t(`Next at ${at}.`, `다음 요청은 ${at}입니다.`),
  beingCancelled: t(
    "The order is being cancelled. That ends by itself once there is an answer.",
    "주문을 취소하고 있습니다. 응답이 오면 저절로 끝납니다.",
  ),
  theOrder: t("The order", "주문 내용"),
  allOfCustomer: t("All about this customer", "이 고객의 모든 내역"),
  ofThisOrder: t("of this order", "이 주문의 메일"),
  total: t("Total", "합계"),
  delivery: t("Delivery", "배송비"),
  coupon: t("Coupon", "쿠폰"),
  log: t("Log", "기록"),
  newestFirst: t("newest first", "최근 순서"),
  what: t("What", "무엇"),
  message: t("Message", "메시지"),
  note: t("Note", "내용"),
  logKinds: {
    PLACED: t("placed", "접수"),
    COMMAND: t("asked", "요청"),
    RESENT: t("asked again", "다시 요청"),
    REPLY: t("answered", "응답"),
    STALE_REPLY: t("answered too late", "늦은 응답"),
    OVERDUE: t("gave up", "시간 초과"),
    OPERATOR: t("operator", "운영자"),
    ORDER: t("order", "주문"),
    OUTCOME: t("decided", "결정"),
  } satisfies Record<LogEntry["kind"], string>,
  ordered: (count: number) => t(`${count} ordered`, `주문 ${count}병`),
  whatYouCanDo: t("What you can do", "할 수 있는 일"),
  orderEnded: t("Nothing: the order has ended.", "없습니다. 끝난 주문입니다."),
  actions: {
    RETRY: t("Ask again", "다시 요청"),
    CANCEL: t("Cancel", "취소"),
    PAUSE: t("Pause", "멈춰 두기"),
    RESUME: t("Resume", "다시 시작"),
  } satisfies Record<SagaAction, string>,
  doActions: {
    RETRY: t("Ask again now", "지금 다시 요청하기"),
    CANCEL: t("Cancel order", "주문 취소하기"),
    PAUSE: t("Pause order", "주문 멈춰 두기"),
    RESUME: t("Resume order", "주문 다시 시작하기"),
  } satisfies Record<SagaAction, string>,
  actionDone: (action: string, state: string) =>
    t(`Done: ${action}. The order is now: ${state}.`, `${action} 완료. 지금 상태: ${state}.`),
  intervene: t("If the order does not go on", "주문이 진행되지 않을 때"),
  askedAgain: t(
    "The step that has no answer is asked for again. Nothing is reserved or charged twice.",
    "응답이 없는 단계를 다시 요청합니다. 재고나 결제가 두 번 처리되지는 않습니다.",
  ),
  cancelEffects: (hasCoupon: boolean) => [
    t(
      "Bottles that were set aside go to the queue, or on sale again.",
      "확보해 둔 와인은 대기 고객에게 배정되거나 다시 판매됩니다.",
    ),
    ...(hasCoupon
      ? [t("The customer can use the coupon again.", "쿠폰은 고객에게 돌려드립니다.")]
      : []),
    t(
      "The customer pays nothing; a payment under way is returned.",
      "청구되는 금액은 없으며, 진행 중인 결제는 취소됩니다.",
    ),
  ],
  undoneThen: t("Undone after that", "그다음 되돌립니다"),
  pauseDetail: t(
    "Nothing is sent until you resume. Answers that arrive are still recorded.",
    "다시 시작할 때까지 아무것도 보내지 않습니다. 들어오는 응답은 계속 기록합니다.",
  ),
  customerIsTold: t(
    "The customer is told “We had to cancel your order”",
    "고객에게 알립니다: “저희 사정으로 주문을 취소했습니다”",
  ),
  messageSent: t("Technical details", "기술 정보"),
  ship: t("Ship", "발송"),
  shipNow: t("Mark as shipped", "발송 처리하기"),
  carrier: t("Carrier", "택배사"),
  trackingNumber: t("Tracking number", "운송장 번호"),
  makeReady: t("Ready for pick-up", "찾아갈 준비"),
  store: t("Store", "매장"),
  readyNow: t("Mark as ready", "준비 완료 처리하기"),
  readyDetail: t("The customer gets a code by email.", "고객에게 메일로 번호를 보냅니다."),
  handOver: t("Hand over", "고객에게 전달"),
  handOverNow: t("Mark as picked up", "전달 완료 처리하기"),
  pickupCode: t("The customer's code", "고객의 번호"),
  noneUnderCode: t("No order is ready under this code.", "이 번호로 준비된 주문이 없습니다."),
  /** Without the name if the customer has left. */
  identityChecked: (name = t("the customer", "고객")) =>
    t(
      `An identity document shows that this is ${name}, and an adult`,
      `신분증으로 ${name} 님 본인과 나이를 확인했습니다`,
    ),
  handedOver: t("Handed over. The order is complete.", "전달했습니다. 주문이 끝났습니다."),
  moreParcels: t("Numbers of further parcels", "추가 운송장 번호"),
  oneEachLine: t("One in each line", "한 줄에 하나씩 입력하세요"),
  anotherParcel: t("Another parcel", "상자 추가"),
  correctShipment: t("Add a parcel, or correct a number", "운송장 추가 또는 수정"),
  saveShipment: t("Save and email the customer", "저장하고 고객에게 알리기"),
  parcels: t("Parcels", "운송장"),
  pack: t("Pack", "포장"),
  packNow: t("Mark as packed", "포장 완료 처리"),
  packAll: t("Mark all as packed", "모두 포장 완료 처리"),
  packDetail: t(
    "The address can then no longer be changed. Do this before you print a label.",
    "이후에는 배송지를 변경할 수 없습니다. 운송장을 출력하기 전에 처리하세요.",
  ),
  notNow: t("Not now", "닫기"),
  packed: t("packed", "포장 완료"),
  unpack: t("Unpack", "포장 취소"),
  unpackNow: t("Mark as not packed", "포장 취소 처리"),
  unpackDetail: t(
    "The address can then be changed again. Throw its label away.",
    "배송지를 다시 변경할 수 있게 됩니다. 출력한 운송장은 폐기하세요.",
  ),
  addressChanged: (when: string) => t(`address changed ${when}`, `배송지 변경 ${when}`),
  orderRefunded: t("refunded", "환불"),
  goesTo: t("Goes to", "받는 곳"),
  pickup: t("pick-up", "방문 수령"),
  deliver: t("Delivered", "배송 완료"),
  deliverNow: t("Mark as delivered", "배송 완료 처리하기"),
  deliverDetail: t("The customer has the wine.", "고객이 와인을 받았습니다."),
  cancelOrder: t("Cancel", "취소"),
  cancelPaid: t(
    "The customer gets all the money back, and the bottles go on sale again.",
    "전액을 환불하고, 와인은 다시 판매합니다.",
  ),
  cancelUnpaid: t("The bottles go on sale again.", "와인은 다시 판매합니다."),
  refund: t("Refund", "환불"),
  refundNow: (amount: string) => t(`Refund ${amount}`, `${amount} 환불하기`),
  refunds: t("Refunds", "환불 내역"),
  refundStates: {
    REQUESTED: t("under way", "환불 중"),
    ACCEPTED: t("on its way at the bank", "카드사 처리 중"),
    HELD: t("waits for the dispute", "이의 제기로 보류"),
    FAILED: t("failed", "환불 실패"),
    REFUNDED: t("refunded", "환불 완료"),
    SETTLED: t("paid in another way", "다른 방법으로 환불"),
    CHARGED_BACK: t("returned by the bank", "카드사에서 취소"),
  } satisfies Record<RefundState, string>,
  bottlesOf: (wine: string, all: number) =>
    t(`Bottles of ${wine}, of ${all}`, `${wine}, ${all}병 중 환불할 병 수`),
  allBottles: t("All bottles", "모두 고르기"),
  otherAmount: t(`Another amount, in ${smallestUnit}`, `다른 금액, ${smallestUnit}`),
  otherAmountHint: t("What the bottles cost if left empty", "비워 두면 고른 와인의 값"),
  restock: t("Sell the bottles again", "와인을 다시 판매"),
  customerGets: (amount: string) => t(`The customer gets ${amount}`, `고객이 ${amount}을 받습니다`),
  orderEnds: t("The order ends", "주문이 끝납니다"),

  trackingNumbers: (count: number) =>
    t(`Ship ${count} order${s(count)}`, `${count}건 발송 처리하기`),
  shipped: (count: number) =>
    t(`${count} order${s(count)} shipped`, `${count}건 발송 처리했습니다`),
  typeNumbers: t(
    "Type or scan the tracking number of each parcel, then ship all of them at once.",
    "상자마다 운송장 번호를 입력하거나 스캔한 뒤 한꺼번에 발송 처리하십시오.",
  ),
  nothingToPack: t("No order is in this state.", "이 상태인 주문이 없습니다."),
  packingList: t("Packing list (Excel)", "포장 목록 (엑셀)"),
  accounts: t("Files for the accounts", "정산 자료"),
  firstDay: t("First day", "시작일"),
  lastDay: t("Last day", "종료일"),
  paymentsFile: t("Payments and refunds (Excel)", "결제·환불 내역 (엑셀)"),
  ordersFile: t("All orders (Excel)", "전체 주문 내역 (엑셀)"),
  accountsDetail: t(
    "Your accountant needs the payments and refunds. They count on the day that their money moved, orders on the day that they were placed.",
    "세무 담당자에게는 결제·환불 내역을 보내십시오. 결제와 환불은 처리된 날짜, 주문은 주문한 날짜 기준입니다.",
  ),

  // Packing
  stepPrint: t("1. Print", "1. 출력"),
  stepPack: t("2. Pack", "2. 포장"),
  stepShip: t("3. Ship", "3. 발송"),
  slips: t("Packing slips", "포장 명세서"),
  slipsDetail: t(
    "One sheet for each order that is to be packed.",
    "포장할 주문마다 한 장씩 출력합니다.",
  ),
  printSlips: (count: number) =>
    count === 1
      ? t("Print the slip", "명세서 출력")
      : t(`Print ${count} slips`, `명세서 ${count}장 출력`),
  parcelOf: t("Parcel ____ of ____", "상자 ____ / ____"),
  howMany: t("Quantity", "수량"),
  pickupAt: t("Pick-up at", "수령 매장"),
  notChosen: t("The customer has not chosen", "고객이 수령 방법을 고르지 않았습니다"),
  backToPacking: t("Back to the list", "목록으로"),
  allPacked: t("No order is to be packed.", "포장할 주문이 없습니다."),
  startPacking: t("Pack the first order", "첫 주문부터 포장하기"),
  checkBottles: t("Scan or tick", "검수하기"),
  scanSlip: t("Or scan a slip, or type its order number", "또는 명세서 스캔, 주문 번호 입력"),
  noOrderUnder: (code: string) =>
    t(`No order has the number ${code}.`, `${code} 번호의 주문이 없습니다.`),
  packOrder: (id: string) => t(`Pack order ${id}`, `주문 ${id} 포장`),
  intoTheBox: t("Into the box", "담을 와인"),
  scanBottle: t(
    "Scan each bottle, or tick the wines below",
    "병마다 스캔하거나 아래에서 체크하세요",
  ),
  notOfThisOrder: (code: string) =>
    t(
      `${code} is not the number of a wine in this order. Compare name and vintage; if they are right, tick the wine.`,
      `${code}: 이 주문에 있는 와인의 번호가 아닙니다. 이름과 빈티지가 맞으면 직접 체크하세요.`,
    ),
  oneTooMany: (wine: string) =>
    t(
      `One too many of ${wine}. Put it back.`,
      `${wine}: 주문 수량보다 많습니다. 다시 꺼내 주세요.`,
    ),
  tickFirst: t(
    "When all are ticked, you ship the order or mark it as ready here.",
    "모두 체크하면 여기에서 발송 또는 수령 준비 처리를 할 수 있습니다.",
  ),
  packedNowShip: t(
    "Packed. Scan or type the tracking number of each parcel.",
    "포장 완료. 상자마다 운송장 번호를 스캔하거나 입력하세요.",
  ),
  furtherParcel: (count: number) =>
    t(`Parcel ${count}, if there is one`, `${count}번째 상자 (있는 경우)`),
  shipParcels: (count: number) =>
    t(`Ship ${count} parcel${s(count)}`, `${count}상자 발송 처리하기`),
  shipLater: t("Ship later, next order", "나중에 발송, 다음 주문"),
  nextOrder: t("Next order", "다음 주문"),
  noOtherOrder: t("That was the last one: back to the list", "마지막 주문입니다: 목록으로"),
  leftOut: (order: string) =>
    t(
      `Order ${order} was cancelled meanwhile, and is left out.`,
      `${order} 주문은 그사이 취소되어 제외했습니다.`,
    ),
  mailToCome: t("Not written yet", "발송 전"),
  cancelledMeanwhile: t(
    "This order was cancelled. Do not send it; put its bottles back on the shelf.",
    "취소된 주문입니다. 발송하지 말고 와인을 제자리에 돌려놓으세요.",
  ),
  shipDetail: t(
    "Give each tracking number as you pack, or later in the list below, or all at once:",
    "운송장 번호는 포장하면서, 아래 목록에서, 또는 파일로 한꺼번에 입력합니다.",
  ),
  numbersFromFile: t("Tracking numbers from a file", "운송장 파일 일괄 등록"),
  trackingFile: t("File (Excel or CSV)", "파일 (엑셀 또는 CSV)"),
  trackingFileHint: t(
    "The carrier's file, or the packing list filled in. It needs the columns “order” and “tracking number”, and a row for each parcel.",
    "택배사 파일이나 번호를 채운 포장 목록. ‘주문번호’(또는 ‘고객주문번호’)와 ‘운송장번호’ 열이 필요하며, 상자마다 한 줄입니다.",
  ),
  sentWith: t("Sent with, unless the file says", "택배사 (파일에 없을 때)"),
  shipFile: t("Ship these orders, and email their customers", "발송 처리하고 고객에게 알리기"),
  unreadableTrackingFile: t(
    "Nothing was shipped. The file needs the columns “order” and “tracking number”, and no password. Split one above 256 kB or 2,000 rows.",
    "발송 처리된 주문이 없습니다. 암호가 없고 ‘주문번호’와 ‘운송장번호’ 열이 있는 파일이어야 합니다. 256 kB나 2,000줄을 넘으면 나누어 주세요.",
  ),
  fileRow: t("Row", "행"),
  rowsKnown: (count: number) =>
    t(`${count} row${s(count)} had been read before.`, `${count}줄은 이미 등록되어 있습니다.`),
  rowsLeftOut: (count: number) =>
    t(`${count} row${s(count)} left out:`, `처리하지 못한 ${count}줄:`),
  parcelResults: {
    SHIPPED: t("Shipped.", "발송 처리했습니다."),
    UNCHANGED: t("Shipped before.", "이미 등록되어 있습니다."),
    UNKNOWN_ORDER: t("There is no such order.", "없는 주문입니다."),
    AMBIGUOUS_ORDER: t(
      "Two orders have this number. Ship it from the list.",
      "번호가 같은 주문이 있습니다. 목록에서 발송 처리하세요.",
    ),
    NO_NUMBER: t("It has no tracking number.", "운송장 번호가 없습니다."),
    DAMAGED_NUMBER: t(
      "This is no tracking number. If Excel has shortened it, format its column as text, and enter it again.",
      "운송장 번호가 올바르지 않습니다. 엑셀이 숫자를 줄였다면 열 서식을 텍스트로 바꾸고 다시 입력하세요.",
    ),
    NO_CARRIER: t("It has no carrier.", "택배사가 없습니다."),
    TOO_MANY_PARCELS: t("The order has too many parcels.", "상자가 너무 많습니다."),
    SHIPPED_OTHERWISE: t(
      "It was shipped under another number. Correct that on the order's page.",
      "다른 운송장으로 발송된 주문입니다. 주문 화면에서 수정하세요.",
    ),
    WITHDRAWN: t(
      "Its shipment with this number was withdrawn. If it has left now, ship it on the order's page.",
      "이 운송장의 발송은 취소되었습니다. 실제로 발송했다면 주문 화면에서 발송 처리하세요.",
    ),
    WRONG_STATUS: t("It is not waiting to be shipped.", "발송할 수 있는 상태가 아닙니다."),
    ON_HOLD: t("It is on hold. Do not send it.", "보류된 주문입니다. 발송하지 마세요."),
    PICKUP: t("Its customer picks it up.", "방문 수령 주문입니다."),
    ADDRESS_CHANGED: t(
      "Its address was changed. Compare the label, mark it as packed, and send the file again.",
      "배송지가 바뀌었습니다. 운송장을 확인하고 포장 완료 처리한 뒤 파일을 다시 올리세요.",
    ),
  } satisfies Record<Api["ImportedParcel"]["result"], string>,

  // Holidays
  shopOpen: t("The shop is open", "영업 중입니다"),
  shopClosed: t("The shop is closed", "휴무 중입니다"),
  noHolidays: t("No holidays are planned.", "예정된 휴무가 없습니다."),
  closedBetween: (from: string, until: string) =>
    t(
      `No new orders from ${from} until ${until}. Customers read:`,
      `${from}부터 ${until}까지 새 주문을 받지 않습니다. 고객 안내 문구:`,
    ),
  closedUntil: (until: string) =>
    t(
      `The shop is closed, and takes no new orders until ${until}.`,
      `휴무 중입니다. ${until}까지 새 주문을 받지 않습니다.`,
    ),
  openEarlier: t("Open it earlier", "휴무 일찍 끝내기"),
  openShop: t("Open the shop now", "지금 영업 재개하기"),
  noHolidaysAfterAll: t("Call these holidays off", "휴무 취소하기"),
  closeShop: t("Close the shop", "휴무 설정하기"),
  changeHolidays: t("Change the holidays", "휴무 변경"),
  saveHolidays: t("Save the holidays", "휴무 저장하기"),
  closingDetail: t(
    "Customers can look at the wines, but not order or enter a release. Orders and places in queues from before go on, and so do payments, refunds and the deadlines for pick-ups. Afterwards the shop opens by itself.",
    "고객은 와인을 볼 수 있지만 주문이나 선착순 응모는 할 수 없습니다. 기존 주문과 대기, 결제, 환불, 수령 기한은 그대로 진행됩니다. 휴무가 끝나면 자동으로 영업을 재개합니다.",
  ),
  firstDayClosed: t("First day closed", "휴무 시작일"),
  lastDayClosed: t("Last day closed", "휴무 마지막 날"),
  whyClosed: (name: string) => t(`Why, for customers, in ${name}`, `고객 안내 문구 (${name})`),
  wrongHolidays: t(
    "Give a reason, and a last day that is not before the first and within a year.",
    "안내 문구를 입력하고, 마지막 날은 시작일 이후 1년 이내로 정해 주세요.",
  ),
  releasesInHolidays: (names: string) =>
    t(
      `These releases keep their times, and take no entries meanwhile: ${names}`,
      `다음 선착순 판매는 일정이 바뀌지 않으며 휴무 중에는 응모를 받지 않습니다: ${names}`,
    ),

  // Emails about new orders
  newOrderMails: t("An email to staff for each new order", "새 주문 알림 메일"),
  newOrderMailsGoTo: (addresses: string) =>
    addresses
      ? t(
          `Sent to ${addresses} when an order is paid.`,
          `주문이 결제되면 ${addresses} 주소로 보냅니다.`,
        )
      : t("Turned off.", "보내지 않습니다."),
  chooseRecipients: t("Choose who gets it", "받을 주소 정하기"),
  saveRecipients: t("Save the addresses", "주소 저장하기"),
  staffAddresses: t("Addresses of staff", "직원 이메일 주소"),
  staffAddressesHint: t(
    "Up to five, with commas between them. None turns it off.",
    "쉼표로 구분해 다섯 개까지 입력합니다. 비우면 보내지 않습니다.",
  ),

  // Dead letters
  error: t("Error", "오류"),
  findLetter: t("Error, order, type or payload", "오류, 주문, 종류, 내용"),
  noLetters: t("No message has failed.", "실패한 메시지가 없습니다."),
  letterStates: {
    WAITING: t("Waiting", "대기"),
    REDRIVEN: t("Worked", "처리됨"),
    DISCARDED: t("Discarded", "버림"),
  } satisfies Record<DeadLetter["status"], string>,
  redrive: t("Try again", "다시 시도"),
  failedAgain: t("Failed again", "다시 실패"),
  discard: t("Discard", "버리기"),
  discardTitle: t("Discard without handling?", "처리하지 않고 버릴까요?"),
  discardDetail: t(
    "What the message asks for will not happen.",
    "메시지가 요청한 일은 일어나지 않습니다.",
  ),
  redriveAll: t("Try all again", "모두 다시 시도"),
  redriveAllTitle: t("Try all again?", "모두 다시 시도할까요?"),
  discardAll: t("Discard all", "모두 버리기"),
  allDetail: t(
    "All messages that match the search, also those on other pages. Keep this page open until it is done.",
    "다른 쪽에 있는 것도 포함해 검색에 맞는 모든 메시지입니다. 끝날 때까지 이 화면을 열어 두십시오.",
  ),
  ofAll: (done: string, failed: string, all: string) =>
    t(`${done} done, ${failed} failed, of ${all}`, `${all}건 중 ${done}건 처리, ${failed}건 실패`),

  // Emails
  mail: t("Email", "메일"),
  mails: t("Emails", "메일"),
  noMails: t("No email matches.", "맞는 메일이 없습니다."),
  recipient: t("Recipient", "받는 분"),
  mailStates: {
    WAITING_FOR_ADDRESS: t("waits for an address", "주소 대기"),
    PENDING: t("waiting", "대기"),
    SENDING: t("being sent", "보내는 중"),
    SENT: t("sent", "보냄"),
    FAILED: t("failed", "실패"),
    IN_DOUBT: t("in doubt", "확인 필요"),
    WITHDRAWN: t("withdrawn", "취소"),
    SUPPRESSED: t("address suppressed", "발송 중단 주소"),
    RECIPIENT_LEFT: t("customer left", "탈퇴한 고객"),
  } satisfies Record<MailStatus, string>,
  resend: t("Send again", "다시 보내기"),
  suppressed: t("Suppressed addresses", "발송을 중단한 주소"),
  noSuppressed: t("Emails go to all addresses.", "모든 주소에 메일을 보냅니다."),
  why: t("Why", "이유"),
  suppressionCauses: {
    BOUNCE: t("bounced", "반송"),
    COMPLAINT: t("complaint", "스팸 신고"),
  },
  lift: t("Send there again", "발송 재개"),
  lifted: t("lifted", "재개함"),
  liftTitle: (address: string) =>
    t(`Send to ${address} again?`, `${address} 주소로 다시 보낼까요?`),
  liftDetail: t(
    "Do this only if the address works again or its owner asks for it.",
    "주소가 다시 되거나 본인이 요청했을 때만 하십시오.",
  ),

  // Payments
  holdReasons: {
    TEST_PAYMENT: t("Test payment: do not send", "테스트 결제: 발송 금지"),
    DISPUTE: t("Disputed: do not send", "이의 제기 중: 발송 금지"),
    REVIEW: t(
      "Resembles another order: decide on the page of its release",
      "유사 주문 있음: 판매 화면에서 결정",
    ),
    CHARGEBACK: t("Money taken back: do not send", "카드사 결제 취소: 발송 금지"),
  } satisfies Record<NonNullable<Order["hold"]>, string>,
  disputed: (count: number) =>
    t(`${count} payment${s(count)} disputed`, `결제 이의 제기 ${count}건`),
  refundsFailed: (count: number) => t(`${count} refund${s(count)} failed`, `환불 실패 ${count}건`),
  disputes: t("Disputed payments", "이의가 제기된 결제"),
  noDisputes: t("No payment is disputed.", "이의가 제기된 결제가 없습니다."),
  dispute: t("Dispute", "결제 이의 제기"),
  disputeStates: {
    OPEN: t("not decided", "심사 중"),
    LOST: t("the customer has the money", "고객에게 반환됨"),
    CLOSED: t("closed", "종결"),
  } satisfies Record<Dispute["status"], string>,
  disputeReason: (reason: string) => DISPUTE_REASONS[reason] ?? reason,
  disputeDetail: t(
    "Give these facts to the payment provider, on its own pages. Until the bank has decided, the order is neither sent nor refunded.",
    "아래 내용을 결제사 관리자 화면에서 증빙으로 제출하십시오. 결과가 나올 때까지 발송과 환불이 보류됩니다.",
  ),
  decisions: {
    CLOSED: t("We keep the money", "매장 승소로 기록"),
    LOST: t("The customer got the money", "고객 환불로 기록"),
  },
  decisionTitle: t("Has the bank decided so?", "카드사의 결정이 맞나요?"),
  decisionDetail: t(
    "Record it only if the payment company has told you. Sending and refunds follow from it.",
    "결제사에서 통보받은 경우에만 기록하십시오. 이 기록에 따라 발송과 환불이 진행됩니다.",
  ),
  evidenceBy: t("Evidence due", "증빙 제출 기한"),
  askProvider: t("ask the provider", "결제사에 확인"),
  termsShown: t("Terms shown", "고지한 약관"),
  notSent: t("not sent", "발송 전"),
  identitySeen: (at: string, by: string) =>
    t(`${at}; ${by} saw an identity document`, `${at}, 신분증 확인: ${by}`),
  ageCheck: t("Age check", "성인 인증"),
  ageChecked: t("identified as an adult", "인증함"),
  ageNotChecked: t("none", "인증하지 않음"),
  openRefunds: t("Refunds that customers wait for", "끝나지 않은 환불"),
  noOpenRefunds: t("No customer waits for a refund.", "기다리는 환불이 없습니다."),
  providerSays: t("The provider says", "결제사 사유"),
  retryRefundTitle: t("Ask the provider again?", "결제사에 다시 요청할까요?"),
  retryRefundDetail: t(
    "Remove the cause first. Some providers allow only a few attempts.",
    "먼저 원인을 해결하십시오. 결제사에 따라 취소 시도 횟수가 제한됩니다.",
  ),
  settle: t("Paid in another way", "다른 방법으로 환불함"),
  settleTitle: (amount: string) =>
    t(`Has the customer been paid ${amount}?`, `고객에게 ${amount} 환불을 마치셨나요?`),
  settlement: t("How it was paid", "환불 방법"),
  settlementHint: t(
    "The customer reads this, e.g. bank transfer to the account ending in 1234",
    "고객에게 그대로 안내됩니다. 예: 끝자리 1234 계좌로 이체",
  ),

  // Audit
  alwaysHolds: t("What must always hold", "항상 맞아야 하는 것"),
  holding: (holding: number, all: number) => t(`${holding} of ${all}`, `${all}개 중 ${holding}개`),
  checkedAt: (at: string) => t(`Checked at ${at}`, `${at}에 확인`),
  checkNow: t("Check now", "지금 확인"),
  allHold: t("All rules hold", "모든 규칙이 맞습니다"),
  holds: t("holds", "맞음"),
  isBroken: t("broken", "어긋남"),

  differences: t("Payments that differ from the provider's ledger", "결제사 장부와 다른 결제"),
  noDifferences: t("The last comparison found none.", "마지막 대조에서 다른 결제가 없었습니다."),
  whatToDo: t("What to do", "할 일"),
  here: t("Here", "우리"),
  atProvider: t("Provider", "결제사"),
  differenceKinds: {
    UNKNOWN_HERE: t(
      "The provider has money for an order that was never paid here. Refund it there.",
      "여기서 결제된 적 없는 주문의 돈이 결제사에 있습니다. 결제사에서 환불하십시오.",
    ),
    MONEY_MISSING: t(
      "The order counts as paid, but the provider has no money for it. Keep the wine and ask the provider.",
      "결제된 주문인데 결제사에 돈이 없습니다. 와인을 내주지 말고 결제사에 문의하십시오.",
    ),
    MONEY_RETURNED: t(
      "The provider returned the money. Cancel or refund the order here, too.",
      "결제사에서 환불되었습니다. 여기서도 주문을 취소하거나 환불하십시오.",
    ),
    MONEY_LEFT: t(
      "The provider has money for an order that is not paid or has ended. Refund it there if it is still listed tomorrow.",
      "결제되지 않았거나 끝난 주문의 돈이 결제사에 있습니다. 내일도 남아 있으면 결제사에서 환불하십시오.",
    ),
    AMOUNT_DIFFERS: t(
      "The amounts differ. Refund what is too much at the provider.",
      "금액이 다릅니다. 더 받은 금액은 결제사에서 환불하십시오.",
    ),
    CURRENCY_DIFFERS: t(
      "The customer was charged in another currency. Keep the wine and cancel the order.",
      "다른 통화로 결제되었습니다. 와인을 내주지 말고 주문을 취소하십시오.",
    ),
  } satisfies Record<PaymentDifference["kind"], string>,

  // Stock
  wine: t("Wine", "와인"),
  wines: t("Wines", "와인"),
  noWines: t("No wine matches.", "맞는 와인이 없습니다."),
  anyType: t("Any type", "모든 종류"),
  fewestFirst: t("Fewest first", "적은 순"),
  left: t("Left", "남음"),
  inQueue: t("In the queue", "대기"),
  factory: t("Orders to the factory", "공장 주문"),
  factoryOrder: (bottles: number, state: string) =>
    t(`${number(bottles)}, ${state}`, `${number(bottles)}병, ${state}`),
  factoryStates: {
    OPEN: t("not accepted yet", "접수 전"),
    ORDERED: t("ordered", "주문함"),
    FULFILLED: t("delivered", "들어옴"),
    FAILED: t("failed", "실패"),
  } satisfies Record<Replenishment["status"], string>,
  noFactoryOrders: t("Nothing was ordered.", "주문한 것이 없습니다."),
  onHand: (bottles: number) => t(`${number(bottles)} bottles on hand`, `보유 ${number(bottles)}병`),
  free: t("free", "판매 가능"),
  held: t("held for orders", "주문에 확보"),
  allotted: t("allotted to releases", "선착순 판매에 배정"),
  waitingInQueue: (orders: number) =>
    t(
      `${number(orders)} order${s(orders)} in the queue`,
      `줄에서 기다리는 주문 ${number(orders)}건`,
    ),
  drift: (bottles: number) =>
    t(
      `The counters differ from the ledger by ${bottles}. See the audit.`,
      `집계와 장부가 ${bottles}병 다릅니다. 점검을 보십시오.`,
    ),
  asCustomersSee: t("What customers see", "고객 화면으로 보기"),
  ledger: t("Ledger", "장부"),
  noMovements: t("No bottle has moved.", "들어오거나 나간 와인이 없습니다."),
  movements: {
    INITIAL: t("first stock", "처음 재고"),
    RECEIVED: t("received", "입고"),
    SOLD: t("sold", "판매"),
    RETURNED: t("returned", "반품"),
    CORRECTED: t("corrected", "정정"),
  } satisfies Record<Movement["kind"], string>,
  bottles: t("Bottles", "병"),
  reference: t("Reference", "참조 번호"),
  referenceHint: t(
    "Such as the delivery note's number. The same one counts once",
    "납품서 번호 등입니다. 같은 번호는 한 번만 셉니다",
  ),
  receive: t("Receive bottles", "입고"),
  receiveNow: t("Add to stock", "재고에 더하기"),
  received: t("The bottles are in stock.", "재고에 더했습니다."),
  correct: t("Correct the stock", "재고 정정"),
  correctNow: t("Correct", "정정하기"),
  correctHint: t("Negative to write bottles off", "줄일 때는 음수로"),
  endSale: t("Take off sale", "판매 중단"),
  sellAgain: t("Sell again", "판매 재개"),
  openOrders: t("Orders that go on:", "계속 진행하는 주문:"),
  endSaleDetail: t(
    "This counts for new orders. Orders that customers have placed go on, and so do releases.",
    "새 주문에만 적용합니다. 이미 들어온 주문과 선착순 판매는 그대로 진행합니다.",
  ),
  editWine: t("Change the wine", "와인 정보 바꾸기"),
  picture: t("Picture in the shop", "매장에 보이는 사진"),
  choosePhoto: t("Upload a photo", "사진 올리기"),
  photoHint: t("Upright, with the bottle in the middle", "세로로, 병이 가운데 오게"),
  removePhoto: t("Remove the photo", "사진 지우기"),
  removePhotoDetail: t("The shop shows a drawn bottle again.", "매장에는 다시 병 그림이 보입니다."),
  save: t("Save", "저장"),
  saved: t("Saved.", "저장했습니다."),
  newWine: t("New wine", "새 와인"),
  addWine: t("Add wine", "와인 추가하기"),
  addWineDetail: t(
    "It is on sale at once. A photo comes next.",
    "바로 판매가 시작됩니다. 사진은 다음 화면에서 올립니다.",
  ),
  wineAdded: (wine: string) => t(`“${wine}” is in the shop.`, `“${wine}” 등록을 마쳤습니다.`),
  manyWines: t("Many at once, from a file", "파일로 한꺼번에 등록하기"),
  asCustomersWillSee: t("As the shop will show it", "매장에 보일 모습"),
  wineNameHint: t("As on the label, without the year", "라벨에 적힌 대로, 빈티지는 빼고"),
  optional: t("Optional", "선택 사항"),
  moreWineFields: t(
    "More: size, description, numbers, reordering",
    "더 보기: 용량, 설명, 상품 코드, 재주문",
  ),
  name: t("Name", "이름"),
  producer: t("Producer", "생산자"),
  region: t("Region", "지역"),
  inKorean: (field: string) => t(`${field} in Hangul`, `${field} (한글)`),
  countryHint: t("Choose from the list", "목록에서 선택"),
  termsHint: t(
    "Choose from the list; a comma before the next. Other names are not translated",
    "목록에서 선택하고 여러 개는 쉼표로 구분합니다. 목록에 없는 이름은 번역되지 않습니다",
  ),

  nonVintage: t("Non-vintage: a blend of several years", "논빈티지: 여러 해를 섞은 와인"),
  bottleMl: t("Bottle, in ml", "병 용량, ml"),
  packSize: t("Bottles sold together", "묶음 병 수"),
  packHint: t("Price and stock are those of the whole pack", "가격과 재고는 묶음 단위입니다"),
  sku: t("Your own number", "자체 상품 코드"),
  lwinHint: t("The trade's number: 7, 11, 16 or 18 digits", "업계 번호: 7, 11, 16, 18자리"),
  wineFile: t("All wines as a file", "모든 와인을 파일로"),
  downloadWines: t("Download (CSV)", "내려받기 (CSV)"),
  chooseFile: t("Import a file (CSV)", "파일 가져오기 (CSV)"),
  wineFileDetail: t(
    "A row changes the wine with its id, your number (sku), its LWIN, or its name, vintage and size. Other rows add a wine. You see what would change first.",
    "id, 자체 상품 코드(sku), LWIN 또는 이름·빈티지·용량이 같은 와인은 수정하고, 나머지는 새로 등록합니다. 바뀔 내용을 먼저 보여 드립니다.",
  ),
  imported: (isDone: boolean, { created, changed, unchanged }: ImportedWines) =>
    isDone
      ? t(
          `${created} added, ${changed} changed.`,
          `${created}종을 더하고 ${changed}종을 바꿨습니다.`,
        )
      : t(
          `Would add ${created} and change ${changed}. ${unchanged} stay as they are.`,
          `${created}종을 더하고 ${changed}종을 바꿉니다. ${unchanged}종은 그대로입니다.`,
        ),
  importedBefore: t(
    "The shop already has all wines of this file. There is nothing to import.",
    "이 파일의 와인은 모두 이미 등록되어 있습니다. 가져올 내용이 없습니다.",
  ),
  importNow: t("Import", "가져오기"),
  alcohol: t("Alcohol, in percent", "알코올 도수, %"),
  price: t(`Price, in ${smallestUnit}`, `가격, ${smallestUnit}`),
  initialStock: t("Bottles on hand", "보유 병 수"),
  reorderPoint: t("Reorder at", "재주문 기준"),
  reorderQuantity: t("Bottles to reorder", "재주문 병 수"),
  description: t("Description", "설명"),

  // Mistakes
  undo: {
    delete: t("Delete", "삭제"),
    title: (name: string) => t(`Delete “${name}”?`, `“${name}” 항목을 삭제할까요?`),
    done: (name: string) => t(`“${name}” was deleted.`, `“${name}” 항목을 삭제했습니다.`),
    wine: t(
      "For a wine that was entered by mistake and never ordered. Its stock, ledger and photo go with it. You cannot undo this.",
      "잘못 등록했고 주문된 적이 없는 와인만 삭제할 수 있습니다. 재고, 장부, 사진도 함께 지워지며 되돌릴 수 없습니다.",
    ),
    release: t(
      "For a release that was planned by mistake and has no customers. Its bottles go back to the stock, and on sale if the wine is. You cannot undo this.",
      "잘못 만들었고 참여한 고객이 없는 판매만 삭제할 수 있습니다. 확보한 와인은 재고로 돌아가며, 판매 중인 와인이면 일반 판매됩니다. 되돌릴 수 없습니다.",
    ),
    allocation: t(
      "For an allocation that was made by mistake and has no orders. Customers with an open offer are told that it is withdrawn. Its bottles go back to the stock, and on sale if the wine is. You cannot undo this.",
      "잘못 만들었고 주문이 없는 배정만 삭제할 수 있습니다. 안내 메일을 받고 결정 중인 고객에게는 철회 메일이 나갑니다. 확보한 와인은 재고로 돌아가며, 판매 중인 와인이면 일반 판매됩니다. 되돌릴 수 없습니다.",
    ),
  },

  // Releases
  noEvents: t("No release is planned.", "예정된 판매가 없습니다."),
  eventStates: {
    SCHEDULED: t("planned", "예정"),
    OPEN: t("open", "판매 중"),
    SOLD_OUT: t("all taken", "모두 나감"),
    PAUSED: t("paused", "일시 중지"),
    CLOSED: t("over", "마감"),
  } satisfies Record<SaleEvent["status"], string>,
  leftOf: (left: number, all: number) =>
    t(`${number(left)} of ${number(all)} left`, `${number(all)}병 중 ${number(left)}병 남음`),
  opens: t("Opens", "시작"),
  closes: t("Closes", "마감"),
  opensAt: (day: string, at: string) => t(`Opens on ${day} at ${at}.`, `${day} ${at} 시작.`),
  closesAt: (day: string, at: string) => t(`Closes on ${day} at ${at}.`, `${day} ${at} 마감.`),
  planEvent: t("Plan a release", "판매 계획"),
  planNow: t("Plan release", "계획에 넣기"),
  perCustomer: t("Bottles per customer", "한 분당 병 수"),
  priceHint: t("The list price if left empty", "비워 두면 정가"),
  forAllAt: t("Open to all customers", "모든 고객에게 시작"),
  forAllHint: t("VIP customers only until then, if filled in", "입력하면 그때까지 VIP 고객만"),
  vipQuantity: t("Bottles for VIP customers until then", "그때까지 VIP 고객에게 판매할 병 수"),
  safeguards: {
    lottery: t("Draw before the start", "시작 전 추첨 접수 시간"),
    lotteryHint: t(
      "All who press during this time have the same chance, so speed gains a script nothing.",
      "이 시간 동안 접수한 고객은 기회가 같아서 매크로가 빨라도 유리하지 않습니다.",
    ),
    lastSecond: t("The last second only", "마지막 1초만"),
    confirmedBefore: t("Only accounts confirmed before", "이 시각 이전에 인증한 계정만"),
    confirmedHint: t(
      "Leave it empty for all accounts.",
      "비워 두면 모든 계정이 참여할 수 있습니다.",
    ),
    boughtBefore: t(
      "Only customers who have bought before. With a time above, either is enough",
      "구매 이력이 있는 고객만. 위의 시각도 입력하면 둘 중 하나만 충족하면 됩니다",
    ),
    reviewed: t(
      "Hold orders that share a mailbox, phone number, address or card",
      "메일함, 전화번호, 주소, 카드가 같은 주문 보류",
    ),
  },
  review: {
    title: t("Related orders", "유사 주문"),
    none: t(
      "No orders of different customers have anything in common.",
      "서로 겹치는 주문이 없습니다.",
    ),
    shared: (traits: string) => t(`In common: ${traits}`, `같은 항목: ${traits}`),
    changed: t("Its address has changed since it was held.", "보류된 뒤에 주소가 바뀌었습니다."),
    traits: {
      MAILBOX: t("mailbox", "메일함"),
      PHONE: t("phone number", "전화번호"),
      ADDRESS: t("address", "주소"),
      CARD: t("card", "카드"),
    },
    destination: t("Sent to", "배송지"),
    decision: t("Decision", "결정"),
    clear: t("Let it go", "보류 해제"),
    clearTitle: t("Let this order go out?", "이 주문의 보류를 해제할까요?"),
    clearDetail: t(
      "It can then be packed or handed over like any other.",
      "해제하면 다른 주문처럼 포장하거나 전달할 수 있습니다.",
    ),
    clearedBy: (name: string) => t(`Let go by ${name}`, `${name} 해제`),
    takeBack: t("Take back", "주문 취소"),
    takeBackTitle: t("Cancel and refund this order?", "이 주문을 취소하고 환불할까요?"),
    takeBackDetail: t(
      "While the release is open, its bottles go to the next customer in the queue.",
      "판매가 진행 중이면 와인은 다음 대기자에게 배정됩니다.",
    ),
  },
  withQueue: t("With a queue for bottles that come back", "돌아온 와인을 기다리는 줄 만들기"),
  ofBottles: t("bottles in all", "전체 병 수"),
  counters: t("Both counters", "두 집계"),
  difference: (bottles: number) => t(`Difference ${bottles}`, `차이 ${bottles}`),
  notOpenedYet: t("It has not opened yet.", "아직 시작하지 않았습니다."),
  counterNames: { redis: t("Admission (Redis)", "입장 (Redis)"), database: "PostgreSQL" },
  sides: {
    free: t("Free", "남음"),
    held: t("Set aside", "확보"),
    sold: t("Sold", "판매"),
    withdrawn: t("Withdrawn", "회수"),
  },
  perSecond: t("Requests per second", "초당 요청"),
  others: t("others", "나머지"),
  whatPeopleGot: t("What people got", "안내한 결과"),
  results: {
    admitted: t("got a bottle", "확보"),
    waiting: t("in the queue", "줄에서 대기"),
    soldOut: t("sold out", "품절"),
    duplicates: t("pressed twice", "두 번 누름"),
    ineligible: t("not eligible", "대상 아님"),
    queued: t("in the waiting room", "대기실"),
    paid: t("paid", "결제"),
    timedOut: t("not paid in time", "시간 초과"),
  } as Record<string, string>,
  openNow: t("Open now", "지금 시작"),
  resume: t("Resume", "다시 시작"),
  pause: t("Pause", "일시 중지"),
  pauseTitle: t("Pause the release?", "판매를 일시 중지할까요?"),
  pauseEventDetail: t(
    "New arrivals are told to come back later. Customers with a bottle set aside can still pay, and their time keeps running. The queue keeps its order.",
    "새로 오는 분께는 잠시 뒤 다시 오시라고 안내합니다. 이미 확보한 분은 계속 결제할 수 있고 시간도 그대로 흐릅니다. 줄 순서는 유지됩니다.",
  ),
  keepSelling: t("Keep selling", "계속 판매"),
  close: t("Close", "판매 마감"),
  closeTitle: t("Close the release for good?", "판매를 완전히 마감할까요?"),
  closeDetail: (waiting: number) =>
    t(
      `${number(waiting)} people in the queue are told that they will not get a bottle. Bottles set aside can still be paid for. What is left goes to the wishes for more, then on sale. You cannot undo this.`,
      `줄을 선 ${number(waiting)}명은 구매하지 못하고, 그렇게 안내를 받습니다. 확보된 와인은 계속 결제할 수 있습니다. 남은 와인은 추가 신청에 먼저 배정한 뒤 일반 판매합니다. 되돌릴 수 없습니다.`,
    ),
  missing: (bottles: number) =>
    t(
      `${number(bottles)} bottle${s(bottles)} missing. The release opens only with all of them: receive them, or plan fewer.`,
      `${number(bottles)}병이 부족합니다. 수량이 모두 있어야 판매가 시작됩니다. 입고하거나 수량을 줄여 주세요.`,
    ),
  missingShort: (bottles: number) => t(`${number(bottles)} missing`, `${number(bottles)}병 부족`),
  receiveForEvent: t("A delivery for this release", "이 판매용으로 입고하기"),
  receiveForEventDetail: t(
    "These bottles are kept for this release until it ends. To sell more than planned, raise its number of bottles afterwards.",
    "판매가 끝날 때까지 이 판매용으로 보관합니다. 계획보다 많이 판매하려면 입고한 뒤 수량을 늘려 주세요.",
  ),
  bottlesReceived: t("Delivered", "입고 수량"),
  paymentWindow: t("Time to pay after waiting", "대기 후 결제 시간"),
  shopsWindow: t("As in the rest of the shop", "쇼핑몰 기본값"),
  paymentWindowHint: t(
    "For the queue and for wishes. An hour or more never ends between 22:00 and 9:00. Choose minutes only for a crowd that is present.",
    "대기자와 추가 신청에 적용합니다. 1시간 이상이면 22시부터 9시 사이에는 끝나지 않습니다. 분 단위는 고객이 접속해 있을 때만 고르세요.",
  ),
  moreBottlesHint: t(
    "In all. Added bottles go to the queue first.",
    "전체 수량입니다. 늘린 수량은 대기자에게 먼저 배정합니다.",
  ),
  callOff: t("Call off", "판매 철회"),
  callOffTitle: t("Call the release off?", "판매를 철회할까요?"),
  callOffDetail: t(
    "All its orders that were not sent are cancelled and refunded. All who took part or waited get your words by email. Its bottles go on sale, unless you take the wine off sale first. You cannot undo this.",
    "발송 전인 주문을 모두 취소하고 환불합니다. 참여하거나 대기한 모든 고객에게 안내문을 메일로 보냅니다. 와인의 판매를 먼저 중지하지 않으면 일반 판매로 돌아갑니다. 되돌릴 수 없습니다.",
  ),
  callOffMessage: t("Your words to the customers", "고객에게 보낼 안내문"),
  calledOff: t("Called off", "철회됨"),
  callOffCounts: (cancelled: number, told: number) =>
    t(
      `${number(cancelled)} order${s(cancelled)} cancelled, ${number(told)} customer${s(told)} told.`,
      `주문 ${number(cancelled)}건을 취소하고 ${number(told)}명에게 안내했습니다.`,
    ),
  callOffGoesOn: (open: number) =>
    t(
      `It goes on by itself: ${number(open)} to go.`,
      `자동으로 진행 중입니다. ${number(open)}건 남았습니다.`,
    ),
  callOffSent: t(
    "These orders had left the shop. Refund them one by one:",
    "이미 발송되거나 수령한 주문입니다. 건별로 환불해 주세요.",
  ),
  changeEvent: t("Change the release", "판매 계획 바꾸기"),
  findWine: t("Find a wine", "와인 찾기"),
  holders: t("Set aside, not paid yet", "확보, 결제 대기"),
  noHolders: t("No bottle waits to be paid for.", "결제를 기다리는 와인이 없습니다."),
  place: t("No.", "번호"),
  payUntil: t("Pay until", "결제 기한"),
  wishes: t("Wishes for more", "추가 신청"),
  noWishes: t("No customer would like more.", "추가 신청이 없습니다."),
  forSale: (bottles: number) => t(`${number(bottles)} left`, `${number(bottles)}병 남음`),
  grant: t("Grant", "승인"),
  granted: t("Granted", "승인"),
  grantTitle: t("Grant more bottles?", "와인을 더 줍니까?"),
  grantDetail: t(
    "The customer gets an order with the price of the release, and an email that says until when to pay.",
    "선착순 판매 가격으로 주문이 만들어지고, 고객에게 결제 기한을 메일로 알립니다.",
  ),
  entries: t("Who came", "방문 기록"),
  noEntries: t("There is no entry.", "기록이 없습니다."),
  customer: t("Customer", "고객"),
  told: t("Told", "안내"),
  entryOutcomes: {
    ADMITTED: t("got a bottle", "확보"),
    WAITING: t("in the queue", "줄에서 대기"),
    SOLD_OUT: t("sold out", "품절"),
    ALREADY_ENTERED: t("has one already", "이미 확보"),
    INELIGIBLE: t("not eligible", "대상 아님"),
    EVENT_NOT_OPEN: t("not open", "시작 전이나 중지"),
    EVENT_CLOSED: t("over", "마감"),
  } satisfies Record<EntryOutcome, string>,

  // Allocations
  allocation: {
    none: t("No allocations yet.", "배정이 없습니다."),
    plan: t("Plan an allocation", "배정 만들기"),
    planDetail: t(
      "You give each customer a number of bottles and some days to decide. Customers can wish for more, and get it from what others do not take. The list of customers comes next; nothing is sent before.",
      "고객마다 수량과 결정 기간을 정해 드립니다. 고객은 추가 수량을 희망할 수 있고, 다른 고객이 구매하지 않은 수량에서 배정받습니다. 고객 명단은 다음 화면에서 입력하며, 그 전에는 메일이 나가지 않습니다.",
    ),
    until: t("Customers decide until", "결정 기한"),
    start: t("Send the offers at", "안내 메일 발송 시각"),
    startHint: t("Empty: when you save the list.", "비워 두면 명단을 저장할 때 발송합니다."),
    nameHint: t(
      "Shown in the emails. Empty: the wine's name.",
      "메일에 표시됩니다. 비워 두면 와인 이름을 씁니다.",
    ),
    next: t("Next: the list", "다음: 명단 입력"),
    leftover: t("What is left after the wishes", "희망 수량 배정 후 남는 수량"),
    leftoverHint: t(
      "You can change this later, also to a release of this wine.",
      "나중에 바꿀 수 있으며, 같은 와인의 선착순 판매도 고를 수 있습니다.",
    ),
    chooseLeftover: t("Choose where the rest goes", "남는 수량 처리 방법 바꾸기"),
    wishOrder: t(
      "Then the wishes get one bottle each in turn, in the order of the list.",
      "그 뒤 희망 수량을 명단 순서대로 한 병씩 돌아가며 배정합니다.",
    ),
    kept: t(
      "The wishes are served. Give the rest by hand, or choose where it goes.",
      "희망 수량 배정이 끝났습니다. 남은 수량을 직접 배정하거나 처리 방법을 고르세요.",
    ),
    over: t("This allocation is over.", "끝난 배정입니다."),
    inAll: t("in all", "전체"),
    list: t("The list", "명단"),
    noList: t("Waits for the list", "명단 입력 대기"),
    whoTookWhat: t("Who took what", "고객별 현황"),
    edit: t("Change the list", "명단 바꾸기"),
    download: t("Download as CSV", "CSV로 내려받기"),
    paste: t("Paste from your spreadsheet", "스프레드시트에서 붙여 넣기"),
    pasteHint: t(
      "One row for each customer, with the email address and the bottles. With 0 bottles a customer can only wish. Wishes are served from the top.",
      "고객마다 한 줄에 이메일 주소와 수량을 적습니다. 수량이 0이면 희망 수량만 신청할 수 있습니다. 희망 수량은 위에서부터 배정합니다.",
    ),
    upload: t("Or upload a CSV file", "또는 CSV 파일 올리기"),
    uploadHint: t(
      "If it has several columns of numbers, name the right one “Bottles”.",
      "숫자 열이 여러 개이면 해당 열의 제목을 “수량”으로 적으세요.",
    ),
    suggest: t("Or start from what customers bought", "또는 구매 이력으로 명단 만들기"),
    suggestRule: t(
      "The rule: bottles in proportion to what each customer has paid, less refunds; the best customer first. You can change the result before you save it.",
      "규칙: 환불을 뺀 결제 금액에 비례해 나누고, 금액이 큰 고객부터 적습니다. 저장하기 전에 고칠 수 있습니다.",
    ),
    suggestNow: t("Suggest a list", "명단 제안받기"),
    suggestedHeader: t("Email\tBottles\tPaid", "이메일\t수량\t결제 금액"),
    months: t("Months to look back", "집계 기간(개월)"),
    most: t("At most for one customer", "고객당 최대 수량"),
    preview: t("The list as it was read", "읽어 들인 명단"),
    row: t("Row", "행"),
    save: t("Save the list", "명단 저장"),
    send: t("Save and send the offers", "저장하고 안내 메일 보내기"),
    sendDetail: t(
      "Customers get an email if their number is new or has changed.",
      "새로 배정되거나 수량이 바뀐 고객에게 메일이 나갑니다.",
    ),
    openNow: t("Send the offers now", "지금 안내 메일 보내기"),
    openTitle: t(
      "Email all customers on the list now?",
      "명단의 모든 고객에게 지금 메일을 보낼까요?",
    ),
    close: t("End now", "지금 마감"),
    closeTitle: t("End the time to decide now?", "지금 결정 기간을 마감할까요?"),
    closeDetail: t(
      "Customers lose what they have not taken, although they were told a later time. It goes to the wishes.",
      "안내한 기한 전이라도 주문하지 않은 수량은 회수되어 희망 수량 배정에 쓰입니다.",
    ),
    change: t("More bottles or more time", "수량 또는 기한 늘리기"),
    give: t("Give bottles by hand", "직접 배정하기"),
    giveNow: t("Place the order", "주문 만들기"),
    givenNow: t("The order is placed.", "주문을 만들었습니다."),
    paid: t("paid", "결제 완료"),
    unpaid: t("not paid", "결제 전"),
    noLog: t("Nothing has happened yet.", "아직 기록이 없습니다."),
    states: {
      ALLOTTING: t("Setting bottles aside", "수량 확보 중"),
      SHORT: t("Too few bottles", "재고 부족"),
      SCHEDULED: t("Planned", "예정"),
      OPEN: t("Customers decide", "결정 기간"),
      GRANTING: t("Serving wishes", "희망 수량 배정 중"),
      KEPT: t("The rest waits for you", "남은 수량 처리 대기"),
      RETURNING: t("Ending", "종료 중"),
      CLOSED: t("Ended", "종료"),
    } satisfies Record<Allocation["status"], string>,
    destinations: {
      STAFF: t("Keep it for me to decide", "보관 후 직접 결정"),
      SALE: t("Put it on sale", "일반 판매"),
      RELEASE: t("Add it to a release", "선착순 판매에 추가"),
    } satisfies Record<Allocation["leftover"]["to"], string>,
    figures: {
      listed: t("on the list", "명단"),
      taken: t("taken", "주문"),
      wished: t("wished for", "희망"),
      granted: t("granted", "희망 배정"),
      given: t("by hand", "직접 배정"),
      paid: t("paid", "결제 완료"),
      free: t("free", "남음"),
    },
    columns: {
      quantity: t("Share", "배정"),
      taken: t("Taken", "주문"),
      wished: t("Wished", "희망"),
      granted: t("Granted", "희망 배정"),
      given: t("By hand", "직접 배정"),
    },
    faults: {
      NO_ADDRESS: t("No email address", "이메일 주소 없음"),
      NO_MEMBER: t("Has no account", "가입하지 않은 주소"),
      NOT_CONFIRMED: t("Address not confirmed", "확인되지 않은 주소"),
      REPEATED: t("Is in an earlier row", "앞 행과 중복"),
      NO_QUANTITY: t("Needs one number, 0 to 999", "수량은 0~999의 숫자 하나"),
    } satisfies Record<NonNullable<CheckedRow["fault"]>, string>,
    actions: {
      ALLOTTED: t("Bottles set aside", "수량 확보"),
      LISTED: t("Put on the list", "명단 등록"),
      UNLISTED: t("Taken off the list", "명단 제외"),
      OPENED: t("Offers begin", "배정 시작"),
      TAKEN: t("Taken", "주문"),
      DECLINED: t("Declined", "구매 안 함"),
      WISHED: t("Wished", "희망 수량 신청"),
      REMINDED: t("Reminded", "기한 알림"),
      ENDED: t("Time is over; not taken", "마감, 남은 수량"),
      GRANTED: t("Wish granted", "희망 수량 배정"),
      GIVEN: t("Given by hand", "직접 배정"),
      RETURNED: t("The rest passed on", "남은 수량 반환"),
    } satisfies Record<LoggedAction["action"], string>,
    short: (wanted: number, available: number) =>
      t(
        `The allocation needs ${number(wanted)} bottles, and ${number(available)} are free. No offer is sent until they are there, or you lower the number.`,
        `${number(wanted)}병이 필요하지만 재고는 ${number(available)}병입니다. 재고가 들어오거나 수량을 줄일 때까지 메일을 보내지 않습니다.`,
      ),
    sum: (customers: number, sum: number, most: number) =>
      t(
        `${number(customers)} customer${s(customers)}, ${number(sum)} of ${number(most)} bottles.`,
        `고객 ${number(customers)}명, ${number(most)}병 중 ${number(sum)}병.`,
      ),
    tooMany: (count: number) =>
      t(`That is ${number(count)} too many.`, `${number(count)}병이 초과됩니다.`),
    leftOut: (count: number) =>
      t(
        `${number(count)} row${s(count)} will be left out, unless you correct the list.`,
        `고치지 않으면 ${number(count)}개 행이 제외됩니다.`,
      ),
    dropped: (count: number) =>
      t(
        `${number(count)} customer${s(count)} of the saved list will be taken off it. Orders stay.`,
        `저장된 명단에서 ${number(count)}명이 빠집니다. 주문은 유지됩니다.`,
      ),
    sentAt: (day: string, time: string) =>
      t(`The offers are sent on ${day} at ${time}.`, `${day} ${time}에 안내 메일을 보냅니다.`),
    giveDetail: (free: number) =>
      t(
        `Free bottles: ${number(free)}. The customer gets an order, and an email with the time to pay.`,
        `남은 수량: ${number(free)}병. 주문이 만들어지고 고객에게 결제 기한이 메일로 안내됩니다.`,
      ),
  },

  // Coupons
  campaigns: t("Campaigns", "쿠폰 행사"),
  noCampaigns: t("There is no campaign.", "쿠폰 행사가 없습니다."),
  coupons: t("Coupons", "쿠폰 수"),
  discount: t("Discount", "할인"),
  until: t("Valid until", "유효 기간"),
  issueMore: t("Issue more", "더 발행"),
  issueTitle: (name: string) => t(`Issue more of “${name}”?`, `“${name}” 쿠폰을 더 발행할까요?`),
  issueDetail: t(
    "Customers in the queue get them first, in order.",
    "줄을 선 분들이 순서대로 먼저 받습니다.",
  ),
  closeCampaign: t("Close", "행사 마감"),
  campaignClosed: t("closed", "마감"),
  closeCampaignTitle: (name: string) =>
    t(`Close “${name}” for good?`, `“${name}” 행사를 완전히 마감할까요?`),
  notGivenOut: (left: number) =>
    t(
      `No more coupons are given out; ${number(left)} are left`,
      `쿠폰을 더 주지 않습니다. ${number(left)}장이 남았습니다`,
    ),
  queueEnds: (waiting: number) =>
    t(
      `${number(waiting)} customer${s(waiting)} in the queue get none, and are told so`,
      `줄을 선 ${number(waiting)}명은 받지 못하고, 그렇게 안내를 받습니다`,
    ),
  discountsStay: t(
    "Orders that use a coupon keep their discount",
    "쿠폰을 쓴 주문은 할인을 유지합니다",
  ),
  revoke: (given: number) =>
    t(
      `Also end the unused ones of ${number(given)} that customers have`,
      `고객이 받은 ${number(given)}장 중 쓰지 않은 쿠폰도 무효로 하기`,
    ),
  newCampaign: t("New campaign", "새 쿠폰 행사"),
  startCampaign: t("Start campaign", "행사 시작하기"),
  amountOff: t("Amount", "금액"),
  percentOff: t("Percent", "퍼센트"),
  value: t("How much", "얼마나"),
  valueHint: t(
    `In ${smallestUnit} or percent, as chosen above`,
    `위에서 고른 대로 ${smallestUnit}이나 퍼센트`,
  ),
  minimum: t(`For orders from, in ${smallestUnit}`, `최소 주문 금액, ${smallestUnit}`),

  // Staff
  colleagues: t("Who works here", "직원 목록"),
  noColleagues: t("There is no staff.", "직원이 없습니다."),
  address: t("Email address", "메일 주소"),
  role: t("Role", "권한"),
  roles: {
    CUSTOMER: t("none", "없음"),
    CELLAR: t("Cellar", "창고"),
    SUPPORT: t("Support", "고객 지원"),
    ADMIN: t("Administrator", "관리자"),
  } satisfies Record<Role, string>,
  roleRights: {
    CELLAR: t(
      "Packs, ships and hands over orders, takes returns back, receives and corrects stock. Sees customers' names and addresses. Cannot change prices, and refunds only returns.",
      "주문을 포장·발송·전달하고, 반품을 받고, 재고를 입고·정정합니다. 고객의 이름과 주소를 볼 수 있습니다. 가격은 바꿀 수 없고, 환불은 반품에 한합니다.",
    ),
    SUPPORT: t(
      "Answers customers: sees their orders, payments and emails, places, cancels and refunds orders, downloads the accounts. Cannot ship, or change wines and prices.",
      "고객 문의를 처리합니다. 주문·결제·메일을 보고, 주문을 대신 접수하거나 취소·환불하고, 정산 자료를 내려받습니다. 발송하거나 와인과 가격을 바꿀 수는 없습니다.",
    ),
    ADMIN: t(
      "May do everything: also wines and prices, releases, allocations, coupons and stuck orders. Gives and takes roles, yours too.",
      "모든 일을 할 수 있습니다. 와인과 가격, 선착순 판매, 배정, 쿠폰, 멈춘 주문도 다룹니다. 다른 관리자를 포함해 권한을 주고 거둘 수 있습니다.",
    ),
  } satisfies Record<Exclude<Role, "CUSTOMER">, string>,
  rolePages: (pages: string[]) => t(`Pages: ${pages.join(", ")}.`, `화면: ${pages.join(", ")}.`),
  invited: t("invited", "초대함"),
  invite: t("Invite, or change a role", "초대하거나 권한 바꾸기"),
  inviteHint: t(
    "Staff get the other role at once; others a link by email",
    "직원의 권한은 바로 바뀌고, 다른 분은 메일로 링크를 받습니다",
  ),
  giveRole: t("Give role", "권한 주기"),
  roleGiven: t("Done.", "처리했습니다."),
  remove: t("Remove", "내보내기"),
  removeTitle: (email: string) => t(`Take the role from ${email}?`, `${email}의 권한을 거둘까요?`),
  removeDetail: t(
    "The account stays, as a customer's. Access ends when the present access token expires.",
    "계정은 고객 계정으로 남습니다. 지금의 접근 토큰이 만료되면 접근할 수 없습니다.",
  ),
  roleChanges: t("Changes", "변경 기록"),
  noRoleChanges: t("No role was changed.", "바뀐 권한이 없습니다."),
  changedBy: t("By", "바꾼 사람"),
  hasLeft: t("has left", "탈퇴함"),
};
