import type { Api, Order } from "./api";
import { money } from "./format";
import { localized } from "./language";

/** Returns the part of an order's discount that is not a saving: its promo code and goodwill. */
export const promoDiscountOf = ({ discount, savings = [] }: Order) =>
  savings.reduce((rest, { amount }) => rest - amount, discount);

type Props = { of: Api["OrderSaving"][] | undefined; format?: (amount: number) => string };

/** The rows of a sum for automatic discounts and mixed cases, each by its name. */
export const Savings = ({ of: savings = [], format = money }: Props) => (
  <>
    {savings.map(({ name, amount }) => (
      <div class="saving">
        <dt>{localized(name)}</dt>
        <dd>−{format(amount)}</dd>
      </div>
    ))}
  </>
);
