import { useEffect } from "preact/hooks";
import { isBlockedBy, type Decision } from "../../common/actions";
import { Failure } from "../../common/Failure";
import { refresh } from "../../common/session";
import { useAction } from "../../common/useAction";
import { releaseTexts } from "../../messages/later";

const RETRY_MILLIS = 1000;

type Props = { action: Decision; reload: () => Promise<void> };

/** Says why the customer cannot order the rest of a share, or request more. */
export function Blocked({ action, reload }: Props) {
  const { problem, run } = useAction();
  // The customer may have confirmed the address or passed the age check on another device.
  const dependsOnToken = isBlockedBy(action, "EMAIL_NOT_CONFIRMED", "ADULT_CHECK_REQUIRED");
  useEffect(() => {
    if (dependsOnToken) void run(() => refresh().then(reload));
  }, [dependsOnToken]);
  // The bottles of an order that has just ended are on their way back.
  const isBrief = isBlockedBy(action, "SERVICE_UNAVAILABLE");
  useEffect(() => {
    if (!isBrief) return;
    const timer = setInterval(reload, RETRY_MILLIS);
    return () => clearInterval(timer);
  }, [isBrief]);

  const text = releaseTexts.allocation;
  switch (action?.reason) {
    // The rest of the card says this already.
    case undefined:
    case "SALE_CLOSED":
    case "INELIGIBLE":
    case "ALLOCATION_REQUEST_GRANTED":
      return null;
    case "SERVICE_UNAVAILABLE":
      return <progress aria-label={text.title} />;
    case "ALREADY_ENTERED":
      return <p class="soft">{text.payFirst}</p>;
    case "BELOW_MINIMUM":
      return <p class="soft">{text.restBelowMinimum}</p>;
    default:
      return <Failure of={problem ?? { code: action!.reason! }} />;
  }
}
