import type { Sale } from "../../common/api";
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
import type { SaleItem } from "../api";
import { Board, NotLoaded } from "../Board";
import { Chart } from "../Chart";
import { DeleteButton } from "../DeleteButton";
import { Figure } from "../Fact";
import { EarningsLink } from "../reports/EarningsLink";
import { Section } from "../Section";
import { text } from "../text";
import { Ballot } from "./Ballot";
import { CancelSaleButton, CancellationProgress } from "./CancelSale";
import { Entries, Winners } from "./Entries";
import { useChosenItem } from "./ItemTable";
import { RelatedEntries } from "./RelatedEntries";
import { ReleaseLink } from "./ReleaseLink";
import { Reviews } from "./Reviews";
import { SaleItemActions, SaleItems } from "./SaleItems";
import { SaleState } from "./SaleState";
import { SaleStory } from "./SaleStory";
import { sumOf } from "./sumOf";
import paths from "../paths.json";

const SECONDS_MAX = 120;

/** A sale with its bottles, its entries and their results. */
export function SalePage({ id }: { id: string }) {
  const path = apiPath("/api/sales/{id}", { id });
  const pollInterval = (sale?: Sale) => (sale?.status === "CLOSED" ? undefined : 1_000);
  const sale = useLoaded(path, pollInterval);
  const it = sale.data;
  const statistics = useLoaded(
    it && !it.ballot ? apiPath("/api/sales/{id}/statistics", { id }) : undefined,
    () => pollInterval(it),
  );
  const [item, choose] = useChosenItem(it ? itemsOf(it) : []);
  if (sale.problem) {
    return <NotLoaded problem={sale.problem} />;
  }
  if (!it) return <main id="main" class="page" aria-busy="true" />;

  const series = statistics.data?.series.slice(0, SECONDS_MAX) ?? [];
  return (
    <Board
      title={it.name}
      aside={<SaleState of={it} />}
      action={<Actions sale={it} item={item} reload={sale.reload} />}
    >
      {it.cancellationMessage && <CancellationProgress of={id} />}
      {it.ballot && <Ballot sale={it} ballot={it.ballot} />}
      <SaleItems sale={it} item={item} choose={choose} />
      {it.ballot?.stage === "DRAWN" && <Winners of={id} />}
      {it.ballot && it.ballot.stage !== "PLANNED" && (
        <RelatedEntries sale={it} ballot={it.ballot} />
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
          <p class="soft">{text.entriesAreTotals}</p>
        </Section>
      )}
    </Board>
  );
}

type ActionsProps = { sale: Sale; item: SaleItem; reload: () => Promise<void> };

function Actions({ sale, item, reload }: ActionsProps) {
  const { isBusy, problem, run } = useAction();
  const change = async (action: "open" | "pause" | "resume" | "close") => {
    await call("POST", apiPath(`/api/sales/{id}/${action}`, { id: sale.id }));
    await reload();
  };
  const words = sale.ballot ? text.ballot : text;
  const waiting = sumOf(itemsOf(sale), "waiting");
  const isOpen = sale.status === "OPEN" || sale.status === "SOLD_OUT";
  const isClosed = sale.status === "CLOSED";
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
        <EarningsLink of={sale.id} isMain />
      ) : sale.status === "PAUSED" ? (
        start("resume")
      ) : (
        <AnnounceLink sale={sale.id} isMain />
      )}
      <MoreActions>
        <SaleItemActions sale={sale} item={item} reload={reload} />
        {sale.status === "PAUSED" && <AnnounceLink sale={sale.id} />}
        {!isClosed && (
          <a class="button" href={`${paths.sales}/plan/${sale.id}`}>
            {words.changeSale}
          </a>
        )}
        {!isClosed && sale.status !== "SCHEDULED" && <EarningsLink of={sale.id} />}
        {sale.status === "SCHEDULED" && start("open")}
        {isOpen && !sale.ballot && (
          <ConfirmButton
            label={text.pause}
            title={text.pauseTitle}
            cancelLabel={text.keepSelling}
            action={() => change("pause")}
          >
            <p>{text.pauseSaleDetail}</p>
          </ConfirmButton>
        )}
        {!isClosed && (!sale.ballot || sale.ballot.stage === "DRAWN") && (
          <ConfirmButton
            label={text.close}
            title={words.closeTitle}
            cancelLabel={text.keepSelling}
            class="danger"
            action={() => change("close")}
          >
            <p>{sale.ballot ? text.ballot.closeDetail : text.closeDetail({ waiting })}</p>
          </ConfirmButton>
        )}
        {!sale.cancellationMessage && (
          <CancelSaleButton
            of={sale.id}
            title={words.cancelSaleTitle}
            detail={text.cancelSaleDetail}
            reload={reload}
          />
        )}
        {(sale.status === "SCHEDULED" || isClosed) && (
          <DeleteButton
            name={sale.name}
            path={apiPath("/api/sales/{id}", { id: sale.id })}
            detail={text.undo.release}
            list={paths.sales}
          />
        )}
      </MoreActions>
    </>
  );
}
