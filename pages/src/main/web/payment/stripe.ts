import type { StripeConstructor, StripeElementsOptionsMode } from "@stripe/stripe-js";
import type { PaymentSession } from "../common/api";
import { loaded, loadScript, type Pay } from "./script";

/** Of the release that the version of `@stripe/stripe-js` in package.json describes. */
const SCRIPT = "https://js.stripe.com/endive/stripe.js";

declare const Stripe: StripeConstructor;

/** Shows Stripe's fields for the card, which the shop does not see. */
export async function prepareStripe(
  { parameters = {} }: PaymentSession,
  into: HTMLElement,
): Promise<Pay> {
  if (typeof Stripe === "undefined") await loadScript(SCRIPT);
  const stripe = Stripe(parameters.publishableKey!);
  const options: StripeElementsOptionsMode = {
    mode: "payment",
    // As Stripe counts it, which is not the minor unit in each currency.
    amount: Number(parameters.amount),
    currency: parameters.currency!,
    captureMethod: "manual",
    allowedPaymentMethodTypes: ["card"],
    paymentMethodCreation: "manual",
  };
  const elements = stripe.elements(options);
  into.replaceChildren();
  await loaded((resolve, reject) =>
    elements.create("payment").on("ready", resolve).on("loaderror", reject).mount(into),
  );
  return async () => {
    const { error } = await elements.submit();
    if (error) return { refusal: error.message ?? "" };
    const result = await stripe.createPaymentMethod({ elements });
    return result.error
      ? { refusal: result.error.message ?? "" }
      : { token: result.paymentMethod.id };
  };
}
