import { useRef, useState } from "preact/hooks";
import { apiPath } from "../../common/apiPath";
import { delivery } from "../../messages/later";
import { Failure } from "../../common/Failure";
import { call } from "../../common/session";
import { useAction } from "../../common/useAction";
import { fulfilmentIn, useFulfilmentChoice } from "../useFulfilmentChoice";
import type { OrderProps } from "./OrderProps";

/** Lets the customer choose another store, or change between pick-up and delivery, before paying. */
export function ChangeFulfilment({ order, reload }: OrderProps) {
  const [isOpen, setOpen] = useState(false);
  const form = useRef<HTMLFormElement>(null);
  const { fields } = useFulfilmentChoice(form, order, isOpen);
  const { isBusy, problem, run } = useAction();
  const save = async () => {
    if (!form.current?.reportValidity()) return;
    await call("PUT", apiPath("/api/orders/{id}/fulfilment", { id: order.id }), {
      body: fulfilmentIn(form.current)!,
    });
    await reload();
    setOpen(false);
  };
  return (
    <details open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{delivery.otherMethod}</summary>
      <div class="stack">
        {fields}
        <Failure of={problem} />
        <button class="button" type="button" aria-disabled={isBusy} onClick={() => void run(save)}>
          {delivery.useOtherMethod}
        </button>
      </div>
    </details>
  );
}
