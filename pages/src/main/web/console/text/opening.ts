import { isKorean } from "../../common/shop";
import { s, t } from "./translate";

const RESTART = t("Then start the shop again.", "그런 다음 쇼핑몰을 다시 시작해 주세요.");

/** The checklist that opens the shop. */
export const opening = {
  opening: {
    notYet: t(
      "The shop has not opened yet. Visitors see “Opening soon”.",
      "아직 오픈 전입니다. 방문자에게는 오픈 준비 안내가 표시됩니다.",
    ),
    toChecklist: t("Go to the checklist", "체크리스트 보기"),
    intro: t(
      "Work through these steps from the top. Each one tests itself and tells you what is missing.",
      "위에서부터 차례로 진행해 주세요. 단계마다 자동으로 점검하고 보완할 내용을 알려 드립니다.",
    ),
    isOpen: t(
      "The shop is open. You can still use these tests, for example after changing a provider.",
      "쇼핑몰이 열려 있습니다. 결제사나 메일 서비스를 바꾼 뒤에도 여기에서 점검할 수 있습니다.",
    ),
    states: {
      done: t("Done", "완료"),
      toDo: t("To do", "보완 필요"),
      checking: t("Checking", "확인 중"),
    },
    steps: {
      seller: t("Who sells", "판매자 정보"),
      region: t("Country and currency", "국가와 통화"),
      fulfilment: t("How wine reaches its buyer", "와인 수령 방법"),
      terms: t("Terms and privacy policy", "이용약관과 개인정보 처리방침"),
      mail: t("Email", "메일"),
      payments: t("Payments", "결제"),
      ageCheck: t("Age check", "성인 인증"),
      wines: t("First wines", "첫 와인"),
      trialOrder: t("A trial order", "시험 주문"),
    },

    particulars: {
      name: t("legal name", "상호"),
      representative: t("representative", "대표자"),
      address: t("address", "주소"),
      phone: t("phone number", "전화번호"),
      email: t("email address", "이메일"),
      businessNumber: t("business registration number", "사업자등록번호"),
      mailOrderNumber: t("mail-order number", "통신판매업 신고번호"),
    },
    sellerLacks: (list: string) =>
      t(
        `Every page and email must name the seller. Still missing: ${list}.`,
        `모든 페이지와 메일에 판매자 정보를 표시해야 합니다. 빠진 항목: ${list}`,
      ),
    countryFirst:
      isKorean &&
      t(
        "Korean law requires the representative and the two numbers. If you sell from another country, do the next step first.",
        "대표자, 사업자등록번호, 통신판매업 신고번호는 국내 판매자의 필수 항목입니다. 해외 판매자는 다음 단계를 먼저 진행해 주세요.",
      ),
    noShopName: t(
      "Give your shop its name. You can also add a logo and a colour.",
      "쇼핑몰 이름을 정해 주세요. 로고와 색상도 설정할 수 있습니다.",
    ),
    sellerIs: (seller: string, shop: string) =>
      t(`${seller} sells under the name ${shop}.`, `판매자: ${seller}, 쇼핑몰 이름: ${shop}`),
    editSeller: t(
      "Enter the seller's details, the name and the look",
      "판매자 정보, 이름, 디자인 설정",
    ),

    confirmRegion: (now: string) =>
      t(
        `Check and save the country, currency and time zone (now: ${now}). The currency and the zone cannot be changed after the first order.`,
        `국가, 통화, 시간대를 확인하고 저장해 주세요(현재: ${now}). 첫 주문 이후에는 통화와 시간대를 바꿀 수 없습니다.`,
      ),
    noVat: t(
      "No VAT rate is set, so orders show no VAT. Enter your rate before the first order, unless you charge none.",
      "부가세율이 설정되지 않아 주문에 부가세가 표시되지 않습니다. 과세 사업자라면 첫 주문 전에 세율을 입력해 주세요.",
    ),
    editVat: t("Enter the VAT rate", "부가세율 설정"),
    editRegion: t("Choose the country and currency", "국가와 통화 설정"),

    chooseFulfilment: t(
      "Choose whether you deliver, let customers pick up in a store, or both.",
      "배송과 매장 픽업 중 제공할 방법을 정해 주세요.",
    ),
    delivers: t("You deliver.", "배송을 제공합니다."),
    stores: (count: number) =>
      t(
        `Customers can pick up at ${count} store${s(count)}.`,
        `매장 ${count}곳에서 픽업할 수 있습니다.`,
      ),
    deliveryInKorea:
      isKorean &&
      t(
        "In Korea, wine that is ordered online generally has to be picked up in the licensed store. Make sure that you may deliver.",
        "온라인으로 주문받은 와인은 원칙적으로 면허가 있는 매장에서 전달해야 합니다. 배송이 가능한지 확인해 주세요.",
      ),
    editFulfilment: t("Set up delivery and pick-up", "배송과 픽업 설정"),

    noTerms: t(
      "Publish your own terms of sale in place of the template.",
      "견본 대신 직접 작성한 이용약관을 게시해 주세요.",
    ),
    noPrivacy: t(
      "Publish your own privacy policy in place of the template.",
      "견본 대신 직접 작성한 개인정보 처리방침을 게시해 주세요.",
    ),
    textsPublished: t("Both texts are published.", "두 문서가 모두 게시되었습니다."),
    editTerms: t("Write the texts", "문서 작성"),

    noMailProvider: `${t("No email provider is set up. On the server, set WINEMALL_MAIL_FROM, and either WINEMALL_MAIL_SMTP_HOST with its user name and password, or the keys for Amazon SES.", "메일 서비스가 설정되지 않았습니다. 서버에서 WINEMALL_MAIL_FROM을 설정하고, WINEMALL_MAIL_SMTP_HOST와 계정 또는 Amazon SES 키를 설정해 주세요.")} ${RESTART}`,
    sendTestMail: t("Send yourself a test email.", "테스트 메일을 보내 보세요."),
    testAddress: t("Your email address", "받을 이메일 주소"),
    sendMail: t("Send a test email", "테스트 메일 보내기"),
    mailOnItsWay: t("The test email is being sent.", "테스트 메일을 보내고 있습니다."),
    mailSent: (to: string) =>
      t(
        `The test email was sent to ${to}. Check that it has arrived.`,
        `테스트 메일을 보냈습니다(${to}). 도착했는지 확인해 주세요.`,
      ),
    mailBounced: (to: string) =>
      t(
        `Email to ${to} bounces. Try another address.`,
        `메일이 반송되는 주소입니다(${to}). 다른 주소로 보내 보세요.`,
      ),
    mailFailed: (reason: string) =>
      t(
        `The test email could not be sent (${reason}).`,
        `테스트 메일을 보내지 못했습니다(${reason}).`,
      ),
    mendSmtp: t(
      "Check the settings WINEMALL_MAIL_SMTP_… on the server, and that your provider accepts the sender in WINEMALL_MAIL_FROM.",
      "서버의 WINEMALL_MAIL_SMTP_… 설정과, WINEMALL_MAIL_FROM의 발신 주소가 허용된 주소인지 확인해 주세요.",
    ),
    mendSes: t(
      "Check the keys for Amazon SES, that the sender in WINEMALL_MAIL_FROM is verified there, and that your account has left the sandbox.",
      "Amazon SES 키, WINEMALL_MAIL_FROM 발신 주소의 인증 여부, 샌드박스 해제 여부를 확인해 주세요.",
    ),

    providers: {
      PORTONE: "PortOne",
      STRIPE: "Stripe",
      SIMULATOR: t("The simulator", "시뮬레이터"),
    },
    simulated: t(
      "This is only simulated, so every page says that the shop is a trial. Set up a real provider before you sell.",
      "시뮬레이터를 사용 중이므로 모든 페이지에 시험 운영 안내가 표시됩니다. 판매를 시작하기 전에 실제 서비스를 설정해 주세요.",
    ),
    providerWorks: (name: string) =>
      t(`${name} answers and accepts the shop's key.`, `${name}에 정상적으로 연결되었습니다.`),
    keyRefused: (name: string, detail: string, settings: string) =>
      `${t(`${name} refuses the shop's key (${detail}). Copy it again into the settings ${settings} on the server.`, `${name}에서 키를 거부했습니다(${detail}). 서버의 ${settings} 설정에 키를 다시 입력해 주세요.`)} ${RESTART}`,
    noAnswer: (name: string, detail: string) =>
      t(
        `${name} gave no usable answer (${detail}). Check the store's id, and that the server can reach the internet.`,
        `${name}에서 정상적인 응답이 없습니다(${detail}). 상점 ID와 서버의 인터넷 연결을 확인해 주세요.`,
      ),
    noPaymentProvider: `${t("No payment provider is set up. On the server, set WINEMALL_PAYMENTS_PORTONE_… or WINEMALL_PAYMENTS_STRIPE_… as docs/payments.md describes.", "결제사가 설정되지 않았습니다. docs/payments.md를 참고하여 서버에서 WINEMALL_PAYMENTS_PORTONE_… 또는 WINEMALL_PAYMENTS_STRIPE_… 값을 설정해 주세요.")} ${RESTART}`,
    askProvider: t("Ask the payment provider again", "결제사 다시 확인"),

    chooseAgeCheck: t(
      "Decide whether customers have to prove their age, and save your choice.",
      "성인 인증 사용 여부를 정하고 저장해 주세요.",
    ),
    ageCheckOff: t("Customers do not have to prove their age.", "성인 인증을 사용하지 않습니다."),
    ageCheckInKorea:
      isKorean &&
      t(
        "In Korea, customers have to prove their age before they order wine online.",
        "온라인으로 와인 주문을 받으려면 성인 인증이 필요합니다.",
      ),
    noAgency: `${t("The age check is on, but no identification agency is set up, so no customer can pass it. On the server, set WINEMALL_IDENTIFICATION_PORTONE_… as docs/payments.md describes.", "성인 인증이 켜져 있지만 본인인증 기관이 설정되지 않아 인증할 수 없습니다. docs/payments.md를 참고하여 서버에서 WINEMALL_IDENTIFICATION_PORTONE_… 값을 설정해 주세요.")} ${RESTART}`,
    editAgeCheck: t("Choose the age check", "성인 인증 설정"),
    askAgency: t("Ask the agency again", "본인인증 기관 다시 확인"),

    noWine: t(
      "No wine can be ordered yet. Add one that is for sale and has bottles in stock.",
      "주문할 수 있는 와인이 없습니다. 판매 중이고 재고가 있는 와인을 등록해 주세요.",
    ),
    wineFound: (title: string) =>
      t(`Customers will find ${title}, for example.`, `주문할 수 있는 와인이 있습니다: ${title}`),
    importWines: t("Import a list of wines", "와인 목록 가져오기"),

    regionFirst: t(
      "Choose the country and currency first, because the first order fixes the currency and the time zone.",
      "첫 주문과 함께 통화와 시간대가 확정되므로 국가와 통화를 먼저 정해 주세요.",
    ),
    placeTrialOrder: t(
      "Order a bottle as a customer would, and pay for it. With live keys your card is really charged; you get the money back when you cancel the order.",
      "고객처럼 와인 한 병을 주문하고 결제해 보세요. 실제 키를 사용하면 실제로 결제되며, 주문을 취소하면 환불됩니다.",
    ),
    trialOrderUnderWay: t("Your order is being processed.", "주문을 처리하고 있습니다."),
    payTrialOrder: t(
      "Your order is placed and its wine is set aside. Now pay for it.",
      "주문이 접수되고 와인이 확보되었습니다. 이제 결제해 주세요.",
    ),
    trialPaymentFailed: t(
      "The payment did not go through. Check the reason in your payment provider's dashboard, and pay again.",
      "결제가 완료되지 않았습니다. 결제사에서 사유를 확인한 뒤 다시 결제해 주세요.",
    ),
    trialOrderAgain: (status: string) =>
      t(
        `The last order was not paid with the present keys (${status}). Place another one.`,
        `마지막 주문은 현재 키로 결제되지 않았습니다(${status}). 다시 주문해 주세요.`,
      ),
    trialOrderPaid: t("An order was placed and paid.", "주문과 결제가 완료되었습니다."),
    noTrialOrderNeeded: t(
      "The shop is open, so it needs no further trial order.",
      "쇼핑몰이 열려 있으므로 시험 주문은 더 필요하지 않습니다.",
    ),
    cancelTrialOrder: t(
      "If it was only a trial, cancel it to refund the payment and put the bottles back in stock.",
      "시험 주문이었다면 취소해 주세요. 결제 금액이 환불되고 재고가 복구됩니다.",
    ),
    toWine: t("Place a trial order", "시험 주문하기"),
    toPayment: t("Pay for the trial order", "시험 주문 결제하기"),
    toOrder: t("Follow the order", "주문 진행 보기"),

    stepsLeft: (count: number) =>
      t(`${count} step${s(count)} left before you can open.`, `오픈까지 ${count}단계 남았습니다.`),
    ready: t("Everything is ready.", "모든 준비가 끝났습니다."),
    open: t("Open the shop", "쇼핑몰 열기"),
  },
};
