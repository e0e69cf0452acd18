import { useState } from "preact/hooks";
import type { Api } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { now } from "../../common/clock";
import { ConfirmButton } from "../../common/ConfirmButton";
import { Failure } from "../../common/Failure";
import { Field } from "../../common/Field";
import { deadline, duration } from "../../common/format";
import { instantOf } from "../timeInput";
import { call } from "../../common/session";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import type { Announcement } from "../api";
import { Figure } from "../Fact";
import { text } from "../text";

type Reload = { reload: () => Promise<void> };
type Estimate = Api["AnnouncementEstimate"];

const useEstimate = (id: string, sendAt: string | undefined) =>
  useLoaded(apiPath("/api/announcements/{id}/estimate", { id, sendAt }), () => 15_000);

const roundedUp = (seconds: number) => (seconds > 60 ? Math.ceil(seconds / 60) * 60 : seconds);

/**
 * Shows who gets the announcement, how long sending takes, and whether the last email would be sent
 * too late.
 */
function EstimateText({ of: it }: { of: Estimate }) {
  const words = text.announcement;
  return (
    <div class="stack" role="status">
      <p>
        {words.recipients({ count: it.recipients, skipped: it.skipped })}{" "}
        {it.recipients > 0 &&
          words.takes({
            time: duration(roundedUp(it.seconds)),
            perSecond: it.perSecond,
            last: deadline(it.lastAt),
          })}
      </p>
      {it.late && it.opensAt && (
        <p class="notice warning">
          {Date.parse(it.opensAt) <= now()
            ? words.hasOpened
            : words.tooLate({ opens: deadline(it.opensAt) })}
        </p>
      )}
    </div>
  );
}

/** Sends a draft now, or at a chosen time. */
export function SendForm({ id, reload }: { id: string } & Reload) {
  const [input, setInput] = useState("");
  const sendAt = input ? instantOf(input) : undefined;
  const { data: estimate, problem } = useEstimate(id, sendAt);
  const words = text.announcement;
  return (
    <div class="stack send-form">
      <Field
        type="datetime-local"
        label={words.sendAt}
        hint={words.sendAtHint}
        onInput={({ currentTarget }) => setInput(currentTarget.value)}
      />
      <Failure of={problem} />
      {estimate && (
        <>
          <EstimateText of={estimate} />
          <div class="row">
            <ConfirmButton
              label={sendAt ? words.schedule : words.sendNow}
              title={sendAt ? words.scheduleTitle({ at: deadline(sendAt) }) : words.sendTitle}
              cancelLabel={text.keep}
              class="primary"
              action={async () => {
                await call("PUT", apiPath("/api/announcements/{id}/sending", { id }), {
                  body: { sendAt },
                });
                await reload();
              }}
            >
              <EstimateText of={estimate} />
            </ConfirmButton>
          </div>
        </>
      )}
    </div>
  );
}

/** Shows the progress of an announcement that is no longer a draft. */
export function Progress({ of: it, reload }: { of: Announcement } & Reload) {
  const words = text.announcement;
  const stop = async () => {
    await call("DELETE", apiPath("/api/announcements/{id}/sending", { id: it.id }));
    await reload();
  };
  if (it.status === "SCHEDULED") return <Scheduled id={it.id} sendAt={it.sendAt!} stop={stop} />;

  const notSent = it.recipients - it.sent - it.waiting;
  const figures = { recipients: it.recipients, sent: it.sent, waiting: it.waiting, notSent };
  return (
    <div class="stack">
      {it.stopReason && <p class="notice warning">{words.stopReasons[it.stopReason]}</p>}
      {it.status === "SENDING" && (
        <progress
          aria-label={words.sending}
          max={it.recipients}
          value={it.recipients - it.waiting}
        />
      )}
      <dl class="stats">
        {Object.entries(figures).map(([name, value]) => (
          <Figure name={words.figures[name as keyof typeof figures]} value={value} />
        ))}
      </dl>
      {notSent > 0 && <p class="soft">{words.notSentDetail}</p>}
      {it.status === "SENDING" && (
        <div class="row">
          <ConfirmButton
            label={words.stop}
            title={words.stopTitle}
            cancelLabel={text.keep}
            class="danger"
            action={stop}
          >
            <p>{words.stopDetail}</p>
          </ConfirmButton>
        </div>
      )}
    </div>
  );
}

function Scheduled(props: { id: string; sendAt: string; stop: () => Promise<void> }) {
  const estimate = useEstimate(props.id, props.sendAt);
  const { isBusy, problem, run } = useAction();
  const words = text.announcement;
  return (
    <div class="stack">
      <p class="notice">{words.begins({ at: deadline(props.sendAt) })}</p>
      {estimate.data && <EstimateText of={estimate.data} />}
      <Failure of={problem ?? estimate.problem} />
      <div class="row">
        <button
          class="button"
          type="button"
          aria-disabled={isBusy}
          onClick={() => void run(props.stop)}
        >
          {words.unschedule}
        </button>
      </div>
    </div>
  );
}
