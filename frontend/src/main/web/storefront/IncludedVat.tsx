import { orderTexts } from "../messages/later";

type Props = {
  vat: number | undefined;
  percent: number | undefined;
  format: (amount: number) => string;
};

/** The row of a sum with the VAT that its total includes. Without any, there is no row. */
export const IncludedVat = ({ vat, percent, format }: Props) =>
  vat && percent ? (
    <div class="soft">
      <dt>{orderTexts.order.vat({ percent })}</dt>
      <dd>{format(vat)}</dd>
    </div>
  ) : null;
