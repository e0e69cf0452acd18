import { releaseResultsTexts } from "../../messages/later";
import type { Statistics } from "../../common/api";
import { number } from "../../common/format";

const WIDTH = 640;
const HEIGHT = 200;
const BARS_MAX = 20;
const GAP = 8;

/** Arrivals and admissions in each second. */
export function ArrivalsChart({ series }: { series: Statistics["series"] }) {
  const text = releaseResultsTexts;
  const first = Date.parse(series[0]!.at);
  const seconds = series.filter(({ at }) => Date.parse(at) - first < BARS_MAX * 1000);
  const count = (Date.parse(seconds.at(-1)!.at) - first) / 1000 + 1;
  const top = niceMax(Math.max(...seconds.map(({ requests = 0 }) => requests)));
  const step = WIDTH / Math.max(count, 6);

  const bars = (value: (second: (typeof seconds)[number]) => number | undefined) =>
    seconds
      .map((second) => {
        const x = ((Date.parse(second.at) - first) / 1000) * step;
        const height = ((value(second) ?? 0) / top) * HEIGHT;
        return (
          height && `M${x + GAP / 2} ${HEIGHT}v${-Math.max(2, height)}h${step - GAP}V${HEIGHT}z`
        );
      })
      .filter(Boolean)
      .join("");

  return (
    <figure class="chart">
      <svg
        viewBox={`0 -16 ${WIDTH} 238`}
        style={{ "--w": WIDTH }}
        role="img"
        aria-labelledby="chart"
      >
        <title id="chart">
          {text.chart({
            first: seconds[0]!.requests ?? 0,
            last: seconds.at(-1)!.requests ?? 0,
            seconds: count,
          })}
        </title>
        {[1, 2].map((part) => (
          <>
            <path class="grid" d={`M0 ${HEIGHT - (HEIGHT * part) / 2}H${WIDTH}`} />
            <text x={WIDTH} y={HEIGHT - (HEIGHT * part) / 2 - 4} text-anchor="end">
              {number((top * part) / 2)}
            </text>
          </>
        ))}
        <path class="series-2" d={bars(({ requests }) => requests)} />
        <path class="series-1" d={bars(({ admitted }) => admitted)} />
        <path class="axis" d={`M0 ${HEIGHT}H${WIDTH}`} />
        {Array.from({ length: count }, (_, second) => (
          <text x={(second + 0.5) * step} y={HEIGHT + 6} class="tick" text-anchor="middle">
            :{String((new Date(first).getSeconds() + second) % 60).padStart(2, "0")}
          </text>
        ))}
      </svg>
      <figcaption>
        <ul class="legend">
          <li class="series-2">{text.came}</li>
          <li class="series-1">{text.got}</li>
        </ul>
      </figcaption>
    </figure>
  );
}

/**
 * Rounds up to the next of 2, 4, 10, 20, 40, 100 and so on, so that half the axis is a round number
 * too.
 */
function niceMax(value: number): number {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, value)));
  return [2, 4, 10].map((factor) => factor * power).find((nice) => nice >= value)!;
}
