import { useState } from "preact/hooks";
import { apiPath } from "../common/apiPath";
import { orderTexts } from "../messages/later";
import { now } from "../common/clock";
import { day, money } from "../common/format";
import { isLoggedIn } from "../common/session";
import { useLoaded } from "../common/useLoaded";
import { useDraft } from "./checkoutDraft";
import { discountOf, type Promo } from "./coupons";

export type PromoChoice = ReturnType<typeof usePromoChoice>;

/** The coupon or discount code for an order of this amount, and the field to choose it. */
export function usePromoChoice(subtotal: number) {
  const text = orderTexts.checkout;
  const coupons = useLoaded(isLoggedIn() ? apiPath("/api/coupons", { size: 100 }) : undefined);
  const [quote, setQuote] = useState<Promo>();
  const [reloads, setReloads] = useState(0);
  const reload = () => {
    setReloads((count) => count + 1);
    return coupons.reload();
  };
  const usable = (quote ? [quote] : [])
    .concat(coupons.data?.content ?? [])
    .filter(
      ({ used, minimumSubtotal, validFrom, validUntil }) =>
        !used &&
        minimumSubtotal <= subtotal &&
        (!validUntil || now() < Date.parse(validUntil)) &&
        (!validFrom || Date.parse(validFrom) <= now()),
    )
    .sort((a, b) => discountOf(b, subtotal) - discountOf(a, subtotal));
  const [choice, choose] = useDraft("coupon");
  // The coupon with the highest discount is chosen by default.
  const coupon =
    choice === "" ? undefined : (usable.find(({ code }) => code === choice) ?? usable[0]);
  const field = usable.length > 0 && (
    <div class="field">
      <label for="coupon">{text.coupon}</label>
      <select
        class="input"
        id="coupon"
        value={coupon?.code ?? ""}
        onChange={({ currentTarget }) => choose(currentTarget.value)}
      >
        {usable.map((option) => (
          <option value={option.code}>
            {option.validUntil
              ? text.couponOption({
                  amount: money(discountOf(option, subtotal)),
                  until: day(option.validUntil),
                })
              : option.code}
          </option>
        ))}
        <option value="">{text.noCoupon}</option>
      </select>
    </div>
  );
  return { coupon, field, own: coupons.data, usable, choose, quote, setQuote, reload, reloads };
}
