import download from "../../../../target/messages/console";
import { language } from "../common/language";

/** The texts of `console.json`, in the reader's language. */
export const text = (await download[language]()).default;
