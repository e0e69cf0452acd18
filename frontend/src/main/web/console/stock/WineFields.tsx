import { useId, useState } from "preact/hooks";
import type { Api, Term, Wine, WineType } from "../../common/api";
import { Field, type Fields } from "../../common/Field";
import {
  fieldIn,
  language,
  languages,
  localized,
  translationOf,
  translations,
  type ByLanguage,
} from "../../common/language";
import { messages } from "../../messages";
import { amountOf, MoneyField } from "../MoneyField";
import { hasCheckDigit } from "../gtin";
import { text } from "../text";
import { TextArea } from "../../common/TextArea";
import { FactFields, splitFacts } from "./FactFields";
import { TRANSLATED, translationFields, translationLabel } from "./fieldLabels";
import { ScoreFields, splitScores } from "./ScoreFields";

const NUTRITION = ["energyKj", "energyKcal", "carbohydrate", "sugars"] as const;

const NUMBERS = [
  ...NUTRITION,
  "vintage",
  "bottleMl",
  "packSize",
  "abv",

  "initialStock",
  "reorderPoint",
  "reorderQuantity",
];

const REMOVABLE = [
  ...TRANSLATED.flatMap(translationFields),
  "tastingNote",
  "allergens",
  "ingredients",
  "responsibleBusiness",
  ...NUTRITION,
  "sku",
  "barcode",
  "abv",
];
const UNCHECKED = { nonVintage: "false", barcodeOnCase: "false" };
const LISTS = ["grapes", "pairings"];
const EMPTIABLE = [...REMOVABLE, ...LISTS, "region"];

/**
 * Converts the form's values for the API. An empty field is left out, unless it is one that can be
 * cleared, in which case it removes the wine's value.
 */
export function changesOf(form: Record<string, string>): Api["ProductChange"] {
  const [facts, others] = splitFacts(form);
  const [scores, fields] = splitScores(others);
  const isBlend = fields["nonVintage"] === "true";
  const filled = Object.entries({ ...UNCHECKED, ...fields }).filter(
    ([name, value]) =>
      (value !== "" || EMPTIABLE.includes(name)) && !(isBlend && name === "vintage"),
  );
  const changes = Object.fromEntries(
    filled.map(([name, value]) => {
      if (name in UNCHECKED) return [name, value === "true"];
      if (REMOVABLE.includes(name) && !value.trim()) return [name, null];
      if (name === "price") return [name, amountOf(value)];
      if (NUMBERS.includes(name)) return [name, Number(value)];
      if (LISTS.includes(name)) return [name, namesIn(value)];
      return [name, REMOVABLE.includes(name) ? value.trim() : value];
    }),
  );
  return { ...changes, ...(scores && { scores }), ...(facts && { facts }) };
}

/**
 * Returns only what the user has changed. The other values stay exactly as they are stored, even if
 * a colleague or an import has changed them since the page was loaded.
 */
export function editsOf(form: Fields, before: Fields): Api["ProductChange"] {
  const unedited: Record<string, unknown> = changesOf(before);
  return Object.fromEntries(
    Object.entries(changesOf(form)).filter(
      ([name, value]) => JSON.stringify(value) !== JSON.stringify(unedited[name]),
    ),
  );
}

/** The names in a field that has commas between them. */
export const namesIn = (value: string) => value.split(",").flatMap((name) => name.trim() || []);

type Props = { wine: Wine | undefined; terms: Terms | undefined; isNew?: boolean };

