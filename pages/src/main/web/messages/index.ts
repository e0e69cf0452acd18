import { language } from "../common/language";
import type { en } from "./en";

/**
 * The texts that each visit downloads, in the visitor's language. A text that is missing in either
 * language is a compile error.
 */
export const messages: typeof en =
  language === "ko" ? (await import("./ko")).ko : (await import("./en")).en;

/**
 * Picks the visitor's language from a feature's own file of texts. Such a file is downloaded with
 * the pages that import it.
 */
export const inLanguage = <T>(texts: { en: T; ko: NoInfer<T> }): T => texts[language];
