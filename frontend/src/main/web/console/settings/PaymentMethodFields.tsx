import { useState } from "preact/hooks";
import type { Api } from "../../common/api";
import { CheckedField } from "../../common/CheckedField";
import { Field, type Fields } from "../../common/Field";
import { shop } from "../../common/shop";
import { useLoaded } from "../../common/useLoaded";
import { useGroups } from "../customer/groups";
import { text } from "../text";
import bounds from "./bounds.json";
import { SettingField, settingsIn } from "./SettingField";

type Offered = Api["OfferedMethod"];
type Method = Offered["method"];
type OnlineMethod = Api["PaymentMethods"]["onlineMethods"][number];

const words = text.settings.methods;
const labels = text.settings.fields.PAYMENT_METHODS;

/** Reads what a `MethodChoice` has put into its form. */
export const methodsOf = (fields: Fields): Offered[] => JSON.parse(fields["methods"] ?? "[]");

type ChoiceProps = { among: Method[]; chosen: Offered[]; onChoose: (methods: Offered[]) => void };

/** Turns each payment method on or off, and limits it to groups. */
function MethodChoice({ among, chosen, onChoose }: ChoiceProps) {
  const groups = useGroups().data;
  const fault = chosen.some(({ groupIds }) => groupIds.length === 0) ? "" : words.oneForAll;
  return (
    <>
      <input type="hidden" name="methods" value={JSON.stringify(chosen)} />
      {among.map((method) => {
        const own = chosen.find((it) => it.method === method);
        const others = chosen.filter((it) => it !== own);
        const offerTo = (groupIds: string[]) =>
          onChoose(
            [...others, { method, groupIds }].sort(
              (a, b) => among.indexOf(a.method) - among.indexOf(b.method),
            ),
          );
        return (
          <div key={method}>
            <label class="check">
              <input
                type="checkbox"
                checked={!!own}
                ref={(input) => input?.setCustomValidity(fault)}
                onInput={() => (own ? onChoose(others) : offerTo([]))}
              />
              <span>{words.names[method]}</span>
            </label>
            {own && groups && (
              <GroupLimit groups={groups} chosen={own.groupIds} onChoose={offerTo} />
            )}
          </div>
        );
      })}
    </>
  );
}

type LimitProps = {
  groups: { id: string; name: string }[];
  chosen: string[];
  onChoose: (ids: string[]) => void;
};

function GroupLimit({ groups, chosen, onChoose }: LimitProps) {
  const ids = [...new Set([...groups.map(({ id }) => id), ...chosen])];
  const nameOf = (id: string) =>
    groups.find((it) => it.id === id)?.name ?? text.customerList.deletedGroup;
  const toggle = (id: string) =>
    onChoose(chosen.includes(id) ? chosen.filter((it) => it !== id) : [...chosen, id]);
  if (ids.length === 0) return null;
  return (
    <details>
      <summary>
        {chosen.length > 0 ? words.onlyFor({ groups: chosen.map(nameOf).join(", ") }) : words.limit}
      </summary>
      {ids.map((id) => (
        <label class="check" key={id}>
          <input type="checkbox" checked={chosen.includes(id)} onInput={() => toggle(id)} />
          <span>{nameOf(id)}</span>
        </label>
      ))}
    </details>
  );
}

const ONLINE_METHODS = Object.keys(words.onlineNames) as OnlineMethod[];

/** Chooses the methods that Stripe's payment form offers. */
function OnlineMethodChoice({ initial }: { initial: OnlineMethod[] }) {
  const [chosen, setChosen] = useState(initial);
  const toggle = (method: OnlineMethod) =>
    setChosen(chosen.includes(method) ? chosen.filter((it) => it !== method) : [...chosen, method]);
  return (
    <fieldset class="stack">
      <legend>{labels.onlineMethods}</legend>
      <input type="hidden" name="online" value={chosen.join()} />
      {ONLINE_METHODS.map((method) => (
        <label class="check" key={method}>
          <input
            type="checkbox"
            checked={chosen.includes(method)}
            ref={(input) => input?.setCustomValidity(chosen.length > 0 ? "" : words.oneOnline)}
            onInput={() => toggle(method)}
          />
          <span>{words.onlineNames[method]}</span>
        </label>
      ))}
      <p class="soft">{words.onlineHint}</p>
      <p class={chosen.includes("PAYPAL") ? "notice warning" : "soft"}>{words.payPalHint}</p>
    </fieldset>
  );
}

