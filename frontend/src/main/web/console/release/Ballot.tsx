import type { Sale } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { day, time } from "../../common/format";
import { useAction } from "../../common/useAction";
import { download } from "../download";
import { Fact, Figure } from "../Fact";
import { Section } from "../Section";
import { text } from "../text";

type Props = { sale: Sale; ballot: NonNullable<Sale["ballot"]> };

const TIMES = ["startsAt", "entriesUntil", "listClosesAt", "drawAt", "endsAt"] as const;

/** Shows what a ballot is waiting for, and offers its list and its result once they are published. */
export function Ballot({ sale, ballot }: Props) {
  const { id } = sale;
  const { stage, entries, beacon, winsMax, listHash } = ballot;
  const { problem, run } = useAction();
  const words = text.ballot;
  const times = { ...sale, ...ballot };
  const file = (name: "lots" | "admissions", label: string) => (
    <button
      class="button"
      type="button"
      onClick={() =>
        void run(() => download(apiPath(`/api/sales/{id}/${name}`, { id }), `${name}.ndjson`))
      }
    >
      {label}
    </button>
  );
  return (
    <>
      <Section title={words.title} span={7}>
        <div class="stack">
          <dl class="stats">
            <Figure name={words.entries} value={entries} />
            {winsMax && <Figure name={words.winsMax} value={winsMax} />}
          </dl>
          {sale.status !== "CLOSED" && (
            <p role="status" class={stage === "AWAITING_BEACON" ? "notice warning" : "notice"}>
              {words.next[stage]}
            </p>
          )}
          <p class="soft">{beacon ? words.beacon({ round: beacon.round }) : words.noBeacon}</p>
          {listHash && (
            <>
              <p class="soft list-hash">
                {words.listHash} <code>{listHash}</code>
              </p>
              <div class="actions">
                {file("lots", words.downloadList)}
                {stage === "DRAWN" && file("admissions", words.downloadResult)}
              </div>
            </>
          )}
          <Failure of={problem} />
        </div>
      </Section>
      <Section title={words.schedule} span={5}>
        <dl class="facts">
          {TIMES.map((name) => (
            <Fact name={words.times[name]}>
              {day(times[name])} {time(times[name])}
            </Fact>
          ))}
        </dl>
      </Section>
    </>
  );
}
