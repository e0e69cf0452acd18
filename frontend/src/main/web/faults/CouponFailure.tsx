import { useEffect, useRef, useState } from "preact/hooks";
import type { Saga } from "../console/api";
import { Fact } from "../console/Fact";
import { SagaSequence } from "../console/saga/SagaSequence";
import { Section } from "../console/Section";
import { text } from "../console/text";
import { Alert } from "./Alert";
import { request, usePolled, type Result } from "./panel";

const texts = text.faultPanel.coupon;

/** `available` is the stock before the order. */
type Placed = { id: string; productId: string; available: number };

/** Places an order with an unknown coupon, and shows how its saga compensates. */
export function CouponFailure() {
  const [order, setOrder] = useState<Result<Placed>>();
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
      {order?.data && <Sequence key={order.data.id} {...order.data} />}
    </Section>
  );
}

function Sequence({ id, productId, available }: Placed) {
  const saga = usePolled<Saga>("GET", `/api/sagas/${id}`).data;
  const stock = usePolled<{ available: number }>("GET", `/api/products/${productId}/stock`).data;
  const hasReply = (type: string) => saga?.log?.some((it) => it.messageType === type);
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current!.focus(), []);
  return (
    <>
      <h3 ref={heading} tabIndex={-1}>
        {texts.order} <code>{id}</code>
      </h3>
      <dl class="stats" id="stock">
        <Fact name={texts.stock.before}>{available}</Fact>
        <Fact name={texts.stock.reserved}>{hasReply("StockReserved") ? available - 1 : "–"}</Fact>
        <Fact name={texts.stock.released}>
          {hasReply("StockReleased") && stock ? stock.available : "–"}
        </Fact>
      </dl>
      {saga ? <SagaSequence saga={saga} /> : <p role="status">{texts.waiting}</p>}
    </>
  );
}
