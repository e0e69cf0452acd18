import { messages } from "../messages";
import type { Shipment } from "./api";

/**
 * The parcels of a shipment. During a rolling update, the previous version of order-service answers
 * without `parcels`.
 */
export const parcelsOf = (shipment: Shipment): Shipment["parcels"] =>
  shipment.parcels ?? [{ trackingNumber: shipment.trackingNumber }];

export const numbersOf = (shipment: Shipment) =>
  parcelsOf(shipment).map(({ trackingNumber }) => trackingNumber);

/** Each parcel with its number, and its link if the shop knows the carrier. */
export const Parcels = ({ of: shipment }: { of: Shipment }) => (
  <ul class="stack">
    {parcelsOf(shipment).map(({ trackingNumber, trackingUrl }) => (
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
