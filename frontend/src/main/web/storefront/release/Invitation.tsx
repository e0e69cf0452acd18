import { useEffect } from "preact/hooks";
import type { Sale } from "../../common/api";
import { Failure } from "../../common/Failure";
import { remember } from "../../common/user";
import { isLoggedIn, refresh } from "../../common/session";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import { marketingTexts as text } from "../../messages/later";

/**
 * Tells a user that a tier of the release is for a group of theirs. The merchant may have changed
 * the group since the login, so the stored user and the access token are refreshed.
 */
export function Invitation({ to: { tiers = [] } }: { to: Sale }) {
  const me = useLoaded(isLoggedIn() ? "/api/users/me" : undefined).data;
  const { problem, run } = useAction();
  const isInvited = tiers.some(({ groupId }) => groupId && me?.groups?.includes(groupId));
  useEffect(() => {
    if (me) remember(me);
  }, [me]);
  useEffect(() => {
    if (isInvited) void run(() => refresh());
  }, [isInvited]);
  return (
    <>
      {isInvited && <p class="notice success">{text.invited}</p>}
      <Failure of={problem} />
    </>
  );
}
