import type { Fields } from "../../common/Field";
import { apiPath } from "../../common/apiPath";
import { messages } from "../../messages";
import { providerTexts as text } from "../../messages/later";
import type { Api } from "../../common/api";
import { Change } from "../../common/Change";
import { Failure } from "../../common/Failure";
import { translationOf } from "../../common/language";
import { call } from "../../common/session";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import { CurrentPassword } from "../../common/CurrentPassword";

export type Provider = Api["LoginProvider"];

const LINKS = "/api/users/me/providers";

/**
 * The storage key of the page to open after the login. It is not in sessionStorage, because a
 * provider's app may return in another tab.
 */
export const THEN = "afterLogin";

const SYMBOLS: Record<string, string> = {
  kakao: "M9 1C4 1 0 4 0 8c0 2.4 1.6 4.5 4 5.8L3 17.5l4.3-2.7L9 15c5 0 9-3 9-7s-4-7-9-7",
  naver: "M1 1h5l6 8.5V1h5v16h-5L6 8.5V17H1z",
};

Object.assign(messages.problems, text.problems);

const nameOf = (provider: Provider) => translationOf(provider, "name") ?? provider.name;

/**
 * Returns the login providers, or undefined while they are loading. If loading fails, the list is
 * empty, so that the password form still works.
 */
export function useProviders(): Provider[] | undefined {
  const { data, problem, isUnavailable } = useLoaded("/api/login-providers");
  return data ?? (problem || isUnavailable ? [] : undefined);
}

/** The buttons that lead to the providers' pages. */
export function ProviderButtons({
  providers,
  then,
}: {
  providers: Provider[];
  then: string | null;
}) {
  const { isBusy, problem, run } = useAction();
  if (providers.length === 0) return null;

  const begin = async ({ id }: Provider) => {
    const { url } = await call("POST", apiPath("/api/session/providers/{id}", { id }));
    localStorage.setItem(THEN, then ?? "/");
    location.assign(url);
  };
  return (
    <div class="stack">
      {providers.map((provider) => (
        <button
          class="button large"
          type="button"
          data-provider={provider.id}
          aria-disabled={isBusy}
          onClick={() => void run(() => begin(provider))}
        >
          {SYMBOLS[provider.id] && (
            <svg width="18" height="18" viewBox="0 0 18 18" aria-hidden="true">
              <path d={SYMBOLS[provider.id]} />
            </svg>
          )}
          {text.continueWith({ provider: nameOf(provider) })}
        </button>
      ))}
      <Failure of={problem} />
      <p class="soft">{text.orPassword}</p>
    </div>
  );
}

/**
 * Lists the login providers that are linked to the account. A user without a password cannot
 * unlink any.
 */
export function ProviderLinks({ hasPassword }: { hasPassword: boolean }) {
  const { data: links = [], reload } = useLoaded(LINKS);
  const providers = useProviders();
  return (
    <>
      {[...new Set(links.map(({ provider }) => provider))].map((id) => {
        const provider = providers?.find((it) => it.id === id);
        const title = text.linked({ provider: provider ? nameOf(provider) : id });
        return hasPassword ? (
          <Change
            key={id}
            title={title}
            button={text.unlink}
            action={async (body: Fields<"password">) => {
              await call("DELETE", apiPath("/api/users/me/providers/{id}", { id }), { body });
              await reload();
            }}
          >
            <p>{text.unlinkDetail}</p>
            <CurrentPassword name="password" />
          </Change>
        ) : (
          <p class="notice">{title}</p>
        );
      })}
    </>
  );
}
