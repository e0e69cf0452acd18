import { useState } from "preact/hooks";
import type { Sale } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { fieldsOf, type Fields } from "../../common/Field";
import { postOnce } from "../../common/postOnce";
import { useQuery } from "../../common/router";
import { call } from "../../common/session";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import { titleOf } from "../../common/wineTexts";
import { Board, NotLoaded } from "../Board";
import { goWithMessage } from "../Outcome";
import paths from "../paths.json";
import { Section } from "../Section";
import { text } from "../text";
import { changesOf, newItem, planOf, proposedTimes, planValuesOf, type PlanValues } from "./plan";
import { OpenedFields, PlanFields } from "./PlanFields";
import { PlanPreview } from "./PlanPreview";
import { NewStory, storyOf } from "./SaleStory";
import { nameOf, useWine } from "./useWine";

/** Plans a release, or with `?kind=ballot` a ballot. With `?wine=` that wine is already chosen. */
export function NewPlanPage() {
  const [query] = useQuery();
  const kind = query.get("kind") === "ballot" ? "BALLOT" : "RELEASE";
  const [items] = useState(() => [newItem(query.get("wine") ?? "")]);
  return <Plan key={kind} initial={{ ...planValuesOf(), kind, items }} />;
}

export function ChangePlanPage({ id }: { id: string }) {
  const { data: sale, problem } = useLoaded(apiPath("/api/sales/{id}", { id }), () => 5_000);
  if (problem || sale?.status === "CLOSED") return <NotLoaded problem={problem} />;
  if (!sale) return <main id="main" class="page" aria-busy="true" />;
  // The key resets the form when the release opens, because fewer fields can be changed then.
  return <Plan key={sale.status === "SCHEDULED"} sale={sale} initial={planValuesOf(sale)} />;
}

/** A browser cannot point at a wrong field that is collapsed. */
const unfold = ({ target }: Event) =>
  (target as Element).closest("details")?.toggleAttribute("open", true);

function Plan({ sale, initial }: { sale?: Sale; initial: PlanValues }) {
  const [edits, setEdits] = useState<Partial<PlanValues>>({});
  const { productId } = (edits.items ?? initial.items)[0]!;
  const wine = useWine(productId);
  const wineBefore = useWine(sale?.productId);
  const { isBusy, problem, run } = useAction();
  const isNamedAfterWine = wineBefore && initial.name === titleOf(wineBefore);
  const formValues = {
    ...initial,
    ...(!sale && proposedTimes(initial.kind, edits)),
    // A release that is named after its wine follows a change of the wine.
    ...(isNamedAfterWine && productId !== wineBefore.id && { name: "" }),
    ...edits,
  };
  const form = {
    formValues,
    change: (values: Partial<PlanValues>) => setEdits((before) => ({ ...before, ...values })),
  };
  const isBallot = formValues.kind === "BALLOT";
  const { planSale, changeSale, planNow } = isBallot ? text.ballot : text;
  const { planned, detail } = isBallot ? text.ballot : text.plan;
  const backPath = sale ? `${paths.sales}/${sale.id}` : paths.sales;

  const save = async (fields: Fields) => {
    const whole = { ...formValues, name: await nameOf(formValues) };
    if (sale) {
      await call("PATCH", apiPath("/api/sales/{id}", { id: sale.id }), {
        body: changesOf(sale, whole),
      });
      goWithMessage(backPath, text.saved);
    } else {
      const { id } = await postOnce("/api/sales", {
        ...planOf(whole),
        story: storyOf(fields),
        ...(isBallot && { kind: formValues.kind }),
      });
      goWithMessage(`${paths.sales}/${id}`, planned);
    }
  };
  const submit = (submitted: SubmitEvent) => {
    const fields = fieldsOf(submitted);
    void run(() => save(fields));
  };

  if (sale && !wineBefore) return <main id="main" class="page" aria-busy="true" />;
  return (
    <Board title={sale ? changeSale : planSale}>
      <Section title={sale?.name ?? text.plan.what} span={6}>
        <form id="plan" class="stack plan" onSubmit={submit} onInvalidCapture={unfold}>
          {sale && sale.status !== "SCHEDULED" ? (
            <OpenedFields form={form} quantity={sale.quantity} />
          ) : (
            <PlanFields form={form} />
          )}
          {!sale && <NewStory />}
        </form>
      </Section>
      <Section title={text.asCustomersWillSee} span={6}>
        <div class="stack">
          <PlanPreview formValues={formValues} wine={wine} before={sale} />
          <p class="soft">{sale ? text.plan.changeDetail : detail}</p>
          {problem?.errors?.some(({ field }) => field === "ballot.usesBeacon") ? (
            <p class="notice danger" role="alert">
              {text.ballot.hasNoBeacon}
            </p>
          ) : (
            <Failure of={problem} />
          )}
          <div class="row">
            <button class="button primary large" form="plan" aria-disabled={isBusy}>
              {sale ? text.save : planNow}
            </button>
            <a href={backPath}>{text.keep}</a>
          </div>
        </div>
      </Section>
    </Board>
  );
}
