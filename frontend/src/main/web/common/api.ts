/** The frontend's names for the schemas of `docs/reference/openapi.yaml`. */

import type { components } from "./schemas";

export type Api = components["schemas"];

/**
 * `T` with narrower types for some fields, where the description of an operation promises more than
 * its schema says.
 */
type Narrowed<T, Fields extends { [K in keyof Fields]: T[K & keyof T] }> = T & Fields;

export type PageOf<T> = { content: T[]; page: Api["Page"] };

export type Wine = Api["Product"];
export type WineType = Wine["type"];

/** A country, region or grape. */
export type Term = Api["Term"];

export type MixedCase = Api["MixedCaseView"];
export type WineSelection = Api["WineSelection"];
export type PriceQuote = Api["PriceQuote"];

export type NewOrder = Api["NewOrder"];
export type Order = Api["OrderView"];
/** A mixed case of an order, or its singles of one wine. */
export type OrderItem = Api["OrderItemView"];
export type OrderLine = Api["LineView"];
export type OrderStatus = Order["status"];
export type Reason = NonNullable<Order["reason"]>;
export type TimelineEntry = Api["TimelineEntry"];

export type Fulfilment = Api["Fulfilment"];
export type Address = NonNullable<Fulfilment["address"]>;
export type Shipment = Api["ShipmentView"];
export type FulfilmentTypes = Api["Offered"];
export type Store = Api["Store"];
export type OrderCheckout = Api["OrderCheckout"];

export type PaymentMethod = Api["OrderPaymentMethods"]["methods"][number]["method"];
export type PaymentSession = Api["PaymentSession"];
export type Refund = Api["RefundView"];
export type RefundState = Refund["state"];
export type Quote = Api["QuoteView"];
export type Withdrawal = Api["Withdrawal"];
export type WithdrawalReason = Withdrawal["reason"];
export type Withdrawals = Api["Withdrawals"];
export type Return = Api["ReturnView"];
export type ReturnPart = Api["ReturnPart"];
export type ReturnItem = Api["ReturnItem"];

/** An invoice or a credit note. */
export type Invoice = Api["InvoiceView"];
export type BillingAddress = Api["BillingAddress"];

export type Campaign = Api["Campaign"];
export type Coupon = Api["OwnCoupon"];
export type DiscountCode = Api["DiscountCodeView"];
export type DiscountQuote = Api["DiscountQuote"];
export type Discount = Api["Discount"];
export type Claim = Narrowed<
  Api["ClaimResponse"],
  { outcome: "ASSIGNED"; couponCode: string } | { outcome: "WAITLISTED"; position: number }
>;

export type Sale = Api["SaleView"];
export type BallotView = NonNullable<Sale["ballot"]>;
export type OwnAllocation = Api["OwnAllocation"];

export type OwnAllocationRequest = Api["OwnAllocationRequest"];

/** A customer's entry in a sale. */
export type Entry = Narrowed<
  Api["EntryView"],
  | { outcome: "ADMITTED"; orderId: string; number: number; receipt: string }
  | { outcome: "WAITLISTED"; position: number }
  | { outcome: "QUEUED"; position: number; ticket: string; retryAfter: number }
  | { outcome: "IN_LOTTERY"; drawAt: string; lotReceipt: string }
>;

/** The counts from the start of a release. The series leaves out counts that are 0. */
export type Statistics = Api["StatisticsView"];
