import { useEffect, useState } from "preact/hooks";
import type { Order, OrderItem, Store } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Brand } from "../../common/Brand";
import { Failure } from "../../common/Failure";
import { longDay, time } from "../../common/format";
import { getIfExists } from "../../common/getIfExists";
import { Page } from "../../common/Page";
import { retryWhenLimited } from "../../common/retryWhenLimited";
import { useQuery } from "../../common/router";
import { call, get } from "../../common/session";
import { shop } from "../../common/shop";
import { useAction } from "../../common/useAction";
import { shortId } from "../order/OrdersPage";
import paths from "../paths.json";
import { text } from "../text";
import { Barcode } from "./Barcode";
import { allOrders } from "./orders";
import { Recipient } from "./Recipient";
import { loadBox, withBox, type Box } from "./box";
import { GiftMessage } from "../../common/GiftMessage";
import { orderedTitleOf } from "../../common/wineTexts";

/** `orders` has only one order of each box, because the orders of a box share a slip. */
type Slips = {
  orders: Order[];
  boxes: Map<string, Box>;
  names: Map<string, string>;
  stores: Store[];
};

/**
 * Shows the packing slip of one order, or of all orders that are waiting to be packed. The orders
 * of one box share a slip.
 */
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
              {text.printSlips({ count: slips.orders.length })}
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
  await Promise.allSettled([...document.images].map((image) => image.decode()));
  print();
}

const needsSlip = ({ status, hold }: Order) => status === "PREPARING" && !hold;

/**
 * Loads orders, names and stores together, so that no slip can be printed without its customer's
 * name.
 */
async function load(query: URLSearchParams): Promise<Slips> {
  const chosen = query.get("order");
  const search = { scope: "all", status: "PREPARING", q: query.get("q") ?? "" } as const;
  const found = chosen ? [{ id: chosen }] : (await allOrders(search)).filter(needsSlip);
  const orders: Order[] = [];
  const boxes = new Map<string, Box>();
  const printed = new Set<string>();
  for (const { id } of found) {
    if (printed.has(id)) continue;
    // The browser can print the page at any time, so the customer must not cancel from now on.
    const order = await retryWhenLimited(() =>
      call("POST", apiPath("/api/orders/{id}/packing-slip", { id })),
    );
    if (!chosen && !needsSlip(order)) continue;
    const box = await loadBox(order);
    box.together.forEach(({ id }) => printed.add(id));
    boxes.set(order.id, box);
    orders.push(withBox(order, box));
  }
  const names = new Map<string, string>();
  for (const customer of new Set(orders.flatMap(({ customerId }) => customerId ?? []))) {
    // A customer who has deleted the account still gets the parcel.
    const user = await retryWhenLimited(() =>
      getIfExists(apiPath("/api/users/{id}", { id: customer })),
    );
    if (user) names.set(customer, user.name);
  }
  return {
    orders,
    boxes,
    names,
    stores: await retryWhenLimited(() => get(apiPath("/api/stores", { all: true }))),
  };
}

/** A slip shows no prices, because it goes into the parcel, which may be a gift. */
const Slip = ({ order, of: { boxes, names, stores } }: { order: Order; of: Slips }) => (
  <article class="slip">
    <p class="logo">
      <Brand />
    </p>
    <header>
      <div>
        <h2>
          {text.order}{" "}
          {[order, ...boxes.get(order.id)!.together].map(({ id }) => shortId(id)).join(" + ")}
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
    <Contents of={order} />
    {[order, ...boxes.get(order.id)!.together].map((it) => (
      <GiftMessage key={it.id} of={it} />
    ))}
    <footer>
      <p>
        {shop.name}, {shop.address}, {shop.phone}
      </p>
      {order.fulfilment?.type !== "PICKUP" && <p>{text.parcelOf}</p>}
    </footer>
  </article>
);

/** Lists the bottles of each mixed case under its name, and then the singles. */
function Contents({ of: order }: { of: Order }) {
  const items = order.items.filter(({ quantity, refunded }) => refunded < quantity);
  const cases = items.filter(({ wines }) => wines);
  const singles = items.filter(({ wines }) => !wines);
  return (
    <table class="table">
      <thead>
        <tr>
          <th scope="col">{text.howMany}</th>
          <th scope="col">{text.wine}</th>
        </tr>
      </thead>
      {cases.map((item) => (
        <Group
          heading={text.mixedCases.ordered({
            count: item.quantity - item.refunded,
            name: orderedTitleOf(item),
          })}
          lines={item.wines!.filter(({ kept }) => kept > 0)}
        />
      ))}
      {singles.length > 0 && (
        <Group heading={cases.length > 0 && text.mixedCases.otherItems} lines={singles} />
      )}
    </table>
  );
}

type GroupProps = { heading: string | false; lines: Pick<OrderItem, "name" | "kept">[] };

const Group = ({ heading, lines }: GroupProps) => (
  <tbody>
    {heading && (
      <tr>
        <th scope="rowgroup" colSpan={2}>
          {heading}
        </th>
      </tr>
    )}
    {lines.map((line) => (
      <tr>
        <td>
          <i /> <b>{line.kept}</b>
        </td>
        <td>{orderedTitleOf(line)}</td>
      </tr>
    ))}
  </tbody>
);
