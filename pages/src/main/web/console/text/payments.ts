import type { Order } from "../../common/api";
import type { Dispute, PaymentDifference } from "../api";
import { s, t } from "./translate";

/** The common reasons for a dispute, by Stripe's names for them. */
const DISPUTE_REASONS: Record<string, string> = {
  fraudulent: t("The cardholder did not authorise the payment", "본인이 결제하지 않음"),
  product_not_received: t("The wine did not arrive", "상품을 받지 못함"),
  product_unacceptable: t("The wine was not as described", "상품이 설명과 다름"),
  credit_not_processed: t("A refund did not arrive", "환불을 받지 못함"),
  duplicate: t("Paid twice", "중복 결제"),
};

/** Disputes, open refunds, and differences from the provider's ledger. */
export const payments = {
  holdReasons: {
    TEST_PAYMENT: t("Test payment: do not send", "테스트 결제: 발송 금지"),
    DISPUTE: t("Disputed: do not send", "이의 제기 중: 발송 금지"),
    REVIEW: t(
      "Similar to another order: review it on the release page",
      "유사 주문 있음: 판매 화면에서 결정",
    ),
    CHARGEBACK: t("Charged back: do not send", "카드사 결제 취소: 발송 금지"),
    IN_DOUBT: t("Named by the audit: do not send or refund", "점검에서 이상 발견: 발송·환불 금지"),
  } satisfies Record<NonNullable<Order["hold"]>, string>,
  disputed: (count: number) =>
    t(`${count} payment${s(count)} disputed`, `결제 이의 제기 ${count}건`),
  refundsFailed: (count: number) => t(`${count} refund${s(count)} failed`, `환불 실패 ${count}건`),
  disputes: t("Disputed payments", "이의가 제기된 결제"),
  noDisputes: t("No payments are disputed.", "이의가 제기된 결제가 없습니다."),
  dispute: t("Dispute", "결제 이의 제기"),
  disputeStates: {
    OPEN: t("not decided", "심사 중"),
    LOST: t("decided for the customer", "고객에게 반환됨"),
    CLOSED: t("closed", "종결"),
  } satisfies Record<Dispute["status"], string>,
  disputeReason: (reason: string) => DISPUTE_REASONS[reason] ?? reason,
  disputeDetail: t(
    "Submit these details as evidence in the payment provider's dashboard. The order cannot be shipped or refunded until the bank has decided.",
    "아래 내용을 결제사 관리자 화면에서 증빙으로 제출하십시오. 결과가 나올 때까지 발송과 환불이 보류됩니다.",
  ),
  decisions: {
    CLOSED: t("We keep the money", "매장 승소로 기록"),
    LOST: t("The customer got the money", "고객 환불로 기록"),
  },
  decisionTitle: t("Is this the bank's decision?", "카드사의 결정이 맞나요?"),
  decisionDetail: t(
    "Only record a decision that the payment provider has confirmed. It determines whether the order can be shipped or refunded.",
    "결제사에서 통보받은 경우에만 기록하십시오. 이 기록에 따라 발송과 환불이 진행됩니다.",
  ),
  evidenceBy: t("Evidence due", "증빙 제출 기한"),
  askProvider: t("ask the provider", "결제사에 확인"),
  termsShown: t("Terms shown", "고지한 약관"),
  notSent: t("not sent", "발송 전"),
  identitySeen: (at: string, by: string) =>
    t(`${at}; ${by} checked the ID`, `${at}, 신분증 확인: ${by}`),
  ageCheck: t("Age check", "성인 인증"),
  ageChecked: t("identified as an adult", "인증함"),
  ageNotChecked: t("none", "인증하지 않음"),
  openRefunds: t("Outstanding refunds", "끝나지 않은 환불"),
  noOpenRefunds: t("No refunds are outstanding.", "기다리는 환불이 없습니다."),
  providerSays: t("The provider says", "결제사 사유"),
  retryRefundTitle: t("Ask the provider again?", "결제사에 다시 요청할까요?"),
  retryRefundDetail: t(
    "Fix the cause first. Some providers allow only a few attempts.",
    "먼저 원인을 해결하십시오. 결제사에 따라 취소 시도 횟수가 제한됩니다.",
  ),
  settle: t("Refunded by another method", "다른 방법으로 환불함"),
  settleTitle: (amount: string) =>
    t(`Has the customer been paid ${amount}?`, `고객에게 ${amount} 환불을 마치셨나요?`),
  settlement: t("How it was paid", "환불 방법"),
  settlementHint: t(
    "Shown to the customer, for example: bank transfer to the account ending in 1234",
    "고객에게 그대로 안내됩니다. 예: 끝자리 1234 계좌로 이체",
  ),

  differences: t("Payments that differ from the provider's ledger", "결제사 장부와 다른 결제"),
  noDifferences: t("The last comparison found none.", "마지막 대조에서 다른 결제가 없었습니다."),
  whatToDo: t("What to do", "할 일"),
  here: t("Here", "우리"),
  atProvider: t("Provider", "결제사"),
  differenceKinds: {
    UNKNOWN_HERE: t(
      "The provider has money for an order that was never paid here. Repair its finding above.",
      "여기서 결제된 적 없는 주문의 돈이 결제사에 있습니다. 위의 발견 항목에서 복구하십시오.",
    ),
    MONEY_MISSING: t(
      "The order counts as paid, but the provider has no money for it. Keep the wine and ask the provider.",
      "결제된 주문인데 결제사에 돈이 없습니다. 와인을 내주지 말고 결제사에 문의하십시오.",
    ),
    MONEY_RETURNED: t(
      "The provider has refunded the payment. Repair its finding above.",
      "결제사에서 환불되었습니다. 위의 발견 항목에서 복구하십시오.",
    ),
    MONEY_LEFT: t(
      "The provider has money for an order that is not paid or has ended. Repair its finding above.",
      "결제되지 않았거나 끝난 주문의 돈이 결제사에 있습니다. 위의 발견 항목에서 복구하십시오.",
    ),
    AMOUNT_DIFFERS: t(
      "The amounts differ. Refund the excess in the provider's dashboard.",
      "금액이 다릅니다. 더 받은 금액은 결제사에서 환불하십시오.",
    ),
    CURRENCY_DIFFERS: t(
      "The customer was charged in another currency. Keep the wine and cancel the order.",
      "다른 통화로 결제되었습니다. 와인을 내주지 말고 주문을 취소하십시오.",
    ),
  } satisfies Record<PaymentDifference["kind"], string>,
};
