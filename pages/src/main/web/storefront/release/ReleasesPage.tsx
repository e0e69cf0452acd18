import { apiPath } from "../../common/apiPath";
import { messages } from "../../messages";
import { ballotTexts, releaseTexts } from "../../messages/later";
import type { SaleEvent } from "../../common/api";
import { dayAndTime, money } from "../../common/format";
import { byDeadline, deadlineText, type Deadline } from "../../common/nextDeadline";
import { openingOf } from "../../common/openingOf";
import { Page } from "../../common/Page";
import { Label } from "../../common/pictures";
import { useLoaded } from "../../common/useLoaded";
import { Unloaded } from "../Unloaded";
import { titleOf } from "../../common/wineTexts";
import { PerLitre } from "../../common/Price";
import { CURRENT_SALES, hasWineList, summaryOf, itemsOf } from "../../common/sales";

/** All sale events, the next one first. */
export function ReleasesPage() {
  const loaded = useLoaded(apiPath("/api/events", { size: 100 }), () => 30_000);
  const current = useLoaded(CURRENT_SALES, () => 30_000);
  if (!loaded.data) return <Unloaded loaded={loaded} />;
  if (!current.data) return <Unloaded loaded={current} />;
  const text = releaseTexts.releases;
  const coming = byDeadline(current.data.content, openingOf);
  const ended = loaded.data.content
    .filter(({ id }) => !coming.some(({ event }) => event.id === id))
    .filter(({ status }) => status === "CLOSED")
    .sort((a, b) => b.startsAt.localeCompare(a.startsAt));
  const events = [...coming, ...ended.map((event) => ({ event }))];
  return (
    <Page title={text.title} class="account stack">
      <h1>{text.title}</h1>
      <p>
        {text.detail} <a href="/first-come">{messages.layout.firstCome}</a>
      </p>
      {events.length === 0 && <p>{text.none}</p>}
      <ul class="lines">
        {events.map((row) => (
          <Row key={row.event.id} {...row} />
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

function Row({ event, deadline }: { event: SaleEvent; deadline?: Deadline }) {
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
          {deadline ? deadlineText(deadline) : `${dayAndTime(event.startsAt)},`}{" "}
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
