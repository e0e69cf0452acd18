import type { Return, ReturnPart } from "../../common/api";
import { money } from "../../common/format";
import { ReturnItems } from "../../common/returns";
import { Head, Table } from "../Board";
import { Section } from "../Section";
import { Since } from "../Since";
import { text } from "../text";
import { ReturnActions } from "./ReturnActions";

/** Lists the returns of an order, so that staff see them before they refund anything. */
export function Returns({ of: returns, reload }: { of: Return[]; reload: () => Promise<void> }) {
  if (returns.length === 0) return null;
  return (
    <Section title={text.areas.withdrawals}>
      <Table label={text.areas.withdrawals}>
        <Head titles={[text.returns.items, text.action, text.since]} />
        <tbody>
          {returns.map((it) => (
            <tr key={it.id}>
              <td>
                <ReturnParts of={it} />
              </td>
              <td>
                <ReturnActions of={it} onDone={reload} />
              </td>
              <td>
                <Since at={it.requestedAt} />
              </td>
            </tr>
          ))}
        </tbody>
      </Table>
    </Section>
  );
}

/** Shows the items of a return, grouped by what became of them. */
export const ReturnParts = ({ of: { parts, deferred, dispatched } }: { of: Return }) => (
  <div class="stack">
    {parts.map((part) => (
      <div>
        <PartState of={part} />
        <ReturnItems of={part.items} />
        {part.deduction > 0 && (
          <div class="soft">{text.deducted({ amount: money(part.deduction) })}</div>
        )}
        {part.waived > 0 && (
          <div class="soft">{text.returns.waived({ amount: money(part.waived) })}</div>
        )}
        {part.status === "REQUESTED" && (
          <>
            {part.lines.some(({ late }) => late) && (
              <p class="notice warning">{text.lateWithdrawal}</p>
            )}
            {!dispatched && <p class="notice warning">{text.withdrawnInShop}</p>}
            {deferred > 0 && (
              <div class="soft">{text.returns.deferred({ amount: money(deferred) })}</div>
            )}
          </>
        )}
      </div>
    ))}
  </div>
);

function PartState({ of: { status, refundedInAdvance, lines } }: { of: ReturnPart }) {
  const reasons = new Set(lines.map(({ reason }) => text.withdrawalReasons[reason]));
  return (
    <div>
      <span class={`badge ${status === "REQUESTED" || refundedInAdvance ? "warning" : "ended"}`}>
        {refundedInAdvance ? text.refundedInAdvance : text.withdrawalStates[status]}
      </span>{" "}
      <span class="soft">{[...reasons].join(", ")}</span>
    </div>
  );
}
