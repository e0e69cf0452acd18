import { apiPath } from "../common/apiPath";
import { shop } from "../common/shop";
import { useLoaded } from "../common/useLoaded";

export type SavedChoices = ReturnType<typeof useSavedChoices>;

/** Loads the choices of the customer's recent orders, which every checkout preselects. */
export function useSavedChoices(isNeeded: boolean) {
  const { data, problem, isUnavailable } = useLoaded(
    isNeeded ? apiPath("/api/orders", { size: 20 }) : undefined,
  );
  const recent = data?.content ?? [];
  const last = recent.find(({ fulfilment }) => fulfilment);
  const age = shop.ageToConfirm;
  const isUnknown = isNeeded && !data;
  return {
    isUnknown,
    /** A checkout does not wait for retries, because a payment deadline may be running. */
    isLoading: isUnknown && !problem && !isUnavailable,
    fulfilment: last?.fulfilment,
    method: last?.offlinePayment?.method,
    /** The shop's minimum age, if the customer has confirmed it with an earlier order. */
    confirmedAge: recent.some((it) => age && (it.confirmedAge ?? 0) >= age) ? age : undefined,
    /** An order that a customer may have lost sight of, and is about to place again. */
    unpaid: recent.find(
      ({ status, offlinePayment }) =>
        status === "PENDING" || (status === "NOTPAYED" && !offlinePayment),
    ),
  };
}
