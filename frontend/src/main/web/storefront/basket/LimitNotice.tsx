import { useEffect, useState } from "preact/hooks";
import { Failure } from "../../common/Failure";
import { call, problemOf, type Problem } from "../../common/session";
import { user } from "../../common/user";
import { titleOf } from "../../common/wineTexts";
import { orderTexts } from "../../messages/later";
import type { BasketLine } from "./basket";

const LIMITS = ["UNPAID_LIMIT_REACHED", "NETWORK_LIMIT_REACHED", "ORDERING_PAUSED"];

/** A customer who steps through quantities sends one request. */
const DEBOUNCE = 300;

type Props = { lines: BasketLine[]; promoCode: string | undefined };

/**
 * Names the limit that would reject this order. It does not block the button, because the limit may
 * have ended by the click. The order itself reports any other problem.
 */
export function LimitNotice({ lines, promoCode }: Props) {
  const body = {
    lines: lines.map(({ wine, quantity }) => ({ productId: wine.id, quantity })),
    ...(promoCode && { promoCode }),
  };
  const key = JSON.stringify([body, user.use()?.id]);
  const [result, setResult] = useState<{ key: string; problem: Problem }>();
  useEffect(() => {
    setResult(undefined);
    const check = () =>
      call("POST", "/api/orders/limit-checks", { body }).catch((error: unknown) =>
        setResult({ key, problem: problemOf(error) }),
      );
    const timer = setTimeout(check, DEBOUNCE);
    return () => clearTimeout(timer);
  }, [key]);
  if (result?.key !== key || !LIMITS.includes(result.problem.code)) return null;
  const scarce = lines.filter(({ wine }) => result.problem.scarceProductIds?.includes(wine.id));
  return (
    <>
      <Failure of={result.problem} />
      {scarce.length > 0 && (
        <p>
          {orderTexts.checkout.scarce({ wines: scarce.map((it) => titleOf(it.wine)).join(", ") })}
        </p>
      )}
    </>
  );
}
