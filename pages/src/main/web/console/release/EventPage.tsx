import type { SaleEvent } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { ConfirmButton } from "../../common/ConfirmButton";
import { Failure } from "../../common/Failure";
import { seconds } from "../../common/format";
import { itemsOf } from "../../common/sales";
import { call } from "../../common/session";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import { MoreActions } from "../Action";
import { AnnounceLink } from "../announcement/AnnounceLink";
import { Chart } from "../Chart";
import { DeleteButton } from "../DeleteButton";
import { Figure } from "../Fact";
import paths from "../paths.json";
import { EarningsLink } from "../reports/EarningsLink";
import { Section } from "../Section";
import { text } from "../text";
import { CancelSaleButton, CancellationProgress } from "./CancelSale";
import { Ballot } from "./Ballot";
import { Entries, Winners } from "./Entries";
import { EventItems } from "./EventItems";
import { EventState } from "./EventState";
import { RelatedEntries } from "./RelatedEntries";
import { Board } from "../Board";
import { ReleaseLink } from "./ReleaseLink";
import { Reviews } from "./Reviews";
import { SaleStory } from "./SaleStory";
import { sumOf } from "./sumOf";

const SECONDS_MAX = 120;

/** A sale event with its bottles, its entries and their results. */
export function EventPage({ id }: { id: string }) {
  const path = apiPath("/api/events/{id}", { id });
  const pace = (event?: SaleEvent) => (event?.status === "CLOSED" ? undefined : 1_000);
  const event = useLoaded(path, pace);
  const it = event.data;
  const statistics = useLoaded(
    it && !it.ballot ? apiPath("/api/events/{id}/statistics", { id }) : undefined,
    () => pace(it),
  );
  if (event.problem) {
    return <Board title={text.notFound} />;
  }
  if (!it) return <main id="main" class="page" aria-busy="true" />;

  const series = statistics.data?.series.slice(0, SECONDS_MAX) ?? [];
  return (
    <Board
      title={it.name}
      aside={<EventState of={it} />}
      action={<Actions event={it} reload={event.reload} />}
    >
      {it.cancellationMessage && <CancellationProgress of={id} />}
      {it.ballot && <Ballot event={it} ballot={it.ballot} />}
      <EventItems event={it} reload={event.reload} />
      {it.ballot?.stage === "DRAWN" && <Winners of={id} />}
      {it.ballot && it.ballot.stage !== "PLANNED" && (
        <RelatedEntries event={it} ballot={it.ballot} />
      )}
      <SaleStory of={id} />
      {it.status !== "CLOSED" && <ReleaseLink of={id} />}
      {it.status !== "SCHEDULED" && it.safeguards?.reviewed && <Reviews of={id} />}
      {it.status !== "SCHEDULED" && !it.ballot && <Entries of={id} />}
      {series.length > 0 && (
        <Section title={text.perSecond} span={7}>
          <Chart
            at={series.map(({ at }) => at)}
            series={[
              {
                label: text.results["admitted"]!,
                values: series.map(({ admitted = 0 }) => admitted),
                colour: 1,
              },
              {
                label: text.others,
                values: series.map(({ requests = 0, admitted = 0 }) => requests - admitted),
                colour: 2,
              },
            ]}
            time={seconds}
          />
        </Section>
      )}
      {statistics.data && (
        <Section title={text.whatPeopleGot} span={5}>
          <dl class="stats">
            {Object.entries(text.results).map(([name, label]) => (
              <Figure name={label} value={statistics.data![name] ?? 0} />
            ))}
          </dl>
        </Section>
      )}
    </Board>
  );
}

function Actions({ event, reload }: { event: SaleEvent; reload: () => Promise<void> }) {
  const { isBusy, problem, run } = useAction();
  const change = async (action: "open" | "pause" | "resume" | "close") => {
    await call("POST", apiPath(`/api/events/{id}/${action}`, { id: event.id }));
    await reload();
  };
  const words = event.ballot ? text.ballot : text;
  const waiting = sumOf(itemsOf(event), "waiting");
  const isOpen = event.status === "OPEN" || event.status === "SOLD_OUT";
  const isClosed = event.status === "CLOSED";
  const start = (action: "open" | "resume") => (
    <button
      class={action === "resume" ? "button primary" : "button"}
      type="button"
      aria-disabled={isBusy}
      onClick={() => void run(() => change(action))}
    >
      {action === "open" ? text.openNow : text.resume}
    </button>
  );
  return (
    <>
      <Failure of={problem} />
      {isClosed ? (
        <EarningsLink of={event.id} isMain />
      ) : event.status === "PAUSED" ? (
        start("resume")
      ) : (
        <AnnounceLink sale={event.id} isMain />
      )}
      <MoreActions>
        {event.status === "PAUSED" && <AnnounceLink sale={event.id} />}
        {!isClosed && (
          <a class="button" href={`${paths.events}/plan/${event.id}`}>
            {words.changeEvent}
          </a>
        )}
        {!isClosed && event.status !== "SCHEDULED" && <EarningsLink of={event.id} />}
        {event.status === "SCHEDULED" && start("open")}
        {isOpen && !event.ballot && (
          <ConfirmButton
            label={text.pause}
            title={text.pauseTitle}
            keep={text.keepSelling}
            action={() => change("pause")}
          >
            <p>{text.pauseEventDetail}</p>
          </ConfirmButton>
        )}
        {!isClosed && (!event.ballot || event.ballot.stage === "DRAWN") && (
          <ConfirmButton
            label={text.close}
            title={words.closeTitle}
            keep={text.keepSelling}
            class="danger"
            action={() => change("close")}
          >
            <p>{event.ballot ? text.ballot.closeDetail : text.closeDetail({ waiting })}</p>
          </ConfirmButton>
        )}
        {!event.cancellationMessage && (
          <CancelSaleButton
            of={event.id}
            title={words.cancelSaleTitle}
            detail={text.cancelSaleDetail}
            reload={reload}
          />
        )}
        {(event.status === "SCHEDULED" || isClosed) && (
          <DeleteButton
            name={event.name}
            path={apiPath("/api/events/{id}", { id: event.id })}
            detail={text.undo.release}
            list={paths.events}
          />
        )}
      </MoreActions>
    </>
  );
}
