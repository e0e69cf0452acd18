import { useState } from "preact/hooks";
import { messages } from "../../messages";
import type { SaleEvent, Wine } from "../../common/api";
import { laterPart } from "../laterPart";
import { reminderKey } from "./reminderKey";

const Reminder = laterPart((later) => later.Reminder);

/**
 * The button for a reminder. A waiting crowd sees it, so it makes no request until it is pressed.
 *
 * @param event with the time at which it opens to this customer as its start
 */
export function RemindMe(props: { event: SaleEvent; wine: Wine | undefined }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button class="button" type="button" onClick={() => setOpen(true)}>
        {messages.release.remindMe(!!localStorage.getItem(reminderKey(props.event.id)))}
      </button>
      {isOpen && <Reminder {...props} onClose={() => setOpen(false)} />}
    </>
  );
}
