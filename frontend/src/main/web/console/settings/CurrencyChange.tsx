import { useEffect } from "preact/hooks";
import { apiPath } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { money } from "../../common/format";
import { locale } from "../../common/language";
import { useLoaded } from "../../common/useLoaded";
import { Table } from "../Board";
import { text } from "../text";
import type { View } from "./values";

const words = text.settings.currencyChange;

/** Shows what each stored amount would be in another currency, and has the merchant confirm it. */
export function CurrencyChange({ currency, view }: { currency: string; view: View }) {
  const path = apiPath("/api/settings/currency-preview", { currency });
  const { data: preview, problem, isUnavailable, reload } = useLoaded(path);
  // The view is reloaded after a rejected save, which may be due to a new amount.
  useEffect(() => void reload(), [view]);
  if (!preview)
    return isUnavailable ? (
      <p role="status">{text.serviceUnavailable}</p>
    ) : (
      <Failure of={problem} />
    );

  const { amounts, total, currencyDigits, confirmation } = preview;
  if (total === 0) return null;
  const inCurrency = new Intl.NumberFormat(locale, {
    style: "currency",
    currency,
    minimumFractionDigits: currencyDigits,
    maximumFractionDigits: currencyDigits,
  });
  return (
    <div class="stack currency-change">
      <p class="notice warning">{words.notConverted}</p>
      <Table label={words.amounts}>
        <thead>
          <tr>
            <th scope="col">{words.amounts}</th>
            <th scope="col" class="amount">
              {words.now}
            </th>
            <th scope="col" class="amount">
              {words.afterwards}
            </th>
          </tr>
        </thead>
        <tbody>
          {amounts.map(({ kind, name, amount }) => (
            <tr>
              <td>
                {name} <span class="soft">{words.kinds[kind]}</span>
              </td>
              <td class="amount">{money(amount)}</td>
              <td class="amount">{inCurrency.format(amount / 10 ** currencyDigits)}</td>
            </tr>
          ))}
        </tbody>
      </Table>
      {total > amounts.length && <p>{words.more({ count: total - amounts.length })}</p>}
      <label class="check" key={confirmation}>
        <input type="checkbox" name="confirmedAmounts" value={confirmation} required />
        <span>{words.confirm({ currency })}</span>
      </label>
    </div>
  );
}
