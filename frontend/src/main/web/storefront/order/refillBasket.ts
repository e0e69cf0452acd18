import type { Order } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { getIfExists } from "../../common/getIfExists";
import { localized } from "../../common/language";
import { splitByCase } from "../../common/orderItems";
import { orderedTitleOf, titleOf } from "../../common/wineTexts";
import { savingTexts } from "../../messages/later";
import { addToBasket, basket, basketCases } from "../basket/basket";
import { addCase, casesLeft, isCaseInStock, quantityOfCase, singlesLeft } from "../basket/cases";

// An item may have become a draft, which customers cannot read.
const findWine = (id: string) => getIfExists(apiPath("/api/products/{id}", { id }));
const findCase = (id: string) => getIfExists(apiPath("/api/mixed-cases/{id}", { id }));

/** Returns the mixed cases and the singles of an order, each with what it is today. */
async function loadItems(order: Order) {
  const cases = await Promise.all(
    (order.cases ?? order.requestedCases ?? []).map(async ({ caseId, quantity }) => ({
      caseId,
      quantity,
      mixedCase: await findCase(caseId),
      ordered: order.cases?.find((it) => it.caseId === caseId),
    })),
  );
  // An order that never got its stock does not know the names and the wines of its cases.
  const described = cases.map(({ ordered, mixedCase, caseId, quantity }) => ({
    caseId,
    quantity,
    price: 0,
    name: mixedCase?.name ?? { en: savingTexts.mixedCase },
    parts: (mixedCase?.parts ?? []).map((it) => ({
      productId: it.product.id,
      quantity: it.quantity,
    })),
    ...ordered,
    mixedCase,
  }));
  const singles = await Promise.all(
    splitByCase({ lines: order.lines, cases: described }).singles.map(async (line) => ({
      line,
      wine: await findWine(line.productId),
    })),
  );
  return { cases: described, singles };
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
  for (const { mixedCase, name, quantity } of cases) {
    let inStock = 0;
    if (mixedCase && isCaseInStock({ mixedCase, quantity })) {
      const line = { mixedCase, quantity };
      const others = basketCases.get().filter((it) => it.mixedCase.id !== mixedCase.id);
      inStock = Math.min(quantity, casesLeft(line, [...others, line]));
      if (inStock > 0) addCase(mixedCase, Math.max(0, inStock - quantityOfCase(mixedCase)));
    }
    results.push({ title: localized(name), quantity, inStock });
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
