import { messages } from "../messages";
import type { Sale } from "./api";
import { day, dayAndTime } from "./format";

/** Shows which accounts may enter a release, unless all may. */
export function WhoMayEnter({ sale }: { sale: Sale }) {
  const { confirmedBefore, boughtBefore } = sale.safeguards ?? {};
  return confirmedBefore || boughtBefore ? (
    <p class="notice">
      {messages.release.limited({
        bought: !!boughtBefore,
        hasDate: !!confirmedBefore,
        date: confirmedBefore ? dayAndTime(confirmedBefore, day) : "",
      })}
    </p>
  ) : null;
}

/** Shows when a release opens to which customers, unless it opens to all at once. */
export const Tiers = ({ sale: { tiers, items }, pack }: { sale: Sale; pack: number }) =>
  tiers?.length ? (
    <div>
      {tiers.map(({ grade, groupId, opensAt, quantity }) => (
        <p class="soft">
          {messages.release.tier({
            who: groupId ? "group" : grade === "VIP" ? "vip" : "all",
            when: dayAndTime(opensAt, day),
            // The quantity is that of the first wine.
            count: items?.[1] ? 0 : (quantity ?? 0),
            pack,
          })}
        </p>
      ))}
    </div>
  ) : null;
