import { useState } from "preact/hooks";
import type { ReturnItem, ReturnPart, Withdrawal } from "./api";
import { number } from "./format";
import { localized } from "./language";
import { orderedTitleOf } from "./wineTexts";

/** Names a wine that comes from a mixed case together with that case. */
export const itemTitleOf = (item: ReturnItem) =>
  item.caseName ? `${orderedTitleOf(item)} (${localized(item.caseName)})` : orderedTitleOf(item);

/** Returns the lines of these parts with their translated titles, which only the items have. */
export const titledLinesOf = (parts: ReturnPart[]) =>
  parts.flatMap(({ items, lines }) => {
    const wines = items.flatMap((item) => item.wines ?? [item]);
    return lines.map((line) => ({
      ...line,
      title: orderedTitleOf(wines.find((it) => it.productId === line.productId) ?? line),
    }));
  });

export type TitledLine = Withdrawal & { title: string };

/** Lists items of a return, and a mixed case with its wines. */
export const ReturnItems = ({ of: items }: { of: ReturnItem[] }) => (
  <ul>
    {items.map((item) => (
      <li>
        {number(item.quantity)} × {itemTitleOf(item)}
        {item.wines && (
          <ul class="indented soft">
            {item.wines.map((it) => (
              <li>
                {number(it.quantity)} × {orderedTitleOf(it)}
              </li>
            ))}
          </ul>
        )}
      </li>
    ))}
  </ul>
);

/** Lets the user limit an action to some lines, if there are several. */
export function LineChoice({ of: lines, label }: { of: TitledLine[]; label: string }) {
  const [isLimited, setLimited] = useState(false);
  if (lines.length < 2) return null;
  return (
    <div>
      <label class="check">
        <input
          type="checkbox"
          name="limited"
          checked={isLimited}
          onChange={({ currentTarget }) => setLimited(currentTarget.checked)}
        />
        <span>{label}</span>
      </label>
      {isLimited && (
        <div class="indented">
          {lines.map(({ id, quantity, title }) => (
            <label class="check" key={id}>
              <input type="checkbox" name={id} defaultChecked />
              <span>
                {number(quantity)} × {title}
              </span>
            </label>
          ))}
        </div>
      )}
    </div>
  );
}

/** Returns the IDs of the lines that are chosen in a form with a `LineChoice`. */
export const chosenLineIds = (lines: TitledLine[], fields: Record<string, string>) =>
  lines.map(({ id }) => id).filter((id) => !fields["limited"] || id in fields);
