import { useState } from "preact/hooks";
import type { Api, BallotView, Sale } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { useSecondsLeft } from "../../common/Countdown";
import { Failure } from "../../common/Failure";
import { Field, type Fields } from "../../common/Field";
import { dayAndTime } from "../../common/format";
import { Pagination } from "../../common/Pagination";
import { useQuery } from "../../common/router";
import { call } from "../../common/session";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import { Action } from "../Action";
import { Head, Table } from "../Board";
import paths from "../paths.json";
import { Section } from "../Section";
import { staff } from "../staff";
import { text } from "../text";

type Entry = Api["RelatedEntry"];
type Times = { mayExclude: boolean; isListOpen: boolean };

/**
 * Shows the entries of a ballot that one person may have made with several accounts. Each request
 * compares all entries, so the list is not polled.
 */
export function RelatedEntries({ sale, ballot }: { sale: Sale; ballot: BallotView }) {
  const { id } = sale;
  const isListOpen = !ballot.listHash && sale.status !== "CLOSED";
  const mayExclude = useSecondsLeft(ballot.exclusionsUntil) > 0 && isListOpen;
  const page = Number(useQuery()[0].get("related") ?? 0);
  const { data, isUnavailable, problem } = useLoaded(
    apiPath("/api/sales/{id}/related-entries", { id, page, size: 100 }),
  );
  const words = text.ballot.related;
  const entries = data?.content ?? [];
  const groups = [...new Set(entries.map(({ group }) => group))];
  return (
    <Section title={words.title}>
      {isUnavailable && <p role="status">{text.serviceUnavailable}</p>}
      <Failure of={problem} />
      {data && (
        <p class="soft">
          {entries.length === 0
            ? words.none
            : isListOpen
              ? words.detail({ until: dayAndTime(ballot.exclusionsUntil) })
              : words.closed}
        </p>
      )}
      {entries.length > 0 && (
        <Table label={words.title}>
          <Head titles={[words.shared, text.customer, text.review.decision]} />
          {groups.map((group) => (
            <tbody key={group}>
              {entries
                .filter((it) => it.group === group)
                .map((entry, index, { length }) => (
                  <tr key={entry.customerId}>
                    {index === 0 && (
                      <th scope="rowgroup" rowSpan={length}>
                        {words.group({ number: group, accounts: entry.groupSize })}
                        <br />
                        {entry.shared.map((trait) => text.review.traits[trait]).join(", ")}
                      </th>
                    )}
                    <td>
                      <a href={`${paths.customers}/${entry.customerId}`}>
                        {entry.name ?? text.hasLeft}
                      </a>
                      <div>{entry.email}</div>
                    </td>
                    <td>
                      <Exclusion
                        id={id}
                        entry={entry}
                        mayExclude={mayExclude}
                        isListOpen={isListOpen}
                      />
                    </td>
                  </tr>
                ))}
            </tbody>
          ))}
        </Table>
      )}
      {data && data.page.totalPages > 1 && (
        <Pagination number={page} pages={data.page.totalPages} parameter="related" />
      )}
    </Section>
  );
}

function Exclusion({ id, entry, mayExclude, isListOpen }: { id: string; entry: Entry } & Times) {
  // A decision is shown until the entry is loaded again.
  const [decision, setDecision] = useState<{ about: Entry; excludedBy: string | undefined }>();
  const { excludedBy } = decision?.about === entry ? decision : entry;
  const { isBusy, problem, run } = useAction();
  const words = text.ballot.related;
  const { customerId } = entry;
  const path = apiPath("/api/sales/{id}/exclusions/{customerId}", { id, customerId });
  const exclude = async (body: Fields<"reason">) => {
    await call("PUT", path, { body });
    setDecision({ about: entry, excludedBy: staff.get()!.name });
  };
  const readmit = async () => {
    await call("DELETE", path);
    setDecision({ about: entry, excludedBy: undefined });
  };
  return (
    <div class="row">
      {mayExclude && !excludedBy && (
        <Action title={words.exclude} button={words.excludeNow} isDangerous action={exclude}>
          <p>{words.excludeDetail({ name: entry.name ?? text.hasLeft })}</p>
          <Field name="reason" label={words.reason} maxLength={500} required />
        </Action>
      )}
      {isListOpen && excludedBy && (
        <button
          class="button"
          type="button"
          aria-disabled={isBusy}
          onClick={() => void run(readmit)}
        >
          {words.readmit}
        </button>
      )}
      <span class={excludedBy ? "badge danger" : "badge success"}>
        {excludedBy ? words.excludedBy({ name: excludedBy }) : words.takesPart}
      </span>
      <Failure of={problem} />
    </div>
  );
}
