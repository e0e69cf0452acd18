import { useRef } from "preact/hooks";
import type { Api, Order } from "../../common/api";
import { saveBillingAddress } from "../../common/invoices";
import { retryWhileUnavailable } from "../../common/postOnce";
import { canPayOffline } from "../../common/shop";
import { useBillingChoice } from "../basket/useBillingChoice";
import { discardDraft } from "../checkoutDraft";
import { useAgeConfirmation } from "../useAgeConfirmation";
import { fulfilmentIn, useFulfilmentChoice } from "../useFulfilmentChoice";
import { paymentPlanOf } from "./paymentPlan";
import { useCheckout } from "./useCheckout";

export type OrderChoices = ReturnType<typeof useOrderChoices>;

/**
 * The checkout of an existing order. Releases, ballots, allocations and backorders skip the basket,
 * so their customers get its fields and saved choices just before they pay.
 */
export function useOrderChoices(order: Order) {
  const isOpen = !order.fulfilment && !order.offlinePayment;
  const form = useRef<HTMLFormElement>(null);
  const needsMethods = canPayOffline && !order.offlinePayment;
  const { checkout, problem, isLoading } = useCheckout(order.id, isOpen || needsMethods);
  const saved = checkout?.saved;
  const { fields, isDelivery, quote } = useFulfilmentChoice(form, order, isOpen, {
    ...checkout,
    isSavedUnknown: !saved,
  });
  const billing = useBillingChoice();
  const age = useAgeConfirmation(!order.confirmedAge, saved?.confirmedAge);
  const totalWithChoice = isDelivery
    ? (quote?.total ?? order.totalWith?.delivery)
    : order.totalWith?.pickup;
  return {
    isLoading,
    problem,
    methods: checkout?.methods,
    fields: isOpen && (
      <>
        {fields}
        {billing.fields}
      </>
    ),
    ageField: age.field,
    total: (fields ? totalWithChoice : undefined) ?? order.total,
    isDelivery: isDelivery || !!order.fulfilment?.address,
    method: paymentPlanOf(order.id)?.method ?? saved?.method,
    /** Passes the choices to `send`, or points to the first invalid field. */
    async submit(
      send: (chosen: Pick<Api["Start"], "confirmedAge" | "fulfilment">) => Promise<unknown>,
    ) {
      const isValid = (form.current?.reportValidity() ?? true) && billing.reportValidity();
      const confirmed = isValid && age.confirm();
      if (!confirmed) return;
      const fulfilment = fulfilmentIn(form.current);
      // The address fields may still be loading.
      if (isDelivery && !fulfilment?.address?.country) return;
      const address = billing.address();
      if (address) await retryWhileUnavailable(() => saveBillingAddress(order, address));
      await send({ ...confirmed, ...(fulfilment && { fulfilment }) });
      if (isOpen) discardDraft();
    },
  };
}
