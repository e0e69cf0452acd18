import { useState } from "preact/hooks";
import type { Api } from "../../common/api";
import { Field, type Fields } from "../../common/Field";
import { language } from "../../common/language";
import { get } from "../../common/session";
import { shop } from "../../common/shop";
import paths from "../paths.json";
import { PictureField } from "../PictureField";
import { text } from "../text";
import { textOf } from "../textOf";
import bounds from "./bounds.json";
import { AllLanguages, Check, Choice, countryOptions, type Option } from "./controls";
import { CurrencyChange } from "./CurrencyChange";
import { LanguageFields, languagesOf } from "./LanguageFields";
import { SettingField, settingsIn } from "./SettingField";
import { SettingsBoard, SettingsForm } from "./SettingsForm";
import { lastChangeOf, type Settings, type View } from "./values";

const words = text.settings;
const CURRENCIES = new Intl.DisplayNames(language, { type: "currency" });

/** The initial colour of the colour picker. */
const SUGGESTED_ACCENT = "#7b1e3a";

/** The shop's name and branding, its seller, and where it sells. */
export const ShopSettingsPage = () => (
  <SettingsBoard title={text.areas.settings}>
    {(latest) => (
      <>
        <SettingsForm latest={latest} section="BRANDING" span={12} partsOf={brandingOf}>
          {({ branding }) => <BrandingFields branding={branding} />}
        </SettingsForm>
        <SettingsForm
          latest={latest}
          section="REGION"
          also="VAT"
          partsOf={(fields) => ({ ...latest.view.settings.region, ...fields })}
          onSaved={reloadIfOutdated}
        >
          {(settings) => <RegionFields saved={settings} view={latest.view} />}
        </SettingsForm>
        <SettingsForm latest={latest} section="MERCHANT">
          {({ merchant }) => (
            <MerchantFields merchant={merchant} country={latest.view.settings.region.country} />
          )}
        </SettingsForm>
        <SettingsForm
          latest={latest}
          section="LANGUAGES"
          partsOf={languagesOf}
          onSaved={reloadIfOutdated}
        >
          {({ languages }) => <LanguageFields chosen={languages.offered} />}
        </SettingsForm>
      </>
    )}
  </SettingsBoard>
);

const brandingOf = (fields: Fields) => ({
  accent: fields["hasAccent"] && fields["accent"],
  intro: textOf(fields, "intro"),
});

function BrandingFields({ branding }: { branding: Settings["branding"] }) {
  const labels = words.fields.BRANDING;
  return (
    <>
      <div class="side-by-side">
        <SettingField {...settingsIn("BRANDING", branding)("name")} hint={words.nameHint} />
        <div class="stack">
          <Field
            type="color"
            name="accent"
            label={labels.accent}
            hint={words.accentHint}
            defaultValue={branding.accent ?? SUGGESTED_ACCENT}
            onInput={({ currentTarget: { form } }) =>
              ((form!.elements.namedItem("hasAccent") as HTMLInputElement).checked = true)
            }
          />
          <Check name="hasAccent" isChecked={branding.accent !== undefined}>
            {words.useAccent}
          </Check>
        </div>
      </div>
      <AllLanguages name="intro" label={labels.intro} value={branding.intro} rows={3} />
      <div class="side-by-side">
        <Picture name="logo" saved={branding.logo} sideMax={512} />
        <Picture name="picture" saved={branding.picture} sideMax={1600} />
      </div>
    </>
  );
}

type PictureProps = { name: "logo" | "picture"; saved: string | undefined; sideMax: number };

const Picture = ({ name, ...picture }: PictureProps) => (
  <PictureField
    {...picture}
    name={name}
    label={words.fields.BRANDING[name]}
    hint={words.pictureHints[name]}
    remove={words.removePicture[name]}
  />
);

function MerchantFields({
  merchant,
  country,
}: {
  merchant: Settings["merchant"];
  country: string;
}) {
  const setting = settingsIn("MERCHANT", merchant);
  const isKorean = country === "KR";
  return (
    <>
      <p>{words.merchantDetail}</p>
      <div class="side-by-side">
        <SettingField {...setting("name")} />
        <SettingField {...setting("representative")} required={isKorean} />
      </div>
      <SettingField {...setting("address")} />
      <div class="side-by-side">
        <SettingField {...setting("phone")} type="tel" />
        <SettingField {...setting("email")} type="email" hint={words.emailHint} />
      </div>
      <div class="side-by-side">
        <SettingField {...setting("businessNumber")} required={isKorean} />
        {(isKorean || merchant.mailOrderNumber) && (
          <SettingField {...setting("mailOrderNumber")} required={isKorean} />
        )}
      </div>
    </>
  );
}

