import { useEffect, useRef, useState } from "preact/hooks";
import type { Saga } from "../console/api";
import { SagaSequence } from "../console/saga/SagaSequence";
import { Section } from "../console/Section";
import { text } from "../console/text";
import { Alert } from "./Alert";
import { request, usePolled, type Result } from "./panel";

const texts = text.faultPanel.coupon;

/** Places an order with an unknown coupon, and shows how its saga compensates. */
export function CouponFailure() {
  const [order, setOrder] = useState<Result<{ id: string }>>();
  const [isBusy, setBusy] = useState(false);
  const place = async () => {
    if (isBusy) return;
    setBusy(true);
    setOrder(await request("POST", "/coupon-failures"));
    setBusy(false);
  };
  return (
    <Section title={texts.title}>
      <div class="row">
        <button class="button primary" type="button" aria-disabled={isBusy} onClick={place}>
          {texts.fail}
        </button>
        <p>{texts.hint}</p>
      </div>
      <Alert message={order?.error} />
      {order?.data && <Sequence key={order.data.id} id={order.data.id} />}
    </Section>
  );
}

function Sequence({ id }: { id: string }) {
  const saga = usePolled<Saga>("GET", `/api/sagas/${id}`).data;
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current!.focus(), []);
  return (
    <>
      <h3 ref={heading} tabIndex={-1}>
        {texts.order} <code>{id}</code>
      </h3>
      {saga ? <SagaSequence saga={saga} /> : <p role="status">{texts.waiting}</p>}
    </>
  );
}
