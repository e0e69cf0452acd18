import type { Api } from "./api";
import { money } from "./format";
import { localized } from "./language";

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
