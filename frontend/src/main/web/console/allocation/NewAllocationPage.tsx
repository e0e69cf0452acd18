import { useState } from "preact/hooks";
import { Failure } from "../../common/Failure";
import { Field, fieldsOf } from "../../common/Field";
import { eveningIn, instantOf, thisMinute } from "../timeInput";
import { postOnce } from "../../common/postOnce";
import { go } from "../../common/router";
import { useAction } from "../../common/useAction";
import { Board } from "../Board";
import paths from "../paths.json";
import { ItemFields, NameAndMinimum } from "../release/ItemFields";
import { itemOf, planValuesOf, type PlanValues } from "../release/plan";
import { NewStory, storyOf } from "../release/SaleStory";
import { nameOf } from "../release/useWine";
import { Section } from "../Section";
import { SaleMethodFields, methodsOf } from "../settings/PaymentMethodFields";
import { text } from "../text";
import { LeftoverChoice, leftoverOf } from "./LeftoverChoice";
import { MessageField } from "./MessageField";

export function NewAllocationPage() {
  const { isBusy, problem, run } = useAction();
  const [formValues, setValues] = useState<PlanValues>(() => ({
    ...planValuesOf(),
    kind: "ALLOCATION",
  }));
  const form = {
    formValues,
    change: (values: Partial<PlanValues>) => setValues((before) => ({ ...before, ...values })),
  };
  const words = text.allocation;
  const plan = async (fields: Record<string, string>) => {
    const { startsAt, endsAt, leftover, message } = fields;
    const { id } = await postOnce("/api/sales", {
      kind: "ALLOCATION",
      name: await nameOf(formValues),
      items: formValues.items
        .map(itemOf)
        .map(({ productId, quantity, price }) => ({ productId, quantity, price })),
      minimumBottles: Number(formValues.minimumBottles),
      // The time is cut to the minute, so that a retried request has the same body and keeps its
      // idempotency key.
      startsAt: instantOf(startsAt || thisMinute()),
      endsAt: instantOf(endsAt!),
      leftover: leftoverOf(leftover!),
      ...(fields["methods"] && { paymentMethods: methodsOf(fields) }),
      ...(message && { message }),
      story: storyOf(fields),
    });
    go(`${paths.allocations}/${id}`);
  };
  return (
    <Board title={words.plan}>
      <Section title={text.plan.what} span={6}>
        <form
          class="stack plan"
          onSubmit={(event) => {
            const fields = fieldsOf(event);
            void run(() => plan(fields));
          }}
        >
          <ItemFields form={form} />
          <div class="side-by-side">
            <Field
              name="startsAt"
              type="datetime-local"
              label={words.start}
              hint={words.startHint}
            />
            <Field
              name="endsAt"
              type="datetime-local"
              label={words.until}
              defaultValue={eveningIn(7)}
              required
            />
          </div>
          <LeftoverChoice />
          <SaleMethodFields />
          <NameAndMinimum form={form} />
          <MessageField />
          <NewStory isAllocation />
          <Failure of={problem} />
          <div class="row">
            <button class="button primary large" aria-disabled={isBusy}>
              {words.next}
            </button>
          </div>
        </form>
      </Section>
      <Section title={words.how} span={6}>
        <p>{words.planDetail}</p>
      </Section>
    </Board>
  );
}
