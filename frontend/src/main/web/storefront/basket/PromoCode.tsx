import { useEffect, useState } from "preact/hooks";
import { now } from "../../common/clock";
import { Field, fieldsOf } from "../../common/Field";
import { deadline, money } from "../../common/format";
import { ResendLink } from "../../common/ResendLink";
import { useQuery } from "../../common/router";
import { call, isLoggedIn, RejectedError, type Problem } from "../../common/session";
import { useAction } from "../../common/useAction";
import { orderTexts } from "../../messages/later";
import { LoginLinkForm } from "../account/LoginLink";
import { useDraft } from "../checkoutDraft";
import type { Promo } from "../coupons";
import type { PromoChoice } from "../usePromoChoice";

const text = orderTexts.basket.coupon;

/** Normalises a coupon code as coupon-service does: case and hyphens do not matter, and letters that
 * look like 0 or 1 are read as those digits. */
const plain = (code: string) =>
  code.toUpperCase().replace(/[\s-]/g, "").replace(/[IL]/g, "1").replace(/O/g, "0");

/** A field for a discount code or one of the customer's own coupons. It says at once why a code
 * cannot be used. */
export function PromoCode({
  coupon: chosen,
  own,
  usable,
  choose,
  quote,
  setQuote,
  reloads,
  email,
}: PromoChoice & { email?: string }) {
  const [query, changeQuery] = useQuery();
  const [accepted, setAccepted] = useDraft("discountCode");
  const [input, setInput] = useState(accepted ?? "");
  const { isBusy, problem, run } = useAction();
  const findOwn = (code: string) => own?.content.find((it) => plain(it.code) === plain(code));

  const requestQuote = async (code: string) => {
    try {
      const quoted = await call("POST", "/api/discount-codes/quotes", { body: { code } });
      setAccepted(quoted.code);
      setQuote(quoted);
      return quoted;
    } catch (error) {
      if (error instanceof RejectedError && code === accepted) {
        setAccepted(undefined);
        setQuote(undefined);
      }
      throw error;
    }
  };
  const apply = (code: string) =>
    run(async () => {
      setInput(code);
      choose((findOwn(code) ?? (await requestQuote(code))).code);
    });
  // A login link leads back here with the code that needed a confirmed address.
  useEffect(() => {
    const linked = query.get("code");
    if (!linked) return;
    changeQuery({ code: "" });
    void apply(linked);
  }, []);
  // A new quote restores the discount after a page load, and explains a rejected order.
  useEffect(() => {
    if (accepted) void run(() => requestQuote(accepted));
  }, [reloads]);

  const found = findOwn(input) ?? (quote?.code === input ? quote : undefined);
  const error = problem
    ? rejectionReason(problem, isLoggedIn() && !own)
    : found && !usable.includes(found) && unusableReason(found);
  const afterLink = `/basket?${new URLSearchParams({ code: input })}`;
  return (
    <>
      <form
        class="promo-code"
        onSubmit={(event) => apply(fieldsOf<"code">(event).code.trim().toUpperCase())}
      >
        <Field
          name="code"
          label={text.code}
          defaultValue={input}
          autocomplete="off"
          autocapitalize="characters"
          spellcheck={false}
          maxLength={40}
          isInvalid={!!error}
          required
        />
        <button class="button" aria-disabled={isBusy}>
          {text.apply}
        </button>
        <p role="status" class={error ? "notice warning" : "soft"}>
          {error || (found && found === chosen && text.applied)}
        </p>
      </form>
      {problem?.code === "EMAIL_NOT_CONFIRMED" &&
        (isLoggedIn() ? (
          <ResendLink then={afterLink} />
        ) : (
          <LoginLinkForm then={afterLink} email={email} />
        ))}
    </>
  );
}

/** @param mayBeOwn whether the customer's own coupons have failed to load */
function rejectionReason({ code, retryAfter = 60 }: Problem, mayBeOwn: boolean): string {
  const reasons: Record<string, string> = {
    DISCOUNT_CODE_NOT_FOUND: mayBeOwn ? text.notChecked : text.unknown,
    DISCOUNT_CODE_EXPIRED: text.expired,
    DISCOUNT_CODE_NOT_YET_VALID: text.notStarted,
    DISCOUNT_CODE_ALREADY_USED: text.used,
    DISCOUNT_CODE_USED_UP: text.usedUp,
    EMAIL_NOT_CONFIRMED: text.needsConfirmation,
    TOO_MANY_REQUESTS: text.tooManyAttempts({ minutes: Math.ceil(retryAfter / 60) }),
  };
  return reasons[code] ?? text.notChecked;
}

function unusableReason({ used, validFrom, validUntil, minimumSubtotal }: Promo): string {
  if (used) return text.used;
  if (validUntil && Date.parse(validUntil) <= now()) return text.expired;
  if (validFrom && now() < Date.parse(validFrom)) return text.notYet({ from: deadline(validFrom) });
  return text.minimum({ amount: money(minimumSubtotal) });
}
