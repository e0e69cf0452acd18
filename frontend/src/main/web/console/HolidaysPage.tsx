import type { Api } from "../common/api";
import { now } from "../common/clock";
import { Failure } from "../common/Failure";
import { Field, fieldsOf } from "../common/Field";
import { deadline } from "../common/format";
import { holidays } from "../common/holiday";
import { language, localized, type ByLanguage } from "../common/language";
import { call } from "../common/session";
import { useAction } from "../common/useAction";
import { Board } from "./Board";
import { languageName } from "./languageName";
import paths from "./paths.json";
import { Section } from "./Section";
import { text } from "./text";
import { languagesIn, textOf } from "./textOf";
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
  const days = holiday && {
    first: dayOf(Date.parse(holiday.from)),
    last: dayOf(Date.parse(holiday.until) - 1),
  };
  const submit = (event: SubmitEvent) => {
    const fields = fieldsOf<"first" | "last">(event);
    const { first, last } = fields;
    const dayAfter = new Date(Date.parse(last) + DAY).toISOString().slice(0, 10);
    // The API also takes times of day, which an unchanged day keeps.
    const body = {
      from: holiday && first === days?.first ? holiday.from : instantOf(`${first}T00:00`),
      until: holiday && last === days?.last ? holiday.until : instantOf(`${dayAfter}T00:00`),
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
          defaultValue={days?.first ?? today}
          required
        />
        <Field
          type="date"
          name="last"
          label={text.lastDayClosed}
          min={today}
          defaultValue={days?.last}
          required
        />
      </div>
      {languagesIn(message).map((it) => (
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
      ) : problem?.sales ? (
        <div class="notice danger" role="alert">
          <p>{text.releasesInHolidays}</p>
          <ul>
            {problem.sales.map(({ id, name }) => (
              <li key={id}>
                <a href={`${paths.sales}/${id}`}>{name}</a>
              </li>
            ))}
          </ul>
        </div>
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
