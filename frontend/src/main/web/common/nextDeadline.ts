import { messages } from "../messages";
import type { Sale } from "./api";
import { longDay, time } from "./format";

export type Deadline = { of: "opening" | "entries" | "draw" | "end"; at: string };

/**
 * Returns the next time that matters in a sale that has not ended. A ballot stays open long after
 * its entries, so its end comes last.
 *
 * @param opensAt when the reader can next enter, if that depends on the reader's tier
 */
export function nextDeadline(sale: Sale, opensAt = sale.startsAt): Deadline {
  const { status, startsAt, endsAt, ballot } = sale;
  if (status === "SCHEDULED" || opensAt !== startsAt) return { of: "opening", at: opensAt };
  if (!ballot || ballot.stage === "DRAWN") return { of: "end", at: endsAt };
  return ballot.stage === "PLANNED" || ballot.stage === "ENTERING"
    ? { of: "entries", at: ballot.entriesUntil }
    : { of: "draw", at: ballot.drawAt };
}

/** Describes what happens when, such as "Entries end on Friday 4 December at 14:00." */
export const deadlineText = ({ of, at }: Deadline) =>
  messages.release.deadline({ of, date: longDay(at), at: time(at) });

/** Returns the sales that have not ended, the one with the nearest deadline first. */
export const byDeadline = (sales: Sale[], openingOf?: (sale: Sale) => string) =>
  sales
    .filter(({ status }) => status !== "CLOSED")
    .map((sale) => ({ sale, deadline: nextDeadline(sale, openingOf?.(sale)) }))
    .sort((a, b) => Date.parse(a.deadline.at) - Date.parse(b.deadline.at));