/** Reads the form of `ShopMethodFields`. A method that is turned off keeps its time. */
export function shopMethodsOf(fields: Fields, before: Api["PaymentMethods"]) {
  const { online, bank, number = "", holder = "" } = fields;
  return {
    offered: methodsOf(fields),
    ...(online && { onlineMethods: online.split(",") }),
    atPickupWithin: before.atPickupWithin,
    transferWithin: before.transferWithin,
    ...(bank && { account: { bank, number, holder } }),
    ...("confirmAccount" in fields && { accountSuspended: false }),
  };
}

export function ShopMethodFields({ of: { paymentMethods, pickup } }: { of: Api["ShopSettings"] }) {
  const [chosen, setChosen] = useState(paymentMethods.offered);
  const has = (method: Method) => chosen.some((it) => it.method === method);
  const setting = settingsIn("PAYMENT_METHODS", paymentMethods);
  const time = (name: "atPickupWithin" | "transferWithin") => (
    <SettingField key={name} {...setting(name)} hint={words.timeHints[name]} unit="days" />
  );
  const account = (name: keyof Api["BankAccount"]) => ({
    name,
    label: words.account[name],
    defaultValue: paymentMethods.account?.[name],
    maxLength: bounds.BankAccountForm[name].max,
    required: true,
  });
  return (
    <>
      <MethodChoice
        among={["PROVIDER", "AT_PICKUP", "TRANSFER"]}
        chosen={chosen}
        onChoose={setChosen}
      />
      {has("PROVIDER") && <OnlineMethodChoice initial={paymentMethods.onlineMethods} />}
      {has("AT_PICKUP") && !pickup.offered && <p class="notice warning">{words.needsPickup}</p>}
      {has("AT_PICKUP") && time("atPickupWithin")}
      {has("TRANSFER") && time("transferWithin")}
      {(has("TRANSFER") || paymentMethods.accountSuspended) && (
        <>
          <Field {...account("bank")} {...(shop.currency === "EUR" && { hint: words.bicHint })} />
          <CheckedField {...account("number")} path="account.number" advice={words.invalidIban} />
          <Field {...account("holder")} />
        </>
      )}
      {paymentMethods.accountSuspended && (
        <>
          <p class="notice warning">{words.accountSuspended}</p>
          <label class="check">
            <input type="checkbox" name="confirmAccount" />
            <span>{words.confirmAccount}</span>
          </label>
        </>
      )}
      {(has("AT_PICKUP") || has("TRANSFER")) && <p class="soft">{words.duties}</p>}
    </>
  );
}

/**
 * Returns the methods among which a sale can choose, or none if the shop has only one. The shop is
 * loaded again, because its methods may have changed since the console was opened.
 */
export function useMethodsForSales() {
  const methods = useLoaded("/api/shop").data?.paymentMethods ?? [];
  return methods.length > 1 ? methods : [];
}

type SaleProps = { of?: Offered[] | undefined; onChoose?: (methods: Offered[]) => void };

/** Narrows the shop's methods for one sale. An empty list stands for all of them. */
export function SaleMethodFields({ of = [], onChoose }: SaleProps) {
  const among = useMethodsForSales();
  const [own, setOwn] = useState(of.length > 0 ? of : undefined);
  const choose = (methods: Offered[] | undefined) => {
    setOwn(methods);
    onChoose?.(methods ?? []);
  };
  if (among.length === 0) return null;
  return (
    <fieldset class="stack">
      <legend>{labels.offered}</legend>
      <label class="check">
        <input
          type="checkbox"
          checked={!own}
          onInput={() =>
            choose(own ? undefined : among.map((method) => ({ method, groupIds: [] })))
          }
        />
        <span>{words.asInShop}</span>
      </label>
      {/* A sale keeps a method that the shop has switched off meanwhile. */}
      {own && (
        <MethodChoice
          among={[...new Set([...among, ...of.map(({ method }) => method)])]}
          chosen={own}
          onChoose={choose}
        />
      )}
      <p class="soft">{words.saleHint}</p>
    </fieldset>
  );
}
