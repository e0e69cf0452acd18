import { t } from "./translate";

const version = { version: t("Version", "버전") };

/** The merchant's settings, and their history. */
export const settings = {
  settings: {
    sections: {
      OPENING: t("Opening", "영업 개시"),
      LOOK: t("Name and look", "이름과 디자인"),
      MERCHANT: t("Seller", "판매자 정보"),
      REGION: t("Country and currency", "국가와 통화"),
      TERMS: t("Terms of sale", "이용약관"),
      PRIVACY: t("Privacy policy", "개인정보 처리방침"),
      DELIVERY: t("Delivery", "배송"),
      PICKUP: t("Pick-up", "방문 수령"),
      VAT: t("VAT", "부가가치세"),
      TIMES_TO_PAY: t("Time to pay", "결제 기한"),
      LIMITS: t("Limits per customer", "고객별 한도"),
      AGE: t("Age check", "성인 인증"),
    },
    /** The labels of each section's fields, by their names in the API. */
    fields: {
      OPENING: { open: t("The shop is open", "영업 개시") },
      LOOK: {
        name: t("Name of the shop", "쇼핑몰 이름"),
        logo: t("Logo", "로고"),
        accent: t("Accent colour", "강조 색상"),
        intro: t("Welcome on the first page", "첫 화면 소개 문구"),
        picture: t("Picture on the first page", "첫 화면 사진"),
      },
      MERCHANT: {
        name: t("Legal name", "상호"),
        representative: t("Represented by", "대표자"),
        address: t("Business address", "사업장 주소"),
        phone: t("Phone", "전화번호"),
        email: t("Email address", "이메일"),
        businessNumber: t("Business registration number", "사업자등록번호"),
        mailOrderNumber: t("Mail-order registration number", "통신판매업 신고번호"),
      },
      REGION: {
        country: t("Country", "국가"),
        zone: t("Time zone", "시간대"),
        currency: t("Currency", "통화"),
        withdrawalDays: t("Days to return wine", "청약 철회 기간(일)"),
      },
      TERMS: version,
      PRIVACY: version,
      DELIVERY: {
        offered: t("Offer delivery", "배송 제공"),
        cost: t("Delivery cost", "배송비"),
        freeFrom: t("Free delivery from", "무료 배송 기준 금액"),
        countries: t("Countries you deliver to", "배송 가능 국가"),
      },
      PICKUP: {
        offered: t("Offer pick-up in a store", "방문 수령 제공"),
        collectWithin: t("Time to collect an order", "수령 기한"),
        stores: t("Stores", "매장"),
      },
      VAT: { percent: t("VAT rate (%)", "부가가치세율(%)") },
      TIMES_TO_PAY: {
        paymentWindow: t("After checkout", "주문 직후"),
        reservationWindow: t("When the customer may be away", "고객이 자리에 없을 수 있는 경우"),
      },
      LIMITS: {
        bottlesMax: t("Bottles in unpaid orders", "미결제 주문의 최대 수량"),
        lapsedOrdersMax: t("Orders that may go unpaid", "결제 없이 끝날 수 있는 주문 수"),
        pause: t("Within a period of", "기준 기간"),
        reservedUnitsMax: t("Bottles reserved of one wine", "와인별 최대 예약 수량"),
      },
      AGE: { adultCheck: t("Customers must prove their age", "성인 인증이 필요한 경우") },
    },
    storeFields: {
      name: t("Name", "매장 이름"),
      address: t("Address", "주소"),
      hours: t("Opening hours", "영업시간"),
      licence: t("Alcohol licence number", "주류 판매 면허 번호"),
      closed: t("This store takes no new orders", "이 매장은 새 주문을 받지 않음"),
    },
    adultChecks: {
      OFF: t("Never", "사용 안 함"),
      ORDER: t("Before they order", "주문하기 전"),
      ACCESS: t("Before they see the wines", "와인을 보기 전"),
    },
    /** Advice for the fields that the API refuses for a reason that the form cannot check. */
    advice: {
      offered: t(
        "The shop has to offer delivery or pick-up. Turn the other one on first.",
        "배송과 방문 수령 중 하나는 제공해야 합니다. 다른 방식을 먼저 켜 주세요.",
      ),
      cost: t(
        "The payment provider cannot charge this delivery cost. Enter a usual amount, or 0.",
        "결제 대행사가 청구할 수 없는 배송비입니다. 일반적인 금액이나 0을 입력해 주세요.",
      ),
      stores: t(
        "Pick-up needs a store that takes orders, and each store needs a name, an address and hours.",
        "방문 수령에는 주문을 받는 매장이 필요하며, 매장마다 이름, 주소, 영업시간을 입력해야 합니다.",
      ),
      currency: t(
        "The payment provider cannot charge in this currency.",
        "결제 대행사가 지원하지 않는 통화입니다.",
      ),
      withdrawalDays: t(
        "The law of the shop's country gives customers a week to return wine.",
        "청약 철회 기간은 법에 따라 7일 이상이어야 합니다.",
      ),
    },
    check: (label: string) => t(`Please check “${label}”.`, `‘${label}’ 항목을 확인해 주세요.`),
    save: t("Save", "저장하기"),
    lastChange: (name: string, when: string) =>
      t(`Last changed by ${name}, ${when}`, `마지막 변경: ${name}, ${when}`),
    changedMeanwhile: (name: string) =>
      t(
        `${name} changed these settings while you were editing. Your changes cannot be saved over theirs.`,
        `편집하는 동안 ${name} 님이 이 설정을 바꿨습니다. 입력한 내용으로 덮어쓸 수 없습니다.`,
      ),
    loadTheirs: t("Discard my changes and load the new values", "내 변경을 버리고 새 값 불러오기"),
    nameHint: t(
      "Customers see it on every page and in every email.",
      "모든 화면과 메일에 표시됩니다.",
    ),
    accentHint: t(
      "It is made darker or lighter where text would be hard to read.",
      "글자가 잘 보이지 않는 곳에서는 더 어둡거나 밝게 조정됩니다.",
    ),
    useAccent: t("Use this colour instead of the standard one", "기본 색상 대신 이 색상 사용"),
    pictureHints: {
      logo: t(
        "A PNG with a transparent background works best.",
        "배경이 투명한 PNG가 가장 좋습니다.",
      ),
      picture: t(
        "Choose a wide photo. It is scaled down for you.",
        "가로로 긴 사진을 골라 주세요. 크기는 자동으로 줄어듭니다.",
      ),
    },
    removePicture: {
      logo: t("Remove the logo", "로고 삭제"),
      picture: t("Remove the picture", "사진 삭제"),
    },
    merchantDetail: t(
      "By law, every page and every email names the seller.",
      "법에 따라 모든 화면과 메일에 판매자 정보를 표시합니다.",
    ),
    emailHint: t("Customers' replies go to this address.", "고객의 답장을 이 주소로 받습니다."),
    regionOpen: t(
      "The time zone and the currency are fixed with the first order. Choose the currency before you enter prices, because they are not converted.",
      "시간대와 통화는 첫 주문이 들어오면 바꿀 수 없습니다. 금액은 환산되지 않으므로 가격을 입력하기 전에 통화를 정해 주세요.",
    ),
    regionFixed: t(
      "The time zone and the currency are fixed, because the shop has orders.",
      "주문이 있어 시간대와 통화는 바꿀 수 없습니다.",
    ),
    withdrawalHint: t(
      "Give at least the time that your country's law requires. In the European Union, that is two weeks.",
      "해당 국가의 법정 기간 이상으로 입력해 주세요. 유럽연합은 14일입니다.",
    ),
    forNewOrders: t(
      "Orders that have already been placed keep their cost.",
      "이미 접수된 주문의 배송비는 바뀌지 않습니다.",
    ),
    freeFromHint: t(
      "This is the price of the wines before a coupon. Leave it empty to always charge for delivery.",
      "쿠폰 적용 전 와인 금액 기준입니다. 비워 두면 항상 배송비를 받습니다.",
    ),
    addCountry: t("Add a country…", "국가 추가…"),
    toAllCountries: t(
      "No country is listed, so the shop delivers to all of them.",
      "국가를 지정하지 않으면 모든 국가로 배송합니다.",
    ),
    allCountries: t("all countries", "모든 국가"),
    remove: t("Remove", "삭제"),
    collectHint: t(
      "After this time the order is cancelled and refunded.",
      "기한이 지나면 주문을 취소하고 환불합니다.",
    ),
    store: (number: number) => t(`Store ${number}`, `매장 ${number}`),
    addStore: t("Add a store", "매장 추가"),
    removeStore: t("Remove this store", "이 매장 삭제"),
    closed: t("closed", "주문 중단"),
    minutes: t("minutes", "분"),
    hours: t("hours", "시간"),
    days: t("days", "일"),
    paymentWindowHint: t(
      "The bottles are held for the customer during this time.",
      "이 시간 동안 고객의 와인을 확보해 둡니다.",
    ),
    reservationWindowHint: t(
      "This applies to bottles from a queue, to granted wishes, and to orders that staff place.",
      "대기 후 배정된 주문, 승인된 희망 수량, 직원이 대신 넣은 주문에 적용됩니다.",
    ),
    noLimitHint: t("Enter 0 for no limit.", "0은 제한 없음입니다."),
    pauseHint: t(
      "A customer who reaches that number cannot order until this period is over.",
      "이 기간에 한도에 이른 고객은 기간이 끝날 때까지 주문할 수 없습니다.",
    ),
    vatHint: t(
      "Your prices include VAT. Each order keeps the rate at which it was placed.",
      "가격에는 부가가치세가 포함됩니다. 주문에는 주문 당시의 세율이 유지됩니다.",
    ),
    ageHint: t(
      "The check needs an identification agency. If none is set up on the server, no customer can pass it.",
      "성인 인증에는 본인 확인 기관이 필요합니다. 서버에 설정되어 있지 않으면 어떤 고객도 인증할 수 없습니다.",
    ),
    wording: t("Wording", "내용"),
    wordingHint: t(
      "Leave an empty line between paragraphs, and begin a heading with “# ”. Earlier versions stay readable, and each order links to its own.",
      "문단 사이는 한 줄을 비우고, 제목은 ‘# ’로 시작해 주세요. 이전 버전도 계속 볼 수 있으며 주문마다 주문 당시 버전이 연결됩니다.",
    ),
    isTemplate: t(
      "Customers still see the template. Adapt it to your shop, have it checked, and publish it.",
      "고객에게 아직 견본이 표시됩니다. 쇼핑몰에 맞게 고치고 검토한 뒤 게시해 주세요.",
    ),
    inForce: (name: string) => t(`Version ${name} is in force`, `현재 적용 중인 버전: ${name}`),
    publish: t("Publish as a new version", "새 버전으로 게시하기"),
    changes: t("Changes", "변경 내역"),
    noChanges: t("No setting has been changed yet.", "아직 변경한 설정이 없습니다."),
    changedBy: t("Changed by", "변경한 사람"),
    section: t("Settings", "설정"),
    change: t("Before and after", "변경 전후"),
    confirmed: t("Saved without a change", "변경 없이 저장"),
    none: t("none", "없음"),
    yes: t("yes", "예"),
    no: t("no", "아니요"),
  },
};
