import { messages } from "../messages";
import type { Shipment } from "./api";

export const numbersOf = (shipment: Shipment) =>
  shipment.parcels.map(({ trackingNumber }) => trackingNumber);

/** Each parcel with its number, and its link if the shop knows the carrier. */
export const Parcels = ({ of: shipment }: { of: Shipment }) => (
  <ul class="stack">
    {shipment.parcels.map(({ trackingNumber, trackingUrl }) => (
      <li class="row" key={trackingNumber}>
        <span>
          {messages.status.shipping.detail({ carrier: shipment.carrier, trackingNumber })}
        </span>
        {trackingUrl && (
          <a class="button" href={trackingUrl} target="_blank" rel="noreferrer">
            {messages.status.shipping.track}
          </a>
        )}
      </li>
    ))}
  </ul>
);
