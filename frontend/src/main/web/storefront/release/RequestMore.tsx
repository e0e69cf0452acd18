import { useState } from "preact/hooks";
import { can } from "../../common/actions";
import { apiPath } from "../../common/apiPath";
import { releaseTexts } from "../../messages/later";
import type { OwnAllocationRequest } from "../../common/api";
import { Change } from "../../common/Change";
import { Failure } from "../../common/Failure";
import { Field } from "../../common/Field";
import { call } from "../../common/session";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";

/** What the server would say to a customer who has just won. */
const NONE = {
  quantity: 0,
  actions: { requestMore: { allowed: true }, withdrawRequest: { allowed: false } },
};

type Props = {
  /** The bottles in one unit of the wine. */
  pack: number;

  sale: string;
  /** Names the wine if the offer has several. */
  productId?: string;
  detail?: string;
  /**
   * Whether the customer has just entered for the first time, and so cannot have an allocation
   * request yet.
   */
  isNew?: boolean;
};

/**
 * Lets the customer say how many more bottles they would like. Staff grant them after the release.
 */
export function RequestMore({ sale, productId, detail, isNew, pack }: Props) {
  const path = apiPath("/api/sales/{id}/allocation-requests/me", {
    id: sale,
    ...(productId && { productId }),
  });
  const [mayExist, setMayExist] = useState(!isNew);
  const loaded = useLoaded(mayExist ? path : undefined);
  const request: OwnAllocationRequest | undefined = loaded.data ?? (isNew ? NONE : undefined);
  const reload = async () => (mayExist ? loaded.reload() : setMayExist(true));
  const { isBusy, problem, run } = useAction();
  const text = releaseTexts.request;
  if (!request) return null;
  if (request.orderId) {
    return (
      <p>
        {text.granted({ count: request.granted!, pack })}{" "}
        <a href={`/orders/${request.orderId}`}>{text.order}</a>
      </p>
    );
  }
  const withdraw = async () => {
    await call("DELETE", path);
    await reload();
  };
  if (can(request.actions.withdrawRequest)) {
    return (
      <div class="stack">
        <p>{text.noted({ count: request.quantity, pack })}</p>
        <Failure of={problem} />
        <div class="row">
          <button
            class="button"
            type="button"
            aria-disabled={isBusy}
            onClick={() => void run(withdraw)}
          >
            {text.withdraw}
          </button>
        </div>
      </div>
    );
  }
  if (!can(request.actions.requestMore)) return null;
  return (
    <Change
      title={text.title}
      button={text.send}
      action={async ({ quantity }) => {
        await call("PUT", path, { body: { quantity: Number(quantity) } });
        await reload();
      }}
    >
      <p class="soft">{detail ?? text.detail({ pack })}</p>
      <Field
        label={text.more({ pack })}
        name="quantity"
        type="number"
        min={1}
        max={999}
        defaultValue="1"
        required
      />
    </Change>
  );
}
