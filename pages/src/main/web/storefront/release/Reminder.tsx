import { useEffect, useId, useRef, useState } from "preact/hooks";
import { apiPath } from "../../common/apiPath";
import { releaseTexts } from "../../messages/later";
import type { SaleEvent, Wine } from "../../common/api";
import { Failure } from "../../common/Failure";
import { longDay, time } from "../../common/format";
import { member } from "../../common/member";
import { call, isLoggedIn } from "../../common/session";
import { useAction } from "../../common/useAction";
import { PasskeyOffer } from "../account/Passkeys";
import { calendarEntry } from "./calendarEntry";
import { reminderKey } from "./reminderKey";

type Props = { event: SaleEvent; wine: Wine | undefined; onClose: () => void };

export async function cancelReminder(release: string) {
  await call("DELETE", apiPath("/api/events/{id}/reminder", { id: release }));
  localStorage.removeItem(reminderKey(release));
}

/** Asks for the reminder of a release, and offers its calendar entry. */
export function Reminder({ event, wine, onClose }: Props) {
  const dialog = useRef<HTMLDialogElement>(null);
  const [isSet, setSet] = useState(false);
  const { isBusy, problem, run } = useAction();
  const id = useId();
  const text = releaseTexts.reminder;
  const close = () => dialog.current!.close();

  const request = async () => {
    await call("PUT", apiPath("/api/events/{id}/reminder", { id: event.id }));
    localStorage.setItem(reminderKey(event.id), "set");
    setSet(true);
  };

  useEffect(() => {
    dialog.current!.showModal();
    if (isLoggedIn()) void run(request);
  }, []);

  return (
    <dialog ref={dialog} aria-labelledby={id} onClose={onClose}>
      <div class="stack">
        <h2 id={id}>{text.title({ day: longDay(event.startsAt), time: time(event.startsAt) })}</h2>
        <p role="status">
          {isSet && text.isSet({ email: member.get()?.email ?? "" })}
          {!isLoggedIn() && <a href={`/login?then=/events/${event.id}`}>{text.logIn}</a>}
        </p>
        {problem?.code === "RELEASE_NOT_PLANNED" ? (
          <p class="notice" role="alert">
            {text.tooLate}
          </p>
        ) : (
          <Failure of={problem} />
        )}
        <div class="row">
          <a class="button primary" {...calendarEntry(event, wine)}>
            {text.addToCalendar}
          </a>
          {isSet && (
            <button
              class="button"
              type="button"
              aria-disabled={isBusy}
              onClick={() => void run(() => cancelReminder(event.id).then(close))}
            >
              {text.cancel}
            </button>
          )}
          <button class="button" type="button" onClick={close}>
            {text.close}
          </button>
        </div>
        {isSet && <PasskeyOffer />}
      </div>
    </dialog>
  );
}
