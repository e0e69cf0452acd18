import type { ComponentType } from "preact";
import type { OrderProps } from "./order/OrderProps";

/**
 * Holds the address fields, which index.tsx sets to `LaterAddressFields`. The checkout cannot
 * import that component, because it loads the later pages, and some of those import the checkout.
 * Loading it separately would split the first download into more files.
 */
export const addressSlot: {
  Fields: ComponentType;
  /** The offer to add an order to an earlier one, which is loaded in the same way. */
  AddToBox: ComponentType<OrderProps & { isFolded: boolean }>;
  /** What cancelling a paid order refunds, which depends on its box. */
  CancellationRefund: ComponentType<Pick<OrderProps, "order">>;
} = { Fields: () => null, AddToBox: () => null, CancellationRefund: () => null };
