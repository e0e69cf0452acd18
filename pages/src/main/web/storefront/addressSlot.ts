import type { ComponentType } from "preact";
import type { Api, Order } from "../common/api";
import type { OrderProps } from "./order/OrderProps";

/** What a delivery is priced for: the wines of a checkout, or an unpaid order. */
export type Goods = { subtotal: number; bottles: number } | Order;

/** `onQuote` gets undefined while the price for the typed address is not known. */
export type Pricing = { goods: Goods; onQuote: (quote: Api["DeliveryQuote"] | undefined) => void };

export type AddressProps = { pricing?: Pricing | undefined };

/**
 * Holds the address fields, which index.tsx sets to `LaterAddressFields`. The checkout cannot
 * import that component, because it loads the later pages, and some of those import the checkout.
 * Loading it separately would split the first download into more files.
 */
export const addressSlot: {
  Fields: ComponentType<AddressProps>;
  /** The offer to add an order to an earlier one, which is loaded in the same way. */
  AddToBox: ComponentType<OrderProps & { isFolded: boolean }>;
  /** What cancelling a paid order refunds, which depends on its box. */
  CancellationRefund: ComponentType<Pick<OrderProps, "order">>;
} = { Fields: () => null, AddToBox: () => null, CancellationRefund: () => null };
