import { orderTexts } from "../messages/later";
import type { Order } from "./api";

export const GiftMessage = ({ of: { giftMessage } }: { of: Order }) =>
  giftMessage ? (
    <figure class="gift-message">
      <figcaption>
        <b>{orderTexts.gift.message}</b>
      </figcaption>
      <blockquote>{giftMessage}</blockquote>
    </figure>
  ) : null;
