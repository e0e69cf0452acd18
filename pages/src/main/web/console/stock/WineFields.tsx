import { useId, useState } from "preact/hooks";
import type { Api, Term, Wine, WineType } from "../../common/api";
import { Field } from "../../common/Field";
import { language } from "../../common/language";

import { messages } from "../../messages";
import { text } from "../text";

const NUMBERS = [
  "vintage",
  "bottleMl",
  "packSize",
  "abv",
  "price",
  "initialStock",
  "reorderPoint",
  "reorderQuantity",
];

const REMOVABLE = ["nameKo", "producerKo", "descriptionKo", "sku"];

/** Converts the form's values for the API. Empty fields are left out, or removed if they
 * can be. */
export function changesOf(fields: Record<string, string>): Record<string, unknown> {
  const isBlend = fields["nonVintage"] === "true";
  const filled = Object.entries({ nonVintage: "false", ...fields }).filter(
    ([name, value]) =>
      (value !== "" || REMOVABLE.includes(name)) && !(isBlend && name === "vintage"),
  );
  return Object.fromEntries(
    filled.map(([name, value]) => {
      if (name === "nonVintage") return [name, isBlend];
      if (REMOVABLE.includes(name)) return [name, value.trim() || null];
      if (NUMBERS.includes(name)) return [name, Number(value)];
      if (name === "grapes") return [name, value.split(",").flatMap((grape) => grape.trim() || [])];
      return [name, value];
    }),
  );
}

/** The fields of a new or existing wine. Those that most wines do without are folded away. */
export function WineFields({ wine, terms }: { wine?: Wine; terms: Terms | undefined }) {
  const { facts } = messages.wine;
  return (
    <>
      <div class="wine-fields">
        <Field
          name="name"
          label={text.name}
          hint={text.wineNameHint}
          maxLength={200}
          defaultValue={wine?.name}
          required
        />
        <Field
          name="nameKo"
          label={text.inKorean(text.name)}
          hint={text.optional}
          maxLength={200}
          defaultValue={wine?.nameKo ?? ""}
        />
        <Field
          name="producer"
          label={text.producer}
          maxLength={200}
          defaultValue={wine?.producer}
          required
        />
        <div class="field">
          <label for="type">{facts.type}</label>
          <select class="input" id="type" name="type">
            {(Object.entries(messages.types) as [WineType, string][]).map(([type, label]) => (
              <option value={type} selected={type === wine?.type}>
                {label}
              </option>
            ))}
          </select>
        </div>
        <div>
          <Field
            name="vintage"
            type="number"
            min={1800}
            max={2100}
            label={facts.vintage}
            defaultValue={wine?.vintage ?? ""}
          />
          <label class="check">
            <input
              type="checkbox"
              name="nonVintage"
              value="true"
              defaultChecked={wine?.nonVintage ?? false}
            />
            <span>{text.nonVintage}</span>
          </label>
        </div>
        <Listed
          name="country"
          label={messages.shelf.country}
          hint={text.countryHint}
          value={wine?.country}
          terms={terms?.countries}
        />
        <Listed
          name="region"
          label={text.region}
          hint={text.termsHint}
          value={wine?.region}
          terms={terms?.regions}
        />
        <Listed
          name="grapes"
          label={facts.grapes}
          hint={text.termsHint}
          value={wine?.grapes.join(", ")}
          terms={terms?.grapes}
        />
        <Amount name="abv" label={text.alcohol} value={wine?.abv} step="0.1" isRequired />
        <Amount name="price" label={text.price} value={wine?.price} isRequired />
        {!wine && <Amount name="initialStock" label={text.initialStock} isRequired />}
      </div>
      {/* The browser cannot point at a wrong field that is folded away. */}
      <details onInvalidCapture={({ currentTarget }) => (currentTarget.open = true)}>
        <summary>{text.moreWineFields}</summary>
        <div class="wine-fields">
          <Amount name="bottleMl" label={text.bottleMl} value={wine?.bottleMl ?? 750} isRequired />
          <Amount
            name="packSize"
            label={text.packSize}
            hint={text.packHint}
            value={wine?.packSize ?? 1}
            isRequired
          />
          <Field
            name="description"
            label={text.description}
            defaultValue={wine?.description ?? ""}
          />
          <Field
            name="descriptionKo"
            label={text.inKorean(text.description)}
            defaultValue={wine?.descriptionKo ?? ""}
          />
          <Field name="sku" label={text.sku} maxLength={60} defaultValue={wine?.sku ?? ""} />
          <Field name="lwin" label="LWIN" hint={text.lwinHint} defaultValue={wine?.lwin ?? ""} />
          <Amount name="reorderPoint" label={text.reorderPoint} />
          <Amount name="reorderQuantity" label={text.reorderQuantity} />
          <Field
            name="producerKo"
            label={text.inKorean(text.producer)}
            defaultValue={wine?.producerKo ?? ""}
          />
        </div>
      </details>
    </>
  );
}

type Terms = Api["Terms"];

type ListedProps = Record<"name" | "label" | "hint", string> & {
  value: string | undefined;
  terms: Term[] | undefined;
};

/** Offers the listed terms for what follows the last comma. */
function Listed({ value = "", terms = [], ...field }: ListedProps) {
  const list = useId();
  const [typed, setTyped] = useState(value);
  const before = typed.match(/^.*, ?/)?.[0] ?? "";
  return (
    <>
      <Field
        {...field}
        list={list}
        autocomplete="off"
        defaultValue={value}
        onInput={({ currentTarget }) => setTyped(currentTarget.value)}
        onFocus={({ currentTarget }) => setTyped(currentTarget.value)}
        required
      />
      <datalist id={list}>
        {terms.map((term) => (
          <option value={before + term[language]} label={term[language === "ko" ? "en" : "ko"]} />
        ))}
      </datalist>
    </>
  );
}

type AmountProps = {
  name: string;
  label: string;
  value?: number | null | undefined;
  step?: string;
  isRequired?: boolean;
  hint?: string;
};

export const Amount = ({ value, isRequired = false, hint, ...rest }: AmountProps) => (
  <Field
    type="number"
    min="0"
    inputmode="decimal"
    defaultValue={value ?? ""}
    required={isRequired}
    {...(hint && { hint })}
    {...rest}
  />
);
