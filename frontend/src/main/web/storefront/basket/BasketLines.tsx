import type { ComponentProps } from "preact";
import { useEffect } from "preact/hooks";
import type { Api, Order, PriceQuote } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { money } from "../../common/format";
import { localized } from "../../common/language";
import { Label } from "../../common/pictures";
import { PerLitre } from "../../common/Price";
import { useLoaded } from "../../common/useLoaded";
import { titleOf } from "../../common/wineTexts";
import { messages } from "../../messages";
import { orderTexts, savingTexts } from "../../messages/later";
import { CaseContents, CasePicture, volumeOf } from "../shelf/MixedCases";
import { placeholderOf } from "../useTotal";
import { Quantity } from "../Quantity";
import {
  basketCases,
  changeQuantity,
  isInStock,
  removeFromBasket,
  updateWine,
  type BasketCase,
  type BasketLine,
} from "./basket";
import { basketOrder, casesIn, quantityIn } from "./basketOrder";
import { casesLeft, isCaseInStock, singlesLeft, unitsIn, updateCase } from "./cases";

const text = orderTexts.basket;

const fieldIdOf = ({ id }: { id: string }) => `quantity-${id}`;

/** Returns whether the stock covers every item, and otherwise focuses the first that it does not. */
export function reportStock(lines: BasketLine[]) {
  const cases = basketCases.get();
  const short =
    cases.find((it) => isCaseInStock(it) && it.quantity > casesLeft(it, cases))?.mixedCase ??
    lines.find((it) => isInStock(it) && it.quantity > singlesLeft(it, cases))?.wine;
  if (short) document.getElementById(fieldIdOf(short))!.focus();
  return !short;
}

type Props = { lines: BasketLine[]; quote: PriceQuote | undefined; order?: Order };

/** @param order the unpaid order that has reserved these wines */
export function BasketLines({ lines, quote, order }: Props) {
  const itemOf = (id: string, price: number, quantity: number) =>
    quote?.items.find((it) => it.id === id) ?? { id, amount: placeholderOf([{ price, quantity }]) };
  const cases = basketCases.use();
  const placed = order && basketOrder.get();
  return (
    <ul class="lines">
      {cases.map((line) => (
        <CaseLine
          key={line.mixedCase.id}
          line={line}
          cases={cases}
          item={itemOf(line.mixedCase.id, line.mixedCase.listPrice, line.quantity)}
          reserved={placed ? casesIn(placed, line.mixedCase.id) : 0}
        />
      ))}
      {lines.map((line) => (
        <Line
          key={line.wine.id}
          line={line}
          cases={cases}
          item={itemOf(line.wine.id, line.wine.price, line.quantity)}
          reserved={placed ? quantityIn(placed, line.wine.id) : 0}
        />
      ))}
    </ul>
  );
}

type LineProps<T> = { line: T; cases: BasketCase[]; item: Api["QuotedItem"]; reserved: number };

/** Polls sooner while stock is short, because a cancelled order's bottles return within a moment. */
const stockPollInterval =
  (quantity: number, reserved: number) =>
  ({ available }: { available: number }) =>
    available < quantity && !reserved ? 3_000 : 10_000;

function CaseLine({ line, cases, item, reserved }: LineProps<BasketCase>) {
  const { mixedCase, quantity } = line;
  const { data, problem } = useLoaded(
    apiPath("/api/mixed-cases/{id}", { id: mixedCase.id }),
    stockPollInterval(quantity, reserved),
  );
  useEffect(() => {
    if (data) updateCase(data);
    else if (problem?.code === "MIXED_CASE_NOT_FOUND") updateCase({ ...mixedCase, available: 0 });
  }, [data, problem]);
  const isSoldOut = !reserved && !isCaseInStock(line);
  return (
    <li class="line case-line">
      <CasePicture of={mixedCase} />
      <div class="stack">
        <p class="name">{localized(mixedCase.name)}</p>
        <CaseContents of={mixedCase} />
        <LineQuantity
          id={fieldIdOf(mixedCase)}
          label={messages.wine.packs}
          value={quantity}
          available={casesLeft(line, cases)}
          fixed={reserved > 0 && savingTexts.caseCount({ count: quantity })}
          isSoldOut={isSoldOut}
          onChange={(next) => updateCase(mixedCase, next)}
          onRemove={() => updateCase(mixedCase, 0)}
        />
      </div>
      {!isSoldOut && <CaseAmount line={line} item={item} />}
    </li>
  );
}

/** Like every line, a case adds its list price to the subtotal, and the sum has its saving. */
function CaseAmount({ line: { mixedCase }, item }: { line: BasketCase; item: Api["QuotedItem"] }) {
  return (
    <p class="case-price">
      {money(item.amount)}
      <PerLitre price={mixedCase.listPrice} of={volumeOf(mixedCase)} />
      {item.afterSaving !== undefined && (
        <small>{savingTexts.afterSaving({ price: money(item.afterSaving) })}</small>
      )}
    </p>
  );
}

function Line({ line, cases, item, reserved }: LineProps<BasketLine>) {
  const { wine, quantity } = line;
  const { data, problem } = useLoaded(
    apiPath("/api/products/{id}", { id: wine.id }),
    stockPollInterval(quantity, reserved),
  );
  // The checkout uses the price and stock in the basket, which may be weeks old.
  useEffect(() => {
    if (data) updateWine(data);
    else if (problem?.code === "PRODUCT_NOT_FOUND") updateWine({ ...wine, forSale: false });
  }, [data, problem]);
  const isSoldOut = !reserved && !isInStock(line);
  const left = singlesLeft(line, cases);
  return (
    <li class="line">
      <Label of={wine} />
      <div class="stack">
        <a class="name" href={`/products/${wine.id}`}>
          {titleOf(wine)}
        </a>
        <LineQuantity
          id={fieldIdOf(wine)}
          label={
            wine.packSize > 1
              ? messages.wine.packs
              : wine.packSize
                ? messages.wine.quantity
                : messages.wine.items
          }
          value={quantity}
          available={left}
          fixed={reserved > 0 && messages.units({ count: quantity, pack: wine.packSize })}
          isSoldOut={isSoldOut}
          onChange={(next) => changeQuantity(wine, next)}
          onRemove={() => removeFromBasket(wine)}
        />
        {!reserved && quantity > left && unitsIn(cases, wine.id) > 0 && (
          <p class="soft">{savingTexts.alsoInCase}</p>
        )}
      </div>
      {!isSoldOut && (
        <span>
          {money(item.amount)}
          <PerLitre price={wine.price} of={wine} />
        </span>
      )}
    </li>
  );
}

type QuantityProps = ComponentProps<typeof Quantity> & {
  /** Replaces the controls while an order has reserved the line. */
  fixed: string | false;
  isSoldOut: boolean;
  onRemove: () => void;
};

function LineQuantity({ fixed, isSoldOut, onRemove, ...quantity }: QuantityProps) {
  if (fixed) return <p class="soft">{fixed}</p>;
  return (
    <div class="row">
      {isSoldOut ? (
        <p class="notice warning" role="status">
          {text.soldOut}
        </p>
      ) : (
        <Quantity {...quantity} />
      )}
      <button class="link" type="button" onClick={onRemove}>
        {text.remove}
      </button>
    </div>
  );
}
