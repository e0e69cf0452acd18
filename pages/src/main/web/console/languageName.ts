import { language } from "../common/language";

const NAMES = new Intl.DisplayNames(language, { type: "language" });

/** Returns the name of a language in the reader's language. */
export const languageName = (code: string) => NAMES.of(code)!;
