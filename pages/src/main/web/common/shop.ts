/**
 * The seller's details and the shop's terms. This is the response of `GET /api/shop`, which the
 * server also writes into each page.
 */
export type Shop = {
  name: string;
  representative?: string;
  address: string;
  phone: string;
  email: string;
  businessNumber?: string;
  mailOrderNumber?: string;
  country: string;
  /** The number of days for which wine can be returned. */
  withdrawalDays: number;
  currency: string;
  /** The number of decimals of the currency's minor unit. All amounts are in that unit. */
  currencyDigits: number;
  /** Whether the shop is in trial mode, in which it ships no orders. */
  trial: boolean;
  /** The version of the terms that is in force. */
  terms: string;
  privacy: string;
  /** What customers call the shop; `name` is the seller's legal name. */
  shopName: string;
  /** The path of the logo. */
  logo?: string;
  /** The merchant's colour, as `#rrggbb`. */
  accent?: string;
  /**
   * The custom properties of `tokens.css` that are derived from `accent` and adjusted for contrast.
   */
  colours?: Record<string, string>;
  /** The welcome text of the first page. `picture` is the path of the picture that goes with it. */
  intro?: { ko: string; en: string };
  picture?: string;
  /** False until the merchant has opened the shop. */
  open: boolean;
  /** The time zone in which the pages show times. */
  zone: string;
};

export const shop = JSON.parse(document.documentElement.dataset["shop"]!) as Shop;

// The Content-Security-Policy forbids styles in the document, but lets a script set them.
for (const [name, value] of Object.entries(shop.colours ?? {})) {
  document.documentElement.style.setProperty(name, value);
}

/** Whether the seller is in Korea. Only then do the pages mention Korean rules. */
export const isKorean = shop.country === "KR";
