import download from "../../../../target/messages/first";
import { language } from "../common/language";

/** The texts of `first.json`, which each visit downloads, in the visitor's language. */
export const messages = (await download[language]()).default;

export type Message<Values> = string | ((values: Values) => string);

/** Formats a message that was picked from a group in which only some have placeholders. */
export const fill = <Values>(message: Message<Values>, values: Values) =>
  typeof message === "string" ? message : message(values);
