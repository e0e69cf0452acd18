import type { Wine } from "../../common/api";
import { messages } from "../../messages";
import { text } from "../text";

const words = text.listing;

/** Shows whether customers see a wine and can order it. */
export const WineStatus = ({ of: { status, forSale, featured } }: { of: Wine }) => (
  <span class={forSale ? "badge success" : "badge"}>
    {status === "PUBLISHED" && !forSale ? messages.shelf.offSale : words.statuses[status]}
    {featured && ` · ${words.featured}`}
  </span>
);
