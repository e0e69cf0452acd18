import { messages } from "../messages";
import type { SaleEvent, Wine } from "./api";
import { number, time, weekday } from "./format";
import { Bottle, titleOf } from "./pictures";
import { termsOf } from "./wineTexts";
import { Price } from "./Price";

/** With this number of bottles or fewer, the number is shown. */
const FEW = 12;

type Props = { wine: Wine; release: SaleEvent | undefined; Heading: "h2" | "h3" };

/** A wine in a list. If it is sold in a sale event, the card shows only the time. */
export function ProductCard({ wine, release, Heading }: Props) {
  const isUpcoming = wine.available === 0 && release?.status === "SCHEDULED";
  const state = isUpcoming
    ? "upcoming"
    : wine.available === 0
      ? "sold-out"
      : wine.available <= FEW
        ? "few"
        : "";
  const { country, region } = termsOf(wine);
  return (
    <li class={`product-card ${state}`}>
      <Bottle of={wine} />
      <p class="stock">{isUpcoming ? <Start of={release} /> : <Stock of={wine} />}</p>
      <Heading class="name">
        <a href={isUpcoming ? `/events/${release.id}` : `/products/${wine.id}`}>{titleOf(wine)}</a>
      </Heading>
      <p class="soft">
        {country}, {region.split(", ").at(-1)}
      </p>
      <Price of={wine} />
    </li>
  );
}

const Start = ({ of }: { of: SaleEvent }) => (
  <>
    <b>
      {weekday(of.startsAt)} {time(of.startsAt)}
    </b>{" "}
    {messages.shelf.onSale}
  </>
);

const Stock = ({ of }: { of: Wine }) =>
  of.available > 0 ? (
    <>
      <b>{number(of.available)}</b> {messages.left}
    </>
  ) : (
    <>
      <b>{of.forSale === false ? messages.shelf.offSale : messages.shelf.soldOut}</b>{" "}
      {of.waiting > 0 && messages.shelf.waiting(of.waiting)}
    </>
  );
