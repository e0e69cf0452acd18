import { nativeNames, type Language } from "../common/language";
import { text } from "./text";

/** All languages among which the merchant can choose. */
export const knownLanguages = Object.keys(nativeNames) as Language[];

const NAMES = new Intl.DisplayNames(text.writtenIn, { type: "language" });

/** Returns the name of a language in the language of the console's texts. */
export const languageName = (code: string) => NAMES.of(code)!;
