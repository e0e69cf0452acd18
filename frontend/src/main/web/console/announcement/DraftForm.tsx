import { useState } from "preact/hooks";
import type { Sale } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { Field, fieldsOf } from "../../common/Field";
import { day, time } from "../../common/format";
import { language, type ByLanguage, type Language } from "../../common/language";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import { titleOf } from "../../common/wineTexts";
import type { Allocation, AnnouncementDraft } from "../api";
import { languageName } from "../languageName";
import { WineChoice } from "../stock/WineChoice";
import { text } from "../text";
import { TextArea } from "../../common/TextArea";
import { byLanguage, languagesIn } from "../textOf";
import { SUBJECT_MAX } from "./proposal";

const WINES_MAX = 6;

const otherLanguagesOf = ({ subject, message }: Props["draft"]) =>
  languagesIn(subject, message).filter((it) => it !== language);

/** The value of the choice "Some wines". Each choice but this and the next is the id of a sale. */
const WINES = "wines";
const NEWS = "news";

type Props = {
  draft: Partial<AnnouncementDraft & Record<"subject" | "message", ByLanguage>>;
  button: string;
  /** False while another button is the main action of the page. */
  isMain?: boolean;
  save: (draft: AnnouncementDraft) => Promise<unknown>;
  /** Called when the form begins to differ from the saved draft. */
  onEdit?: () => void;
};

/** The form in which staff choose what an announcement is about, what it says, and who gets it. */
export function DraftForm({ draft, button, isMain = true, save, onEdit }: Props) {
  const [about, setAbout] = useState(
    draft.saleId ?? (draft.subject && !draft.productIds?.length ? NEWS : WINES),
  );
  const [wines, setWines] = useState(draft.productIds ?? []);
  const { isBusy, problem, run } = useAction();
  const words = text.announcement;

  const chooseWines = (next: string[]) => {
    setWines(next);
    onEdit?.();
  };

  const submit = (event: SubmitEvent) => {
    const fields = fieldsOf(event);
    const textOf = (name: string) =>
      byLanguage((it) => fields[`${name}-${it}`]!, [language, ...otherLanguagesOf(draft)]);
    // The wine that is selected in the list is included even if staff did not press the button that
    // adds it.
    const productIds = [...new Set([...wines, fields["productId"] ?? ""])].filter(Boolean);
    void run(() =>
      save({
        subject: textOf("subject"),
        message: textOf("message"),
        ...(about === WINES ? { productIds } : about !== NEWS && { saleId: about }),
        ...(fields["groupId"] && { groupId: fields["groupId"] }),
      }),
    );
  };

  return (
    <form class="stack" onSubmit={submit} onInput={() => onEdit?.()}>
      <SaleChoice chosen={about} choose={setAbout} />
      {about === WINES && <Wines chosen={wines} choose={chooseWines} />}
      <Texts draft={draft} in={language} />
      {otherLanguagesOf(draft).map((it) => (
        <details key={it} open={!!(draft.subject?.[it] || draft.message?.[it])}>
          <summary>{words.translate({ name: languageName(it) })}</summary>
          <div class="stack">
            <p class="soft">{words.translateDetail}</p>
            <Texts draft={draft} in={it} />
          </div>
        </details>
      ))}
      <GroupChoice chosen={draft.groupId} />
      <Failure of={problem} />
      <div class="row">
        <button class={isMain ? "button primary" : "button"} aria-disabled={isBusy}>
          {button}
        </button>
      </div>
    </form>
  );
}

function Texts({ draft, in: it }: { draft: Props["draft"]; in: Language }) {
  const words = text.announcement;
  const isRequired =
    it === language && !otherLanguagesOf(draft).some((other) => draft.subject?.[other]);
  return (
    <>
      <Field
        name={`subject-${it}`}
        label={words.subject({ name: languageName(it) })}
        maxLength={SUBJECT_MAX}
        defaultValue={draft.subject?.[it]}
        required={isRequired}
      />
      <TextArea
        name={`message-${it}`}
        label={words.message({ name: languageName(it) })}
        hint={it === language ? words.messageHint : undefined}
        maxLength={2000}
        defaultValue={draft.message?.[it]}
        required={isRequired}
      />
    </>
  );
}

function SaleChoice({ chosen, choose }: { chosen: string; choose: (about: string) => void }) {
  const releases = useLoaded(apiPath("/api/sales", { size: 100 })).data?.content ?? [];
  const allocations = useLoaded(apiPath("/api/allocations", { size: 100 })).data?.content ?? [];
  const words = text.announcement;
  const options = (sales: (Sale | Allocation)[]) =>
    sales
      .filter(
        ({ id, status }) =>
          id === chosen || !["CLOSED", "GRANTING", "KEPT", "RETURNING"].includes(status),
      )
      .map(({ id, name, startsAt }) => (
        <option key={id} value={id}>
          {name} · {day(startsAt)} {time(startsAt)}
        </option>
      ));
  return (
    <div class="field">
      <label for="about">{words.about}</label>
      <select
        class="input"
        id="about"
        value={chosen}
        onChange={({ currentTarget }) => choose(currentTarget.value)}
      >
        <option value={WINES}>{words.someWines}</option>
        <option value={NEWS}>{words.onlyNews}</option>
        <optgroup label={text.areas.sales}>{options(releases)}</optgroup>
        <optgroup label={text.areas.allocations}>{options(allocations)}</optgroup>
      </select>
    </div>
  );
}

function Wines({ chosen, choose }: { chosen: string[]; choose: (wines: string[]) => void }) {
  const add = ({ form }: HTMLButtonElement) => {
    const wine = new FormData(form!).get("productId") as string | null;
    if (wine && !chosen.includes(wine)) choose([...chosen, wine]);
  };
  return (
    <>
      {chosen.map((id) => (
        <ChosenWine key={id} id={id} remove={() => choose(chosen.filter((it) => it !== id))} />
      ))}
      {chosen.length < WINES_MAX && (
        <>
          <WineChoice key={chosen.length} chosen={undefined} isOptional={chosen.length > 0} />
          <div class="row">
            <button class="button" type="button" onClick={(event) => add(event.currentTarget)}>
              {text.announcement.addWine}
            </button>
          </div>
        </>
      )}
    </>
  );
}

function ChosenWine({ id, remove }: { id: string; remove: () => void }) {
  const wine = useLoaded(apiPath("/api/products/{id}", { id })).data;
  return (
    <div class="row">
      <strong>{wine && titleOf(wine)}</strong>
      <button class="button push" type="button" onClick={remove}>
        {text.announcement.removeWine}
      </button>
    </div>
  );
}

function GroupChoice({ chosen = "" }: { chosen: string | undefined }) {
  const groups = useLoaded("/api/customer-groups").data;
  const [value, setValue] = useState(chosen);
  const words = text.announcement;
  return (
    <div class="field">
      <label for="groupId">{words.group}</label>
      <select
        class="input"
        id="groupId"
        name="groupId"
        value={value}
        onChange={({ currentTarget }) => setValue(currentTarget.value)}
      >
        <option value="">{words.allCustomers}</option>
        {/* Without this option, a draft for a deleted group would be saved for all customers. */}
        {chosen && !groups?.some(({ id }) => id === chosen) && (
          <option value={chosen}>{groups && words.deletedGroup}</option>
        )}
        {groups?.map(({ id, name, members, consenting }) => (
          <option key={id} value={id}>
            {words.groupOption({ name, consenting, members })}
          </option>
        ))}
      </select>
    </div>
  );
}