/** The fields of a new or existing wine. Fields that most wines do not need are collapsed. */
export function WineFields({ wine, terms, isNew = false }: Props) {
  const { facts } = messages.wine;
  const labels = text.wineImport.fields;
  const [type, setType] = useState(wine?.type ?? "RED");
  const isGoods = type === "GOODS";
  const [isCase, setIsCase] = useState((wine?.packSize ?? 1) > 1);
  const translated = (field: string, label: string) =>
    translations.map((it) => ({
      name: fieldIn(it, field),
      label: translationLabel(label, it),
      defaultValue: (wine && translationOf(wine, field, it)) ?? "",
    }));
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
        {translated("name", text.name).map((field) => (
          <Field key={field.name} {...field} hint={text.optional} maxLength={200} />
        ))}
        <Field
          name="producer"
          label={text.producer}
          maxLength={200}
          defaultValue={wine?.producer}
          required
        />
        {translated("producer", text.producer).map((field) => (
          <Field key={field.name} {...field} hint={text.optional} maxLength={200} />
        ))}
        <div class="field">
          <label for="type">{facts.type}</label>
          <select
            class="input"
            id="type"
            name="type"
            value={type}
            aria-describedby={isGoods ? "goods-hint" : undefined}
            onInput={({ currentTarget }) => setType(currentTarget.value as WineType)}
          >
            {Object.entries(messages.types).map(([value, label]) => (
              <option value={value}>{label}</option>
            ))}
          </select>
          {isGoods && (
            <p class="hint" id="goods-hint">
              {text.goodsHint}
            </p>
          )}
        </div>
        {!isGoods && (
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
        )}
        <Listed
          name="country"
          label={messages.shelf.country}
          hint={text.countryHint}
          value={wine?.country}
          terms={terms?.countries}
          required
        />
        <Listed
          name="region"
          label={text.region}
          hint={text.termsHint}
          value={wine?.region}
          terms={terms?.regions}
        />
        {!isGoods && (
          <>
            <Listed
              name="grapes"
              label={facts.grapes}
              hint={text.termsHint}
              value={wine?.grapes.join(", ")}
              terms={terms?.grapes}
            />
            <Amount
              name="abv"
              label={text.alcohol}
              hint={text.optional}
              value={wine?.abv}
              step="0.01"
            />
          </>
        )}
        <MoneyField name="price" label={text.price} initial={wine?.price} required />
        {isNew && (
          <Amount
            name="initialStock"
            label={isGoods ? text.initialItems : text.initialStock}
            isRequired
          />
        )}
      </div>
      {/* The browser cannot show a validation message for a field that is collapsed, so an
         invalid field unfolds its section. */}
      <details onInvalidCapture={({ currentTarget }) => (currentTarget.open = true)}>
        <summary>{text.moreWineFields}</summary>
        <div class="wine-fields">
          {!isGoods && (
            <>
              <Amount
                name="bottleMl"
                label={text.bottleMl}
                value={wine?.bottleMl ?? 750}
                isRequired
              />
              <Amount
                name="packSize"
                label={text.packSize}
                hint={text.packHint}
                value={wine?.packSize || 1}
                onInput={({ currentTarget }) => setIsCase(currentTarget.valueAsNumber > 1)}
                isRequired
              />
            </>
          )}
          <Note
            name="description"
            label={text.description}
            defaultValue={wine?.description ?? ""}
          />
          {translated("description", text.description).map((field) => (
            <Note key={field.name} {...field} />
          ))}
          <Field name="sku" label={text.sku} maxLength={60} defaultValue={wine?.sku ?? ""} />
          <div>
            <Field
              name="barcode"
              label={text.barcode}
              hint={text.barcodeHint}
              inputmode="numeric"
              pattern="\d{8}|\d{12,14}"
              defaultValue={wine?.barcode ?? ""}
              onInput={({ currentTarget: field }) => {
                const isAccepted =
                  hasCheckDigit(field.value) || (!isNew && field.value === wine?.barcode);
                field.setCustomValidity(isAccepted ? "" : text.invalidCheckDigit);
              }}
            />
            {isCase && !isGoods && (
              <label class="check">
                <input
                  type="checkbox"
                  name="barcodeOnCase"
                  value="true"
                  defaultChecked={wine?.barcodeOnCase ?? false}
                />
                <span>{text.barcodeOnCase}</span>
              </label>
            )}
          </div>
          {!isGoods && (
            <Field name="lwin" label="LWIN" hint={text.lwinHint} defaultValue={wine?.lwin ?? ""} />
          )}
          <Amount name="reorderPoint" label={text.reorderPoint} />
          <Amount name="reorderQuantity" label={text.reorderQuantity} />
        </div>
      </details>
      <details
        hidden={isGoods}
        onInvalidCapture={({ currentTarget }) => (currentTarget.open = true)}
      >
        <summary>{text.tastingFields}</summary>
        <div class="stack">
          <div class="wine-fields">
            <Note
              name="tastingNote"
              label={facts.tastingNote}
              defaultValue={wine?.tastingNote ?? ""}
            />
            {translated("tastingNote", facts.tastingNote).map((field) => (
              <Note key={field.name} {...field} />
            ))}
          </div>
          <Listed
            name="pairings"
            label={text.pairings}
            hint={text.termsHint}
            value={wine?.pairings.join(", ")}
            terms={terms?.foods}
          />
          <ScoreFields scores={wine?.scores ?? []} critics={terms?.critics ?? []} />
        </div>
      </details>
      <details
        hidden={isGoods}
        onInvalidCapture={({ currentTarget }) => (currentTarget.open = true)}
      >
        <summary>{text.foodFields}</summary>
        <div class="stack">
          <p class="soft">{text.foodHint}</p>
          <div class="wine-fields">
            <Field
              name="allergens"
              label={labels.allergens}
              maxLength={200}
              defaultValue={wine?.allergens ?? ""}
            />
            {translated("allergens", labels.allergens).map((field) => (
              <Field key={field.name} {...field} maxLength={200} />
            ))}
            <TextArea
              name="responsibleBusiness"
              label={labels.responsibleBusiness}
              rows={2}
              maxLength={300}
              defaultValue={wine?.responsibleBusiness ?? ""}
            />
            <Note
              name="ingredients"
              label={labels.ingredients}
              defaultValue={wine?.ingredients ?? ""}
            />
            {translated("ingredients", labels.ingredients).map((field) => (
              <Note key={field.name} {...field} />
            ))}
            {NUTRITION.map((name) => (
              <Amount
                key={name}
                name={name}
                label={labels[name]}
                value={wine?.[name]}
                step={name.startsWith("energy") ? "1" : "0.01"}
              />
            ))}
          </div>
        </div>
      </details>
      <details onInvalidCapture={({ currentTarget }) => (currentTarget.open = true)}>
        <summary>{labels.facts}</summary>
        <div class="stack">
          <FactFields facts={wine?.facts ?? []} />
        </div>
      </details>
    </>
  );
}

