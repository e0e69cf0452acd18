import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import type { BodyOf } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { fieldsOf, type Fields } from "../../common/Field";
import { deadline } from "../../common/format";
import { retryWhileUnavailable } from "../../common/postOnce";
import { call, type Problem } from "../../common/session";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import { Board } from "../Board";
import { Section } from "../Section";
import { text } from "../text";
import { useDraft } from "../useDraft";
import { Differences } from "./Differences";
import { settingsInForm } from "./SettingField";
import { lastChangeOf, type SectionName, type Settings, type View } from "./values";
import { messages } from "../../messages";

const words = text.settings;

/** The newest settings that the page knows. */
type Latest = { view: View; reload: () => Promise<void> };

type BoardProps = { title: string; children: (latest: Latest) => ComponentChildren };

/** A page of forms, which are shown once the settings are loaded. */
export function SettingsBoard({ title, children }: BoardProps) {
  const { data: view, problem, isUnavailable, reload } = useLoaded("/api/settings");
  if (!view && !problem && !isUnavailable) return <main id="main" class="page" aria-busy="true" />;
  return (
    <Board title={title}>
      {view
        ? children({ view, reload })
        : isUnavailable && <p role="status">{text.serviceUnavailable}</p>}
      <Failure of={problem} />
    </Board>
  );
}

const PATHS = {
  AGE: "/api/settings/age",
  CONTENT: "/api/settings/content",
  DELIVERY: "/api/settings/delivery",
  INVOICES: "/api/settings/invoices",
  LANGUAGES: "/api/settings/languages",
  LIMITS: "/api/settings/limits",
  BRANDING: "/api/settings/branding",
  MERCHANT: "/api/settings/merchant",
  NOTICES: "/api/settings/notices",
  OPENING: "/api/settings/opening",
  PICKUP: "/api/settings/pickup",
  PRIVACY: "/api/settings/privacy",
  REGION: "/api/settings/region",
  TERMS: "/api/settings/terms",
  TIMES_TO_PAY: "/api/settings/times-to-pay",
  VAT: "/api/settings/vat",
  PAYMENT_METHODS: "/api/settings/payment-methods",
} as const;

type Edit<S extends SectionName> = BodyOf<"PUT", (typeof PATHS)[S]>;

type Values = { [S in SectionName]: Edit<S>["value"] };

type Props<S extends SectionName> = {
  latest: Latest;
  section: S;
  /** A further section that the same call saves. */
  also?: SectionName;
  span?: number;
  button?: string;
  /** Makes the parts of the section's value that are more than one input, such as lists. */
  partsOf?: (fields: Fields) => Partial<Values[S]>;
  /** May reload the page, so the fields take no input while the form is saving. */
  onSaved?: (saved: Settings) => Promise<void>;
  children: (settings: Settings) => ComponentChildren;
};

/**
 * The form for one section of the settings. It shows the newest settings until the user edits it.
 * From then on it keeps the version that the user has seen, so that the API can reject to overwrite
 * a later change.
 */
export function SettingsForm<S extends SectionName>(props: Props<S>) {
  const { latest, section, span = 6, button = words.save, partsOf, onSaved, children } = props;
  const { isBusy, problem, run } = useAction();
  const changesIn = (view: View) => [section, props.also].map((it) => it && lastChangeOf(view, it));
  const versions = changesIn(latest.view).map((it) => it?.version);
  const draft = useDraft(latest.view, versions.join());
  const [isSaved, setSaved] = useState(false);
  const currentView = draft.base;
  const last = lastChangeOf(currentView, section);
  // After a save without a response, the newer change may be that save. A retry finds out.
  const newer =
    problem?.code !== "UNREACHABLE" &&
    changesIn(latest.view).find((it) => it && it.version > currentView.settings.version);

  const discard = () => {
    draft.discard();
    setSaved(false);
  };
  const submit = (event: SubmitEvent) => {
    const fields = fieldsOf(event);
    const entered = settingsInForm(section, event.currentTarget as HTMLFormElement);
    const body = {
      basedOn: currentView.settings.version,
      value: { ...partsOf?.(fields), ...entered },
    } as Edit<SectionName>;
    const path = PATHS[section as SectionName];
    void run(async () => {
      const send = () => call("PUT", path, { body });
      const saved = await draft.save(() => retryWhileUnavailable(send).finally(latest.reload));
      setSaved(true);
      await onSaved?.(saved.settings);
    });
  };

  return (
    <Section title={words.sections[section]} span={span}>
      <form class="stack" onSubmit={submit} onInput={draft.onInput}>
        <div class="stack" key={draft.key} inert={isBusy && !!onSaved}>
          {children(currentView.settings)}
        </div>
        {newer && !isBusy ? (
          <div class="notice warning stack" role="alert">
            <p>{words.changedMeanwhile({ name: newer.changedByName })}</p>
            <Differences of={newer} />
            <div class="row">
              <button class="button" type="button" onClick={discard}>
                {words.loadTheirs}
              </button>
            </div>
          </div>
        ) : (
          problem?.code !== "SETTINGS_CHANGED" && <Rejection of={problem} section={section} />
        )}
        <div class="row">
          <button class={draft.isDirty ? "button primary" : "button"} aria-disabled={isBusy}>
            {button}
          </button>
          <p role="status">{isSaved && !draft.isDirty && text.saved}</p>
          {last && (
            <p class="soft push">
              {words.lastChange({ name: last.changedByName, when: deadline(last.at) })}
            </p>
          )}
        </div>
      </form>
    </Section>
  );
}

/** Names the fields that the API has rejected, with advice where the form's own checks give none. */
function Rejection({ of: problem, section }: { of: Problem | undefined; section: SectionName }) {
  if (!problem?.errors) return <Failure of={problem} />;
  const sentences = new Set(problem.errors.map(({ field }) => adviceFor(section, field)));
  return (
    <p class="notice danger" role="alert">
      {[...sentences].join(" ")}
    </p>
  );
}

/** @param field a path such as `value.cost` or `value.zones[0].prices` */
function adviceFor(section: SectionName, field: string) {
  const [, name = field, index, part = ""] = field.split(/[.[\]]+/);
  const ofZone: Record<string, string> = words.zones.advice;
  if (name === "zones" && ofZone[part])
    return `${words.zones.zone({ number: Number(index) + 1 })}${text.colon} ${ofZone[part]}`;
  const advice: Record<string, string> = words.advice;
  const labels: Record<string, string> = words.fields[section];
  const label = labels[name];
  return advice[name] ?? (label ? words.check({ label }) : messages.problems.INVALID_REQUEST);
}
