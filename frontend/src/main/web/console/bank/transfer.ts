import type { Api } from "../../common/api";
import { day, money } from "../../common/format";
import { shop } from "../../common/shop";
import { text } from "../text";
import { instantOf } from "../timeInput";

export type Transfer = Api["BankTransferView"];

export type Effect = NonNullable<Transfer["effect"]>;

export const amountOf = ({ amount, currency, decimalAmount }: Transfer) =>
  currency === shop.currency ? money(amount) : `${decimalAmount} ${currency}`;

export const dayOf = ({ bookedOn }: { bookedOn: string }) => day(instantOf(`${bookedOn}T12:00`));

export const payerOf = ({ payer }: Transfer) => payer || text.bank.noPayer;

/** Describes what recording a transfer would do to an order that lacks `missing`. */
export function effectText(effect: Effect, { amount }: Transfer, missing: number) {
  const { effects } = text.bank;
  const difference = { amount: money(Math.abs(amount - missing)) };
  switch (effect) {
    case "TOO_LITTLE":
      return text.offline.tooLittle(difference);
    case "TOO_MUCH":
      return text.offline.tooMuch(difference);
    case "ALREADY_PAID":
      return text.offline.twice({ amount: money(amount) });
    case "TOO_LATE":
      return text.offline.tooLate({ amount: money(amount) });
    default:
      return effects[effect];
  }
}
