import { useState } from "preact/hooks";
import { messages } from "../../messages";
import type { Sale, Wine } from "../../common/api";
import { laterPart } from "../laterPart";
import { reminderKey } from "./reminderKey";

const Reminder = laterPart((later) => later.Reminder);

/**
 * The button that asks for a reminder. It sends no request until it is pressed, because all
 * customers who wait for the release see it.
 *
 * @param sale the release, with `startsAt` set to the time at which it opens to this customer
 */
export function RemindMe(props: { sale: Sale; wine: Wine | undefined }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button class="button" type="button" onClick={() => setOpen(true)}>
        {messages.release.remindMe({ isSet: !!localStorage.getItem(reminderKey(props.sale.id)) })}
      </button>
      {isOpen && <Reminder {...props} onClose={() => setOpen(false)} />}
    </>
  );
}
