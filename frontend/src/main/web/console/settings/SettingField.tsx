import { Field } from "../../common/Field";
import { secondsOf } from "../../common/format";
import { amountOf, MoneyField } from "../MoneyField";
import { text } from "../text";
import { Check } from "./controls";
import { labelOf } from "./Differences";
import { boundsOf, type Bounds, type SectionName, type SettingName } from "./values";

const SECONDS = { minutes: 60, hours: 3_600, days: 86_400 };

type Unit = keyof typeof SECONDS;

type Props = {
  name: string;
  label: string;
  bounds: Bounds;
  value: unknown;
  hint?: string;
  /** The unit in which a duration is typed. */
  unit?: Unit;
  /** The type of the input for a text. */
  type?: "text" | "tel" | "email";
  required?: boolean;
};

/** Returns a function that gives a `SettingField` the label, bounds and value of a setting. */
export const settingsIn =
  <S extends SectionName>(section: S, values: object) =>
  (name: SettingName<S>) => ({
    name,
    label: labelOf(section, name),
    bounds: boundsOf(section)[name]!,
    value: (values as Record<string, unknown>)[name],
  });

/** The input for one setting. The `SettingsForm` around it sends its value. */
export function SettingField(props: Props) {
  const { bounds, value, unit = "minutes", type = "text", required = true, ...field } = props;
  const { kind, min = 0, max = 0 } = bounds;
  const typed = String((value as string | number | undefined) ?? "");
  switch (kind) {
    case "boolean":
      return (
        <Check name={field.name} isChecked={value === true}>
          {field.label}
        </Check>
      );
    case "money":
      return <MoneyField {...field} {...{ min, max, required }} initial={value as number} />;
    case "text":
      return <Field {...field} {...{ type, required }} maxLength={max} defaultValue={typed} />;
    case "duration":
      return (
        <Field
          {...field}
          label={`${field.label} (${text.settings[unit]})`}
          type="number"
          data-unit={unit}
          min={min / SECONDS[unit]}
          max={max / SECONDS[unit]}
          step="any"
          defaultValue={typed && String(secondsOf(typed) / SECONDS[unit])}
          required={required}
        />
      );
    default:
      return (
        <Field
          {...field}
          {...{ min, max, required }}
          type="number"
          step={kind === "integer" ? 1 : 0.01}
          defaultValue={typed}
        />
      );
  }
}

/** Reads the inputs of a form that are named after the section's settings, as the API takes them. */
export function settingsInForm(section: SectionName, form: HTMLFormElement) {
  const entries = Object.entries(boundsOf(section)).flatMap(([name, { kind }]) => {
    const input = form.elements.namedItem(name);
    if (input instanceof HTMLTextAreaElement) return [[name, input.value] as const];
    return input instanceof HTMLInputElement && kind !== "list"
      ? [[name, valueIn(input, kind)] as const]
      : [];
  });
  return Object.fromEntries(entries);
}

function valueIn({ checked, value, dataset }: HTMLInputElement, kind: string) {
  if (kind === "boolean") return checked;
  if (kind === "text") return value;
  if (value === "") return undefined;
  if (kind === "duration")
    return `PT${Math.round(Number(value) * SECONDS[dataset["unit"] as Unit])}S`;
  return kind === "money" ? amountOf(value) : Number(value);
}
