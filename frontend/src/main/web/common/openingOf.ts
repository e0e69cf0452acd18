import type { Sale } from "./api";
import { now } from "./clock";
import { user } from "./user";

function ownAmong(tiers: Sale["tiers"] = []) {
  const { grade = "STANDARD", groups } = user.get() ?? {};
  return tiers.filter((tier) =>
    tier.groupId ? groups?.includes(tier.groupId) : !tier.grade || tier.grade === grade,
  );
}

/** Returns how many units this customer may buy, which is the highest limit of their tiers. */
export const limitOf = ({ tiers, perCustomer }: Sale) =>
  Math.max(0, ...ownAmong(tiers).map((tier) => tier.perCustomer ?? perCustomer)) || perCustomer;

/**
 * Returns when this customer can next enter. That is the opening of the customer's first tier or,
 * if that tier is sold out, of a later one.
 */
export function openingOf({ startsAt, status, tiers = [] }: Sale): string {
  const ownTiers = ownAmong(tiers);
  const isOpen = (tier: (typeof tiers)[number]) =>
    // An operator may have opened the first tier ahead of its time.
    Date.parse(tier.opensAt) <= now() || (tier === tiers[0] && status !== "SCHEDULED");
  const next = ownTiers.find((tier) => !isOpen(tier));
  return next && (status === "SOLD_OUT" || !ownTiers.some(isOpen)) ? next.opensAt : startsAt;
}
