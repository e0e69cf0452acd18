import download from "../../../../../target/messages/console";
import type { Wine } from "../../common/api";
import { languages, translationOf, type Language } from "../../common/language";
import { byLanguage } from "../textOf";

export const SUBJECT_MAX = 100;

/** A title ends with the vintage and the size, so a long one loses words in its middle. */
function shortened(title: string) {
  if (title.length <= SUBJECT_MAX) return title;
  const end = title.slice(-40).replace(/^\S*\s/, "");
  const start = title.slice(0, SUBJECT_MAX - end.length - 3).replace(/\s\S*$/, "");
  return `${start} … ${end}`;
}

/**
 * Proposes the announcement of a sale in each of the shop's languages. The words have no date or
 * price, because the email adds those that hold when it is sent.
 */
export async function proposalFor(saleName: string, wine: Wine) {
  const titleIn = (it: Language) => translationOf(wine, "title", it) ?? wine.title;
  const isNamedAfterWine = languages.some((it) => titleIn(it) === saleName);
  const subject = byLanguage(() => "");
  const message = byLanguage(() => "");
  await Promise.all(
    languages.map(async (it) => {
      subject[it] = shortened(isNamedAfterWine ? titleIn(it) : saleName);
      message[it] = (await download[it]()).default.announcement.proposal;
    }),
  );
  return { subject, message };
}
