import { messages } from "../messages";
import { now } from "./clock";
import { language } from "./language";
import { shop } from "./shop";

/** Times are in the shop's zone, wherever the customer is. */
const timeZone = shop.zone;
// The number of decimals comes from the shop, because browsers use their own for some currencies,
// such as none for the forint since CLDR 48.
const { currency, currencyDigits: digits } = shop;
/** English dates are written the British way, with the day first. */
export const locale = language === "en" ? "en-GB" : language;

const dates = (options: Intl.DateTimeFormatOptions) => {
  // The format is created on first use, because that takes a phone several milliseconds and most
  // pages need none.
  let format: Intl.DateTimeFormat | undefined;
  return (at: string | number) => {
    format ??= new Intl.DateTimeFormat(locale, { timeZone, hourCycle: "h23", ...options });
    // `Intl` does not know that French writes "1er février".
    return format.format(new Date(at)).replace(/\b1(?= \D)/, messages.firstOfMonth);
  };
};

const clock = { hour: "2-digit", minute: "2-digit" } as const;
const shopClock = dates({ ...clock, day: "numeric" });
const deviceClock = dates({ ...clock, day: "numeric", timeZone: undefined });

/** A time of day names the shop's zone if the reader's clock differs then: "14:09 GMT+9". */
const times = (options?: Intl.DateTimeFormatOptions) => {
  const plain = dates({ ...clock, ...options });
  const zoned = dates({ ...clock, ...options, timeZoneName: "short" });
  return (at: string | number) => (shopClock(at) === deviceClock(at) ? plain : zoned)(at);
};

export const number = new Intl.NumberFormat(locale).format;
const inCurrency = new Intl.NumberFormat(locale, {
  style: "currency",
  currency,
  minimumFractionDigits: digits,
  maximumFractionDigits: digits,
});
export const isInWon = currency === "KRW";
/** Amounts are whole numbers of the currency's smallest unit, such as won or cents. */
export const money = (amount: number) =>
  isInWon ? messages.won.amount({ amount }) : inCurrency.format(amount / 10 ** digits);
/** Formats an amount without its currency, for use beside other amounts. */
export const amount = (of: number) =>
  (of / 10 ** digits).toLocaleString(locale, { minimumFractionDigits: digits });

const unit = (of: "milliliter" | "liter") =>
  new Intl.NumberFormat(locale, { style: "unit", unit: of }).format;
const millilitres = unit("milliliter");
const litres = unit("liter");
/** Formats a volume, such as "750 ml" or "1.5 l". */
export const volume = (ml: number) => (ml < 1000 ? millilitres(ml) : litres(ml / 1000));

/** 14:09 */
export const time = times();
/** 14:04:12 */
export const seconds = times({ second: "2-digit" });
/** 14:00:00.214 */
export const milliseconds = times({ second: "2-digit", fractionalSecondDigits: 3 });
/** Friday 4 December */
export const longDay = dates({ weekday: "long", month: "long", day: "numeric" });
/** 4 December */
export const day = dates({ month: "long", day: "numeric" });
/** Friday 4 December, 14:09; or with another format of the day */
export const dayAndTime = (at: string, dayOf = longDay) =>
  messages.dayAndTime({ day: dayOf(at), time: time(at) });
/** 4 December 2026 */
export const date = dates({ year: "numeric", month: "long", day: "numeric" });
/** Fri */
export const weekday = dates({ weekday: "short" });
/** Whether two times are on the same day in the shop's zone. */
export const isSameDay = (a: string | number, b: string | number) => longDay(a) === longDay(b);

/** Formats a time of today as "14:09", and any other as "Friday 4 December, 14:09". */
export const deadline = (at: string) => (isSameDay(at, now()) ? time(at) : dayAndTime(at));

/** Formats a duration, rounded down, such as "10 minutes", "24 hours" or "3 days". */
export function duration(seconds: number) {
  const [unit, length] =
    seconds >= 259_200
      ? ["day", 86_400]
      : seconds >= 7_200
        ? ["hour", 3_600]
        : seconds >= 60
          ? ["minute", 60]
          : ["second", 1];
  return Math.floor(seconds / length).toLocaleString(locale, {
    style: "unit",
    unit,
    unitDisplay: "long",
  });
}

/** Returns the seconds of an ISO 8601 duration from the API, such as PT1H30M. */
export function secondsOf(iso: string) {
  const part = (unit: string) => Number(iso.match(`(\\d+)${unit}`)?.[1] ?? 0);
  return part("H") * 3_600 + part("M") * 60 + part("S");
}

export const ordinal = (place: number) => messages.ordinal({ place });
/** Returns what follows the digits of an ordinal number, such as the "nd" of "2nd". */
export const ordinalEnding = (place: number) => ordinal(place).split(number(place))[1];
