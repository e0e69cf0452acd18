import type { Api } from "../../common/api";
import { money } from "../../common/format";
import { language } from "../../common/language";
import { text } from "../text";

type Rule = Api["PriceRule"];

const words = text.priceChange;

/** Formats a share, such as 0.125 as "12.5%". */
export const percentage = (share: number, options: Intl.NumberFormatOptions = {}) =>
  share.toLocaleString(language, { style: "percent", maximumFractionDigits: 2, ...options });

/** Describes by how much a rule raises or lowers prices, such as "Raise by 5%". */
export function ruleText({ percent, amount = 0, perBottle = true }: Rule) {
  const by = percent
    ? percentage(Math.abs(percent) / 100)
    : words[perBottle ? "perBottle" : "perUnit"]({ amount: money(Math.abs(amount)) });
  return words[(percent ?? amount) > 0 ? "raiseBy" : "lowerBy"]({ by });
}

/** Names the rounding of a rule. An ending is shown by an example. */
export function roundingText({ roundTo = 1, ending = 0 }: Rule) {
  if (ending > 0) return words.roundLike({ example: money(24 * roundTo + ending) });
  return roundTo > 1 ? words.roundTo({ step: money(roundTo) }) : words.noRounding;
}
