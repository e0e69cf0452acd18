import { apiPath } from "../../common/apiPath";
import { Field } from "../../common/Field";
import { day } from "../../common/format";
import { call } from "../../common/session";
import { useLoaded } from "../../common/useLoaded";
import { Action } from "../Action";
import { Section } from "../Section";
import { mayCall } from "../staff";
import { text } from "../text";

const words = text.customers.limit;

/**
 * Shows how many bottles the customer's unpaid orders may hold, and lets the merchant raise that
 * limit.
 */
export function UnpaidLimit({ of: id }: { of: string }) {
  const path = apiPath("/api/customers/{id}/unpaid-limit", { id });
  const { data, reload } = useLoaded(path);
  if (!data?.shopBottlesMax) return null;
  const { shopBottlesMax, raised } = data;
  return (
    <Section title={words.title} span={4}>
      <p role="status">
        {words.applies({ bottles: Math.max(shopBottlesMax, raised?.bottlesMax ?? 0) })}{" "}
        {raised && words.raisedBy({ name: raised.setBy, day: day(raised.setAt) })}
      </p>
      {mayCall("PUT /api/customers/{id}/unpaid-limit") && (
        <Action
          title={words.raise}
          button={words.save}
          action={async ({ bottlesMax }) => {
            await call("PUT", path, { body: { bottlesMax: Number(bottlesMax) } });
            await reload();
          }}
        >
          <Field
            name="bottlesMax"
            type="number"
            label={words.bottles}
            min={shopBottlesMax + 1}
            max={100_000}
            required
          />
        </Action>
      )}
      {mayCall("DELETE /api/customers/{id}/unpaid-limit") && raised && (
        <Action
          title={words.reset}
          button={words.resetNow}
          action={() => call("DELETE", path).then(reload)}
        >
          <p>{words.applies({ bottles: shopBottlesMax })}</p>
        </Action>
      )}
    </Section>
  );
}
