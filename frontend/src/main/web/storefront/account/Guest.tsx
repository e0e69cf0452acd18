import { useEffect } from "preact/hooks";
import { apiPath } from "../../common/apiPath";
import { Change } from "../../common/Change";
import { Field, type Fields } from "../../common/Field";
import { ResendLink } from "../../common/ResendLink";
import { call } from "../../common/session";
import { useLoaded } from "../../common/useLoaded";
import { remember, type User } from "../../common/user";
import { accountTexts, loginTexts } from "../../messages/later";

const text = accountTexts.guest;

/** Lets a guest correct a mistyped address, for all orders of this session. */
export const CorrectEmail = ({ of: { id, email, correctionsLeft = 0 } }: { of: User }) =>
  correctionsLeft > 0 ? (
    <Change
      title={text.correct}
      button={text.save}
      successMessage={text.corrected}
      action={async (body: Fields<"email">) =>
        remember(await call("PUT", apiPath("/api/users/{id}/guest-email", { id }), { body }))
      }
    >
      <Field
        name="email"
        type="email"
        label={loginTexts.email}
        hint={text.correctHint({ count: correctionsLeft })}
        autocomplete="email"
        defaultValue={email}
        required
      />
    </Change>
  ) : (
    <p class="soft">{text.askUs}</p>
  );

/** Shows where a guest's emails go, and offers an account. */
export function GuestDetails({ of: guest }: { of: User }) {
  // Staff may have corrected the address.
  const profile = useLoaded("/api/users/me").data;
  useEffect(() => {
    if (profile) remember(profile);
  }, [profile]);
  return (
    <section class="stack guest" aria-label={text.title}>
      <p>
        {text.sentTo} <strong>{guest.email}</strong>
      </p>
      <CorrectEmail of={guest} />
      <p class="soft">{text.keepOrders}</p>
      <div>
        <ResendLink key={guest.email} then={location.pathname.replace("/account", "/orders")} />
      </div>
    </section>
  );
}
