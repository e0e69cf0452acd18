import type { MailStatus } from "../api";
import { t } from "./translate";

/** Emails, suppressed addresses, and the email to staff about a new order. */
export const mails = {
  mail: t("Email", "메일"),
  mails: t("Emails", "메일"),
  noMails: t("No emails match.", "맞는 메일이 없습니다."),
  recipient: t("Recipient", "받는 분"),
  mailStates: {
    WAITING_FOR_ADDRESS: t("waiting for an address", "주소 대기"),
    PENDING: t("waiting", "대기"),
    SENDING: t("being sent", "보내는 중"),
    SENT: t("sent", "보냄"),
    FAILED: t("failed", "실패"),
    IN_DOUBT: t("in doubt", "확인 필요"),
    WITHDRAWN: t("withdrawn", "취소"),
    SUPPRESSED: t("address suppressed", "발송 중단 주소"),
    RECIPIENT_LEFT: t("account deleted", "탈퇴한 고객"),
  } satisfies Record<MailStatus, string>,
  resend: t("Send again", "다시 보내기"),
  suppressed: t("Suppressed addresses", "발송을 중단한 주소"),
  noSuppressed: t("No addresses are suppressed.", "모든 주소에 메일을 보냅니다."),
  why: t("Why", "이유"),
  suppressionCauses: {
    BOUNCE: t("bounced", "반송"),
    COMPLAINT: t("complaint", "스팸 신고"),
  },
  lift: t("Resume sending", "발송 재개"),
  lifted: t("lifted", "재개함"),
  liftTitle: (address: string) =>
    t(`Send to ${address} again?`, `${address} 주소로 다시 보낼까요?`),
  liftDetail: t(
    "Do this only if the address works again or its owner asks for it.",
    "주소가 다시 되거나 본인이 요청했을 때만 하십시오.",
  ),

  newOrderMails: t("Email staff about each new order", "새 주문 알림 메일"),
  newOrderMailsGoTo: (addresses: string) =>
    addresses
      ? t(
          `Sent to ${addresses} when an order is paid.`,
          `주문이 결제되면 ${addresses} 주소로 보냅니다.`,
        )
      : t("Turned off.", "보내지 않습니다."),
  chooseRecipients: t("Choose who gets it", "받을 주소 정하기"),
  saveRecipients: t("Save the addresses", "주소 저장하기"),
  staffAddresses: t("Staff email addresses", "직원 이메일 주소"),
  staffAddressesHint: t(
    "Enter up to five, separated by commas. Leave empty to turn these emails off.",
    "쉼표로 구분해 다섯 개까지 입력합니다. 비우면 보내지 않습니다.",
  ),
};
