import { messages } from "../messages";
import { apiPath } from "./apiPath";
import { isDrawn } from "./lottery";
import type { Api, OwnAllocation, SaleEvent, Wine } from "./api";

/**
 * The release and the allocation through which a customer can get a wine, besides ordering it from
 * the ordinary stock.
 */
export type Sales = { release?: SaleEvent | undefined; share?: OwnAllocation | undefined };

/** The releases and ballots that are planned or open. The gateway caches exactly this path. */
export const CURRENT_SALES = apiPath("/api/events", { current: true, size: 100 });

/**
 * Whether a customer may still get bottles from a release. Even a sold-out release may have a
 * waitlist, or bottles for a later tier.
 */
export const hasChances = ({ status, waitingLine, tiers, ballot }: SaleEvent) =>
  ballot?.stage === "DRAWN"
    ? false
    : status === "SOLD_OUT"
      ? waitingLine || !!tiers
      : status !== "CLOSED";

/** The terms and numbers of one wine of a sale. */
export type Item = Omit<Api["EventItem"], "price"> & { price?: number | null };

/** The wines of a sale or of a share. One without `items` has the fields of its only wine itself. */
export const itemsOf = <T>(sale: { items?: T[] }): T[] => sale.items ?? [sale as T];

/** A customer's share of each wine of an allocation. */
export const sharesOf = (allocation: OwnAllocation): Api["OwnItem"][] =>
  allocation.items ?? [allocation];

/** Whether a sale is shown under its own name with a list of wines, and not as its one wine. */
export const hasWineList = (event: SaleEvent) => itemsOf(event).length > 1 || !!event.ballot;

/** Says how many wines a sale has, and how they are shared out. */
export const summaryOf = (event: SaleEvent) =>
  messages.release.summary({
    count: itemsOf(event).length,
    way: event.ballot ? "ballot" : isDrawn(event) ? "draw" : "first",
  });

/** Returns the sale with the numbers and the status of one of its wines. */
export const itemOf = (event: SaleEvent, item: Item): SaleEvent => ({
  ...event,
  ...item,
  price: item.price ?? null,
});

/** The units of one wine that a customer can still order from an allocation. */
export const unitsLeft = ({ status, quantity, taken }: Api["OwnItem"]) =>
  status === "OPEN" ? Math.max(0, quantity - taken) : 0;

/** The wine's next release, and the allocation from which this customer can still take bottles. */
export const salesOf = (
  wine: Wine,
  events: SaleEvent[] = [],
  allocations: OwnAllocation[] = [],
): Sales => ({
  release: events
    .flatMap((event) =>
      itemsOf(event)
        .filter((it) => it.productId === wine.id)
        .map((it) => itemOf(event, it)),
    )
    .filter(hasChances)
    .sort(
      (a, b) =>
        Number(b.status === "OPEN") - Number(a.status === "OPEN") ||
        a.startsAt.localeCompare(b.startsAt),
    )[0],
  share: allocations
    .flatMap((allocation) => sharesOf(allocation).map((it) => ({ ...allocation, ...it })))
    .find((it) => it.productId === wine.id && unitsLeft(it) > 0),
});
