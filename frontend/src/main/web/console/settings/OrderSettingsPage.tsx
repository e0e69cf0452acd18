import type { Api } from "../../common/api";
import { text } from "../text";
import { SettingField, settingsIn } from "./SettingField";
import { SettingsBoard, SettingsForm } from "./SettingsForm";
import type { Settings } from "./values";
import { ShopMethodFields, shopMethodsOf } from "./PaymentMethodFields";
import { VatChanges, vatChangesOf } from "./VatChanges";

const words = text.settings;

/** The payment methods, the times to pay, the limits of unpaid orders, VAT and the age check. */
export const OrderSettingsPage = () => (
  <SettingsBoard title={text.areas.orderSettings}>
    {(latest) => (
      <>
        <SettingsForm
          latest={latest}
          section="PAYMENT_METHODS"
          partsOf={(fields) => shopMethodsOf(fields, latest.view.settings.paymentMethods)}
        >
          {(settings) => <ShopMethodFields of={settings} />}
        </SettingsForm>
        <SettingsForm latest={latest} section="TIMES_TO_PAY">
          {({ timesToPay }) => <TimeFields times={timesToPay} />}
        </SettingsForm>
        <SettingsForm latest={latest} section="LIMITS">
          {({ limits }) => <LimitFields limits={limits} />}
        </SettingsForm>
        <SettingsForm
          latest={latest}
          section="VAT"
          partsOf={(fields) => ({ changes: vatChangesOf(fields, "changes") })}
        >
          {({ vat }) => (
            <>
              <SettingField {...settingsIn("VAT", vat)("percent")} hint={words.vatHint} />
              <VatChanges name="changes" saved={vat.changes} />
            </>
          )}
        </SettingsForm>
        {hasAgeCheck(latest.view.settings) && (
          <SettingsForm
            latest={latest}
            section="AGE"
            partsOf={({ adultCheck }) => ({
              adultCheck: adultCheck as Api["AgeForm"]["adultCheck"],
            })}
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
        )}
      </>
    )}
  </SettingsBoard>
);

/** Age verification works only in Korea. Any other shop can only turn it off. */
const hasAgeCheck = ({ region, age }: Settings) =>
  region.country === "KR" || age.adultCheck !== "OFF";

function TimeFields({ times }: { times: Settings["timesToPay"] }) {
  const setting = settingsIn("TIMES_TO_PAY", times);
  return (
    <>
      <SettingField {...setting("paymentWindow")} hint={words.paymentWindowHint} unit="minutes" />
      <SettingField
        {...setting("unattendedPaymentWindow")}
        hint={words.unattendedPaymentWindowHint}
        unit="hours"
      />
    </>
  );
}

function LimitFields({ limits }: { limits: Settings["limits"] }) {
  const setting = settingsIn("LIMITS", limits);
  return (
    <>
      <SettingField {...setting("bottlesMax")} hint={words.unpaidBottlesHint} />
      <div class="side-by-side">
        <SettingField {...setting("lapsedOrdersMax")} hint={words.noLimitHint} />
        <SettingField {...setting("pause")} hint={words.pauseHint} unit="minutes" />
      </div>
      <SettingField {...setting("backorderUnitsMax")} />
    </>
  );
}
