import { countryName } from "../../common/address";
import { text } from "../text";
import { textOf } from "../textOf";
import { AllLanguages } from "./controls";
import { SettingField, settingsIn } from "./SettingField";
import { SettingsBoard, SettingsForm } from "./SettingsForm";
import { lastChangeOf, type Settings, type View } from "./values";

const words = text.invoices.settings;

/** Turns invoices on, and has what they say beside the seller's particulars. */
export const InvoiceSettingsPage = () => (
  <SettingsBoard title={text.areas.invoiceSettings}>
    {(latest) => (
      <SettingsForm
        latest={latest}
        section="INVOICES"
        span={12}
        partsOf={(fields) => {
          const closingText = textOf(fields, "closingText");
          return closingText ? { closingText } : {};
        }}
      >
        {(settings) => <InvoiceFields of={settings} view={latest.view} />}
      </SettingsForm>
    )}
  </SettingsBoard>
);

function InvoiceFields({ of: { invoices, region }, view }: { of: Settings; view: View }) {
  const rules = view.proposals.find((it) => it.country === region.country);
  const proposal = lastChangeOf(view, "INVOICES") ? undefined : rules;
  const setting = settingsIn("INVOICES", {
    ...invoices,
    retentionYears: proposal?.invoiceYears ?? invoices.retentionYears,
  });
  const country = countryName(region.country);
  return (
    <>
      {rules && (!rules.invoices || !invoices.enabled) && (
        <p class="notice">{(rules.invoices ? words.proposed : words.notProposed)({ country })}</p>
      )}
      <SettingField {...setting("enabled")} />
      <p class="soft">{words.enabledHint}</p>
      <SettingField {...setting("vatNumber")} hint={words.vatNumberHint} required={false} />
      <div class="side-by-side">
        <SettingField {...setting("prefix")} hint={words.prefixHint} required={false} />
        <SettingField {...setting("retentionYears")} hint={words.retentionHint} />
      </div>
      <AllLanguages
        name="closingText"
        label={text.settings.fields.INVOICES.closingText}
        value={invoices.closingText}
        rows={3}
      />
      <p class="soft">{words.closingHint}</p>
    </>
  );
}
