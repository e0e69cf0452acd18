import type { Order } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { getIfExists } from "../../common/getIfExists";
import { localized } from "../../common/language";
import { isNothingKept } from "../../common/orderFacts";
import { orderedTitleOf, titleOf } from "../../common/wineTexts";
import { savingTexts } from "../../messages/later";
import { addToBasket, basket, basketCases } from "../basket/basket";
import {
  addCase,
  casesLeft,
  isCaseInStock,
  quantityOfCase,
  mergedLines,
  singlesLeft,
} from "../basket/cases";

// An item may have become a draft, which customers cannot read.
const findWine = (id: string) => getIfExists(apiPath("/api/products/{id}", { id }));
const findCase = (id: string) => getIfExists(apiPath("/api/mixed-cases/{id}", { id }));

/** Whether the order is for singles of one wine, and nothing else. */
export const isOneWine = ({ items, requestedCases }: Order) =>
  items.length === 1 && !items[0]!.caseId && !requestedCases;

/**
 * Returns the mixed cases and the singles of an order, each with what it is today. Refunded items
 * are left out, unless there are no others.
 */
async function loadItems(order: Order) {
  const items = order.items
    .map((it) => ({ ...it, quantity: it.quantity - (isNothingKept(order) ? 0 : it.refunded) }))
    .filter(({ quantity }) => quantity > 0);
  const ordered: { caseId?: string; name?: string; quantity: number }[] =
    order.requestedCases ?? items.filter(({ caseId }) => caseId);
  const cases = await Promise.all(
    ordered.map(async (it) => {
      const mixedCase = await findCase(it.caseId!);
      const title = mixedCase ? localized(mixedCase.name) : orderedTitleOf(it);
      return { mixedCase, title: title || savingTexts.mixedCase, quantity: it.quantity };
    }),
  );
  // An order that never got its stock does not know the wines of its cases, and lists all as singles.
  const requested = cases.flatMap(({ mixedCase, quantity }) =>
    order.requestedCases && mixedCase ? [{ mixedCase, quantity }] : [],
  );
  const inCases = (id?: string) =>
    mergedLines([], requested).find(({ wine }) => wine.id === id)?.quantity ?? 0;
  const singles = await Promise.all(
    items
      .filter(({ productId }) => productId)
      .map((it) => ({ ...it, quantity: it.quantity - inCases(it.productId) }))
      .filter(({ quantity }) => quantity > 0)
      .map(async (line) => ({ line, wine: await findWine(line.productId!) })),
  );
  return { cases, singles };
}

/**
 * Puts the mixed cases and the singles of an order into the basket, at today's prices, as far as
 * they are in stock. What the basket already has counts, so that a second call adds nothing.
 *
 * @returns the titles of the items that are short, and whether any item is available
 */
export async function refillBasket(order: Order) {
  const { cases, singles } = await loadItems(order);
  const results: { title: string; quantity: number; inStock: number }[] = [];
  for (const { mixedCase, title, quantity } of cases) {
    let inStock = 0;
    if (mixedCase && isCaseInStock({ mixedCase, quantity })) {
      const line = { mixedCase, quantity };
      const others = basketCases.get().filter((it) => it.mixedCase.id !== mixedCase.id);
      inStock = Math.min(quantity, casesLeft(line, [...others, line]));
      if (inStock > 0) addCase(mixedCase, Math.max(0, inStock - quantityOfCase(mixedCase)));
    }
    results.push({ title, quantity, inStock });
  }
  for (const { line, wine } of singles) {
    const { quantity } = line;
    let inStock = 0;
    if (wine?.forSale) {
      inStock = Math.min(quantity, singlesLeft({ wine, quantity }, basketCases.get()));
      const there = basket.get().find((it) => it.wine.id === wine.id)?.quantity ?? 0;
      if (inStock > 0) addToBasket(wine, Math.max(0, inStock - there));
    }
    results.push({ title: wine ? titleOf(wine) : orderedTitleOf(line), quantity, inStock });
  }
  return {
    missing: results.filter((it) => it.inStock < it.quantity).map((it) => it.title),
    hasAny: results.some(({ inStock }) => inStock > 0),
  };
}
