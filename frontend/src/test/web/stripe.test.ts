import { expect, onTestFinished, test, vi } from "vitest";
import { openPage } from "./page";

test("Stripe's form has the page's language, and pays with a confirmation token", async () => {
  openPage({}, "fr");
  document.documentElement.style.setProperty("--accent", "#800020");
  const element = {
    on: (event: string, listener: () => void) => (event === "ready" && listener(), element),
    mount: vi.fn<() => void>(),
  };
  const Stripe = vi.fn<() => object>(() => ({
    elements: () => ({ create: () => element, submit: async () => ({}) }),
    createConfirmationToken: async () => ({ confirmationToken: { id: "ctoken_1" } }),
  }));
  vi.stubGlobal("Stripe", Stripe);
  onTestFinished(() => void vi.unstubAllGlobals());
  const { prepareStripe } = await import("../../main/web/payment/stripe");
  const session = { url: "/pay/1", amount: 5000, parameters: { publishableKey: "pk_1" } };

  const pay = await prepareStripe(session, document.createElement("div"));

  expect(Stripe).toHaveBeenCalledWith("pk_1", { locale: "fr" });
  expect(await pay({})).toEqual({ token: "ctoken_1" });
});
