import { inLanguage, messages } from ".";
import { number } from "../common/format";

/** The figures of a release that has sold out. */
export const aftermathTexts = inLanguage({
  en: {
    title: (count: number, quantity: number, pack?: number) =>
      `${number(count)} requests for ${messages.units(quantity, pack)}`,
    chart: (first: number, last: number, seconds: number) =>
      `Requests, second by second: ${number(first)} in the first, ${number(last)} after ${number(seconds)} seconds`,
    came: "requests per second",
    got: "people who got a bottle",
    untilSoldOut: "to sell out",
    seconds: (count: number) => `${number(count)} s`,
    paid: "paid",
  },
  ko: {
    title: (count, quantity, pack) =>
      `${messages.units(quantity, pack)} 판매에 ${number(count)}건 신청`,
    chart: (first, last, seconds) =>
      `초당 신청 수: 첫 1초에 ${number(first)}건, ${number(seconds)}초 뒤 ${number(last)}건`,
    came: "초당 신청",
    got: "배정 인원",
    untilSoldOut: "품절까지",
    seconds: (count) => `${number(count)}초`,
    paid: "결제",
  },
});
