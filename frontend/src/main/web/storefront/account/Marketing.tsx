import { useId } from "preact/hooks";
import { Change } from "../../common/Change";
import { date } from "../../common/format";
import { call } from "../../common/session";
import { shop } from "../../common/shop";
import type { User } from "../../common/user";
import { marketingTexts as text } from "../../messages/later";

/**
 * The checkbox for the consent to marketing, which has to be given separately. It starts ticked
 * only if the customer has already consented.
 */
export function MarketingConsent({ isGiven = false }: { isGiven?: boolean }) {
  const id = useId();
  return (
    <div class="field">
      <label class="check">
        <input type="checkbox" name="marketing" defaultChecked={isGiven} aria-describedby={id} />
        <span>{text.consent({ country: shop.country })}</span>
      </label>
      <p class="hint" id={id}>
        {text.consentHint({ country: shop.country })}
      </p>
    </div>
  );
}

/** The account's form that gives or withdraws the consent. */
export function Marketing({ of: user, reload }: { of: User; reload: () => Promise<void> }) {
  const since = user.marketingConsentAt;
  return (
    <Change
      title={text.title}
      state={since ? text.subscribed : text.notSubscribed}
      button={text.save}
      successMessage={text.saved}
      action={async ({ marketing }) => {
        await call("PUT", "/api/users/me/marketing", { body: { agreed: !!marketing } });
        await reload();
      }}
    >
      <p>{since ? text.agreedOn({ day: date(since) }) : text.notAgreed}</p>
      <MarketingConsent isGiven={!!since} />
    </Change>
  );
}
