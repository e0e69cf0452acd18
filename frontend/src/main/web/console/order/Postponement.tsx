import type { Order } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Field, type Fields } from "../../common/Field";
import { date } from "../../common/format";
import { call } from "../../common/session";
import { Action } from "../Action";
import { text } from "../text";
import { daysAfter, minuteOf, thisMinute } from "../timeInput";

const words = text.postponement;

export const Postponed = ({ order: { postponedUntil } }: { order: Order }) =>
  postponedUntil ? (
    <span class="badge warning">{words.until({ day: date(postponedUntil) })}</span>
  ) : null;

/** Sets, changes or removes the first day on which an order and its box may ship. */
export function Postpone({ order, reload }: { order: Order; reload: () => Promise<void> }) {
  const path = apiPath("/api/orders/{id}/postponement", { id: order.id });
  const save = ({ shipNotBefore }: Fields<"shipNotBefore">) =>
    (shipNotBefore ? call("PUT", path, { body: { shipNotBefore } }) : call("DELETE", path)).then(
      reload,
    );
  return (
    <Action title={words.title} button={words.save} successMessage={text.saved} action={save}>
      <p>{words.detail}</p>
      {order.sentToCellarAt && (
        <p class="notice warning">{order.packedAt ? words.staysPacked : words.inCellar}</p>
      )}
      <Field
        name="shipNotBefore"
        type="date"
        label={words.day}
        min={daysAfter(thisMinute(), 1).slice(0, 10)}
        defaultValue={order.postponedUntil && minuteOf(order.postponedUntil).slice(0, 10)}
        required={!order.postponedUntil}
        {...(order.postponedUntil && { hint: words.clear })}
      />
    </Action>
  );
}
