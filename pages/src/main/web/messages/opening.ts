import { inLanguage } from ".";

/** A shop that has not opened yet. */
export const openingTexts = inLanguage({
  en: {
    soon: "Opening soon",
    comeBack: "We are getting the shop ready. Please come back soon.",
    staffOnly: "The shop has not opened yet. Only staff can see the wines and place orders.",
    checklist: "Back to the checklist",
  },
  ko: {
    soon: "곧 문을 엽니다",
    comeBack: "오픈을 준비하고 있습니다. 조금만 기다려 주세요.",
    staffOnly: "아직 오픈 전입니다. 직원만 와인을 보고 주문할 수 있습니다.",
    checklist: "체크리스트로 돌아가기",
  },
});
