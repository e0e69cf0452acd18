import { useState } from "preact/hooks";
import { orderTexts } from "../../messages/later";
import type { Coupon, PageOf } from "../../common/api";
import { now } from "../../common/clock";
import { Field, fieldsOf } from "../../common/Field";
import { deadline, money } from "../../common/format";
import type { CouponChoice } from "../useCouponChoice";

const text = orderTexts.basket.coupon;

/** Normalises a code as coupon-service does: case and hyphens do not matter, and letters that look
 * like 0 or 1 are read as those digits. */
const plain = (code: string) =>
  code.toUpperCase().replace(/[\s-]/g, "").replace(/[IL]/g, "1").replace(/O/g, "0");

/** A field for the code of a coupon. A coupon belongs to one customer, so the code is looked up among
 * the customer's own coupons, and the field can say at once why it cannot be used. */
export function CouponCode({ coupon: chosen, own, usable, choose }: CouponChoice) {
  const [typed, setTyped] = useState<string>();
  const find = (code: string | undefined) => own?.content.find((it) => plain(it.code) === code);
  const apply = (event: SubmitEvent) => {
    const code = plain(fieldsOf(event)["code"]!);
    setTyped(code);
    const coupon = find(code);
    if (coupon && usable.includes(coupon)) choose(coupon.code);
  };
  const coupon = find(typed);
  const isWrong = typed !== undefined && !(coupon && usable.includes(coupon));
  return (
    <form class="coupon-code" onSubmit={apply}>
      <Field
        name="code"
        label={text.code}
        autocomplete="off"
        autocapitalize="characters"
        spellcheck={false}
        maxLength={40}
        isWrong={isWrong}
        required
      />
      <button class="button">{text.apply}</button>
      <p role="status" class={isWrong ? "notice warning" : "soft"}>
        {isWrong ? whyNot(coupon, own) : coupon && coupon === chosen && text.applied}
      </p>
    </form>
  );
}

function whyNot(coupon: Coupon | undefined, own: PageOf<Coupon> | undefined): string {
  if (!own) return text.notLoaded;
  if (!coupon) return text.unknown;
  if (coupon.used) return text.used;
  if (Date.parse(coupon.validUntil) <= now()) return text.expired;
  if (coupon.validFrom && now() < Date.parse(coupon.validFrom)) {
    return text.notYet({ from: deadline(coupon.validFrom) });
  }
  return text.minimum({ amount: money(coupon.minimumSubtotal) });
}
