import type { Api } from "../../common/api";
import { languages, type ByLanguage } from "../../common/language";
import { useLoaded } from "../../common/useLoaded";
import { text } from "../text";
import bounds from "./bounds.json";
import { AllLanguages } from "./controls";
import { NoticeFields, noticesOf } from "./NoticeFields";
import { SettingsBoard, SettingsForm } from "./SettingsForm";
import { textOf } from "../textOf";

const words = text.settings;

/** Publishes new versions of the terms of sale, the privacy policy and prescribed notices. */
export const LegalSettingsPage = () => (
  <SettingsBoard title={text.areas.legalSettings}>
    {(latest) => (
      <>
        {(["terms", "privacy"] as const).map((kind) => (
          <SettingsForm
            latest={latest}
            section={kind === "terms" ? "TERMS" : "PRIVACY"}
            span={12}
            button={words.publish}
            partsOf={(fields) => textOf(fields, "text")!}
          >
            {({ texts }) => <Wording kind={kind} published={texts[kind]} />}
          </SettingsForm>
        ))}
        {latest.view.requiredNotices.length > 0 && (
          <SettingsForm
            latest={latest}
            section="NOTICES"
            span={12}
            partsOf={(fields) => noticesOf(latest.view, fields)}
          >
            {({ notices }) => (
              <NoticeFields required={latest.view.requiredNotices} saved={notices.supplied} />
            )}
          </SettingsForm>
        )}
      </>
    )}
  </SettingsBoard>
);

type Props = { kind: "terms" | "privacy"; published: Api["LegalText"] | undefined };

/**
 * The fields for a legal text. Until a version has been published in the console, they start with
 * the text that the gateway serves.
 */
function Wording({ kind, published }: Props) {
  const served = useLoaded(published ? undefined : `/api/shop/${kind}`).data;
  const inForce = published ?? served;
  if (!inForce) return null;
  const wording: ByLanguage = inForce.text;
  // The template comes in all languages, and those that the shop does not offer stay unpublished.
  const offered = Object.fromEntries(languages.map((it) => [it, wording[it]]));
  return (
    <>
      {inForce.version === "template" ? (
        <p class="notice warning">{words.isTemplate}</p>
      ) : (
        <p>
          <a href={`/${kind}`} target="_blank">
            {words.inForce({ name: inForce.version })}
          </a>
        </p>
      )}
      <AllLanguages
        name="text"
        label={words.wording}
        value={published ? wording : offered}
        rows={14}
        maxLength={Math.min(bounds.TERMS.ko.max, bounds.TERMS.en.max)}
        isRequired
      />
      <p class="soft">{words.wordingHint}</p>
    </>
  );
}
