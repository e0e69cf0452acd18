import { useState } from "preact/hooks";
import { apiPath, atVersion } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { fieldsOf } from "../../common/Field";
import { call } from "../../common/session";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import type { Preview, Saga, SagaAction, SagaState } from "../api";
import { text } from "../text";
import { CustomerMessage, Reason } from "../Board";
import { DialogButton } from "../Action";
import { showOutcome } from "../Outcome";
import { Section } from "../Section";

/** The states in which the saga can be cancelled. Later, order-service cancels the order. */
const CANCELABLE: SagaState[] = [
  "ORDER_PENDING",
  "CHECK_COUPON",
  "CHECK_STOCK",
  "AWAIT_STOCK",
  "APPLY_COUPON",
  "COMMIT_STOCK",
];

function actionsOf({ state, paused, pendingCommand }: Saga): SagaAction[] {
  const isEnded = state === "ORDER_PAID" || state === "ORDER_CANCELED";
  const actions: [SagaAction, boolean][] = [
    ["RESUME", paused],
    ["RETRY", pendingCommand !== undefined && !paused],
    ["CANCEL", CANCELABLE.includes(state)],
    ["PAUSE", !isEnded && !paused],
  ];
  return actions.filter(([, isPossible]) => isPossible).map(([action]) => action);
}

export const needsStaff = ({ stuckReason, paused }: Saga) => stuckReason !== undefined || paused;

type Props = { saga: Saga; hasCoupon: boolean; reload: () => Promise<void> };

/**
 * The actions for a saga. Each shows its effects before it is confirmed. They are in a dialog
 * unless the order is stuck or paused.
 */
export function SagaActions({ saga, hasCoupon, reload }: Props) {
  const actions = actionsOf(saga);
  const [chosen, setChosen] = useState<SagaAction>();
  const { isBusy, problem, run } = useAction();
  const action = chosen && actions.includes(chosen) ? chosen : actions[0];
  const { orderId } = saga;
  const { data: preview } = useLoaded(
    action &&
      atVersion(
        apiPath("/api/sagas/{orderId}/preview", { orderId, action, reason: "" }),
        saga.updatedAt,
      ),
  );

  const submit = (event: SubmitEvent) => {
    const { reason, message } = fieldsOf(event);
    const form = event.currentTarget as HTMLFormElement;
    void run(async () => {
      const step = action!.toLowerCase() as Lowercase<SagaAction>;
      const after = await call("POST", apiPath(`/api/sagas/{orderId}/${step}`, { orderId }), {
        body: { reason, ...(message && { message }) },
      });
      form.reset();
      form.closest("dialog")?.close();
      showOutcome(
        text.actionDone({ action: text.actions[action!], state: text.states[after.state] }),
      );
      await reload();
    });
  };
  if (!action) return null;
  const form = (
    <form class="stack" onSubmit={submit}>
      <fieldset class="row">
        <legend class="visually-hidden">{text.action}</legend>
        {actions.map((it) => (
          <label class="chip">
            <input
              type="radio"
              name="action"
              checked={it === action}
              onChange={() => setChosen(it)}
            />
            <span>{text.actions[it]}</span>
          </label>
        ))}
      </fieldset>
      {preview && <Effect action={action} preview={preview} hasCoupon={hasCoupon} />}
      <Reason hint={action === "CANCEL" ? text.customerRecord.noteHint : text.reasonHint} />
      {action === "CANCEL" && <CustomerMessage />}
      <Failure of={problem} />
      <button
        class={action === "CANCEL" ? "button danger" : "button primary"}
        aria-disabled={isBusy}
      >
        {text.doActions[action]}
      </button>
    </form>
  );
  return needsStaff(saga) ? (
    <Section title={text.whatYouCanDo} span={5}>
      {form}
    </Section>
  ) : (
    <DialogButton title={text.intervene}>{form}</DialogButton>
  );
}

type EffectProps = { action: SagaAction; preview: Preview; hasCoupon: boolean };

/**
 * Shows what an action does to the bottles and the money. The Kafka messages are collapsed,
 * because only engineers need them.
 */
function Effect({ action, preview, hasCoupon }: EffectProps) {
  const { sends, laterCompensations } = preview;
  return (
    <>
      <ol class="preview">
        {action === "CANCEL"
          ? [
              text.cancelEffects.bottles,
              ...(hasCoupon ? [text.cancelEffects.coupon] : []),
              text.cancelEffects.money,
            ].map((effect) => <li>{effect}</li>)
          : sends.length > 0 && <li>{text.retryDetail}</li>}
        {action === "PAUSE" && <li>{text.pauseDetail}</li>}
        {action === "CANCEL" && <li>{text.customerNotice}</li>}
      </ol>
      {sends.length > 0 && (
        <details>
          <summary>{text.messageSent}</summary>
          {laterCompensations.length > 0 && (
            <p>
              {text.undoneThen}
              {text.colon} <code>{laterCompensations.join(", ")}</code>
            </p>
          )}
          {sends.map(({ topic, messageType, messageId, message }) => (
            <pre
              tabIndex={0}
            >{`${messageType} → ${topic}  ${messageId}\n${JSON.stringify(message, null, 2)}`}</pre>
          ))}
        </details>
      )}
    </>
  );
}
