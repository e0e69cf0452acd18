import type { ComponentChildren, ComponentType } from "preact";
import type { Sale, Wine } from "../../common/api";
import type { Item } from "../../common/sales";
import type { Offered } from "./choice";

export type OfferItem = Omit<Item, "price"> & Offered;

export type OfferProps = {
  sale: Sale;
  items: OfferItem[];
  reload: () => Promise<void>;
  story: ComponentChildren;
  /** The button that asks for a reminder. It is passed in, because it loads the later code. */
  RemindMe: ComponentType<{ sale: Sale; wine: Wine | undefined }>;
};
