import { useEffect, useRef, useState } from "preact/hooks";
import type { Api, Coupon, DiscountQuote } from "../common/api";
import { apiPath } from "../common/apiPath";
import { now } from "../common/clock";
import { Field } from "../common/Field";
import { day, deadline, money } from "../common/format";
import { ResendLink } from "../common/ResendLink";
import { useQuery } from "../common/router";
import { call, isLoggedIn, RejectedError, type Problem } from "../common/session";
import { useAction } from "../common/useAction";
import { useLoaded } from "../common/useLoaded";
import { orderTexts } from "../messages/later";
import { LoginLinkForm } from "./account/LoginLink";
import { usePriceQuote } from "./basket/usePriceQuote";
import { useDraft } from "./checkoutDraft";

const text = orderTexts.basket.coupon;

/** An order that was just cancelled returns its code within a moment, so these are asked again. */
const IN_USE = ["DISCOUNT_CODE_ALREADY_USED", "DISCOUNT_CODE_USED_UP"];
const RETURN = { attempts: 5, millis: 1000 };

/** Normalises a coupon code as coupon-service does: case and hyphens do not matter, and letters that
 * look like 0 or 1 are read as those digits. */
const plain = (code: string) =>
  code.toUpperCase().replace(/[\s-]/g, "").replace(/[IL]/g, "1").replace(/O/g, "0");

/** One of the customer's own coupons, or a quoted discount code. */
type Promo = Pick<DiscountQuote, "code" | "terms" | "minimumSubtotal"> & Partial<Coupon>;

/** What is to be priced. The `subtotal` has the list prices on the page. */
type Basket = {
  request: Api["PriceQuoteRequest"];
  subtotal: number;
  /** Whether the page shows no total, and so needs a quote only if there is a code. */
  isOnlyForCodes?: boolean;
};

type Buyer = { email?: string; hasUnpaidOrder?: boolean; isOrdering?: boolean };

/**
 * Returns the promo code for an order, its one field, and the quote with it. The customer's coupon
 * with the highest discount is applied by default.
 */
