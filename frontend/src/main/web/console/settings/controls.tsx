import type { ComponentChildren, SelectHTMLAttributes } from "preact";
import { useId, useState } from "preact/hooks";
import { countryName } from "../../common/address";
import { Field } from "../../common/Field";
import { language, type ByLanguage } from "../../common/language";
import { languageName } from "../languageName";
import { text } from "../text";
import { languagesIn } from "../textOf";
import { TextArea } from "../../common/TextArea";
import bounds from "./bounds.json";

type CheckProps = { name: string; isChecked: boolean; children: ComponentChildren };

export const Check = ({ name, isChecked, children }: CheckProps) => (
  <label class="check">
    <input type="checkbox" name={name} defaultChecked={isChecked} />
    <span>{children}</span>
  </label>
);

/** A button that edits its form. It fires `input` as a field does, so that the form notices it. */
export const EditButton = (props: { onClick: () => void; children: ComponentChildren }) => (
  <button
    class="button"
    type="button"
    onClick={({ currentTarget }) => {
      currentTarget.dispatchEvent(new Event("input", { bubbles: true }));
      props.onClick();
    }}
  >
    {props.children}
  </button>
);

export type Option = [value: string, label: string];

type ChoiceProps = SelectHTMLAttributes & {
  id?: never;
  label: string;
  options: Option[];
  chosen?: string;
};

export function Choice({ label, options, chosen, ...select }: ChoiceProps) {
  const id = useId();
  const [selected, setSelected] = useState(chosen);
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <select
        class="input"
        id={id}
        onInput={({ currentTarget }) => setSelected(currentTarget.value)}
        {...select}
      >
        {options.map(([value, name]) => (
          <option key={value} value={value} selected={value === selected}>
            {name}
          </option>
        ))}
      </select>
    </div>
  );
}

/** The options for these countries, sorted by their names. */
export const countryOptions = (codes: string[]) =>
  codes
    .map((code): Option => [code, countryName(code)])
    .sort((a, b) => a[1].localeCompare(b[1], language));

/** Splits the comma-separated value of a field into its items. */
export const listOf = (field: string | undefined) =>
  field
    ?.split(",")
    .map((it) => it.trim())
    .filter(Boolean) ?? [];

type CountriesProps = {
  name: string;
  label: string;
  all: string[];
  chosen: string[];
  ifNone: string;
};

/** A list of countries, as a field that `listOf` reads. */
export function Countries({ name, label, all, chosen, ifNone }: CountriesProps) {
  const [countries, setCountries] = useState(chosen);
  const others = countryOptions(all.filter((code) => !countries.includes(code)));
  return (
    <>
      <input type="hidden" name={name} value={countries.join()} />
      <Choice
        label={label}
        options={[["", text.settings.addCountry], ...others]}
        value=""
        onChange={({ currentTarget: { value } }) => value && setCountries([...countries, value])}
      />
      <div class="row">
        {countries.length === 0 && <p class="soft">{ifNone}</p>}
        {countries.map((code) => (
          <EditButton
            key={code}
            onClick={() => setCountries(countries.filter((it) => it !== code))}
          >
            {countryName(code)}{" "}
            <span role="img" aria-label={text.settings.remove}>
              ×
            </span>
          </EditButton>
        ))}
      </div>
    </>
  );
}

type TextProps = {
  name: string;
  label: string;
  value: ByLanguage | undefined;
  rows?: number;
  maxLength?: number;
  isRequired?: boolean;
};

/** A text in each language, as the fields that `textOf` reads. */
export function AllLanguages(props: TextProps) {
  const {
    name,
    label,
    value,
    rows,
    maxLength = bounds.ShortText.en.max,
    isRequired = false,
  } = props;
  const languages = languagesIn(value);
  // The text may have been written in another language than the reader's.
  const requiredIn = !value || value[language] ? language : languages.find((it) => value[it]);
  return (
    <div class="side-by-side">
      {languages.map((it) => {
        const title = `${label} (${languageName(it)})`;
        const input = {
          name: `${name}.${it}`,
          lang: it,
          maxLength,
          defaultValue: value?.[it],
          required: isRequired && it === requiredIn,
        };
        return rows ? (
          <TextArea label={title} rows={rows} {...input} />
        ) : (
          <Field label={title} {...input} />
        );
      })}
    </div>
  );
}
