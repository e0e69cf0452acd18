import { Field } from "../../common/Field";
import { shop } from "../../common/shop";
import { text } from "../text";
import { daysAfter } from "../timeInput";
import { bound, Check, TimeField, type PlanForm } from "./planControls";
import { AccountSafeguards } from "./Safeguards";

const ENTRY_DAYS_MAX = 56;

const minuteAfter = (formValues: string) => formValues && daysAfter(formValues, 1 / (24 * 60));

/** A beacon proves something only to entrants who have seen the closed list before the draw. */
const earliestDraw = (listClosesAt: string, usesBeacon: boolean) =>
  listClosesAt && usesBeacon ? daysAfter(listClosesAt, 1 / 24) : minuteAfter(listClosesAt);

/** The times and the rules of a ballot. */
export function BallotFields({ form }: { form: PlanForm }) {
  const { startsAt, entriesUntil, listClosesAt, drawAt, items, usesBeacon } = form.formValues;
  const words = text.ballot;
  return (
    <>
      <div class="side-by-side">
        <TimeField
          {...bound(form, "startsAt")}
          label={words.times.startsAt}
          hint={text.plan.zone({ zone: shop.zone })}
          required
        />
        <TimeField
          {...bound(form, "entriesUntil")}
          label={words.times.entriesUntil}
          min={minuteAfter(startsAt)}
          max={startsAt && daysAfter(startsAt, ENTRY_DAYS_MAX)}
          required
        />
        <TimeField
          {...bound(form, "listClosesAt")}
          label={words.times.listClosesAt}
          hint={words.listHint}
          min={entriesUntil}
          required
        />
        <TimeField
          {...bound(form, "drawAt")}
          label={words.times.drawAt}
          hint={words.drawHint}
          min={earliestDraw(listClosesAt, usesBeacon)}
          required
        />
        <TimeField
          {...bound(form, "endsAt")}
          label={words.times.endsAt}
          hint={words.endHint}
          min={minuteAfter(drawAt)}
          required
        />
        {items.length > 1 && (
          <Field
            {...bound(form, "winsMax")}
            type="number"
            label={words.winsMax}
            hint={words.winsMaxHint}
            min={1}
            max={items.length}
          />
        )}
      </div>
      <Check form={form} name="usesBeacon" label={words.usesBeacon} />
      {!usesBeacon && <p class="notice warning">{words.noBeacon}</p>}
      <details>
        <summary>{text.safeguards.details}</summary>
        <div class="stack">
          <AccountSafeguards form={form} />
        </div>
      </details>
    </>
  );
}
