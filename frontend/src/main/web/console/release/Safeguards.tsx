import { useState } from "preact/hooks";
import { text } from "../text";
import { thisMinute } from "../timeInput";
import { bound, Check, DurationChoice, TimeField, type PlanForm } from "./planControls";

const LOTTERIES = ["PT1M", "PT2M", "PT5M", "PT10M"];

function presetsWith(confirmedBefore: string) {
  const none = { lotteryWindow: "", confirmedBefore: "", boughtBefore: false, reviewed: false };
  const draw = { ...none, lotteryWindow: "PT5M" };
  return [
    ["firstCome", none],
    ["draw", draw],
    ["strict", { ...draw, confirmedBefore, reviewed: true }],
  ] as const;
}

/** The safeguards of a release. A preset only fills in the details, and is not stored. */
export function Safeguards({ form }: { form: PlanForm }) {
  const { formValues, change } = form;
  const words = text.safeguards;
  const presets = presetsWith(formValues.confirmedBefore || thisMinute());
  const chosen = presets.find(([, values]) =>
    Object.entries(values).every(
      ([name, value]) => formValues[name as keyof typeof values] === value,
    ),
  )?.[0];
  const [beginsOpen] = useState(!chosen);
  return (
    <>
      <fieldset class="presets">
        <legend>{words.title}</legend>
        {presets.map(([name, values]) => (
          <label key={name} class="option">
            <input
              type="radio"
              name="preset"
              checked={name === chosen}
              onChange={() => change(values)}
            />
            <span>
              <strong>{words.presets[name].title}</strong>{" "}
              <span class="soft">{words.presets[name].detail}</span>
            </span>
          </label>
        ))}
      </fieldset>
      <details open={beginsOpen}>
        <summary>{chosen ? words.details : words.own}</summary>
        <div class="stack">
          <DurationChoice
            {...bound(form, "lotteryWindow")}
            label={words.lottery}
            hint={words.lotteryHint}
            none={words.lastSecond}
            values={LOTTERIES}
          />
          <AccountSafeguards form={form} />
        </div>
      </details>
    </>
  );
}

/** The safeguards against many accounts, which a ballot has, too. */
export function AccountSafeguards({ form }: { form: PlanForm }) {
  const words = text.safeguards;
  return (
    <>
      <TimeField
        {...bound(form, "confirmedBefore")}
        label={words.confirmedBefore}
        hint={words.confirmedHint}
        max={form.formValues.endsAt}
      />
      <Check form={form} name="boughtBefore" label={words.boughtBefore} />
      <Check form={form} name="reviewed" label={words.reviewed} />
    </>
  );
}
