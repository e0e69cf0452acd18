import { placeIn, recipientOf } from "../../common/address";
import type { Order } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { call } from "../../common/session";
import { Action } from "../Action";
import { text } from "../text";

const DETAILS: Partial<Record<string, string>> = {
  BLOCKED_MAILBOX: text.releaseHoldDetail,
  REDIRECTED: text.releaseRedirectedDetail,
  REVIEW: text.releaseReviewDetail,
  WITHDRAWAL: text.releaseWithdrawnDetail,
};

type Props = { order: Order; reload: () => Promise<void>; isMain: boolean };

/** Releases a hold that waits for a decision of staff. */
export function ReleaseHold({ order: { id, hold, guestFulfilment }, reload, isMain }: Props) {
  const guestAddress = guestFulfilment?.address;
  return (
    <Action
      title={hold === "WITHDRAWAL" ? text.releaseWithdrawn : text.releaseHold}
      isMain={isMain}
      successMessage={text.saved}
      button={text.releaseHold}
      action={() => call("POST", apiPath("/api/orders/{id}/clearance", { id })).then(reload)}
    >
      <p>{hold && DETAILS[hold]}</p>
      {guestAddress && (
        <p>
          {text.guestAddress({ address: `${recipientOf(guestAddress)}, ${placeIn(guestAddress)}` })}
        </p>
      )}
    </Action>
  );
}
