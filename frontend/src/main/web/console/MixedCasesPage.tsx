import { useRef, useState } from "preact/hooks";
import type { MixedCase, Wine } from "../common/api";
import { apiPath } from "../common/apiPath";
import { ConfirmButton } from "../common/ConfirmButton";
import { Field, type Fields } from "../common/Field";
import { money, number } from "../common/format";
import { freshKey } from "../common/idempotencyKey";
import { localized } from "../common/language";
import { postOnce } from "../common/postOnce";
import { call } from "../common/session";
import { messages } from "../messages";
import { Board } from "./Board";
import { CreateAction, EditAction } from "./formActions";
import { amountOf, MoneyField } from "./MoneyField";
import { PictureField } from "./PictureField";
import { Rows } from "./Rows";
import { AllLanguages, listOf } from "./settings/controls";
import { WineChoice } from "./stock/WineChoice";
import { text } from "./text";
import { textOf } from "./textOf";

const words = text.mixedCases;

const WINES_MAX = 12;
const DESCRIPTION_LENGTH_MAX = 2000;
const PHOTO_SIDE_MAX = 1200;

const caseIn = (fields: Fields) => ({
  name: textOf(fields, "name")!,
  description: textOf(fields, "description"),
  picture: fields["picture"],
  price: amountOf(fields["price"]!),
  parts: listOf(fields["parts"]).map((key) => ({
    productId: fields[`${key}.productId`]!,
    quantity: Number(fields[`${key}.quantity`]),
  })),
});

export const MixedCasesPage = () => (
  <Board
    title={text.areas.mixedCases}
    action={
      <CreateAction
        title={words.add}
        button={words.create}
        action={(fields) => postOnce("/api/mixed-cases", caseIn(fields))}
      >
        <CaseFields />
      </CreateAction>
    }
  >
    <Rows
      title={words.all}
      path={apiPath("/api/mixed-cases/all", { size: 25 })}
      idOf={({ id }) => id}
      columns={[
        { title: text.name, cell: ({ name }) => localized(name) },
        { title: text.state, cell: stateOf },
        { title: text.bottles, cell: ({ bottles }) => number(bottles), isAmount: true },
        { title: text.price, cell: ({ price }) => money(price), isAmount: true },
        { title: words.listPrice, cell: ({ listPrice }) => money(listPrice), isAmount: true },
        { title: text.left, cell: ({ available }) => number(available), isAmount: true },
        { title: text.action, cell: (it, update) => <CaseActions of={it} update={update} /> },
      ]}
      none={words.none}
      isPaged
    />
  </Board>
);

function stateOf({ archived, parts, available }: MixedCase) {
  if (archived) return words.archived;
  if (parts.some(({ product }) => !product.forSale)) return words.wineOffSale;
  return available > 0 ? text.onSale : messages.shelf.soldOut;
}

function CaseActions({ of: saved, update }: { of: MixedCase; update: (it: MixedCase) => void }) {
  const { id, name, description, picture, price, archived } = saved;
  const path = apiPath("/api/mixed-cases/{id}", { id });
  const parts = saved.parts.map(({ product, quantity }) => ({ productId: product.id, quantity }));
  const toggled = { name, description, picture, price, parts, archived: !archived };
  return (
    <div class="actions">
      <EditAction
        action={async (fields) =>
          update(await call("PUT", path, { body: { ...caseIn(fields), archived } }))
        }
      >
        <CaseFields saved={saved} />
      </EditAction>
      <ConfirmButton
        label={archived ? words.restore : words.archive}
        title={(archived ? words.restoreTitle : words.archiveTitle)({ name: localized(name) })}
        cancelLabel={text.keep}
        action={async () => update(await call("PUT", path, { body: toggled }))}
      >
        <p>{archived ? words.restoreDetail : words.archiveDetail}</p>
      </ConfirmButton>
    </div>
  );
}

/** A row of the form. `savedId` stays as it is, because `WineChoice` keeps the later choices. */
type Part = { key: string; savedId?: string; wine: Wine | undefined; quantity: string };

const newPart = (): Part => ({ key: freshKey(), wine: undefined, quantity: "1" });

const partsOf = (saved: MixedCase | undefined): Part[] =>
  saved?.parts.map(({ product, quantity }) => ({
    key: freshKey(),
    savedId: product.id,
    wine: product,
    quantity: String(quantity),
  })) ?? [newPart()];

function CaseFields({ saved }: { saved?: MixedCase }) {
  const [parts, setParts] = useState(() => partsOf(saved));
  const addButton = useRef<HTMLButtonElement>(null);
  const isFull = parts.length === WINES_MAX;
  const listPrice = parts.reduce((sum, it) => sum + (it.wine?.price ?? 0) * Number(it.quantity), 0);
  const change = (part: Part, to: Partial<Part>) =>
    setParts((all) => all.map((it) => (it.key === part.key ? { ...it, ...to } : it)));
  const remove = (part: Part) => {
    setParts(parts.filter((it) => it !== part));
    addButton.current!.focus();
  };
  return (
    <>
      <AllLanguages name="name" label={text.name} value={saved?.name} maxLength={100} isRequired />
      <AllLanguages
        name="description"
        label={text.description}
        value={saved?.description}
        rows={3}
        maxLength={DESCRIPTION_LENGTH_MAX}
      />
      <PictureField
        name="picture"
        label={words.photo}
        hint={words.photoHint}
        remove={text.removePhoto}
        saved={saved?.picture}
        sideMax={PHOTO_SIDE_MAX}
      />
      <input type="hidden" name="parts" value={parts.map(({ key }) => key).join()} />
      {parts.map((part, index) => (
        <fieldset key={part.key} class="stack case-part">
          <legend>{text.offer.wineNumber({ number: index + 1 })}</legend>
          <input type="hidden" name={`${part.key}.productId`} value={part.wine?.id ?? ""} />
          <WineChoice
            chosen={part.savedId}
            suffix={part.key}
            taken={parts.flatMap((it) => (it !== part && it.wine ? [it.wine.id] : []))}
            onChoose={(wine) => change(part, { wine })}
          />
          <Field
            name={`${part.key}.quantity`}
            type="number"
            label={words.quantity}
            min={1}
            max={99}
            value={part.quantity}
            onInput={({ currentTarget }) => change(part, { quantity: currentTarget.value })}
            required
          />
          {parts.length > 1 && (
            <div class="row">
              <button class="link" type="button" onClick={() => remove(part)}>
                {text.offer.remove({ number: index + 1 })}
              </button>
            </div>
          )}
        </fieldset>
      ))}
      <div class="row">
        <button
          ref={addButton}
          class="button"
          type="button"
          aria-disabled={isFull}
          onClick={() => isFull || setParts([...parts, newPart()])}
        >
          {words.addWine}
        </button>
        {isFull && <span class="soft">{words.full({ most: WINES_MAX })}</span>}
      </div>
      <MoneyField
        name="price"
        label={text.price}
        hint={words.priceHint({ price: money(listPrice) })}
        initial={saved?.price}
        min={1}
        required
      />
    </>
  );
}
