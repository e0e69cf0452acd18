import type { ComponentProps } from "preact";
import { useId } from "preact/hooks";
import { Field } from "../../common/Field";
import { duration, secondsOf } from "../../common/format";
import type { ItemValues, PlanValues } from "./plan";

export type PlanForm = { formValues: PlanValues; change: (values: Partial<PlanValues>) => void };

type NameOf<Value> = {
  [Name in keyof PlanValues]: PlanValues[Name] extends Value ? Name : never;
}[keyof PlanValues];

/** Returns the attributes that tie a field to a value of the plan. */
export const bound = ({ formValues, change }: PlanForm, name: NameOf<string>) => ({
  name,
  value: formValues[name],
  onInput: (event: { currentTarget: { value: string } }) =>
    change({ [name]: event.currentTarget.value }),
});

export const changeItem = (
  { formValues, change }: PlanForm,
  index: number,
  values: Partial<ItemValues>,
) =>
  change({ items: formValues.items.map((it, at) => (at === index ? { ...it, ...values } : it)) });

/** Returns the attributes that tie a field to a value of one wine. */
export const boundItem = (form: PlanForm, index: number, name: keyof ItemValues) => ({
  name,
  value: form.formValues.items[index]![name],
  onInput: (event: { currentTarget: { value: string } }) =>
    changeItem(form, index, { [name]: event.currentTarget.value }),
});

/** Without `max`, browsers let a year have six digits. */
export const TimeField = ({ max, ...field }: ComponentProps<typeof Field>) => (
  <Field type="datetime-local" max={max || "2999-12-31T23:59"} {...field} />
);

type CheckProps = { form: PlanForm; name: NameOf<boolean>; label: string };

export const Check = ({ form, name, label }: CheckProps) => (
  <label class="check">
    <input
      type="checkbox"
      checked={form.formValues[name]}
      onChange={({ currentTarget }) => form.change({ [name]: currentTarget.checked })}
    />
    <span>{label}</span>
  </label>
);

type ChoiceProps = ReturnType<typeof bound> & {
  label: string;
  hint?: string;
  /** The label of the empty value. */
  none: string;
  values: string[];
  labelOf: (value: string) => string;
};

/** A list that also has the present value, if that is not among the usual ones. */
export function Choice({ label, hint, none, values, labelOf, ...select }: ChoiceProps) {
  const id = useId();
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <select class="input" id={id} aria-describedby={hint && `${id}-hint`} {...select}>
        {[...new Set(["", ...values, select.value])].map((value) => (
          <option key={value} value={value}>
            {value ? labelOf(value) : none}
          </option>
        ))}
      </select>
      {hint && (
        <p class="hint" id={`${id}-hint`}>
          {hint}
        </p>
      )}
    </div>
  );
}

export const DurationChoice = (props: Omit<ChoiceProps, "labelOf">) => (
  <Choice {...props} labelOf={(value) => duration(secondsOf(value))} />
);
