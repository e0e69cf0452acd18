import type { ComponentChildren } from "preact";
import { useId } from "preact/hooks";
import { offerTexts as text, releaseTexts } from "../../messages/later";
import { Failure } from "../../common/Failure";
import { money } from "../../common/format";
import { Label, sizeOf } from "../../common/pictures";
import { PriceNotes } from "../../common/Price";
import type { Problem } from "../../common/session";
import { titleOf } from "../../common/wineTexts";
import { Quantity } from "../Quantity";
import { useTotal } from "../useTotal";
import type { Choice, Offered } from "./choice";

type Props<Item> = {
  items: Item[];
  /** Without a choice, the list has no fields. */
  choice?: Choice | undefined;
  /** Renders the state of a wine that has not been cancelled. */
  children: (item: Item) => ComponentChildren;
};

/** The wines of a release, an allocation or a ballot, with a field for each one's quantity. */
export function OfferedWines<Item extends Offered>({ items, choice, children }: Props<Item>) {
  const id = useId();
  return (
    <ul class="lines offered">
      {items.map((item) => {
        const { wine, price, limit, cancellationMessage } = item;
        return (
          <li key={wine.id}>
            <Label of={wine} />
            <div>
              <a class="name" href={`/products/${wine.id}`}>
                {titleOf(wine)}
              </a>
              <p>
                {releaseTexts.allocation.price({ price: money(price), pack: wine.packSize })} ·{" "}
                {sizeOf(wine)}
                <PriceNotes price={price} of={wine} />
              </p>
              {cancellationMessage ? (
                <p class="notice">
                  {text.cancelled} {cancellationMessage}
                </p>
              ) : (
                children(item)
              )}
            </div>
            {choice && limit > 0 && (
              <div role="group" aria-label={titleOf(wine)}>
                <Quantity
                  id={id + wine.id}
                  label={text.upTo({ count: limit, pack: wine.packSize })}
                  value={choice.quantityOf(item)}
                  least={0}
                  available={limit}
                  onChange={(next) =>
                    choice.change({
                      quantities: { ...choice.quantities, [wine.id]: Math.min(next, limit) },
                    })
                  }
                />
              </div>
            )}
          </li>
        );
      })}
    </ul>
  );
}

/** Asks what the customer wants if fewer bottles are left than they have chosen. */
export const IfFewer = ({ choice, words }: { choice: Choice; words: typeof text.ifFewer }) => (
  <fieldset class="stack">
    <legend>{words.title}</legend>
    {[true, false].map((acceptsFewer) => (
      <label class="option">
        <input
          type="radio"
          name="acceptsFewer"
          checked={choice.acceptsFewer === acceptsFewer}
          onChange={() => choice.change({ acceptsFewer })}
        />
        <span>{acceptsFewer ? words.rest : words.nothing}</span>
      </label>
    ))}
  </fieldset>
);

type BarProps = {
  choice: Choice;
  label: string;
  isBlocked: boolean;
  isRelease?: boolean;
  problem: Problem | undefined;
  onClick: () => void;
};

/** The total of a choice and the button that sends it. They stay on the screen below the wines. */
export function ChoiceBar({ choice, label, isBlocked, isRelease, problem, onClick }: BarProps) {
  const { bottles, lines, minimum, shortfall, awaitsOthers } = choice;
  const { total, delivery } = useTotal(lines, isRelease ? "release" : "agreed");
  return (
    <div class="offer-bar">
      <Failure of={problem} />
      <p aria-live="polite">
        <strong>
          {bottles > 0
            ? text.total({
                bottles,
                total: money(total),
                hasDelivery: delivery.cost > 0,
              })
            : text.nothingChosen}
        </strong>{" "}
        {bottles > 0 && delivery.note}
        {shortfall > 0 && (
          <span class="badge warning">
            {text.minimum({ count: minimum })}{" "}
            {bottles > 0 && !awaitsOthers && text.shortfall({ count: shortfall })}
          </span>
        )}{" "}
        {awaitsOthers && text.awaitsOthers}
      </p>
      <button
        class="button primary large"
        type="button"
        aria-disabled={isBlocked}
        onClick={() => isBlocked || onClick()}
      >
        {label}
      </button>
    </div>
  );
}
