import type { Api } from "../../common/api";
import { Field, type Fields } from "../../common/Field";
import { text } from "../text";
import { DAY, DurationField, durationOf, HOUR, MINUTE } from "./controls";
import { SettingsBoard, SettingsForm } from "./SettingsForm";
import type { Settings } from "./values";
import { ShopMethodFields, shopMethodsOf } from "./PaymentMethodFields";

const words = text.settings;
const WEEK = 7 * DAY;

/** The payment methods, the times to pay, the limits of unpaid orders, VAT and the age check. */
export const OrderSettingsPage = () => (
  <SettingsBoard title={text.areas.orderSettings}>
    {(latest) => (
      <>
        <SettingsForm
          latest={latest}
          section="WAYS_TO_PAY"
          valueOf={(fields) => shopMethodsOf(fields, latest.view.settings.waysToPay)}
        >
          {(settings) => <ShopMethodFields of={settings} />}
        </SettingsForm>
        <SettingsForm latest={latest} section="TIMES_TO_PAY" valueOf={timesOf}>
          {({ timesToPay }) => <TimeFields times={timesToPay} />}
        </SettingsForm>
        <SettingsForm latest={latest} section="LIMITS" valueOf={limitsOf}>
          {({ limits }) => <LimitFields limits={limits} />}
        </SettingsForm>
        <SettingsForm
          latest={latest}
          section="VAT"
          valueOf={({ percent }) => ({ percent: Number(percent) })}
        >
          {({ vat }) => (
            <Field
              type="number"
              name="percent"
              label={words.fields.VAT.percent}
              hint={words.vatHint}
              min={0}
              max={100}
              step={0.01}
              defaultValue={String(vat.percent ?? 0)}
              required
            />
          )}
        </SettingsForm>
        <SettingsForm
          latest={latest}
          section="AGE"
          valueOf={({ adultCheck }) => ({ adultCheck: adultCheck as Api["AgeForm"]["adultCheck"] })}
        >
          {({ age }) => (
            <fieldset class="stack">
              <legend>{words.fields.AGE.adultCheck}</legend>
              {Object.entries(words.adultChecks).map(([value, label]) => (
                <label class="check">
                  <input
                    type="radio"
                    name="adultCheck"
                    value={value}
                    defaultChecked={value === age.adultCheck}
                  />
                  <span>{label}</span>
                </label>
              ))}
              <p class="soft">{words.ageHint}</p>
            </fieldset>
          )}
        </SettingsForm>
      </>
    )}
  </SettingsBoard>
);

const timesOf = ({ paymentWindow, reservationWindow }: Fields) => ({
  paymentWindow: durationOf(paymentWindow, MINUTE),
  reservationWindow: durationOf(reservationWindow, HOUR),
});

const TimeFields = ({ times }: { times: Settings["timesToPay"] }) => (
  <>
    <DurationField
      name="paymentWindow"
      label={`${words.fields.TIMES_TO_PAY.paymentWindow} (${words.minutes})`}
      hint={words.paymentWindowHint}
      value={times.paymentWindow}
      unit={MINUTE}
      range={[MINUTE, WEEK]}
    />
    <DurationField
      name="reservationWindow"
      label={`${words.fields.TIMES_TO_PAY.reservationWindow} (${words.hours})`}
      hint={words.reservationWindowHint}
      value={times.reservationWindow}
      unit={HOUR}
      range={[6 * MINUTE, WEEK]}
    />
  </>
);

const limitsOf = ({ bottlesMax, lapsedOrdersMax, pause, reservedUnitsMax }: Fields) => ({
  bottlesMax: Number(bottlesMax),
  lapsedOrdersMax: Number(lapsedOrdersMax),
  pause: durationOf(pause, MINUTE),
  reservedUnitsMax: Number(reservedUnitsMax),
});

function LimitFields({ limits }: { limits: Settings["limits"] }) {
  const labels = words.fields.LIMITS;
  const count = (name: Exclude<keyof typeof limits, "pause">, min: number) => ({
    name,
    label: labels[name],
    min,
    defaultValue: String(limits[name]),
    required: true,
  });
  return (
    <>
      <Field type="number" {...count("bottlesMax", 0)} hint={words.noLimitHint} />
      <div class="side-by-side">
        <Field type="number" {...count("lapsedOrdersMax", 0)} hint={words.noLimitHint} />
        <DurationField
          name="pause"
          label={`${labels.pause} (${words.minutes})`}
          hint={words.pauseHint}
          value={limits.pause}
          unit={MINUTE}
          range={[MINUTE, WEEK]}
        />
      </div>
      <Field type="number" {...count("reservedUnitsMax", 1)} />
    </>
  );
}
