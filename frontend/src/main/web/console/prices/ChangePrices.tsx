import { useState } from "preact/hooks";
import type { Api } from "../../common/api";
import { Field, type Fields } from "../../common/Field";
import { isInWon } from "../../common/format";
import { go } from "../../common/router";
import { call } from "../../common/session";
import { shop } from "../../common/shop";
import { Action } from "../Action";
import { amountOf, MoneyField } from "../MoneyField";
import paths from "../paths.json";
import { Check, Choice } from "../settings/controls";
import { text } from "../text";
import { roundingText } from "./priceRule";

const words = text.priceChange;

/** The API's limits for the wines of one change, and for a price. */
const WINES_MAX = 6_000;
const PRICE_MAX = 1_000_000_000;

const UNIT = 10 ** shop.currencyDigits;

/** The first one does not round. */
const ROUNDINGS: Api["PriceRule"][] =
  UNIT === 1
    ? [{}, { roundTo: 10 }, { roundTo: 100 }, { roundTo: 1000 }, { roundTo: 1000, ending: 900 }]
    : [
        {},
        { roundTo: UNIT / 10 },
        { roundTo: UNIT / 2 },
        { roundTo: UNIT },
        ...[90, 95, 99].map((cents) => ({ roundTo: UNIT, ending: (cents * UNIT) / 100 })),
      ];

/** A percentage gives odd prices, so the form proposes to round them: to 100 won, or to 10 cents. */
const PROPOSED_ROUNDING = isInWon ? 2 : 1;

function ruleOf(fields: Fields): Api["PriceRule"] {
  const sign = fields.how!.startsWith("raise") ? 1 : -1;
  return {
    ...(fields.percent
      ? { percent: sign * Number(fields.percent) }
      : { amount: sign * amountOf(fields.amount!), perBottle: "perBottle" in fields }),
    ...ROUNDINGS[Number(fields.rounding)],
  };
}

/** Asks how the prices of the selected wines are to change, and leads to the preview. */
export function ChangePrices({ ids }: { ids: string[] }) {
  const [how, setHow] = useState("raisePercent");
  if (ids.length > WINES_MAX) return <span class="soft">{words.tooMany({ max: WINES_MAX })}</span>;

  const isPercent = how.endsWith("Percent");
  const preview = async (fields: Fields) => {
    const { id } = await call("POST", "/api/price-changes", {
      body: { ids, rule: ruleOf(fields) },
    });
    go(`${paths.priceChanges}/${id}`);
  };
  return (
    <Action title={words.change} button={words.showPreview} action={preview}>
      <p>{words.intro({ count: ids.length })}</p>
      <Choice
        name="how"
        label={words.how}
        options={Object.entries(words.modes)}
        onChange={({ currentTarget }) => setHow(currentTarget.value)}
      />
      {isPercent ? (
        <Field
          name="percent"
          type="number"
          inputmode="decimal"
          label={words.percent}
          min="0.01"
          max={how === "raisePercent" ? "1000" : "99.99"}
          step="0.01"
          required
        />
      ) : (
        <>
          <MoneyField name="amount" label={words.amount} min={1} max={PRICE_MAX} required />
          <Check name="perBottle" isChecked>
            {words.forEachBottle}
          </Check>
        </>
      )}
      <Choice
        key={isPercent}
        name="rounding"
        label={words.rounding}
        options={ROUNDINGS.map((it, index) => [String(index), roundingText(it)])}
        chosen={String(isPercent ? PROPOSED_ROUNDING : 0)}
      />
    </Action>
  );
}
