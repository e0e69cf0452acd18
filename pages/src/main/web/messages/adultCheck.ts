import { inLanguage, messages } from ".";

/** The pages of the age check. Their title is in the first download, because refusals link to them. */
export const adultCheckTexts = inLanguage({
  en: {
    ...messages.adultCheck,
    refused: "The check was not completed.",
    detail:
      "We sell to adults only. A verification service confirms your age, and we do not store your date of birth.",
    test: "This is a test shop. Nothing is checked, so just choose a test person.",
    person: "Person",
    people: {
      tok_adult: "An adult",
      tok_minor: "A minor",
      tok_unavailable: "The verification service is unavailable",
    },
    button: "Continue",
  },
  ko: {
    ...messages.adultCheck,
    refused: "인증이 완료되지 않았습니다.",
    detail:
      "성인에게만 판매합니다. 인증 기관에서 성인 여부만 확인하며, 생년월일은 보관하지 않습니다.",
    test: "테스트용 매장입니다. 실제 인증 대신 결과를 선택해 주세요.",
    person: "인증 결과",
    people: {
      tok_adult: "성인",
      tok_minor: "미성년자",
      tok_unavailable: "인증 기관에 연결되지 않음",
    },
    button: "계속",
  },
});