const supported = (key: "currency" | "timeZone", chosen: string) => [
  ...new Set([...Intl.supportedValuesOf(key), chosen]),
];

/** Choosing another country fills the other fields with what is usual there. */
function RegionFields({ saved, view }: { saved: Settings; view: View }) {
  const [country, setCountry] = useState(saved.region.country);
  const [picked, pick] = useState<string>();
  const labels = words.fields.REGION;
  const countries = countryOptions(view.countries);
  const isFixed = view.regionFixed;
  const rules = view.proposals.find((it) => it.country === country);
  const isOther = country !== saved.region.country;
  const proposal = isOther ? rules : undefined;
  const region = (!isFixed && proposal) || saved.region;
  const currency = picked ?? region.currency;
  const daysMin = rules?.withdrawalDaysMin;
  // A new shop also gets the rate of the country that it starts with.
  const isNew = !isFixed && !lastChangeOf(view, "REGION") && saved.vat.percent === undefined;
  const vat = isOther || isNew ? rules?.vatPercent : saved.vat.percent;
  const zones = supported("timeZone", region.zone).map((it): Option => [it, it]);
  const currencies = supported("currency", region.currency).map((it): Option => [
    it,
    `${it} – ${CURRENCIES.of(it)}`,
  ]);
  return (
    <>
      <Choice
        name="country"
        label={labels.country}
        options={countries}
        chosen={country}
        onChange={({ currentTarget }) => {
          setCountry(currentTarget.value);
          pick(undefined);
        }}
      />
      {isOther && (
        <p class="notice" role="status">
          {proposal ? words.proposed : words.notProposed}
        </p>
      )}
      <div class="side-by-side" key={country}>
        <Choice
          name="zone"
          label={labels.zone}
          options={zones}
          chosen={region.zone}
          disabled={isFixed}
        />
        <Choice
          name="currency"
          label={labels.currency}
          options={currencies}
          chosen={region.currency}
          onChange={({ currentTarget }) => pick(currentTarget.value)}
          disabled={isFixed}
        />
      </div>
      <p class="soft">{isFixed ? words.regionFixed : words.regionOpen}</p>
      {currency !== saved.region.currency && (
        <CurrencyChange key={currency} currency={currency} view={view} />
      )}
      {saved.vat.changes.length > 0 ? (
        <p>
          <a href={paths.orderSettings}>{words.vatChanges.edit}</a>
        </p>
      ) : (
        <Field
          key={`vat ${country}`}
          type="number"
          name="vatPercent"
          label={words.fields.VAT.percent}
          {...(rules?.vatPercent === undefined && { hint: words.vatRateHint })}
          min={bounds.REGION.vatPercent.min}
          max={bounds.REGION.vatPercent.max}
          step="0.01"
          defaultValue={String(vat ?? "")}
          required={isOther || vat !== undefined}
        />
      )}
      <Field
        key={`days ${country}`}
        type="number"
        name="withdrawalDays"
        label={labels.withdrawalDays}
        hint={daysMin ? words.legalDays({ days: daysMin }) : words.withdrawalHint}
        min={daysMin || bounds.REGION.withdrawalDays.min}
        max={bounds.REGION.withdrawalDays.max}
        defaultValue={String(proposal?.withdrawalDaysMin || saved.region.withdrawalDays)}
        required
      />
    </>
  );
}

/**
 * Reloads the console after a change of the region or the languages, because it reads them from its
 * HTML document. The gateway learns of the change within a second or two.
 */
async function reloadIfOutdated({ region, languages: { offered } }: Settings) {
  const isIn = ({ country, currency, zone, languages }: Api["ShopView"]) =>
    country === region.country &&
    currency === region.currency &&
    zone === region.zone &&
    (offered.length === 0 || String(languages) === String(offered));
  if (isIn(shop)) return;
  for (let tries = 0; tries < 20 && !isIn(await get("/api/shop")); tries++)
    await new Promise((resolve) => setTimeout(resolve, 250));
  location.reload();
}
