import { offerTexts, releaseTexts } from "../../messages/later";
import type { Order, Sale } from "../../common/api";
import { hasEnded, unitsOf } from "../../common/orderFacts";
import { Quantity } from "../Quantity";
import { useCanOrderAgain } from "./useCanOrderAgain";
import type { QuantityChoice } from "./useQuantityChoice";

const text = releaseTexts.choice;

type Props = {
  requested: QuantityChoice;
  minimum: number;
  limit: number;
  choose: (next: QuantityChoice) => void;
  pack: number;
};

/** Asks how many units of a release the customer wants, and whether fewer would do. */
export const Choice = ({ requested, minimum, limit, choose, pack }: Props) => (
  <>
    <Quantity
      id="quantity"
      label={releaseTexts.allocation.howMany({ pack })}
      value={requested.quantity}
      available={limit}
      onChange={(next) => choose({ ...requested, quantity: Math.min(next, limit) })}
    />
    {minimum > 1 && <p class="soft">{offerTexts.minimum({ count: minimum * pack })}</p>}
    {requested.quantity > 1 && (
      <label class="check">
        <input
          type="checkbox"
          checked={requested.acceptsFewer}
          onChange={({ currentTarget }) =>
            choose({ ...requested, acceptsFewer: currentTarget.checked })
          }
        />
        <span>{text.fewer}</span>
      </label>
    )}
  </>
);

type AgainProps = { sale: Sale; order: Order; startAgain: (bought: number) => void };

/** Leads a winner back to the choice of a quantity. */
export function EnterAgain({ sale, order, startAgain }: AgainProps) {
  const bought = hasEnded(order) ? 0 : unitsOf(order);
  if (!useCanOrderAgain(sale, order)) return null;
  return (
    <div class="row">
      <button class="button" type="button" onClick={() => startAgain(bought)}>
        {bought ? text.more : text.again}
      </button>
    </div>
  );
}
