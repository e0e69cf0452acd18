/**
 * These functions explain why an order or an entry ended as it did, in words that staff can read
 * out to the customer.
 */

import type { Order } from "../../common/api";
import { day, deadline, isSameDay, milliseconds, ordinal, seconds } from "../../common/format";
import { hasEnded, isUnpaid } from "../../common/orderFacts";
import { numbersOf } from "../../common/Parcels";
import type { Attempt, Participation } from "../api";
import { text } from "../text";

const words = text.customers;

export const badgeOf = (order: Order) =>
  hasEnded(order) || order.refunded || order.hold === "CHARGEBACK"
    ? "ended"
    : isUnpaid(order)
      ? "warning"
      : "success";

/** Returns the hold that staff have to know of when they read the order's state. */
export const stoppingHoldOf = ({ hold, displayStatus }: Order) =>
  displayStatus === "ON_HOLD" || hold === "WITHDRAWAL" || hold === "CHARGEBACK" ? hold : undefined;

export function storyOf(order: Order): string {
  if (order.displayStatus === "REFUNDED") return words.refunded;
  const hold = stoppingHoldOf(order);
  if (hold) return text.holdReasons[hold];
  if (order.displayStatus === "WITHDRAWN") return words.withdrawn;
  if (order.hold === "POSTPONED") return text.holdReasons.POSTPONED;
  switch (order.status) {
    case "BACKORDERED":
      return words.waits({ place: ordinal(order.position ?? 1) });
    case "NOTPAYED":
      return words.toPay({ due: deadline(order.paymentDueAt!) });
    case "TIMEOUT":
      return words.notPaid({ due: deadline(order.paymentDueAt ?? order.updatedAt) });
    case "PREPARING":
      return order.packedAt ? words.packed : words.stories.PREPARING;
    case "SHIPPING":
      return order.shipment
        ? words.shipped({
            carrier: order.shipment.carrier,
            numbers: numbersOf(order.shipment).join(", "),
          })
        : text.orderStates.SHIPPING;
    case "READY":
      return words.ready({ due: deadline(order.pickup!.collectBy) });
    case "STOCK_OUT":
    case "CANCELLED":
      return order.reason === "OVERDUE" && order.pickup
        ? words.notCollected({ due: deadline(order.pickup.collectBy) })
        : words.endings[order.reason ?? "OPERATOR"];
    default:
      return words.stories[order.status];
  }
}

/** Formats a time, and adds the date if it is not on the day on which the sale opened. */
const during = ({ opensAt }: Participation, at: string, format = seconds) =>
  isSameDay(at, opensAt) ? format(at) : `${day(at)} ${format(at)}`;

function storyOfAttempt(
  participation: Participation,
  { result, at, position, lastSoldAt }: Attempt,
) {
  // If the last bottle was sold in the same second as this attempt, the time is shown with
  // milliseconds, so that it is clear which came first.
  const format = lastSoldAt && seconds(lastSoldAt) === seconds(at) ? milliseconds : seconds;
  const came = during(participation, at, format);
  switch (result) {
    case "SOLD_OUT":
      return `${words.soldOut({ at: came })} ${lastSoldAt ? words.lastSold({ at: during(participation, lastSoldAt, format) }) : ""}`;
    case "WAITLISTED":
      return words.onWaitlist({ at: came, place: ordinal(position!) });
    case "NOT_SERVED":
      return words.notServed({ at: came, place: ordinal(position!) });
    case "SALE_NOT_OPEN":
      return Date.parse(at) < Date.parse(participation.opensAt)
        ? words.tooEarly({ at: came, opening: seconds(participation.opensAt) })
        : words.notOpen({ at: came });
    default:
      return words.attempts[result]({ at: came });
  }
}

/** Attempts and orders, oldest first. */
export function stepsOf(participation: Participation): { story: string; order?: Order }[] {
  return [
    ...participation.attempts.map((it) => ({
      at: it.at,
      story: storyOfAttempt(participation, it),
    })),
    ...participation.orders.map((order) => ({
      at: order.placedAt,
      story: `${words.gotBottles({ at: during(participation, order.placedAt), units: bottlesIn([order]) })} ${storyOf(order)}`,
      order,
    })),
  ].toSorted((a, b) => Date.parse(a.at) - Date.parse(b.at));
}

const bottlesIn = (orders: Order[]) =>
  orders.flatMap(({ lines }) => lines).reduce((sum, { quantity }) => sum + quantity, 0);

/** The short answer to "Do I get a bottle?". */
export function verdictOf(participation: Participation): [label: string, look: string] {
  const bottles = (look: string) =>
    bottlesIn(participation.orders.filter((it) => badgeOf(it) === look));
  if (bottles("warning") > 0)
    return [words.verdicts.toPay({ units: bottles("warning") }), "warning"];
  if (bottles("success") > 0)
    return [words.verdicts.bought({ units: bottles("success") }), "success"];
  if (participation.attempts.some(({ result }) => result === "WAITLISTED")) {
    return [text.entryOutcomes.WAITLISTED, "warning"];
  }
  return participation.isOver ? [words.verdicts.none, "ended"] : [words.verdicts.noneYet, ""];
}
