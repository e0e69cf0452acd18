import { useEffect } from "preact/hooks";
import { messages } from "../../messages";
import type { Sale } from "../../common/api";
import { user, remember } from "../../common/user";
import { ResendLink } from "../../common/ResendLink";
import { useLoaded } from "../../common/useLoaded";

/** Warns a customer whose entry would be rejected for an unconfirmed email address. */
export function ConfirmEmailNotice({ sale }: { sale: Sale }) {
  const isNeeded = user.use()?.emailConfirmed === false && sale.status !== "CLOSED";
  // The stored profile is stale if the customer has confirmed on another device.
  const profile = useLoaded(isNeeded ? "/api/users/me" : undefined).data;
  useEffect(() => {
    if (profile) remember(profile);
  }, [profile]);
  return isNeeded ? (
    <p class="notice warning">
      {messages.release.confirmNow} <ResendLink />
    </p>
  ) : null;
}
