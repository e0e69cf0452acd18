import { apiPath } from "../../common/apiPath";
import { ConfirmButton } from "../../common/ConfirmButton";
import { Field, type Fields } from "../../common/Field";
import { call } from "../../common/session";
import { useLoaded } from "../../common/useLoaded";
import { titleOf } from "../../common/wineTexts";
import { OrderLink } from "../order/OrdersPage";
import { Section } from "../Section";
import { text } from "../text";
import { useWine } from "./useWine";

type Props = {
  /** The id of a release or an allocation. */
  of: string;
  /** The only wine that is cancelled. */
  productId?: string;
  title: string;
  /** What happens to its orders, customers and bottles. */
  detail: string;
  reload: () => Promise<unknown>;
};

export const CancelSaleButton = ({ of, productId, title, detail, reload }: Props) => (
  <ConfirmButton
    label={productId ? text.offer.cancelSale : text.cancelSale}
    title={title}
    cancelLabel={text.keep}
    class="danger"
    action={async (body: Fields<"message">) => {
      await call("POST", apiPath("/api/sales/{id}/cancellation", { id: of, productId }), { body });
      await reload();
    }}
  >
    <p>{detail}</p>
    <Field name="message" label={text.cancelSaleMessage} maxLength={500} required />
  </ConfirmButton>
);

/** Cancels one wine of an offer. */
export function CancelWine(props: Required<Pick<Props, "of" | "productId" | "reload">>) {
  const wine = useWine(props.productId);
  if (!wine) return null;
  const title = text.offer.cancelSaleTitle({ wine: titleOf(wine) });
  return <CancelSaleButton {...props} title={title} detail={text.offer.cancelSaleDetail} />;
}

/**
 * Shows how many orders of a cancelled sale have ended, and lists those that had already been
 * shipped.
 */
export function CancellationProgress({ of, productId }: Pick<Props, "of" | "productId">) {
  const { data } = useLoaded(
    apiPath("/api/sales/{id}/cancellation", { id: of, productId }),
    (it) => (it.finished ? undefined : 1_000),
  );
  if (!data) return null;
  return (
    <Section title={text.saleCancelled}>
      <p class="notice">{data.message}</p>
      <p role="status">
        {text.cancelSaleCounts({ cancelled: data.cancelled, notified: data.notified })}{" "}
        {!data.finished && text.cancelSaleGoesOn({ open: data.open })}
      </p>
      {data.sent.length > 0 && (
        <>
          <p>{text.cancelSaleSent}</p>
          <ul class="row">
            {data.sent.map((order) => (
              <li>
                <OrderLink id={order} />
              </li>
            ))}
          </ul>
        </>
      )}
    </Section>
  );
}
