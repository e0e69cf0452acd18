import { language } from "../../common/language";

/** A text in both languages, side by side so that neither is forgotten. */
export const t = (en: string, ko: string) => (language === "ko" ? ko : en);

/** The ending of an English plural. */
export const s = (count: number) => (count === 1 ? "" : "s");
