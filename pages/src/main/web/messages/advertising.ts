import { inLanguage } from ".";

/** The consent to advertising, and claiming an imported account. */
export const advertisingTexts = inLanguage({
  en: {
    consent: "I agree to receive advertising by email (optional)",
    consentHint:
      "We use your name and email address to tell you about releases and offers, until you withdraw your consent. You can order without it, and withdraw it at any time.",
    title: "Advertising emails",
    agreedOn: (day: string) => `You have agreed to advertising emails since ${day}.`,
    notAgreed: "We send you no advertising.",
    save: "Save my choice",
    saved: "Your choice is saved.",
    unsubscribe: {
      title: "Stop advertising emails?",
      detail:
        "We will no longer email you about releases and offers. Emails about your orders are not affected.",
      button: "Unsubscribe",
      done: "You are unsubscribed. We will send you no more advertising.",
    },
    toShop: "Go to the shop",
    claimLink: {
      title: "Set up your account",
      detail:
        "We have prepared an account for you. To make sure that it is you, we will email you a link to choose a password.",
      button: "Email me the link",
      done: "The link is on its way. If you have already set up your account, sign in instead.",
    },
    claim: (email: string) => `Choose a password for ${email}.`,
    claimButton: "Save and sign in",
    newLink: "Get a new link",
    prepared:
      "You are already on our list of customers, so we have prepared an account for this address. We have emailed you a link to set it up.",
    invited: "You are among the invited customers.",
  },
  ko: {
    consent: "광고성 정보 이메일 수신에 동의합니다 (선택)",
    consentHint:
      "동의를 철회하실 때까지 이름과 이메일 주소를 판매 소식과 혜택 안내에 이용합니다. 동의하지 않으셔도 주문하실 수 있으며, 언제든지 철회하실 수 있습니다.",
    title: "광고성 이메일",
    agreedOn: (day) => `${day}에 광고성 이메일 수신에 동의하셨습니다.`,
    notAgreed: "광고성 이메일을 보내지 않습니다.",
    save: "수신 여부 저장하기",
    saved: "저장되었습니다.",
    unsubscribe: {
      title: "광고성 이메일 수신을 거부하시겠습니까?",
      detail:
        "판매 소식과 혜택 안내를 더 이상 보내지 않습니다. 주문에 관한 이메일은 계속 받으실 수 있습니다.",
      button: "수신거부 (Unsubscribe)",
      done: "수신거부가 처리되었습니다. 앞으로는 광고성 이메일을 보내지 않습니다.",
    },
    toShop: "매장으로 가기",
    claimLink: {
      title: "계정 설정",
      detail:
        "고객님의 계정을 준비해 두었습니다. 본인 확인을 위해 비밀번호를 정하는 링크를 메일로 보내 드립니다.",
      button: "메일로 링크 받기",
      done: "곧 링크가 도착합니다. 이미 계정을 설정하셨다면 로그인해 주세요.",
    },
    claim: (email) => `${email} 계정의 비밀번호를 정해 주세요.`,
    claimButton: "저장하고 로그인",
    newLink: "새 링크 받기",
    prepared:
      "기존 고객 명단에 있는 주소여서 계정을 미리 준비해 두었습니다. 계정을 설정하는 링크를 메일로 보내 드렸습니다.",
    invited: "고객님은 초대 고객입니다.",
  },
});
