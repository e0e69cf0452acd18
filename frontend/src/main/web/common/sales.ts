import { messages } from "../messages";
import { apiPath } from "./apiPath";
import { isDrawn } from "./lottery";
import type { Api, OwnAllocation, Sale, Wine } from "./api";

/**
 * The release and the allocation through which a customer can get a wine, besides ordering it from
 * the ordinary stock.
 */
export type Sales = { release?: Sale | undefined; share?: OwnAllocation | undefined };

/** The releases and ballots that are planned or open. The gateway caches exactly this path. */
export const CURRENT_SALES = apiPath("/api/sales", { current: true, size: 100 });

/**
 * Whether a customer may still get bottles from a release. Even a sold-out release may have a
 * waitlist, or bottles for a later tier.
 */
export const hasChances = ({ status, hasWaitlist, tiers, ballot }: Sale) =>
  ballot?.stage === "DRAWN"
    ? false
    : status === "SOLD_OUT"
      ? hasWaitlist || !!tiers
      : status !== "CLOSED";

/** The terms and numbers of one wine of a sale. */
export type Item = Omit<Api["SaleItem"], "price"> & { price?: number | null };

/** The wines of a sale or of a share. One without `items` has the fields of its only wine itself. */
export const itemsOf = <T>(sale: { items?: T[] }): T[] => sale.items ?? [sale as T];

/** A customer's share of each wine of an allocation. */
export const sharesOf = (allocation: OwnAllocation): Api["OwnItem"][] =>
  allocation.items ?? [allocation];

/** Whether a sale is shown under its own name with a list of wines, and not as its one wine. */
export const hasWineList = (sale: Sale) => itemsOf(sale).length > 1 || !!sale.ballot;

/** Describes how many wines a sale has, and how they are shared out. */
export const summaryOf = (sale: Sale) =>
  messages.release.summary({
    count: itemsOf(sale).length,
    kind: sale.ballot ? "ballot" : isDrawn(sale) ? "draw" : "first",
  });

/** Returns the sale with the numbers and the status of one of its wines. */
export const itemOf = (sale: Sale, item: Item): Sale => ({
  ...sale,
  ...item,
  price: item.price ?? null,
});

/** The units of one wine that a customer can still order from an allocation. */
export const unitsLeft = ({ status, quantity, taken }: Api["OwnItem"]) =>
  status === "OPEN" ? Math.max(0, quantity - taken) : 0;

/** The wine's next release, and the allocation from which this customer can still take bottles. */
export const salesOf = (
  wine: Wine,
  sales: Sale[] = [],
  allocations: OwnAllocation[] = [],
): Sales => ({
  release: sales
    .flatMap((sale) =>
      itemsOf(sale)
        .filter((it) => it.productId === wine.id)
        .map((it) => itemOf(sale, it)),
    )
    .filter(hasChances)
    .sort(
      (a, b) =>
        Number(b.status === "OPEN") - Number(a.status === "OPEN") ||
        a.startsAt.localeCompare(b.startsAt),
    )[0],
  share: allocations
    .flatMap((allocation) =>
      sharesOf(allocation).map((it) => ({
        ...allocation,
        ...it,
        actions: { ...allocation.actions, ...it.actions },
      })),
    )
    .find((it) => it.productId === wine.id && unitsLeft(it) > 0),
});
