import type { Sale, Statistics } from "../../common/api";
import { isDrawn } from "../../common/lottery";
import { messages } from "../../messages";
import { releaseResultsTexts } from "../../messages/later";
import { ArrivalsChart } from "./ArrivalsChart";
import { ReceiptCheck } from "./ReceiptCheck";

type Props = { sale: Sale; data: Statistics; pack: number };

/** The results of an ended sale, with the check of its admission log. */
export function ReleaseResults({ sale, data, pack }: Props) {
  const text = releaseResultsTexts;
  const { requests = 0, admitted = 0, unitsSold = 0 } = data;
  // A lottery that was cancelled has lots, but no admissions.
  const check = (admitted > 0 || isDrawn(sale)) && <ReceiptCheck sale={sale} />;
  if (requests === 0) return <>{check}</>;
  const start = Date.parse(sale.startsAt);
  const soldOutAt = data.series.find(({ soldOut = 0 }) => soldOut > 0)?.at;
  return (
    <>
      <section class="stack" aria-labelledby="rush">
        <h2 id="rush">{text.title({ count: requests, quantity: sale.quantity, pack })}</h2>
        <ArrivalsChart series={data.series} />
        <dl class="stats">
          {soldOutAt && (
            <div>
              <dt>{text.untilSoldOut}</dt>
              <dd>
                {text.seconds({
                  count: Math.max(1, Math.round((Date.parse(soldOutAt) - start) / 1000)),
                })}
              </dd>
            </div>
          )}
          <div>
            <dt>{text.paid}</dt>
            <dd>{messages.units({ count: unitsSold, pack })}</dd>
          </div>
        </dl>
      </section>
      {check}
    </>
  );
}
