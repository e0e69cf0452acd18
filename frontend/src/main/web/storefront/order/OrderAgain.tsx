import { useState } from "preact/hooks";
import { delivery as text } from "../../messages/later";
import type { Order } from "../../common/api";
import { Failure } from "../../common/Failure";
import { go } from "../../common/router";
import { useAction } from "../../common/useAction";
import { refillBasket } from "./refillBasket";

export function OrderAgain({ order }: { order: Order }) {
  const { isBusy, problem, run } = useAction();
  const [result, setResult] = useState<{ missing: string[]; hasAny: boolean }>();

  const fillBasket = async () => {
    const filled = await refillBasket(order);
    if (filled.missing.length === 0) go("/basket");
    else setResult(filled);
  };
  return (
    <>
      <button
        class="button"
        type="button"
        aria-disabled={isBusy}
        onClick={() => void run(fillBasket)}
      >
        {text.again}
      </button>
      <Failure of={problem} />
      {result && (
        <p class="notice" role="alert">
          {text.notAgain({ wines: result.missing.join("; ") })}{" "}
          {result.hasAny && <a href="/basket">{text.restInBasket}</a>}
        </p>
      )}
    </>
  );
}
