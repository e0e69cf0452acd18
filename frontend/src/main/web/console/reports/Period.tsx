import { Field, fieldsOf } from "../../common/Field";
import { thisDay } from "../timeInput";
import { text } from "../text";

/** The first and the last day, as in 2026-03-01. */
export type Days = { from: string; until: string };

/**
 * Returns the date that `choose` derives from today's date in the shop's time zone. As in
 * `Date.UTC`, months count from 0, and values out of range carry over.
 */
function dayOf(choose: (year: number, month: number, day: number) => [number, number, number]) {
  const today = new Date(thisDay());
  const chosen = choose(today.getUTCFullYear(), today.getUTCMonth(), today.getUTCDate());
  return new Date(Date.UTC(...chosen)).toISOString().slice(0, 10);
}

const today = () => dayOf((year, month, day) => [year, month, day]);

export const last30Days = (): Days => ({
  from: dayOf((year, month, day) => [year, month, day - 29]),
  until: today(),
});

const quarter = (ago: number): Days => ({
  from: dayOf((year, month) => [year, month - (month % 3) - 3 * ago, 1]),
  until: dayOf((year, month) => [year, month - (month % 3) - 3 * ago + 3, 0]),
});

export const thisQuarter = () => quarter(0);

export const quarters = (): [string, Days][] => [
  [text.report.thisQuarter, thisQuarter()],
  [text.report.lastQuarter, quarter(1)],
];

const usualPeriods = (): [string, Days][] => [
  [text.report.thisMonth, { from: dayOf((year, month) => [year, month, 1]), until: today() }],
  [
    text.report.lastMonth,
    {
      from: dayOf((year, month) => [year, month - 1, 1]),
      until: dayOf((year, month) => [year, month, 0]),
    },
  ],
  [text.report.thisYear, { from: dayOf((year) => [year, 0, 1]), until: today() }],
];

type Props = { days: Days; usual?: [string, Days][]; onChoose: (days: Days) => void };

/** Chooses the days of a report. Each of the `usual` periods has a button. */
export function Period({ days, usual = usualPeriods(), onChoose }: Props) {
  return (
    <form
      class="row period"
      key={days.from + days.until}
      onSubmit={(event) => onChoose(fieldsOf(event) as Days)}
    >
      <Field type="date" name="from" label={text.firstDay} defaultValue={days.from} required />
      <Field type="date" name="until" label={text.lastDay} defaultValue={days.until} required />
      <button class="button primary">{text.report.show}</button>
      {usual.map(([label, period]) => (
        <button class="button" type="button" onClick={() => onChoose(period)}>
          {label}
        </button>
      ))}
    </form>
  );
}
