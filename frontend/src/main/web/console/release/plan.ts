import type { Api, Sale } from "../../common/api";
import { itemsOf } from "../../common/sales";
import type { SaleItem } from "../api";
import { amountOf, amountInput } from "../MoneyField";
import { daysAfter, eveningIn, instantOr, minuteOf } from "../timeInput";

type Kind = "RELEASE" | "ALLOCATION" | "BALLOT";

/** The values of the form that plans a release, an allocation or a ballot. */
export type PlanValues = ReturnType<typeof planValuesOf>;
export type ItemValues = ReturnType<typeof itemValuesOf>;

/** @param key identifies the item's fields. A stored item has the id of its wine. */
const itemValuesOf = (key: string, item: Partial<SaleItem>) => ({
  key,
  productId: item.productId ?? "",
  quantity: String(item.quantity ?? ""),
  perCustomer: String(item.perCustomer ?? 1),
  price: amountInput(item.price),
  firstQuantity: String(item.tiers?.[0]?.quantity ?? ""),
});

let itemsAdded = 0;

export const newItem = (productId = "") => itemValuesOf(String(itemsAdded++), { productId });

/** Proposes the times that the merchant has not typed. Each follows the one before it. */
export function proposedTimes(kind: Kind, formValues: Partial<Record<Time, string>>) {
  const startsAt = formValues.startsAt || eveningIn(3);
  const entriesUntil = formValues.entriesUntil || daysAfter(startsAt, 7);
  const listClosesAt = formValues.listClosesAt || daysAfter(entriesUntil, 1);
  const drawAt = formValues.drawAt || daysAfter(listClosesAt, 1);
  const endsAt = daysAfter(kind === "BALLOT" ? drawAt : startsAt, 7);
  return { startsAt, entriesUntil, listClosesAt, drawAt, endsAt };
}

type Time = "startsAt" | "entriesUntil" | "listClosesAt" | "drawAt";

const timeInput = (at: string | undefined) => (at ? minuteOf(at) : "");

/** Returns the form's values for a sale, or those with which a new one begins. */
export function planValuesOf(sale?: Sale) {
  const { tiers = [], safeguards = {}, ballot }: Partial<Sale> = sale ?? {};
  return {
    kind: (sale?.kind ?? "RELEASE") as Kind,
    name: sale?.name ?? "",
    items: sale ? itemsOf(sale).map((it) => itemValuesOf(it.productId, it)) : [newItem()],
    /** The units that the sale has set aside already, by product id. */
    held: new Map(
      sale && itemsOf(sale).map((it) => [it.productId, it.quantity - (it.missing ?? 0)]),
    ),
    minimumBottles: String(sale?.minimumBottles || ""),
    startsAt: timeInput(sale?.startsAt),
    entriesUntil: timeInput(ballot?.entriesUntil),
    listClosesAt: timeInput(ballot?.listClosesAt),
    drawAt: timeInput(ballot?.drawAt),
    endsAt: timeInput(sale?.endsAt),
    winsMax: String(ballot?.winsMax ?? ""),
    usesBeacon: !ballot || !!ballot.beacon,
    hasWaitlist: sale?.hasWaitlist ?? true,
    paymentWindow: sale?.paymentWindow ?? "",
    paymentMethods: sale?.paymentMethods ?? [],
    forAllAt: tiers.length > 1 ? minuteOf(tiers.at(-1)!.opensAt) : "",
    groupId: tiers[0]?.groupId ?? "",
    lotteryWindow: safeguards.lotteryWindow ?? "",
    confirmedBefore: timeInput(safeguards.confirmedBefore),
    boughtBefore: !!safeguards.boughtBefore,
    reviewed: !!safeguards.reviewed,
  };
}

/**
 * Converts the form's values to those of the API.
 *
 * @param before the release that is being changed
 * @param listsItems false for the API's short form, which has the fields of the only wine on top
 */
