import { useEffect, useState } from "preact/hooks";
import type { Order, Store } from "../../common/api";
import { Failure } from "../../common/Failure";
import { longDay, time } from "../../common/format";
import type { Member } from "../../common/member";
import { Page } from "../../common/Page";
import { retryWhenLimited } from "../../common/retryWhenLimited";
import { useQuery } from "../../common/router";
import { get, Refused } from "../../common/session";
import { shop } from "../../common/shop";
import { useAction } from "../../common/useAction";
import { shortId } from "../order/OrdersPage";
import paths from "../paths.json";
import { text } from "../text";
import { Barcode } from "./Barcode";
import { allOrders, isToGiveOut } from "./orders";
import { Recipient } from "./Recipient";

type Slips = { orders: Order[]; names: Map<string, string>; stores: Store[] };

/** A sheet for one order, or for each that is to be packed. */
export function SlipsPage() {
  const [query] = useQuery();
  const [slips, setSlips] = useState<Slips>();
  const { problem, run } = useAction();
  useEffect(() => void run(async () => setSlips(await load(query))), [query.toString()]);
  return (
    <Page title={text.slips} class="slips">
      <header class="row">
        <h1>{text.slips}</h1>
        {slips ? (
          slips.orders.length > 0 ? (
            <button class="button primary" type="button" onClick={() => void printSlips()}>
              {text.printSlips(slips.orders.length)}
            </button>
          ) : (
            <p>{text.allPacked}</p>
          )
        ) : (
          !problem && <progress aria-label={text.slips} />
        )}
        <a href={paths.packing}>{text.backToPacking}</a>
      </header>
      <Failure of={problem} />
      {slips?.orders.map((order) => (
        <Slip key={order.id} order={order} of={slips} />
      ))}
    </Page>
  );
}

async function printSlips() {
  await Promise.allSettled([...document.images].map((barcode) => barcode.decode()));
  print();
}

/** All at once, so that no slip is printed before its name has arrived. */
async function load(query: URLSearchParams): Promise<Slips> {
  const id = query.get("order");
  const search = new URLSearchParams({
    scope: "all",
    status: "PREPARING",
    q: query.get("q") ?? "",
  });
  const orders = id
    ? [await get<Order>(`/api/orders/${encodeURIComponent(id)}`)]
    : (await allOrders(search)).filter(isToGiveOut);
  const names = new Map<string, string>();
  for (const customer of new Set(orders.flatMap(({ customerId }) => customerId ?? []))) {
    try {
      const { name } = await retryWhenLimited(() => get<Member>(`/api/users/${customer}`));
      names.set(customer, name);
    } catch (error) {
      // A customer who has left still gets the parcel.
      if (!(error instanceof Refused && error.problem.status === 404)) throw error;
    }
  }
  return { orders, names, stores: await retryWhenLimited(() => get<Store[]>("/api/stores")) };
}

/** Without prices: it goes into the parcel, which may be a present. */
const Slip = ({ order, of: { names, stores } }: { order: Order; of: Slips }) => (
  <article class="slip">
    <header>
      <div>
        <h2>
          {text.order} {shortId(order.id)}
        </h2>
        <p>
          {longDay(order.placedAt)} {time(order.placedAt)}
        </p>
      </div>
      <Barcode of={order.id} />
    </header>
    {order.hold && <p class="notice danger">{text.holdReasons[order.hold]}</p>}
    {order.status === "CANCELLED" && <p class="notice danger">{text.cancelledMeanwhile}</p>}
    <Recipient order={order} customer={names.get(order.customerId ?? "")} stores={stores} />
    <table class="table">
      <thead>
        <tr>
          <th scope="col">{text.howMany}</th>
          <th scope="col">{text.wine}</th>
        </tr>
      </thead>
      <tbody>
        {order.lines.map(({ name, quantity }) => (
          <tr>
            <td>
              <i /> <b>{quantity}</b>
            </td>
            <td>{name}</td>
          </tr>
        ))}
      </tbody>
    </table>
    <footer>
      <p>
        {shop.name}, {shop.address}, {shop.phone}
      </p>
      {order.fulfilment?.type !== "PICKUP" && <p>{text.parcelOf}</p>}
    </footer>
  </article>
);
