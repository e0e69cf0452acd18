import { useEffect, useRef, useState } from "preact/hooks";
import uPlot from "uplot";
import "uplot/dist/uPlot.min.css";
import { number } from "../common/format";
import { text } from "./text";
import { Table } from "./Board";

const HEIGHT = 200;

/** The room for one label of the time axis, and for one character of a value, in pixels. */
const LABEL_WIDTH = 100;
const CHARACTER_WIDTH = 7;

type Series = { label: string; values: number[]; colour: 1 | 2 | 3 | 4 | 5 };

type Props = {
  at: string[];
  series: Series[];
  /** Formats a time of the axis. */
  time: (at: number) => string;
  /** Formats a value. Without it, the values are counts. */
  format?: (value: number) => string;
  /** Whether the axis names only the times of bars, as it should if each bar is a day. */
  labelsBars?: boolean;
};

/** Returns the times of as many bars as there is room to label. */
function timesOfBars({ data: [times], width }: uPlot) {
  const step = Math.ceil((times.length * LABEL_WIDTH) / width);
  return [...times].filter((_, index) => index % step === Math.floor(step / 2));
}

/** Stacked bars, and a table with the same numbers. */
export function Chart({ at, series, time, format = number, labelsBars = false }: Props) {
  const box = useRef<HTMLDivElement>(null);
  const legend = useRef<HTMLUListElement>(null);
  const plot = useRef<uPlot>(undefined);
  const [isOpen, setOpen] = useState(false);

  // To stack the bars, each series is drawn as a running total. The tallest bars are drawn first,
  // and the shorter ones cover their lower parts.
  const data = [at.map((it) => Date.parse(it) / 1000)] as uPlot.AlignedData & number[][];
  const tops = at.map((_, index) =>
    series.reduce<number[]>(
      (sums, { values }) => [...sums, (sums.at(-1) ?? 0) + values[index]!],
      [],
    ),
  );
  series.toReversed().forEach((_, index) => {
    data.push(tops.map((sums) => sums[series.length - 1 - index]!));
  });

  useEffect(() => {
    // A canvas cannot use CSS variables.
    const colourOf = (index: number) =>
      getComputedStyle(legend.current!.children[index]!, "::before").backgroundColor;
    const ink = () => getComputedStyle(legend.current!).color;
    const rule = { stroke: () => getComputedStyle(legend.current!).borderColor, width: 1 };
    const created = new uPlot(
      {
        width: box.current!.clientWidth,
        height: HEIGHT,
        legend: { show: false },
        cursor: { show: false },
        axes: [
          {
            stroke: ink,
            size: 28,
            // Pixels per label, which is longer if it names the time zone.
            space: Math.max(50, 7 * time(Date.now()).length),
            grid: { show: false },
            ticks: { ...rule, size: 4 },
            values: (_, splits) => splits.map((split) => time(split * 1000)),
            ...(labelsBars && { splits: timesOfBars }),
          },
          {
            stroke: ink,
            grid: rule,
            ticks: { show: false },
            side: 1,
            values: (_, splits) => splits.map((split) => format(split)),
            size: (_, values) =>
              Math.max(40, ...(values ?? []).map((it) => 16 + CHARACTER_WIDTH * it.length)),
          },
        ],
        // The axis leaves half a bar of space at each end.
        scales: {
          x: {
            range: (plot, min, max) => {
              const half = (plot.data[0][1]! - plot.data[0][0]!) / 2 || 0.5;
              return [min - half, max + half];
            },
          },
          y: { range: (_, min, max) => [Math.min(0, min * 1.1), Math.max(4, max * 1.1)] },
        },
        series: [
          {},
          ...series.toReversed().map((_, index) => ({
            fill: () => colourOf(series.length - 1 - index),
            width: 0,
            points: { show: false },
            paths: uPlot.paths.bars!({ size: [0.8, 40] }),
          })),
        ],
      },
      data,
      box.current!,
    );
    plot.current = created;
    const sizes = new ResizeObserver(([entry]) =>
      created.setSize({ width: entry!.contentRect.width, height: HEIGHT }),
    );
    sizes.observe(box.current!);
    const night = matchMedia("(prefers-color-scheme: dark)");
    const redraw = () => created.redraw();
    night.addEventListener("change", redraw);
    return () => {
      sizes.disconnect();
      night.removeEventListener("change", redraw);
      created.destroy();
    };
  }, []);
  useEffect(() => plot.current!.setData(data), [JSON.stringify(data)]);

  return (
    <figure class="stack">
      <ul class="legend" ref={legend}>
        {series.map(({ label, values, colour }) => (
          <li class={`series-${colour}`}>
            {label} <b>{format(values.reduce((sum, value) => sum + value, 0))}</b>
          </li>
        ))}
      </ul>
      <div ref={box} class="plot" aria-hidden="true" />
      <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
        <summary>{text.figures}</summary>
        {isOpen && (
          <Table label={text.figures}>
            <thead>
              <tr>
                <th scope="col">{text.at}</th>
                {series.map(({ label }) => (
                  <th scope="col" class="amount">
                    {label}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {at.map((it, index) => (
                <tr>
                  <td>{time(Date.parse(it))}</td>
                  {series.map(({ values }) => (
                    <td class="amount">{format(values[index]!)}</td>
                  ))}
                </tr>
              ))}
            </tbody>
          </Table>
        )}
      </details>
    </figure>
  );
}