export function planOf(
  formValues: PlanValues,
  before?: Sale,
  listsItems = formValues.items.length > 1,
) {
  const startsAt = instantOr(before?.startsAt, formValues.startsAt);
  const tiers = formValues.items.map((item) =>
    tiersOf(formValues, item, startsAt, storedTiers(item, before)),
  );
  const items = formValues.items.map((item, index) => ({
    ...itemOf(item),
    tiers: tiers[index]?.map(({ quantity, perCustomer }) => ({ quantity, perCustomer })),
  }));
  return {
    name: formValues.name,
    ...(listsItems ? { items } : itemOf(formValues.items[0]!)),
    minimumBottles: Number(formValues.minimumBottles),
    startsAt,
    endsAt: instantOr(before?.endsAt, formValues.endsAt),
    hasWaitlist: formValues.kind === "RELEASE" && formValues.hasWaitlist,
    paymentWindow: formValues.paymentWindow || undefined,
    paymentMethods: formValues.paymentMethods.length > 0 ? formValues.paymentMethods : undefined,
    tiers: listsItems ? tiers[0]?.map(withoutLimits) : tiers[0],
    ballot: formValues.kind === "BALLOT" ? ballotOf(formValues, before?.ballot) : undefined,
    safeguards: safeguardsOf(formValues, before?.safeguards),
  };
}

export const itemOf = ({ productId, quantity, perCustomer, price }: ItemValues) => ({
  productId,
  quantity: Number(quantity),
  perCustomer: Number(perCustomer),
  price: price ? amountOf(price) : undefined,
});

const ballotOf = (formValues: PlanValues, before: Sale["ballot"]) => ({
  entriesUntil: instantOr(before?.entriesUntil, formValues.entriesUntil),
  listClosesAt: instantOr(before?.listClosesAt, formValues.listClosesAt),
  drawAt: instantOr(before?.drawAt, formValues.drawAt),
  winsMax:
    formValues.winsMax && formValues.items.length > 1 ? Number(formValues.winsMax) : undefined,
  usesBeacon: formValues.usesBeacon,
});

/** Returns the part of a tier that all wines of an offer share. */
const withoutLimits = ({ grade, groupId, opensAt }: Api["Tier"]) => ({
  ...(grade && { grade }),
  ...(groupId && { groupId }),
  opensAt,
});

const storedTiers = ({ key }: ItemValues, sale: Sale | undefined) =>
  sale &&
  (itemsOf(sale).find((it) => it.productId === key)?.tiers ?? sale.tiers?.map(withoutLimits));

/** The API allows more tiers and limits than the form has fields for. They are kept. */
function tiersOf(
  { forAllAt, groupId }: PlanValues,
  { firstQuantity }: ItemValues,
  startsAt: string,
  before: Api["Tier"][] = [],
): Api["Tier"][] | undefined {
  if (!forAllAt) return before.length === 1 ? [{ ...before[0], opensAt: startsAt }] : undefined;
  const first = before.length > 1 ? before[0] : undefined;
  const last = before.at(-1);
  const grade = first && !first.groupId ? first.grade : "VIP";
  return [
    {
      ...(groupId ? { groupId } : grade && { grade }),
      opensAt: startsAt,
      ...(firstQuantity && { quantity: Number(firstQuantity) }),
      ...(first?.perCustomer && { perCustomer: first.perCustomer }),
    },
    ...before.slice(1, -1),
    { ...last, opensAt: instantOr(last?.opensAt, forAllAt) },
  ];
}

function safeguardsOf(
  { lotteryWindow, confirmedBefore, boughtBefore, reviewed }: PlanValues,
  before: Sale["safeguards"],
) {
  const chosen = {
    ...(lotteryWindow && { lotteryWindow }),
    ...(confirmedBefore && {
      confirmedBefore: instantOr(before?.confirmedBefore, confirmedBefore),
    }),
    ...(boughtBefore && { boughtBefore }),
    ...(reviewed && { reviewed }),
  };
  return Object.keys(chosen).length > 0 ? chosen : undefined;
}

/** Returns only what was changed, with null for what was removed. */
export function changesOf(sale: Sale, formValues: PlanValues): Api["SalePatch"] {
  const listsItems = itemsOf(sale).length > 1 || formValues.items.length > 1;
  const before: Record<string, unknown> = planOf(planValuesOf(sale), sale, listsItems);
  const after: Record<string, unknown> = planOf(formValues, sale, listsItems);
  const changed = Object.keys(after).filter(
    (name) => JSON.stringify(after[name]) !== JSON.stringify(before[name]),
  );
  // New tiers would replace the limits that the wines have in them.
  if (listsItems && changed.includes("tiers")) changed.push("items");
  return Object.fromEntries(changed.map((name) => [name, after[name] ?? null]));
}
