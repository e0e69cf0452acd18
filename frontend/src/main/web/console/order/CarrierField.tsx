import { useId } from "preact/hooks";
import { Field } from "../../common/Field";
import { useLoaded } from "../../common/useLoaded";
import { text } from "../text";

type Props = { value?: string | undefined; label?: string };

/** Suggests the carriers whose parcels get a link. Any other can be typed. */
export function CarrierField({ value, label = text.carrier }: Props) {
  const carriers = useLoaded("/api/carriers").data;
  const id = useId();
  return (
    <>
      <Field name="carrier" label={label} list={id} defaultValue={value} required />
      <datalist id={id}>
        {carriers?.map((name) => (
          <option value={name} />
        ))}
      </datalist>
    </>
  );
}
