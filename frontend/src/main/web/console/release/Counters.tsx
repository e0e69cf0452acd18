import type { Sale } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { number } from "../../common/format";
import { itemsOf } from "../../common/sales";
import { useLoaded } from "../../common/useLoaded";
import type { PoolAudit } from "../api";
import { Table } from "../Board";
import { Section } from "../Section";
import { text } from "../text";
import { WineTitle } from "./ItemTable";

const SIDES = ["free", "held", "sold", "withdrawn"] as const;
const POLL_MILLIS = 5_000;

/** Compares the counters in Redis and in PostgreSQL for each release that is running. */
export function ReleaseCounters() {
  const sales = useLoaded(apiPath("/api/sales", { size: 100 }), () => POLL_MILLIS).data?.content;
  const running = sales?.filter(
    ({ status, ballot }) => !ballot && status !== "SCHEDULED" && status !== "CLOSED",
  );
  return (
    <>
      {running?.flatMap((it) =>
        itemsOf(it)
          .filter(({ status }) => status !== "SCHEDULED")
          .map(({ productId }) => (
            <Comparison key={it.id + productId} of={it} productId={productId} />
          )),
      )}
    </>
  );
}

function Comparison({ of: sale, productId }: { of: Sale; productId: string }) {
  const { id, name } = sale;
  const audit = useLoaded(
    apiPath("/api/sales/{id}/audit", { id, productId }),
    () => POLL_MILLIS,
  ).data;
  if (!audit) return null;
  return (
    <Section
      title={
        <>
          {text.counters}
          {text.colon} {name}
          {itemsOf(sale).length > 1 && (
            <>
              , <WineTitle id={productId} />
            </>
          )}
        </>
      }
      span={6}
      aside={
        <span class={audit.drift ? "badge danger" : "badge success"}>
          {text.difference({ units: audit.drift })}
        </span>
      }
    >
      <Counters audit={audit} />
    </Section>
  );
}

function Counters({ audit }: { audit: PoolAudit }) {
  return (
    <Table label={text.counters}>
      <thead>
        <tr>
          <td />
          {SIDES.map((side) => (
            <th scope="col" class="amount">
              {text.sides[side]}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {(["redis", "database"] as const).map((counter) => (
          <tr>
            <th scope="row">{text.counterNames[counter]}</th>
            {SIDES.map((side) => (
              <td class="amount">{number(audit[counter][side])}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </Table>
  );
}
