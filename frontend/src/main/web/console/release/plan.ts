import type { Api, Sale } from "../../common/api";
import { itemsOf } from "../../common/sales";
import type { SaleItem } from "../api";
import { amountOf, typedAmount } from "../MoneyField";
import { daysAfter, eveningIn, instantOf, minuteOf } from "../typedTime";

type Kind = "RELEASE" | "ALLOCATION" | "BALLOT";

/** The values of the form that plans a release, an allocation or a ballot. */
export type TypedPlan = ReturnType<typeof typedPlanOf>;
export type TypedItem = ReturnType<typeof typedItemOf>;

/** @param key identifies the item's fields. A stored item has the id of its wine. */
const typedItemOf = (key: string, item: Partial<SaleItem>) => ({
  key,
  productId: item.productId ?? "",
  quantity: String(item.quantity ?? ""),
  perCustomer: String(item.perCustomer ?? 1),
  price: typedAmount(item.price),
  firstQuantity: String(item.tiers?.[0]?.quantity ?? ""),
});

let itemsAdded = 0;

export const newItem = (productId = "") => typedItemOf(String(itemsAdded++), { productId });

/** Proposes the times that the merchant has not typed. Each follows the one before it. */
export function proposedTimes(kind: Kind, typed: Partial<Record<Time, string>>) {
  const startsAt = typed.startsAt || eveningIn(3);
  const entriesUntil = typed.entriesUntil || daysAfter(startsAt, 7);
  const listClosesAt = typed.listClosesAt || daysAfter(entriesUntil, 1);
  const drawAt = typed.drawAt || daysAfter(listClosesAt, 1);
  const endsAt = daysAfter(kind === "BALLOT" ? drawAt : startsAt, 7);
  return { startsAt, entriesUntil, listClosesAt, drawAt, endsAt };
}

type Time = "startsAt" | "entriesUntil" | "listClosesAt" | "drawAt";

const typedTime = (at: string | undefined) => (at ? minuteOf(at) : "");

/** Returns the form's values for a sale, or those with which a new one begins. */
export function typedPlanOf(sale?: Sale) {
  const { tiers = [], safeguards = {}, ballot }: Partial<Sale> = sale ?? {};
  return {
    kind: (sale?.kind ?? "RELEASE") as Kind,
    name: sale?.name ?? "",
    items: sale ? itemsOf(sale).map((it) => typedItemOf(it.productId, it)) : [newItem()],
    minimumBottles: String(sale?.minimumBottles || ""),
    startsAt: typedTime(sale?.startsAt),
    entriesUntil: typedTime(ballot?.entriesUntil),
    listClosesAt: typedTime(ballot?.listClosesAt),
    drawAt: typedTime(ballot?.drawAt),
    endsAt: typedTime(sale?.endsAt),
    winsMax: String(ballot?.winsMax ?? ""),
    usesBeacon: !ballot || !!ballot.beacon,
    hasWaitlist: sale?.hasWaitlist ?? true,
    paymentWindow: sale?.paymentWindow ?? "",
    paymentMethods: sale?.paymentMethods ?? [],
    forAllAt: tiers.length > 1 ? minuteOf(tiers.at(-1)!.opensAt) : "",
    groupId: tiers[0]?.groupId ?? "",
    lotteryWindow: safeguards.lotteryWindow ?? "",
    confirmedBefore: typedTime(safeguards.confirmedBefore),
    boughtBefore: !!safeguards.boughtBefore,
    reviewed: !!safeguards.reviewed,
  };
}

/** The form's times have no seconds, so an unchanged time would move if it were read again. */
const instantOr = (stored: string | undefined, typed: string) =>
  stored && minuteOf(stored) === typed ? stored : instantOf(typed);

/**
 * Converts the form's values to those of the API.
 *
 * @param before the release that is being changed
 * @param listsItems false for the API's short form, which has the fields of the only wine on top
 */
export function planOf(typed: TypedPlan, before?: Sale, listsItems = typed.items.length > 1) {
  const startsAt = instantOr(before?.startsAt, typed.startsAt);
  const tiers = typed.items.map((item) =>
    tiersOf(typed, item, startsAt, storedTiers(item, before)),
  );
  const items = typed.items.map((item, index) => ({
    ...itemOf(item),
    tiers: tiers[index]?.map(({ quantity, perCustomer }) => ({ quantity, perCustomer })),
  }));
  return {
    name: typed.name,
    ...(listsItems ? { items } : itemOf(typed.items[0]!)),
    minimumBottles: Number(typed.minimumBottles),
    startsAt,
    endsAt: instantOr(before?.endsAt, typed.endsAt),
    hasWaitlist: typed.kind === "RELEASE" && typed.hasWaitlist,
    paymentWindow: typed.paymentWindow || undefined,
    paymentMethods: typed.paymentMethods.length > 0 ? typed.paymentMethods : undefined,
    tiers: listsItems ? tiers[0]?.map(withoutLimits) : tiers[0],
    ballot: typed.kind === "BALLOT" ? ballotOf(typed, before?.ballot) : undefined,
    safeguards: safeguardsOf(typed, before?.safeguards),
  };
}

export const itemOf = ({ productId, quantity, perCustomer, price }: TypedItem) => ({
  productId,
  quantity: Number(quantity),
  perCustomer: Number(perCustomer),
  price: price ? amountOf(price) : undefined,
});

const ballotOf = (typed: TypedPlan, before: Sale["ballot"]) => ({
  entriesUntil: instantOr(before?.entriesUntil, typed.entriesUntil),
  listClosesAt: instantOr(before?.listClosesAt, typed.listClosesAt),
  drawAt: instantOr(before?.drawAt, typed.drawAt),
  winsMax: typed.winsMax && typed.items.length > 1 ? Number(typed.winsMax) : undefined,
  usesBeacon: typed.usesBeacon,
});

/** Returns the part of a tier that all wines of an offer share. */
const withoutLimits = ({ grade, groupId, opensAt }: Api["Tier"]) => ({
  ...(grade && { grade }),
  ...(groupId && { groupId }),
  opensAt,
});

const storedTiers = ({ key }: TypedItem, sale: Sale | undefined) =>
  sale &&
  (itemsOf(sale).find((it) => it.productId === key)?.tiers ?? sale.tiers?.map(withoutLimits));

/** The API allows more tiers and limits than the form has fields for. They are kept. */
function tiersOf(
  { forAllAt, groupId }: TypedPlan,
  { firstQuantity }: TypedItem,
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
  { lotteryWindow, confirmedBefore, boughtBefore, reviewed }: TypedPlan,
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
export function changesOf(sale: Sale, typed: TypedPlan): Api["SalePatch"] {
  const listsItems = itemsOf(sale).length > 1 || typed.items.length > 1;
  const before: Record<string, unknown> = planOf(typedPlanOf(sale), sale, listsItems);
  const after: Record<string, unknown> = planOf(typed, sale, listsItems);
  const changed = Object.keys(after).filter(
    (name) => JSON.stringify(after[name]) !== JSON.stringify(before[name]),
  );
  // New tiers would replace the limits that the wines have in them.
  if (listsItems && changed.includes("tiers")) changed.push("items");
  return Object.fromEntries(changed.map((name) => [name, after[name] ?? null]));
}
