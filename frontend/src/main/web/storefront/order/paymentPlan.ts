import type { BillingAddress, PaymentMethod } from "../../common/api";

/** What the customer has agreed to with the button of the checkout. */
export type PaymentPlan = {
  /** The total on the button. No other amount is paid without a further click. */
  total: number;
  /** Absent if there was no method to choose. */
  method: PaymentMethod | undefined;
  /** The id of the earlier order into whose box this one goes. */
  box: string | undefined;
  billingAddress?: BillingAddress | undefined;
  /** Whether the plan has been tried. It is never tried twice, or the back button would not work. */
  isSpent?: boolean;
};

const keyOf = (orderId: string) => `plan:${orderId}`;

/** The plan belongs to this tab, so that the order's page opens no payment anywhere else. */
export const storePaymentPlan = (orderId: string, plan: PaymentPlan) =>
  sessionStorage.setItem(keyOf(orderId), JSON.stringify(plan));

export const paymentPlanOf = (orderId: string): PaymentPlan | undefined =>
  JSON.parse(sessionStorage.getItem(keyOf(orderId)) ?? "null") ?? undefined;
