import type { ComponentType, RefObject } from "preact";
import type { Api, Order, Refund, TimelineEntry } from "../common/api";
import type { Problem } from "../common/session";
import type { OrderProps } from "./order/OrderProps";

/** What a delivery is priced for: the wines of a checkout, or an unpaid order. */
export type Goods = { subtotal: number; bottles: number } | Order;

/** `onQuote` gets undefined while the price for the typed address is not known. */
export type Pricing = { goods: Goods; onQuote: (quote: Api["DeliveryQuote"] | undefined) => void };

export type AddressProps = { pricing?: Pricing | undefined };

export type MethodProps = OrderProps & {
  total: number;
  /** The form with the choice of pick-up or delivery, if the customer has not chosen yet. */
  form: RefObject<HTMLFormElement>;
  isDelivery: boolean;
};

export type InstructionsProps = OrderProps & { problem: Problem | undefined };

export type EndedProps = { order: Order; entries: TimelineEntry[]; refunds: Refund[] };

/**
 * Holds the parts of the later download that the first pages show. index.tsx fills the slots. An
 * order's status cannot import such a part, because it loads the later pages, which import the status.
 * Loading it separately would split the first download into more files.
 */
export const laterSlots: {
  AddressFields: ComponentType<AddressProps>;
  /** The offer to add an order to an earlier one. */
  AddToBox: ComponentType<OrderProps & { isFolded: boolean }>;
  /** What cancelling a paid order refunds, which depends on its box. */
  CancellationRefund: ComponentType<{ order: Order; onReady: (isReady: boolean) => void }>;
  Ended: ComponentType<EndedProps>;
  MissingAddress: ComponentType<OrderProps>;
  OnHold: ComponentType<OrderProps>;
  PaymentInstructions: ComponentType<InstructionsProps>;
  MethodChoice: ComponentType<MethodProps>;
} = {
  AddressFields: () => null,
  AddToBox: () => null,
  CancellationRefund: () => null,
  Ended: () => null,
  MissingAddress: () => null,
  OnHold: () => null,
  PaymentInstructions: () => null,
  MethodChoice: () => null,
};
