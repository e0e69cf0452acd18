import type { StripeConstructor, StripeElementsOptionsMode } from "@stripe/stripe-js";
import type { PaymentSession } from "../common/api";
import { language } from "../common/language";
import { shop } from "../common/shop";
import { loaded, loadScript, type Pay } from "./script";

/**
 * This must be the release of Stripe.js that the version of `@stripe/stripe-js` in package.json
 * describes.
 */
const SCRIPT = "https://js.stripe.com/endive/stripe.js";

declare const Stripe: StripeConstructor;

/** Shows Stripe's fields for the payment method, which the shop does not see. */
export async function prepareStripe(
  { parameters = {} }: PaymentSession,
  into: HTMLElement,
): Promise<Pay> {
  if (typeof Stripe === "undefined") await loadScript(SCRIPT);
  const stripe = Stripe(parameters.publishableKey!, { locale: language });
  const options: StripeElementsOptionsMode = {
    mode: "payment",
    // The amount is in Stripe's unit, which for some currencies is not the minor unit.
    amount: Number(parameters.amount),
    currency: parameters.currency!,
    // Manual capture hides immediate methods such as iDEAL, and Elements cannot set it per method.
    ...(parameters.captureMethod === "manual" && { captureMethod: "manual" as const }),
    allowedPaymentMethodTypes: parameters.paymentMethodTypes?.split(",") ?? ["card"],
    appearance: { variables: { colorPrimary: lightAccent() } },
  };
  const elements = stripe.elements(options);
  into.replaceChildren();
  await loaded((resolve, reject) =>
    elements
      .create("payment", { business: { name: shop.shopName } })
      .on("ready", resolve)
      .on("loaderror", reject)
      .mount(into),
  );
  return async () => {
    const { error } = await elements.submit();
    if (error) return { rejection: error.message ?? "" };
    const result = await stripe.createConfirmationToken({ elements });
    return result.error
      ? { rejection: result.error.message ?? "" }
      : { token: result.confirmationToken.id };
  };
}

/**
 * Returns the accent colour of the light theme, because Stripe's fields are always light and take a
 * single colour instead of a pair.
 */
const lightAccent = () =>
  /#\w+/.exec(getComputedStyle(document.documentElement).getPropertyValue("--accent"))![0];
