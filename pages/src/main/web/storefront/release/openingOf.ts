import type { SaleEvent } from "../../common/api";
import { now } from "../../common/clock";
import { member } from "../../common/member";

/**
 * Returns when this customer can next enter. That is the opening of the customer's first tier or,
 * if that tier is sold out, of a later one.
 */
export function openingOf({ startsAt, status, tiers = [] }: SaleEvent): string {
  const { grade = "STANDARD", groups } = member.get() ?? {};
  const mine = tiers.filter((tier) =>
    tier.groupId ? groups?.includes(tier.groupId) : !tier.grade || tier.grade === grade,
  );
  const isOpen = (tier: (typeof tiers)[number]) =>
    // An operator may have opened the first tier ahead of its time.
    Date.parse(tier.opensAt) <= now() || (tier === tiers[0] && status !== "SCHEDULED");
  const next = mine.find((tier) => !isOpen(tier));
  return next && (status === "SOLD_OUT" || !mine.some(isOpen)) ? next.opensAt : startsAt;
}
