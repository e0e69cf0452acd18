import { useState } from "preact/hooks";
import { Field, type Fields } from "../common/Field";
import { text } from "./text";
import { instantOr, minuteOf } from "./timeInput";

type Validity = { validFrom?: string; validUntil?: string };

/** Reads the values of [ValidityFields]. */
export const validityIn = ({ validFrom, validUntil }: Fields, saved?: Validity) => ({
  validFrom: validFrom ? instantOr(saved?.validFrom, validFrom) : undefined,
  validUntil: validUntil ? instantOr(saved?.validUntil, validUntil) : undefined,
});

const minuteAfter = (input: string) =>
  new Date(Date.parse(`${input}Z`) + 60_000).toJSON()?.slice(0, 16);

type Props = { from: string | undefined; until: string | undefined };

/** The optional start and end of a discount. The end has to be after the start. */
export function ValidityFields({ from, until }: Props) {
  const initial = from ? minuteOf(from) : "";
  const [start, setStart] = useState(initial);
  return (
    <>
      <Field
        name="validFrom"
        type="datetime-local"
        label={text.discountCodes.from}
        hint={text.optional}
        defaultValue={initial}
        onInput={({ currentTarget }) => setStart(currentTarget.value)}
      />
      <Field
        name="validUntil"
        type="datetime-local"
        label={text.until}
        hint={text.optional}
        defaultValue={until ? minuteOf(until) : ""}
        {...(start && { min: minuteAfter(start) })}
      />
    </>
  );
}
