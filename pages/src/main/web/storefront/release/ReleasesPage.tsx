import { apiPath } from "../../common/apiPath";
import { messages } from "../../messages";
import { ballotTexts, releaseTexts } from "../../messages/later";
import type { SaleEvent } from "../../common/api";
import { longDay, time, money } from "../../common/format";
import { Page } from "../../common/Page";
import { Label } from "../../common/pictures";
import { useLoaded } from "../../common/useLoaded";
import { Unloaded } from "../Unloaded";
import { titleOf } from "../../common/wineTexts";
import { PerLitre } from "../../common/Price";
import { hasWineList, summaryOf, itemsOf } from "../../common/sales";

/** All sale events, the next one first. */
export function ReleasesPage() {
  const loaded = useLoaded(apiPath("/api/events", { size: 100 }), () => 30_000);
  if (!loaded.data) return <Unloaded loaded={loaded} />;
  const text = releaseTexts.releases;
  const byStart = loaded.data.content.toSorted((a, b) => a.startsAt.localeCompare(b.startsAt));
  const isOver = ({ status }: SaleEvent) => status === "CLOSED";
  const events = [
    ...byStart.filter((event) => !isOver(event)),
    ...byStart.filter(isOver).toReversed(),
  ];
  return (
    <Page title={text.title} class="account stack">
      <h1>{text.title}</h1>
      <p>
        {text.detail} <a href="/first-come">{messages.layout.firstCome}</a>
      </p>
      {events.length === 0 && <p>{text.none}</p>}
      <ul class="lines">
        {events.map((event) => (
          <Row key={event.id} event={event} />
        ))}
      </ul>
    </Page>
  );
}

const LOOKS = {
  SCHEDULED: "",
  OPEN: "success",
  PAUSED: "warning",
  SOLD_OUT: "ended",
  CLOSED: "ended",
} satisfies Record<SaleEvent["status"], string>;

function Row({ event }: { event: SaleEvent }) {
  const { data: wine, problem } = useLoaded(apiPath("/api/products/{id}", { id: event.productId }));
  const hasList = hasWineList(event);
  if (problem?.code === "PRODUCT_NOT_FOUND" && itemsOf(event).length === 1) return null;
  const price = itemsOf(event).length > 1 ? undefined : (event.price ?? wine?.price);
  return (
    <li class="line">
      {wine ? <Label of={wine} /> : <span class="label-to-come" />}
      <div>
        <a class="name" href={`/events/${event.id}`}>
          {wine && !hasList ? titleOf(wine) : event.name}
        </a>
        <p class="soft">
          {longDay(event.startsAt)} {time(event.startsAt)},{" "}
          {hasList
            ? summaryOf(event)
            : messages.units({ count: event.quantity, pack: wine?.packSize ?? 1 })}
        </p>
      </div>
      <span>
        {price && money(price)}
        <PerLitre price={price} of={wine} />
      </span>
      <div class="row">
        <span class={`badge ${LOOKS[event.status]}`}>
          {event.ballot && event.status !== "CLOSED"
            ? ballotTexts.stage({ stage: event.ballot.stage })
            : releaseTexts.releases.statuses[event.status]}
        </span>
      </div>
    </li>
  );
}
