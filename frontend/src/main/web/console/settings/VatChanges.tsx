import type { Api } from "../../common/api";
import { Field, type Fields } from "../../common/Field";
import { text } from "../text";
import bounds from "./bounds.json";
import { EditButton, listOf } from "./controls";
import { useRows } from "./useRows";

const words = text.settings.vatChanges;

type Change = Api["VatRateChange"];

export const vatChangesOf = (fields: Fields, name: string) =>
  listOf(fields[name]).map((row) => ({
    from: fields[`${row}.from`]!,
    percent: Number(fields[`${row}.percent`]),
  }));

/** The rates that replace the shop's or a zone's VAT rate from their start dates. */
export function VatChanges({ name, saved }: { name: string; saved: Change[] }) {
  const { rows, ids, add, remove } = useRows<Partial<Change>>(name, saved);
  return (
    <>
      {ids}
      {rows.map(({ id, value: { from, percent } }, index) => (
        <fieldset key={id} class="stack">
          <legend>{words.change({ number: index + 1 })}</legend>
          <div class="side-by-side">
            <Field
              name={`${id}.from`}
              label={words.from}
              type="date"
              min="2000-01-01"
              max="2099-12-31"
              defaultValue={from}
              required
            />
            <Field
              name={`${id}.percent`}
              label={words.percent}
              type="number"
              min={bounds.REGION.vatPercent.min}
              max={bounds.REGION.vatPercent.max}
              step={0.01}
              defaultValue={percent?.toString()}
              required
            />
          </div>
          <div class="row">
            <EditButton onClick={() => remove(id)}>{words.remove}</EditButton>
          </div>
        </fieldset>
      ))}
      {rows.length > 0 && <p class="soft">{words.hint}</p>}
      {rows.length < bounds.VAT.changes.max && (
        <div class="row">
          <EditButton onClick={() => add({})}>{words.add}</EditButton>
        </div>
      )}
    </>
  );
}
