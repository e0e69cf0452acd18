import { useEffect, useState } from "preact/hooks";
import { Failure } from "../../common/Failure";
import { locale } from "../../common/language";
import { call } from "../../common/session";
import { shop } from "../../common/shop";
import { useAction } from "../../common/useAction";
import { marketingTexts } from "../../messages/later";
import type { SubscriptionRequest } from "../SubscribeForm";
import { SingleActionPage } from "./LinkPages";
import { useAuthRetry } from "./useAuthRetry";

const PATH = "/api/auth/subscriptions";
const text = marketingTexts.subscription;

/** Sends each request of a `SubscribeForm`, and shows its result. */
export function Subscribing({ request }: { request: SubscriptionRequest }) {
  const { isBusy, problem, run } = useAction();
  const { withRateLimitRetry } = useAuthRetry();
  const [sentTo, setSentTo] = useState<string>();
  useEffect(() => {
    void run(async () => {
      await withRateLimitRetry(() => call("POST", PATH, { body: { ...request, locale } }));
      setSentTo(request.email);
    });
  }, [request]);
  if (problem?.code === "INVALID_REQUEST") return <p class="notice danger">{text.wrongEmail}</p>;
  if (problem) return <Failure of={problem} />;
  return sentTo && !isBusy ? <p class="notice">{text.sent({ email: sentTo })}</p> : null;
}

/** The page of the emailed link, on which the owner of the mailbox gives their consent. */
export function ConfirmSubscriptionPage() {
  const [saleId, setSaleId] = useState<string>();
  return (
    <SingleActionPage
      title={text.title}
      detail={`${text.detail} ${marketingTexts.consentHint({ country: shop.country })}`}
      button={text.confirm}
      successMessage={saleId ? text.doneForRelease : text.done}
      next={
        saleId
          ? { href: `/sales/${saleId}`, label: text.toRelease }
          : { href: "/", label: marketingTexts.toShop }
      }
      action={async (token) =>
        setSaleId((await call("PUT", PATH, { body: { token, locale } })).saleId)
      }
    >
      <p class="soft">{text.unconfirmedAccount}</p>
    </SingleActionPage>
  );
}
