import { number } from "../../common/format";
import type { Announcement } from "../api";
import { s, t } from "./translate";

/** Announcements, and the link of a release. */
export const announcements = {
  announcement: {
    none: t("No announcements yet.", "보낸 소식이 없습니다."),
    write: t("Write an announcement", "소식 쓰기"),
    writeDetail: t(
      "An announcement is advertising, so it goes only to customers who have agreed to it. You see the email in the next step, before anything is sent.",
      "소식은 광고성 정보이므로 수신에 동의한 고객에게만 발송됩니다. 다음 화면에서 메일을 확인한 뒤에 보낼 수 있습니다.",
    ),
    next: t("Next: see the email", "다음: 메일 확인"),
    about: t("It is about", "소개할 내용"),
    someWines: t("Some wines", "판매 중인 와인"),
    addWine: t("Add another wine", "와인 더 추가하기"),
    removeWine: t("Remove", "빼기"),
    subjectColumn: t("Subject", "제목"),
    subject: (name: string) => t(`Subject in ${name}`, `제목 (${name})`),
    message: (name: string) => t(`Your words in ${name}`, `내용 (${name})`),
    messageHint: t(
      "The email adds the picture, the price, the dates, the health warning and a link to unsubscribe. Do not promise gifts or health benefits.",
      "사진, 가격, 일정, 과음 경고 문구, 수신 거부 링크는 자동으로 들어갑니다. 경품을 내걸거나 건강에 좋다고 쓰면 안 됩니다.",
    ),
    translate: (name: string) => t(`Add a version in ${name}`, `${name}로도 쓰기`),
    translateDetail: t(
      "If you leave it empty, all customers get the same text.",
      "비워 두면 모든 고객에게 같은 글이 나갑니다.",
    ),
    group: t("Send it to", "받는 고객"),
    allCustomers: t("All customers who have agreed", "수신에 동의한 모든 고객"),
    deletedGroup: t("A group that was deleted", "삭제된 그룹"),
    groupOption: (name: string, consenting: number, members: number) =>
      t(
        `${name} (${number(consenting)} of ${number(members)} have agreed)`,
        `${name} (${number(members)}명 중 ${number(consenting)}명 동의)`,
      ),
    deleteDetail: t(
      "The draft is deleted. Nothing has been sent.",
      "초안을 삭제합니다. 발송된 메일은 없습니다.",
    ),

    mail: t("The email", "메일 미리 보기"),
    test: t("Test it in your own mailbox", "내 메일함에서 확인하기"),
    sendTest: t("Send a test", "테스트 메일 보내기"),
    testSent: t("The test is on its way.", "테스트 메일을 보냈습니다."),

    sending: t("Sending", "발송"),
    saveFirst: t(
      "Save your changes before you send the announcement.",
      "바꾼 내용을 저장한 뒤에 보낼 수 있습니다.",
    ),
    sendAt: t("Send it at", "발송 시각"),
    sendAtHint: t("Leave it empty to send now.", "비워 두면 지금 보냅니다."),
    recipients: (count: number, leftOut: number) =>
      t(
        `${number(count)} customer${s(count)} will get it. Left out because they have not agreed or cannot be reached: ${number(leftOut)}.`,
        `${number(count)}명에게 발송됩니다. 수신에 동의하지 않았거나 메일을 받을 수 없는 ${number(leftOut)}명은 제외됩니다.`,
      ),
    takes: (time: string, perSecond: number, last: string) =>
      t(
        `At ${number(perSecond)} email${s(perSecond)} a second, sending takes about ${time} and ends at ${last}. Emails about orders always go first.`,
        `초당 ${number(perSecond)}통씩 보내므로 약 ${time} 걸리며, ${last}에 끝납니다. 주문 관련 메일이 항상 먼저 나갑니다.`,
      ),
    tooLate: (opens: string) =>
      t(
        `The last emails would arrive after the release has opened at ${opens}. Send earlier, choose a smaller group, or move the release.`,
        `마지막 메일이 판매 시작(${opens}) 뒤에 도착합니다. 더 일찍 보내거나, 받는 고객을 줄이거나, 판매 시각을 늦춰 주세요.`,
      ),
    hasOpened: t(
      "The release has already opened, so it may be sold out when the emails arrive.",
      "이미 시작된 판매입니다. 메일이 도착하기 전에 품절될 수 있습니다.",
    ),
    sendNow: t("Send now", "지금 보내기"),
    sendTitle: t("Send the announcement now?", "소식을 지금 보낼까요?"),
    schedule: t("Schedule it", "발송 예약"),
    scheduleTitle: (at: string) => t(`Send the announcement at ${at}?`, `소식을 ${at}에 보낼까요?`),
    begins: (at: string) => t(`Sending begins at ${at}.`, `${at}에 발송을 시작합니다.`),
    unschedule: t("Back to the draft", "예약 취소"),
    stop: t("Stop sending", "발송 중단"),
    stopTitle: t("Stop the announcement?", "발송을 중단할까요?"),
    stopDetail: t(
      "The emails that are still waiting will not be sent. You cannot resume the announcement.",
      "대기 중인 메일은 보내지 않습니다. 중단한 발송은 다시 시작할 수 없습니다.",
    ),
    figures: {
      recipients: t("Customers", "대상 고객"),
      sent: t("Sent", "발송"),
      waiting: t("Waiting", "대기"),
      notSent: t("Not sent", "미발송"),
    },
    notSentDetail: t(
      "An email is not sent if its customer unsubscribed in the meantime, if the sending was stopped, or if the provider refused it or did not answer. The page “Emails” lists each one.",
      "그사이 수신을 거부했거나, 발송이 중단되었거나, 메일 서비스가 거절하거나 응답하지 않은 메일입니다. ‘메일’ 화면에서 하나씩 확인할 수 있습니다.",
    ),
    states: {
      DRAFT: t("Draft", "초안"),
      SCHEDULED: t("Scheduled", "예약"),
      SENDING: t("Being sent", "발송 중"),
      SENT: t("Sent", "발송 완료"),
      STOPPED: t("Stopped", "중단"),
    } satisfies Record<Announcement["status"], string>,
    stopReasons: {
      STAFF: t("A member of staff stopped the sending.", "직원이 발송을 중단했습니다."),
      NOTHING_TO_ANNOUNCE: t(
        "The sending stopped because the sale was over, or the wines were off sale.",
        "판매가 끝났거나 와인의 판매가 중지되어 발송을 중단했습니다.",
      ),
    } satisfies Record<NonNullable<Announcement["stopReason"]>, string>,

    tellCustomers: t("Tell your customers", "고객에게 알리기"),
    link: t("Link to the release", "판매 화면 링크"),
    linkHint: t(
      "Messengers show this link with the bottle, the date and the price.",
      "메신저에 붙여 넣으면 와인 사진, 날짜, 가격이 함께 표시됩니다.",
    ),
    copyLink: t("Copy the link", "링크 복사"),
    copied: t("The link has been copied.", "링크를 복사했습니다."),
    copyByHand: t(
      "The link is selected. Copy it with Ctrl+C.",
      "링크를 선택했습니다. Ctrl+C로 복사하세요.",
    ),
  },
};
