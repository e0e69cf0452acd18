import type { Api } from "../../common/api";
import { apiPath, atVersion } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { date, dayAndTime, money } from "../../common/format";
import { localized } from "../../common/language";
import { useQuery } from "../../common/router";
import { call } from "../../common/session";
import { useLoaded } from "../../common/useLoaded";
import { withLocalSize } from "../../common/wineTexts";
import { Action } from "../Action";
import { Board } from "../Board";
import { Fact } from "../Fact";
import paths from "../paths.json";
import { Rows, type Column } from "../Rows";
import { Section } from "../Section";
import { text } from "../text";
import { percentage, roundingText, ruleText } from "./priceRule";

type Change = Api["PriceChange"];
type Line = Api["PriceChangeLine"];

const words = text.priceChange;

const stateOf = ({ status, kept }: Change) => (kept > 0 ? "PARTLY_UNDONE" : status);

export const PriceChangeState = ({ of: change }: { of: Change }) => (
  <span class={change.status === "APPLIED" ? "badge success" : "badge"}>
    {words.states[stateOf(change)]}
  </span>
);

function summaryOf(change: Change) {
  const sentences =
    change.status === "UNDONE"
      ? [words.undone(change), change.kept > 0 && words.kept(change)]
      : [
          change.status === "PREVIEW" ? words.planned(change) : words.applied(change),
          change.skipped > 0 && words.skipped(change),
        ];
  return sentences.filter(Boolean).join(" ");
}

/** The preview of a change of many prices, and afterwards its result. */
export function PriceChangePage({ id }: { id: string }) {
  const [query, changeQuery] = useQuery();
  const loaded = useLoaded(apiPath("/api/price-changes/{id}", { id }));
  const change = loaded.data;
  if (!change) {
    return (
      <Board title={text.areas.priceChanges}>
        <Failure of={loaded.problem} />
      </Board>
    );
  }

  const take = async (step: "application" | "reversal") => {
    const result = await call("POST", apiPath(`/api/price-changes/{id}/${step}`, { id }));
    await loaded.reload();
    // The first page names the wines that did not follow.
    if (query.has("page")) changeQuery({ page: "" });
    return result;
  };
  const { rule, status, appliedAt, undoneAt } = change;
  const canUndo = change.undone < change.changed;
  const version = `${status}-${change.undone}`;
  return (
    <Board
      title={ruleText(rule)}
      aside={<PriceChangeState of={change} />}
      action={
        status === "PREVIEW"
          ? change.changed > 0 && (
              <Action
                key="apply"
                title={words.apply}
                button={words.confirm(change)}
                action={() => take("application")}
                successMessage={summaryOf}
                isMain
              >
                <p>{words.applyDetail}</p>
                {(rule.percent ?? rule.amount!) < 0 && <p>{words.reductionDetail}</p>}
              </Action>
            )
          : canUndo && (
              <Action
                key="undo"
                title={status === "UNDONE" ? words.undoRest : words.undo}
                button={words.restore}
                action={() => take("reversal")}
                successMessage={summaryOf}
              >
                <p>{words.undoDetail}</p>
              </Action>
            )
      }
    >
      <Section title={words.summary}>
        <div class="stack">
          <p>{summaryOf(change)}</p>
          <dl class="facts wrapped">
            <Fact name={words.rounding}>{roundingText(rule)}</Fact>
            {appliedAt ? (
              <Step name={words.states.APPLIED} at={appliedAt} by={change.appliedBy!} />
            ) : (
              <Step name={words.states.PREVIEW} at={change.createdAt} by={change.createdBy} />
            )}
            {undoneAt && <Step name={words.states.UNDONE} at={undoneAt} by={change.undoneBy!} />}
          </dl>
        </div>
      </Section>
      <Rows
        key={version}
        title={text.wines}
        path={atVersion(apiPath("/api/price-changes/{id}/lines", { id, size: 50 }), version)}
        idOf={({ productId }) => productId}
        columns={columnsOf(change)}
        none={text.noWines}
        isPaged
      />
    </Board>
  );
}

const Step = ({ name, at, by }: { name: string; at: string; by: string }) => (
  <Fact name={name}>{`${dayAndTime(at, date)} · ${by}`}</Fact>
);

const titleOf = (line: Line) => withLocalSize(localized(line.title));

const columnsOf = (change: Change): Column<Line>[] => [
  {
    title: text.wine,
    cell: (line) => (
      <>
        {line.status ? (
          <a href={`${paths.stock}/${line.productId}`}>{titleOf(line)}</a>
        ) : (
          titleOf(line)
        )}
        <Remarks of={line} isPreview={change.status === "PREVIEW"} />
      </>
    ),
  },
  { title: words.oldPrice, cell: ({ oldPrice }) => money(oldPrice), isAmount: true },
  {
    title: words.newPrice,
    cell: ({ newPrice, outcome }) =>
      newPrice && outcome !== "CHANGED_MEANWHILE" ? money(newPrice) : "–",
    isAmount: true,
  },
  {
    title: words.difference,
    cell: ({ oldPrice, newPrice, outcome }) =>
      newPrice && outcome !== "CHANGED_MEANWHILE"
        ? percentage(newPrice / oldPrice - 1, { signDisplay: "always", maximumFractionDigits: 1 })
        : "–",
    isAmount: true,
  },
];

function Remarks({ of: line, isPreview }: { of: Line; isPreview: boolean }) {
  const reason = reasonOf(line);
  const notes = [
    line.status && line.status !== "PUBLISHED" && text.listing.statuses[line.status],
    isPreview && line.inSale && words.inSale,
  ].filter(Boolean);
  return (
    <>
      {reason && (
        <p>
          <strong>{reason}</strong>
        </p>
      )}
      {notes.length > 0 && <p class="soft">{notes.join(" · ")}</p>}
    </>
  );
}

/** Shows why a wine does not follow the change. */
function reasonOf({ outcome, currentPrice }: Line) {
  if (currentPrice === undefined) return words.deleted;
  if (outcome === "PLANNED" || outcome === "APPLIED" || outcome === "UNDONE") return undefined;
  return outcome === "CHANGED_MEANWHILE" || outcome === "KEPT"
    ? words.reasons[outcome]({ price: money(currentPrice) })
    : words.reasons[outcome];
}
