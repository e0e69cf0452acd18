import download from "../../../../target/messages/later";
import { language } from "../common/language";

/** Downloads `later.json` in the visitor's language. */
export const downloadLaterTexts = download[language];