const Note = (field: Record<"name" | "label" | "defaultValue", string>) => (
  <TextArea {...field} rows={4} maxLength={4000} />
);

type Terms = Api["Terms"];

type ListedProps = Record<"name" | "label" | "hint", string> & {
  value: string | undefined;
  terms: Term[] | undefined;
  required?: boolean;
};

/**
 * A field for a comma-separated list, which suggests known terms for the part after the last comma.
 */
function Listed({ value = "", terms = [], ...field }: ListedProps) {
  const list = useId();
  const [input, setInput] = useState(value);
  const before = input.match(/^.*, ?/)?.[0] ?? "";
  return (
    <>
      <Field
        {...field}
        list={list}
        autocomplete="off"
        defaultValue={value}
        onInput={({ currentTarget }) => setInput(currentTarget.value)}
        onFocus={({ currentTarget }) => setInput(currentTarget.value)}
      />
      <datalist id={list}>
        {terms.map((term) => (
          <option value={before + localized(term)} label={otherNamesOf(term)} />
        ))}
      </datalist>
    </>
  );
}

const otherNamesOf = (term: ByLanguage) =>
  languages.flatMap((it) => (it !== language && term[it]) || []).join(", ");

type AmountProps = {
  name: string;
  label: string;
  value?: number | null | undefined;
  step?: string;
  isRequired?: boolean;
  hint?: string;
  onInput?: (event: { currentTarget: HTMLInputElement }) => void;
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
