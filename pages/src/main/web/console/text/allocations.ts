import { number } from "../../common/format";
import type { Allocation, CheckedRow, LoggedAction } from "../api";
import { s, t } from "./translate";

/** Allocations and their lists. */
export const allocations = {
  allocation: {
    none: t("No allocations yet.", "배정이 없습니다."),
    plan: t("Plan an allocation", "배정 만들기"),
    planDetail: t(
      "You offer each customer a number of bottles and a few days to decide. Customers can also wish for more, and those wishes are met from the bottles that others do not take. You add the list of customers in the next step, and nothing is sent until then.",
      "고객마다 수량과 결정 기간을 정해 드립니다. 고객은 추가 수량을 희망할 수 있고, 다른 고객이 구매하지 않은 수량에서 배정받습니다. 고객 명단은 다음 화면에서 입력하며, 그 전에는 메일이 나가지 않습니다.",
    ),
    until: t("Customers decide until", "결정 기한"),
    start: t("Send the offers at", "안내 메일 발송 시각"),
    startHint: t(
      "Leave empty to send them when you save the list.",
      "비워 두면 명단을 저장할 때 발송합니다.",
    ),
    nameHint: t(
      "The emails show it below the wine. If it is empty, the wine's name is used.",
      "메일에 와인 이름과 함께 표시됩니다. 비워 두면 와인 이름을 씁니다.",
    ),
    message: t("Your words in the offer", "배정 안내 메일에 넣을 글"),
    messageHint: t(
      "Every customer on the list gets them below the picture of the bottle. Write only about this offer, because a line about other wines makes the email advertising.",
      "명단의 모든 고객에게 와인 사진과 함께 전달됩니다. 다른 상품을 소개하면 광고성 메일이 되므로 이번 배정에 관한 내용만 적어 주세요.",
    ),
    changeMessage: t("Change your words in the offer", "배정 안내 글 바꾸기"),
    messageSaved: t(
      "Saved. Offers that were already sent are not sent again.",
      "저장했습니다. 이미 보낸 안내 메일은 다시 보내지 않습니다.",
    ),
    next: t("Next: the list", "다음: 명단 입력"),
    leftover: t("What is left after the wishes", "희망 수량 배정 후 남는 수량"),
    leftoverHint: t(
      "You can change this later, also to a release of this wine.",
      "나중에 바꿀 수 있으며, 같은 와인의 선착순 판매도 고를 수 있습니다.",
    ),
    chooseLeftover: t("Choose where the rest goes", "남는 수량 처리 방법 바꾸기"),
    wishOrder: t(
      "After that, wishes are granted one bottle at a time, in the order of the list.",
      "그 뒤 희망 수량을 명단 순서대로 한 병씩 돌아가며 배정합니다.",
    ),
    kept: t(
      "The wishes have been granted. Assign the remaining bottles manually, or choose where they go.",
      "희망 수량 배정이 끝났습니다. 남은 수량을 직접 배정하거나 처리 방법을 고르세요.",
    ),
    over: t("This allocation is over.", "끝난 배정입니다."),
    inAll: t("in all", "전체"),
    list: t("The list", "명단"),
    noList: t("Waiting for the list", "명단 입력 대기"),
    whoTookWhat: t("Who took what", "고객별 현황"),
    edit: t("Change the list", "명단 바꾸기"),
    download: t("Download as CSV", "CSV로 내려받기"),
    paste: t("Paste from your spreadsheet", "스프레드시트에서 붙여 넣기"),
    pasteHint: t(
      "Use one row per customer, with the email address and the number of bottles. A customer with 0 bottles can only make a wish. Wishes are granted from the top of the list down. If you paste titles, too, name the column of the numbers “Bottles”.",
      "고객마다 한 줄에 이메일 주소와 수량을 적습니다. 수량이 0이면 희망 수량만 신청할 수 있습니다. 희망 수량은 위에서부터 배정합니다. 열 제목도 함께 붙여 넣을 때에는 수량 열의 제목을 “수량”으로 적으세요.",
    ),
    upload: t("Or upload a file", "또는 파일 올리기"),
    uploadHint: t(
      "It can be an Excel workbook or a CSV file. You choose its columns in the next step.",
      "엑셀 또는 CSV 파일을 올리면 다음 단계에서 열을 선택할 수 있습니다.",
    ),
    useFile: t("Use this list", "이 목록 사용"),
    suggest: t("Or start from what customers bought", "또는 구매 이력으로 명단 만들기"),
    suggestRule: t(
      "Bottles are shared in proportion to what each customer has spent, less refunds, starting with your best customer. You can change the result before you save it.",
      "규칙: 환불을 뺀 결제 금액에 비례해 나누고, 금액이 큰 고객부터 적습니다. 저장하기 전에 고칠 수 있습니다.",
    ),
    suggestNow: t("Suggest a list", "명단 제안받기"),
    suggestedHeader: t("Email\tBottles\tPaid", "이메일\t수량\t결제 금액"),
    months: t("Months to look back", "집계 기간(개월)"),
    most: t("Maximum per customer", "고객당 최대 수량"),
    preview: t("Preview of the list", "읽어 들인 명단"),
    row: t("Row", "행"),
    save: t("Save the list", "명단 저장"),
    send: t("Save and send the offers", "저장하고 안내 메일 보내기"),
    sendDetail: t(
      "Customers get an email if their share is new or has changed.",
      "새로 배정되거나 수량이 바뀐 고객에게 메일이 나갑니다.",
    ),
    openNow: t("Send the offers now", "지금 안내 메일 보내기"),
    openTitle: t(
      "Email all customers on the list now?",
      "명단의 모든 고객에게 지금 메일을 보낼까요?",
    ),
    close: t("End now", "지금 마감"),
    closeTitle: t("End the offers now?", "지금 결정 기간을 마감할까요?"),
    closeDetail: t(
      "Customers lose any bottles they have not ordered, even though they were given a later deadline. Those bottles are used to grant wishes.",
      "안내한 기한 전이라도 주문하지 않은 수량은 회수되어 희망 수량 배정에 쓰입니다.",
    ),
    callOffTitle: t("Call the allocation off?", "배정을 철회할까요?"),
    callOffDetail: t(
      "The offers end, and all orders that have not been shipped are cancelled and refunded. The customers get your message by email. The bottles go on sale, unless you take the wine off sale first. You cannot undo this.",
      "배정을 끝내고, 발송 전인 주문을 모두 취소하고 환불합니다. 배정 고객에게 안내문을 메일로 보냅니다. 와인의 판매를 먼저 중지하지 않으면 일반 판매로 돌아갑니다. 되돌릴 수 없습니다.",
    ),
    change: t("More bottles or more time", "수량 또는 기한 늘리기"),
    give: t("Assign bottles manually", "직접 배정하기"),
    giveNow: t("Place the order", "주문 만들기"),
    givenNow: t("The order has been placed.", "주문을 만들었습니다."),
    paid: t("paid", "결제 완료"),
    unpaid: t("not paid", "결제 전"),
    noLog: t("Nothing has happened yet.", "아직 기록이 없습니다."),
    states: {
      ALLOTTING: t("Setting bottles aside", "수량 확보 중"),
      SHORT: t("Too few bottles", "재고 부족"),
      SCHEDULED: t("Planned", "예정"),
      OPEN: t("Customers are deciding", "결정 기간"),
      GRANTING: t("Granting wishes", "희망 수량 배정 중"),
      KEPT: t("Leftovers need a decision", "남은 수량 처리 대기"),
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
      given: t("assigned manually", "직접 배정"),
      paid: t("paid", "결제 완료"),
      free: t("free", "남음"),
    },
    columns: {
      quantity: t("Share", "배정"),
      taken: t("Taken", "주문"),
      wished: t("Wished", "희망"),
      granted: t("Granted", "희망 배정"),
      given: t("Assigned manually", "직접 배정"),
    },
    faults: {
      NO_ADDRESS: t("No email address", "이메일 주소 없음"),
      NO_MEMBER: t("Has no account", "가입하지 않은 주소"),
      NOT_CONFIRMED: t("Address not confirmed", "확인되지 않은 주소"),
      REPEATED: t("Duplicate of an earlier row", "앞 행과 중복"),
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
      ENDED: t("Expired without an order", "마감, 남은 수량"),
      GRANTED: t("Wish granted", "희망 수량 배정"),
      GIVEN: t("Assigned manually", "직접 배정"),
      RETURNED: t("Leftovers passed on", "남은 수량 반환"),
    } satisfies Record<LoggedAction["action"], string>,
    short: (wanted: number, available: number) =>
      t(
        `The allocation needs ${number(wanted)} units, and ${number(available)} are available. No offers are sent until the rest arrive or you lower the number.`,
        `${number(wanted)}개가 필요하지만 재고는 ${number(available)}개입니다. 재고가 들어오거나 수량을 줄일 때까지 메일을 보내지 않습니다.`,
      ),
    sum: (customers: number, sum: number, most: number) =>
      t(
        `${number(customers)} customer${s(customers)}, ${number(sum)} of ${number(most)} units.`,
        `고객 ${number(customers)}명, ${number(most)}개 중 ${number(sum)}개.`,
      ),
    tooMany: (count: number) =>
      t(`That is ${number(count)} too many.`, `${number(count)}개가 초과됩니다.`),
    leftOut: (count: number) =>
      t(
        `${number(count)} row${s(count)} will be left out, unless you correct the list.`,
        `고치지 않으면 ${number(count)}개 행이 제외됩니다.`,
      ),
    dropped: (count: number) =>
      t(
        `${number(count)} customer${s(count)} will be removed from the saved list. Their orders are not affected.`,
        `저장된 명단에서 ${number(count)}명이 빠집니다. 주문은 유지됩니다.`,
      ),
    sentAt: (day: string, time: string) =>
      t(`The offers are sent on ${day} at ${time}.`, `${day} ${time}에 안내 메일을 보냅니다.`),
    giveDetail: (free: number) =>
      t(
        `Free bottles: ${number(free)}. The customer gets an order, and an email with the payment deadline.`,
        `남은 수량: ${number(free)}개. 주문이 만들어지고 고객에게 결제 기한이 메일로 안내됩니다.`,
      ),
  },
};
