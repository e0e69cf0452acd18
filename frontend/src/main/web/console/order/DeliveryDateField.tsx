import { Field } from "../../common/Field";
import { text } from "../text";
import { minuteOf, thisDay } from "../timeInput";

/** The day on which a parcel arrived, from which its return window counts. */
export const DeliveryDateField = ({ placedAt }: { placedAt?: string }) => (
  <Field
    name="deliveredOn"
    type="date"
    label={text.deliveredOn}
    min={placedAt && minuteOf(placedAt).slice(0, 10)}
    max={thisDay()}
    defaultValue={thisDay()}
    required
  />
);