export function usePromoCode(
  { request, subtotal, isOnlyForCodes }: Basket,
  { email, hasUnpaidOrder = false, isOrdering = false }: Buyer = {},
) {
  const [choice, choose] = useDraft("promoCode");
  const [typed = "", setTyped] = useDraft("typedCode");
  const own = useLoaded(
    isLoggedIn() ? apiPath("/api/coupons", { size: 100 }) : undefined,
    ({ content }) =>
      content.some(({ code, used }) => used && code === choice) ? 3 * RETURN.millis : undefined,
  );
  const [entered, setEntered] = useState<Promo>();
  const [wasInterrupted, setInterrupted] = useState(false);
  const { isBusy, problem, run } = useAction();
  const [query, changeQuery] = useQuery();
  const form = useRef<HTMLFormElement>(null);

  const coupons: Promo[] = own.data?.content ?? [];
  const known = entered ? [entered, ...coupons] : coupons;
  const valid = known.filter((it) => !invalidReason(it));
  const promoCodes = valid.map(({ code, minimumSubtotal, terms }) => ({
    code,
    minimumSubtotal,
    ...terms,
  }));
  const { quote, isLoading } = usePriceQuote(
    isOnlyForCodes && valid.length === 0 ? { lines: [] } : { ...request, promoCodes },
    subtotal,
    isOrdering,
  );
  const outcomeOf = ({ code }: Promo) => quote?.promoCodes.find((it) => it.code === code);
  // If the quote has failed, the customer must not lose a coupon. The order then decides.
  const usable = quote
    ? quote.promoCodes.flatMap((it) =>
        it.problem ? [] : valid.filter(({ code }) => code === it.code),
      )
    : valid.filter(({ minimumSubtotal }) => subtotal >= minimumSubtotal);
  const chosen = known.find(({ code }) => code === choice);
  const promo = choice === "" ? undefined : (usable.find((it) => it === chosen) ?? usable[0]);

  const requestQuote = async (code: string, attempts = 1): Promise<Promo> => {
    try {
      const quoted = await call("POST", "/api/discount-codes/quotes", { body: { code } });
      setEntered(quoted);
      return quoted;
    } catch (error) {
      const isInUse = error instanceof RejectedError && IN_USE.includes(error.problem.code);
      if (!isInUse || attempts === 1) throw error;
      await new Promise((resolve) => setTimeout(resolve, RETURN.millis));
      return requestQuote(code, attempts - 1);
    }
  };
  /** A code that is rejected stays in the field. */
  const apply = (code: string, attempts?: number) =>
    run(async () => {
      setTyped(code);
      const found = coupons.find((it) => plain(it.code) === plain(code));
      choose((found ?? (await requestQuote(code.trim().toUpperCase(), attempts))).code);
      setTyped("");
    });
  // A login link leads back here with the code that needed a confirmed address.
  const isReady = !isLoggedIn() || !!(own.data ?? own.problem) || own.isUnavailable;
  useEffect(() => {
    if (!isReady) return;
    const linked = query.get("code");
    if (linked) changeQuery({ code: "" });
    const code = linked ?? (chosen || typed ? "" : choice);
    if (code) void apply(code, linked ? 1 : RETURN.attempts);
  }, [isReady]);

  const error = problem
    ? rejectionReason(problem, isLoggedIn() && !own.data, hasUnpaidOrder)
    : chosen &&
      (invalidReason(chosen, hasUnpaidOrder) ?? inapplicableReason(chosen, outcomeOf(chosen)));
  const afterLink = `/basket?${new URLSearchParams({ code: typed })}`;
  const labelOf = (it: Promo) =>
    coupons.includes(it) && it.validUntil ? text.own({ until: day(it.validUntil) }) : it.code;
  const field = (
    <div class="stack promo">
      <form
        class="promo-code"
        ref={form}
        onSubmit={(event) => {
          event.preventDefault();
          setInterrupted(false);
          void apply(typed);
        }}
      >
        <Field
          name="code"
          label={text.code}
          value={typed}
          onInput={({ currentTarget }) => setTyped(currentTarget.value)}
          autocomplete="off"
          autocapitalize="characters"
          spellcheck={false}
          maxLength={40}
          isInvalid={!!problem && !!typed}
          required
        />
        <button class="button" aria-disabled={isBusy}>
          {text.apply}
        </button>
        <p role="status" class={error || wasInterrupted ? "notice warning" : "soft"}>
          {!isBusy &&
            !isLoading &&
            (error
              ? `${error} ${wasInterrupted && typed ? text.clearToOrder : ""}`
              : promo && promo === chosen && (wasInterrupted ? text.appliedAtOrder : text.applied))}
        </p>
      </form>
      {problem?.code === "EMAIL_NOT_CONFIRMED" &&
        (isLoggedIn() ? (
          <ResendLink then={afterLink} />
        ) : (
          <LoginLinkForm then={afterLink} email={email} />
        ))}
      {usable.map((it) => (
        <div class="collapsed" key={it.code}>
          <p class={it === promo ? "" : "soft"}>
            {outcomeOf(it) && <b>−{money(outcomeOf(it)!.discount)}</b>} {labelOf(it)}
          </p>
          <button class="link" type="button" onClick={() => choose(it === promo ? "" : it.code)}>
            {it === promo ? text.remove : text.use}
          </button>
        </div>
      ))}
    </div>
  );

  return {
    promo,
    field,
    quote,
    /** The discount, the total and its VAT with the chosen code, or else without one. */
    totals: promo ? outcomeOf(promo) : quote && { ...quote, discount: 0 },
    /** Whether the quote that decides about the code is still to come. */
    isPending: isLoading && valid.length > 0,
    /**
     * Returns whether the field is empty. Otherwise it applies the typed code, and the customer has
     * to see the new total or the error before ordering.
     */
    reportValidity() {
      if (!typed.trim()) return true;
      setInterrupted(true);
      void apply(typed);
      form.current!.querySelector("input")!.focus();
      return false;
    },
    /** Drops the code after the saga has rejected it, and finds out why. */
    async onRejected() {
      choose("");
      setEntered(undefined);
      await (entered && entered === promo ? run(() => requestQuote(entered.code)) : own.reload());
    },
  };
}

/** @param mayBeOwn whether the customer's own coupons have failed to load */
function rejectionReason(
  { code, retryAfter = 60 }: Problem,
  mayBeOwn: boolean,
  hasUnpaidOrder: boolean,
) {
  const reasons: Record<string, string> = {
    DISCOUNT_CODE_NOT_FOUND: mayBeOwn ? text.notChecked : text.unknown,
    DISCOUNT_CODE_EXPIRED: text.expired,
    DISCOUNT_CODE_NOT_YET_VALID: text.notStarted,
    DISCOUNT_CODE_ALREADY_USED: hasUnpaidOrder ? text.inUnpaidOrder : text.used,
    DISCOUNT_CODE_USED_UP: text.usedUp,
    EMAIL_NOT_CONFIRMED: text.needsConfirmation,
    TOO_MANY_REQUESTS: text.tooManyAttempts({ minutes: Math.ceil(retryAfter / 60) }),
  };
  return reasons[code] ?? text.notChecked;
}

/** Returns undefined if the code can be used for some order now. */
function invalidReason({ used, validFrom, validUntil }: Promo, hasUnpaidOrder = false) {
  if (used) return hasUnpaidOrder ? text.inUnpaidOrder : text.used;
  if (validUntil && Date.parse(validUntil) <= now()) return text.expired;
  if (validFrom && now() < Date.parse(validFrom)) return text.notYet({ from: deadline(validFrom) });
  return undefined;
}

const inapplicableReason = ({ minimumSubtotal }: Promo, outcome?: Api["QuotedPromoCode"]) =>
  outcome?.problem &&
  {
    BELOW_MINIMUM: text.minimum({ amount: money(minimumSubtotal) }),
    FULL_PRICE_ONLY: text.fullPriceOnly,
    NO_ELIGIBLE_WINE: text.noEligibleWine,
  }[outcome.problem];
