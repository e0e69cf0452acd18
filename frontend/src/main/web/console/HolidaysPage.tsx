import type { Api } from "../common/api";
import { apiPath } from "../common/apiPath";
import { now } from "../common/clock";
import { Failure } from "../common/Failure";
import { Field, fieldsOf } from "../common/Field";
import { deadline } from "../common/format";
import { holidays } from "../common/holiday";
import { language, languages, localized, type ByLanguage } from "../common/language";
import { call } from "../common/session";
import { useAction } from "../common/useAction";
import { useLoaded } from "../common/useLoaded";
import { Board } from "./Board";
import { languageName } from "./languageName";
import { Section } from "./Section";
import { text } from "./text";
import { textOf } from "./textOf";
import { instantOf, minuteOf } from "./timeInput";
import { useDraft } from "./useDraft";

const PATH = "/api/holiday";
const DAY = 86_400_000;

type Holiday = Api["Holiday"];

/** Returns the date in the shop's time zone, formatted for a date field. */
const dayOf = (at: number) => minuteOf(new Date(at).toISOString()).slice(0, 10);

/** Closes the shop for whole days, and opens it again. */
export function HolidaysPage() {
  const view = holidays.use();
  const { isBusy, problem, run } = useAction();
  if (!view) return <main id="main" class="page" aria-busy="true" />;

  const { closed, holiday } = view;
  const open = async () => {
    await call("DELETE", PATH);
    holidays.set({ closed: false });
  };
  return (
    <Board title={text.areas.holidays}>
      <Section title={closed ? text.shopClosed : text.shopOpen} span={6}>
        <p role="status">
          {holiday
            ? text.closedBetween({ from: deadline(holiday.from), until: deadline(holiday.until) })
            : text.noHolidays}
        </p>
        {holiday && (
          <>
            <p class="notice">{localized(holiday.message)}</p>
            <Releases during={holiday} />
            <div class="row">
              <button class="button primary" aria-disabled={isBusy} onClick={() => void run(open)}>
                {closed ? text.openShop : text.noHolidaysAfterAll}
              </button>
            </div>
          </>
        )}
        <Failure of={problem} />
      </Section>
      <Section title={holiday ? text.changeHolidays : text.closeShop} span={6}>
        <HolidaysForm saved={holiday} />
      </Section>
    </Board>
  );
}

function HolidaysForm({ saved }: { saved: Holiday | undefined }) {
  const { base: holiday, key, onInput, save } = useDraft(saved, JSON.stringify(saved ?? null));
  const { isBusy, problem, run } = useAction();
  const today = dayOf(now());
  const message: ByLanguage = holiday?.message ?? {};
  const submit = (event: SubmitEvent) => {
    const fields = fieldsOf<"first" | "last">(event);
    const { first, last } = fields;
    const dayAfter = new Date(Date.parse(last) + DAY).toISOString().slice(0, 10);
    const body = {
      from: instantOf(`${first}T00:00`),
      until: instantOf(`${dayAfter}T00:00`),
      message: textOf(fields, "message") ?? {},
    };
    void run(() =>
      save(async () => {
        const view = await call("PUT", PATH, { body });
        holidays.set(view);
        return view.holiday;
      }),
    );
  };
  return (
    <form key={key} class="stack" onSubmit={submit} onInput={onInput}>
      <p>{text.closingDetail}</p>
      <div class="row">
        <Field
          type="date"
          name="first"
          label={text.firstDayClosed}
          defaultValue={holiday ? dayOf(Date.parse(holiday.from)) : today}
          required
        />
        <Field
          type="date"
          name="last"
          label={text.lastDayClosed}
          min={today}
          defaultValue={holiday && dayOf(Date.parse(holiday.until) - 1)}
          required
        />
      </div>
      {languages.map((it) => (
        <Field
          name={`message.${it}`}
          label={text.whyClosed({ name: languageName(it) })}
          maxLength={300}
          defaultValue={message[it]}
          required={it === language}
        />
      ))}
      {problem?.code === "INVALID_REQUEST" ? (
        <p class="notice danger" role="alert">
          {text.invalidHolidays}
        </p>
      ) : (
        <Failure of={problem} />
      )}
      <div class="row">
        <button class={holiday ? "button" : "button primary"} aria-disabled={isBusy}>
          {holiday ? text.saveHolidays : text.closeShop}
        </button>
      </div>
    </form>
  );
}

/**
 * Names the releases that fall into the holidays. They keep their times, but take no entries while
 * the shop is closed.
 */
function Releases({ during: { from, until } }: { during: Holiday }) {
  const all = useLoaded(apiPath("/api/sales", { size: 100 })).data?.content ?? [];
  const names = all
    .filter(({ status }) => status !== "CLOSED")
    .filter((it) => Date.parse(it.startsAt) < Date.parse(until))
    .filter((it) => Date.parse(it.endsAt) > Date.parse(from))
    .map(({ name }) => name);
  if (names.length === 0) return null;
  return <p class="notice warning">{text.releasesInHolidays({ names: names.join(", ") })}</p>;
}
