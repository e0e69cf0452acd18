import type { ComponentChildren } from "preact";
import { useId, useState } from "preact/hooks";
import type { Order, Api } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Change } from "../../common/Change";
import { CurrentPassword } from "../../common/CurrentPassword";
import { Field, type Fields } from "../../common/Field";
import { language, nativeNames, setLanguage, type Language } from "../../common/language";
import { LanguageOptions } from "../../common/LanguageOptions";
import { LogOutButton } from "../../common/LogOutButton";
import { ResendLink } from "../../common/ResendLink";
import { saveFile } from "../../common/saveFile";
import { call } from "../../common/session";
import { shop } from "../../common/shop";
import { TwoFactor } from "../../common/TwoFactor";
import { useLoaded } from "../../common/useLoaded";
import { logOut, remember, user as rememberedUser } from "../../common/user";
import { orderedTitleOf } from "../../common/wineTexts";
import { messages } from "../../messages";
import { accountTexts, loginTexts, orderTexts, providerTexts } from "../../messages/later";
import { Unloaded } from "../Unloaded";
import { AccountPage } from "./AccountPage";
import { GuestDetails } from "./Guest";
import { Logins } from "./Logins";
import { Marketing } from "./Marketing";
import { NewPassword } from "./NewPassword";
import { Passkeys } from "./Passkeys";
import { ProviderLinks } from "./Providers";
import { userData } from "./userData";

const ME = "/api/users/me";

export function ProfilePage() {
  const loaded = useLoaded(ME);
  // Enabling two-factor authentication ends the passkeys and the other logins, so their lists are loaded again.
  const [factorChanges, setFactorChanges] = useState(0);
  const currentUser = rememberedUser.use();
  const user = loaded.data;
  if (!user) return <Unloaded loaded={loaded} />;

  const text = accountTexts.profile;
  const logOutButton = (
    <div class="row">
      <LogOutButton class="button" label={user.guest ? text.endGuest : text.logOut} next="/" />
    </div>
  );
  if (user.guest) {
    return (
      <AccountPage tab="profile">
        <GuestDetails of={currentUser ?? user} />
        <Group title={text.groups.privacy}>
          <DownloadData />
        </Group>
        {logOutButton}
      </AccountPage>
    );
  }
  const hasPassword = !user.passwordless;
  return (
    <AccountPage tab="profile">
      {!user.emailConfirmed && (
        <p class="notice warning">
          {text.confirm({ email: user.email })} <ResendLink />
        </p>
      )}
      <Group title={text.groups.details}>
        <Change
          title={text.you}
          state={`${user.name} · ${nativeNames[user.localeIsDefault ? language : (user.locale as Language)]}`}
          button={text.save}
          action={async ({ name, locale }) => {
            remember(
              await call("PATCH", ME, {
                body: { name, locale: locale as Api["Profile"]["locale"] },
              }),
            );
            setLanguage(locale!);
            location.reload();
          }}
        >
          <Field
            name="name"
            label={accountTexts.join.name}
            autocomplete="name"
            defaultValue={user.name}
            required
          />
          <div class="field">
            <label for="locale">{text.language}</label>
            <select class="input" id="locale" name="locale">
              <LanguageOptions chosen={user.localeIsDefault ? language : user.locale} />
            </select>
          </div>
        </Change>
        {hasPassword || !user.emailConfirmed ? (
          <Change
            title={text.email}
            state={user.email}
            button={text.changeEmail}
            successMessage={text.emailSent}
            action={(body: Fields<"email" | "password">) =>
              call("POST", "/api/users/me/email", { body })
            }
          >
            <Field
              name="email"
              type="email"
              label={loginTexts.email}
              autocomplete="email"
              defaultValue={user.email}
              required
            />
            {hasPassword && <CurrentPassword name="password" />}
          </Change>
        ) : (
          <SetPassword title={text.email} state={user.email} email={user.email} />
        )}
        <Marketing of={user} reload={loaded.reload} />
      </Group>
      <Group title={text.groups.security}>
        {hasPassword ? (
          <Change
            title={loginTexts.password}
            state={text.hasPassword}
            button={text.changePassword}
            action={async (body: Fields<"currentPassword" | "password">) => {
              await call("PATCH", ME, { body });
              await logOut("/login?passwordChanged");
            }}
          >
            <CurrentPassword name="currentPassword" />
            <NewPassword />
            <p class="soft">{text.logsOutEverywhere}</p>
          </Change>
        ) : (
          <SetPassword title={loginTexts.password} state={text.hasNoPassword} email={user.email} />
        )}
        <Passkeys key={factorChanges} of={user} />
        <ProviderLinks hasPassword={hasPassword} />
        {hasPassword && <TwoFactor onConfirmed={() => setFactorChanges(factorChanges + 1)} />}
        <Logins key={`logins ${factorChanges}`} hasPassword={hasPassword} />
      </Group>
      <Group title={text.groups.privacy}>
        <DownloadData />
        {hasPassword ? (
          <Change
            title={text.leave}
            state={text.leavePurpose}
            button={text.leave}
            isDangerous
            action={async (body: Fields<"password">) => {
              await call("DELETE", ME, { body });
              await logOut("/login?accountDeleted");
            }}
          >
            <p>{text.leaveDetail}</p>
            <StillToCome />
            <CurrentPassword name="password" />
          </Change>
        ) : (
          <SetPassword title={text.leave} state={text.leavePurpose} email={user.email} />
        )}
      </Group>
      {logOutButton}
    </AccountPage>
  );
}

function DownloadData() {
  const text = accountTexts.profile;
  return (
    <Change
      title={text.data}
      state={text.dataPurpose}
      button={text.saveData}
      successMessage={text.dataSaved}
      action={async () => {
        const data = JSON.stringify(await userData(), undefined, 2);
        saveFile(`${shop.shopName}.json`, "application/json", data);
      }}
    >
      <p>{text.dataDetail}</p>
    </Change>
  );
}

function Group({ title, children }: { title: string; children: ComponentChildren }) {
  const id = useId();
  return (
    <section class="profile" aria-labelledby={id}>
      <h2 id={id}>{title}</h2>
      <div>{children}</div>
    </section>
  );
}

/** Offers to set a password to a user who signed up with a link or through a login provider. */
const SetPassword = ({ email, ...summary }: { title: string; state: string; email: string }) => (
  <Change
    {...summary}
    button={accountTexts.links.forgot.button}
    successMessage={messages.resendLink.done}
    action={() => call("POST", "/api/auth/password-resets", { body: { email } })}
  >
    <p>{providerTexts.noPassword}</p>
  </Change>
);

const TO_COME: Order["displayStatus"][] = ["PREPARING", "PACKED", "ON_HOLD", "READY", "SHIPPING"];

/** Lists the orders that the user has paid for but not yet received. */
function StillToCome() {
  const { data } = useLoaded(apiPath("/api/orders", { size: 100 }));
  const orders = data?.content.filter((it) => TO_COME.includes(it.displayStatus)) ?? [];
  if (orders.length === 0) return null;
  return (
    <>
      <p>{accountTexts.profile.stillToCome}</p>
      <ul>
        {orders.map((order) => (
          <li key={order.id}>
            <a href={`/orders/${order.id}`}>{order.items.map(orderedTitleOf).join(", ")}</a>:{" "}
            {orderTexts.orders.statuses[order.displayStatus]}
          </li>
        ))}
      </ul>
    </>
  );
}
