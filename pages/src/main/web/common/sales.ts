import type { OwnAllocation, SaleEvent, Wine } from "./api";

/**
 * The release and the allocation through which a customer can get a wine, besides ordering it from
 * the ordinary stock.
 */
export type Sales = { release?: SaleEvent | undefined; share?: OwnAllocation | undefined };

/**
 * Whether a customer may still get bottles from a release. Even a sold-out release may have a
 * queue, or bottles for a later tier.
 */
const hasChances = ({ status, waitingLine, tiers }: SaleEvent) =>
  status === "SOLD_OUT" ? waitingLine || !!tiers : status !== "CLOSED";

/** The wine's next release, and the allocation from which this customer can still take bottles. */
export const salesOf = (
  wine: Wine,
  events: SaleEvent[] = [],
  allocations: OwnAllocation[] = [],
): Sales => ({
  release: events
    .filter((it) => it.productId === wine.id && hasChances(it))
    .sort(
      (a, b) =>
        Number(b.status === "OPEN") - Number(a.status === "OPEN") ||
        a.startsAt.localeCompare(b.startsAt),
    )[0],
  share: allocations.find(
    (it) => it.productId === wine.id && it.status === "OPEN" && it.taken < it.quantity,
  ),
});
